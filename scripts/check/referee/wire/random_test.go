package wire

import (
	"fmt"
	"math/rand/v2"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// randomCase is a sequence of requests that depends only on the seed. Odd seeds have a compacted
// topic, whose one segment is never cleaned.
func randomCase(seed uint64) testCase {
	return testCase{fmt.Sprint("random-", seed), settings{partitions: 2, compact: seed%2 == 1},
		func(c *client) {
			g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), client: c}
			for step := range 70 {
				g.ask(fmt.Sprint(step), g.request())
			}
			c.ask("what was stored", fetch(11, c.topic, from(0, 0), from(1, 0)))
		}}
}

// generator guesses at the broker's state, so that most of its requests are valid.
type generator struct {
	*rand.Rand
	*client
	producers [3][2]producerState // by partition, of which the last does not exist, and id
	records   [3]int64            // sent to each partition
}

type producerState struct {
	epoch int16
	next  int32
	sent  [][]byte
}

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) version(lowest, highest int) int16 {
	return int16(lowest + g.IntN(highest-lowest+1))
}

// partitions returns one or two, which may be the same or unknown.
func (g *generator) partitions() (indexes []int32) {
	for range 1 + g.IntN(3)/2 {
		indexes = append(indexes, g.Int32N(21)/10)
	}
	return indexes
}

func (g *generator) epoch() int32 { return []int32{-1, -1, -1, 0, 0, 0, 0, 1}[g.IntN(8)] }

func (g *generator) request() kmsg.Request {
	switch kind := g.IntN(10); {
	case kind < 6:
		var parts []part
		for _, index := range g.partitions() {
			parts = append(parts, part{index, g.batch(index)})
		}
		req := produce(g.version(3, 13), g.topic, parts...)
		if len(parts) > 1 && parts[0].index == parts[1].index {
			req.Version = max(req.Version, 7) // refusing one for zstd would show wire/refused-but-stored
		}
		if req.Version == 13 && g.oneIn(8) {
			req.Topics[0].TopicID = unknownID
		}
		req.Acks = []int16{-1, -1, -1, -1, 1, 1, 1, 0}[g.IntN(8)]
		return req
	case kind < 8:
		var positions []position
		for _, index := range g.partitions() {
			p := upTo(index, g.Int64N(g.records[index]*2/3+2), g.Int32N(300))
			p.CurrentLeaderEpoch = g.epoch()
			positions = append(positions, p)
		}
		req := fetch(g.version(4, 18), g.topic, positions...)
		req.IsolationLevel = int8(g.IntN(2))
		return req
	}
	var queries []query
	for _, index := range g.partitions() {
		ms := []int64{-5, -4, -3, -3, -2, -1, g.timestampMs(), g.timestampMs()}[g.IntN(8)]
		queries = append(queries, query{index, ms, new(g.epoch())})
	}
	return listOffsets(g.version(1, 10), g.topic, queries...)
}

// timestampMs rises with the steps, but not strictly.
func (g *generator) timestampMs() int64 { return pastMs + int64(len(g.labels)) + g.Int64N(30) - 20 }

func (g *generator) batch(index int32) []byte {
	var times []int64
	for range 1 + g.IntN(3) {
		times = append(times, g.timestampMs())
	}
	d := stamped(times...).in(int16(max(g.IntN(8)-3, 0)))
	switch fault := g.IntN(24); fault {
	case 0, 1, 2:
		d.MaxTimestamp = []int64{-1, 0, g.timestampMs()}[fault]
	case 3:
		d.records[g.IntN(len(times))].Key = nil
	case 4:
		d.LastOffsetDelta++
	case 5:
		d.FirstTimestamp *= 1000
	case 6:
		return overwrite(d.bytes(), 17, int32(0))
	case 7:
		return append(d.bytes(), make([]byte, g.IntN(12))...)
	}
	if g.oneIn(3) {
		g.records[index] += int64(len(times))
		return d.bytes()
	}
	id := g.IntN(2)
	p := &g.producers[index][id]
	switch action := g.IntN(12); {
	case action < 3 && len(p.sent) > 0:
		return p.sent[max(len(p.sent)-1-g.IntN(7), 0)]
	case action == 3:
		return d.by(int64(id), max(p.epoch-int16(g.IntN(2)), 0), p.next+1).bytes()
	case action == 4:
		p.epoch, p.next = p.epoch+1, 0
	}
	p.sent = append(p.sent, d.by(int64(id), p.epoch, p.next).bytes())
	p.next += int32(len(times))
	g.records[index] += int64(len(times))
	return p.sent[len(p.sent)-1]
}
