package run_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

// The default run is the same every time. Others: -rapid.seed=0 (random) -rapid.checks=100000.
func TestMain(m *testing.M) {
	flags := map[string]string{"seed": "1", "checks": "100", "nofailfile": "true"}
	if testtier.Includes(testtier.Full) {
		flags["checks"] = "500"
	}
	for name, value := range flags {
		if err := flag.Set("rapid."+name, value); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}

// history is a random scenario, with the model's predictions as expect lines.
type history struct {
	logs                 []*model // by topic and index
	up, fsync, snapshots bool
	segmentBytes         int

	lines     []string
	producers []*modelProducer
	nextID    int
	sent      [][]*modelBatch
	records   int

	acknowledged   []string // values whose producer received a success
	damaged        bool     // by tear or flip
	windowNarrowed bool     // by a restart
}

func (h *history) add(format string, args ...any) {
	h.lines = append(h.lines, strings.TrimSpace(fmt.Sprintf(format, args...)))
}

func (h *history) startProducer(t *rapid.T) {
	i := rapid.IntRange(0, min(len(h.producers), 1)).Draw(t, "producer")
	p, option := &modelProducer{id: -1, nextSeq: map[*model]int{}, turn: map[string]int{}}, ""
	if rapid.IntRange(0, 3).Draw(t, "idempotent") > 0 {
		p.id, option = h.nextID, "--idempotent"
		h.nextID++
	}
	if i == len(h.producers) {
		h.producers = append(h.producers, nil)
	}
	h.producers[i] = p
	h.add("producer p%d %s", i, option)
}

var faults = []string{"", "", "", "", "", "", "", "", "--drop ack", "--drop ack", "--drop request",
	"--crash-after receive", "--crash-after assign", "--crash-after page-cache",
	"--crash-after sync", "--crash-after publish", "--crash-after answer"}

func (h *history) partitions(topic string) []*model {
	return slices.DeleteFunc(slices.Clone(h.logs), func(m *model) bool { return m.topic != topic })
}

// grow gives a topic one more partition.
func (h *history) grow(topic string) {
	m := &model{topic: topic, index: len(h.partitions(topic)), fsync: h.fsync, snapshots: h.snapshots,
		segmentBytes: h.segmentBytes, segments: [][]stored{nil}}
	if topic == "bills" {
		m.segmentBytes = 200
	}
	m.restart(true)
	h.logs = append(h.logs, m)
}

func (h *history) send(t *rapid.T) {
	i := rapid.IntRange(0, len(h.producers)-1).Draw(t, "from")
	named := rapid.SampledFrom(h.logs).Draw(t, "partition")
	if rapid.IntRange(0, 19).Draw(t, "burst") < 19 {
		h.sendTo(t, i, named, rapid.IntRange(0, 3).Draw(t, "direct") == 0)
		return
	}
	// Sends that spread over several partitions rarely fill a window, so retry at its edge.
	first := len(h.sent)
	for range rapid.IntRange(5, 6).Draw(t, "batches") {
		h.sendTo(t, i, named, true)
	}
	h.transmit(t, h.sent[first], fmt.Sprint("resend ", first+1))
}

func (h *history) sendTo(t *rapid.T, i int, named *model, direct bool) {
	p, logs := h.producers[i], h.partitions(named.topic)
	command, keyless := fmt.Sprintf("send --from p%d --topic %s", i, named.topic), p.turn[named.topic]
	if direct {
		command += fmt.Sprint(" --partition ", named.index)
	}
	batches := make([]*modelBatch, len(logs))
	var went []string
	for range rapid.IntRange(1, 3).Draw(t, "records") {
		key, to := rapid.SampledFrom([]string{"", "", "a", "b", "d"}).Draw(t, "key"), keyless
		switch {
		case direct:
			to = named.index
		case key == "":
			p.turn[named.topic] = (keyless + 1) % len(logs)
		default:
			to = javaPartitions[key][len(logs)-1]
		}
		if batches[to] == nil {
			batches[to] = &modelBatch{log: logs[to], producer: p.id, seq: p.nextSeq[logs[to]]}
		}
		b, value := batches[to], fmt.Sprintf("v%03d", h.records)
		b.values, b.keyBytes = append(b.values, value), b.keyBytes+len(key)
		command += " " + strings.TrimPrefix(key+"="+value, "=")
		went = append(went, fmt.Sprint(to))
		p.nextSeq[b.log]++
		h.records++
	}
	batches = slices.DeleteFunc(batches, func(b *modelBatch) bool { return b == nil })
	h.sent = append(h.sent, batches)
	h.transmit(t, batches, command)
	h.add("expect partition=%s", strings.Join(went, ","))
}

func (h *history) transmit(t *rapid.T, batches []*modelBatch, command string) {
	fault := rapid.SampledFrom(faults).Draw(t, "fault")
	if h.add("%s %s", command, fault); !h.up {
		fault = "--drop request"
	}
	results, crashes := produce(batches, fault)
	if crashes {
		h.crash(0)
	}
	for i, b := range batches {
		if results[i].err == "NONE" && fault != "--drop ack" {
			h.acknowledged = append(h.acknowledged, b.values...)
		}
		h.add("expect error=%s base-offset=%d log-end=%d --topic %s --partition %d", results[i].err,
			results[i].offset, len(b.log.values()), b.log.topic, b.log.index)
	}
}

func (h *history) crash(keep int) {
	h.up = false
	for _, m := range h.logs {
		m.crash(keep)
	}
}

func (h *history) restart(truncate bool) {
	h.up = true
	for _, m := range h.logs {
		m.restart(truncate)
	}
}

// damage tears a log, or flips a byte that a CRC covers.
func (h *history) damage(t *rapid.T, m *model) {
	size := sizeOf(m.active())
	if h.damaged = true; rapid.Bool().Draw(t, "tear") {
		n := rapid.IntRange(0, size+m.tail).Draw(t, "bytes")
		m.shorten(size + m.tail - n)
		h.add("tear %d%s", n, m.options())
		return
	}
	i := rapid.IntRange(0, len(m.active())-1).Draw(t, "batch")
	start := sizeOf(m.active()[:i])
	h.add("flip %d%s", start+rapid.IntRange(21, m.active()[i].size()-1).Draw(t, "pos"), m.options())
	m.segments[len(m.segments)-1], m.tail = m.active()[:i], size+m.tail-start
}

// sync syncs the partition m, or else all.
func (h *history) sync(m *model, all bool) {
	for _, other := range h.logs {
		if all || other == m {
			other.synced = sizeOf(other.active()) + other.tail
		}
	}
	if all {
		h.add("fsync")
	} else {
		h.add("fsync --topic %s --partition %d", m.topic, m.index)
	}
}

func (h *history) step(t *rapid.T) {
	n, m := rapid.IntRange(0, 19).Draw(t, "command"), rapid.SampledFrom(h.logs).Draw(t, "partition")
	switch {
	case len(h.logs) > 1 && len(h.logs) < 5 && rapid.IntRange(0, 9).Draw(t, "grow") == 9:
		topic := rapid.SampledFrom([]string{"bills", "orders"}).Draw(t, "topic")
		if count := len(h.partitions(topic)); count == 0 {
			h.grow(topic)
			h.add("topic bills segment.bytes=200")
		} else if count < 3 {
			h.grow(topic)
			h.add("topic %s partitions=%d", topic, count+1)
		}
	case !h.up && n < 15 || n == 15:
		truncate := rapid.IntRange(0, 7).Draw(t, "no-truncate") < 7
		h.restart(truncate)
		h.windowNarrowed = !h.snapshots
		h.add("restart %s", map[bool]string{false: "--no-truncate"}[truncate])
	case !h.up && n > 17 && len(m.active()) > 0:
		h.damage(t, m)
	case n < 9 || !h.up || len(h.sent) == 0:
		h.send(t)
	case n < 14:
		i := len(h.sent) - rapid.IntRange(1, min(len(h.sent), 8)).Draw(t, "back")
		h.transmit(t, h.sent[i], fmt.Sprint("resend ", i+1))
	case n == 14:
		h.startProducer(t)
	case n == 16:
		h.sync(m, rapid.Bool().Draw(t, "all"))
	case n == 17 && m.tail == 0:
		m.roll()
		h.add("roll%s", m.options())
	default:
		keep := rapid.IntRange(0, 200).Draw(t, "keep")
		h.crash(keep)
		h.add("crash --keep %d", keep)
	}
}

func randomHistory(t *rapid.T) *history {
	h := &history{up: true, fsync: rapid.Bool().Draw(t, "fsync"),
		segmentBytes: rapid.SampledFrom([]int{1 << 20, 500, 100}).Draw(t, "segment.bytes")}
	h.snapshots = rapid.Bool().Draw(t, "snapshots")
	for range rapid.IntRange(1, 3).Draw(t, "partitions") {
		h.grow("orders")
	}
	h.add("config fsync=%t segment.bytes=%d snapshots=%t partitions=%d", h.fsync, h.segmentBytes,
		h.snapshots, len(h.logs))
	h.startProducer(t)
	t.Repeat(map[string]func(*rapid.T){"step": h.step})
	h.restart(true)
	h.add("restart")
	for _, m := range h.logs {
		h.lines = append(h.lines, m.expectations()...)
	}
	return h
}

type fetched struct {
	Offset int64
	Value  *string
}

// The invariants, each with its preconditions:
//  1. Always: every result, and each partition's log and segment count, match the model.
//  2. With fsync on, and without tear or flip: every acknowledged record survives.
//  3. Unless a flip hits a base offset, which the generator avoids: offsets have no holes.
//  4. An idempotent batch is stored at most once. A restart narrows the window, so this needs
//     snapshots, one segment or no restart; otherwise a forgotten producer may begin again at 0.
//  5. Always: a replay gives the same transcript, JSON and files.
//  6. Always, after a restart that truncates: klog verify passes the export.
func TestRandomScenariosKeepTheInvariants(t *testing.T) {
	testtier.Require(t, testtier.CI)
	rapid.Check(t, func(t *rapid.T) {
		h := randomHistory(t)
		script := strings.Join(h.lines, "\n") + "\n"
		fail := func(format string, args ...any) {
			t.Fatalf("%s\n# failure.klog\n%s", fmt.Sprintf(format, args...), script)
		}
		o := scenario.Options{JSON: true}
		s, again := scenario.Play([]byte(script), o), scenario.Play([]byte(script), o)
		if s.Exit() != 0 {
			fail("1: %v", s.Errors()[0])
		}
		if err := run.CheckModelOf(script); err != nil { // so the expectations hold for the broker too
			fail("1: %v", err)
		}
		var result struct {
			OK    bool
			Steps []struct{ Fetch struct{ Records []fetched } }
		}
		if err := json.Unmarshal(s.JSON(), &result); err != nil || !result.OK {
			fail("%v in %s", err, s.JSON())
		}
		steps, copies := result.Steps, map[string]int{}
		for _, step := range steps[len(steps)-2*len(h.logs):] {
			for i, r := range step.Fetch.Records {
				if copies[*r.Value]++; r.Offset != int64(i) {
					fail("3: record %d has offset %d", i, r.Offset)
				}
			}
		}
		for _, value := range h.acknowledged {
			if h.fsync && !h.damaged && copies[value] == 0 {
				fail("2: %s was acknowledged and lost", value)
			}
		}
		for _, b := range slices.Concat(h.sent...) {
			if b.producer >= 0 && (len(b.log.segments) == 1 || !h.windowNarrowed) &&
				copies[b.values[0]] > 1 {
				fail("4: %s is stored %d times", b.values[0], copies[b.values[0]])
			}
		}
		if !bytes.Equal(s.JSON(), again.JSON()) || fmt.Sprint(s.Files()) != fmt.Sprint(again.Files()) {
			fail("5: the replay differs")
		}
		if r := verify(t, script); r.Exit != 0 {
			fail("6: %s", r.Stdout)
		}
	})
}
