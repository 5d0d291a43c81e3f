package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/scripts/check/referee/lessons"
)

// record is one that the script has handed to a producer. Its timestamp is unique, which tells a
// retry's copy from a second send of the same value without adding a header.
type record struct {
	Topic     string `json:"topic"`
	Partition *int32 `json:"partition"` // nil until the script or the callback names it
	Timestamp int64  `json:"timestamp"`
	Key       []byte `json:"key"`
	Value     []byte `json:"value"`

	from     string
	callback *event // nil while it waits

	// These times are on the machine's clock.
	sentMs    int64
	handledMs map[string]int64 // when each group first processed or dead-lettered it
}

func (r *record) acknowledged() bool { return r.callback != nil && r.callback.Detail == "" }
func (r *record) lost(f fate) bool   { return r.acknowledged() && f.copies == 0 }
func (r *record) failed() bool       { return r.callback != nil && r.callback.Detail != "" }

func (p *player) stamped(timestamp int64) *record { return p.records[timestamp-p.firstStamp] }

func (p *player) producer(s step) {
	name, settings := s.subject(), s.settings()
	if s.has("--acks") {
		settings["acks"] = s.options["--acks"]
	}
	if s.has("--idempotent") {
		settings["enable.idempotence"] = "true"
	}
	if old := p.producers[name]; old != "" {
		p.call(command{Op: "close", Client: old})
	}
	p.current, p.producers[name] = name, p.newClient(name, settings)
	p.call(command{Op: "producer", Client: p.producers[name], Settings: settings})
}

// killProducer cuts a producer off before it closes, so that it sends nothing more.
func (p *player) killProducer(name string) {
	id := p.producers[name]
	p.call(command{Op: "events"})
	p.proxy.update(func() { delete(p.proxy.clients, id) })
	p.call(command{Op: "abort", Client: id})
	delete(p.producers, name)
	p.loads = slices.DeleteFunc(p.loads, func(l *load) bool { return l.from == name })
}

// sender returns the name of a step's producer, and starts the default one if it is needed.
func (p *player) sender(s step) string {
	name := cmp.Or(s.options["--from"], p.current, "app")
	if p.producers[name] == "" {
		p.producer(step{args: []string{name}})
	}
	return name
}

func (p *player) newRecord(from, topic string, key, value []byte) *record {
	r := &record{
		Topic:     topic,
		Timestamp: p.firstStamp + int64(len(p.records)),
		Key:       key,
		Value:     value,
		from:      from,
		sentMs:    time.Now().UnixMilli(),
		handledMs: map[string]int64{},
	}
	p.records = append(p.records, r)
	return r
}

func (p *player) send(s step) {
	from := p.sender(s)
	p.lastSend, p.adminResult = nil, ""
	for _, arg := range s.args {
		if s.name == "delete" {
			arg += "=null"
		}
		parts := lessons.Split(arg, '=')
		r := p.newRecord(from, p.topicOf(s), nil, lessons.Decode(parts[len(parts)-1]))
		if len(parts) > 1 {
			r.Key = lessons.Decode(parts[0])
		}
		if s.has("--partition") {
			r.Partition = &p.target(s).index
		}
		p.proxy.update(func() { p.proxy.drops[r.Timestamp] = s.options["--drop"] })
		p.lastSend = append(p.lastSend, r)
	}
	p.call(command{Op: "send", Client: p.producers[from], Records: p.lastSend})
}

// load follows the script's clock, so it sends the same records as in our engine.
type load struct {
	from, topic   string
	keyCount      int // 0 for one key per partition
	keys          []string
	startMs, sent int64
	perSecond     float64
}

func (p *player) load(s step) {
	l := &load{from: p.sender(s), topic: p.topicOf(s), startMs: p.nowMs,
		perSecond: perSecond(s.subject())}
	stops := l.perSecond == 0
	p.loads = slices.DeleteFunc(p.loads, func(old *load) bool {
		return (old.from == l.from || stops && !s.has("--from")) &&
			(old.topic == l.topic || stops && !s.has("--topic"))
	})
	if !stops {
		l.keyCount = int(number(s.options["--keys"]))
		p.loads = append(p.loads, l)
	}
}

// spreadKeys returns the first of k1, k2, ... that go to the partitions in turn.
func spreadKeys(count, partitions int) []string {
	keys, found := make([]string, count), make([]int, partitions)
	murmur2 := kgo.StickyKeyPartitioner(nil).ForTopic("")
	for n := 1; slices.Contains(keys, ""); n++ {
		key := fmt.Sprint("k", n)
		to := murmur2.Partition(&kgo.Record{Key: []byte(key)}, partitions)
		if i := to + found[to]*partitions; i < count {
			keys[i] = key
		}
		found[to]++
	}
	return keys
}

func (p *player) sendLoads() {
	for _, l := range p.loads {
		partitions := len(p.partitionsOf(l.topic))
		keyCount := cmp.Or(l.keyCount, partitions)
		if keyCount != len(l.keys) {
			l.keys = spreadKeys(keyCount, partitions)
		}
		for ; l.startMs+int64(float64(l.sent)*1000/l.perSecond) < p.nowMs; l.sent++ {
			p.loaded++
			key, value := l.keys[int(l.sent)%len(l.keys)], fmt.Sprint("n", p.loaded)
			p.call(command{Op: "send", Client: p.producers[l.from],
				Records: []*record{p.newRecord(l.from, l.topic, []byte(key), []byte(value))}})
		}
	}
}

// fate is what the logs say about a record.
type fate struct {
	copies    int
	reordered bool
}

// fates reads the leaders' logs or, where there is no leader, every replica's.
func (p *player) fates(partitions []*partition) map[*record]fate {
	fates := map[*record]fate{}
	for _, of := range partitions {
		leader := p.state(of).Leader
		for id := range p.plan.replicas {
			if leader >= 0 && id != leader {
				continue
			}
			copies, newest := map[*record]int{}, map[string]int64{}
			log, _ := p.log(id, of)
			for _, stored := range log {
				r := p.stamped(stored.Timestamp.UnixMilli())
				copies[r]++
				fates[r] = fate{max(fates[r].copies, copies[r]),
					fates[r].reordered || copies[r] == 1 && r.Timestamp < newest[r.from]}
				newest[r.from] = max(newest[r.from], r.Timestamp)
			}
		}
	}
	return fates
}

// covers reports whether an expect line is about a record.
func (p *player) covers(s step, r *record) bool {
	return slices.ContainsFunc(p.selected(s), func(of *partition) bool {
		isInPartition := r.Partition != nil && *r.Partition == of.index
		return of.topic == r.Topic && (!s.has("--partition") || isInPartition)
	})
}

// sent makes an answer that lists records in the order of their sends.
func sent(listed func(*record, fate) bool) answer {
	return func(p *player, s step) any {
		var values []string
		fates := p.fates(p.selected(s))
		for _, r := range p.records {
			if listed(r, fates[r]) && (fates[r].copies > 0 || p.covers(s, r)) {
				values = append(values, encode(r.Value))
			}
		}
		return values
	}
}

func (p *player) duplicated(s step) any {
	var values []string
	fates := p.fates(p.selected(s))
	for _, r := range p.records {
		for range fates[r].copies - 1 {
			values = append(values, encode(r.Value))
		}
	}
	return values
}

func (p *player) slowestAck(s step) any {
	slowest := int64(-1)
	for _, r := range p.records {
		if r.acknowledged() && p.covers(s, r) {
			slowest = max(slowest, r.callback.TookMs)
		}
	}
	return slowest
}

func (p *player) lastError(s step) any {
	if p.adminResult != "" {
		return p.adminResult
	}
	for _, r := range p.lastSend {
		if r.callback == nil {
			return "PENDING"
		} else if r.failed() && p.covers(s, r) {
			return r.callback.Detail
		}
	}
	return "NONE"
}

func (p *player) baseOffset(s step) any {
	for _, r := range p.lastSend {
		if r.callback == nil {
			break
		} else if p.covers(s, r) {
			return r.callback.Offset
		}
	}
	return int64(-1)
}
