package files

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// A subject is one of the two logs. A result that is not a refusal's error code is the same text
// for both. A failure that no script asks for panics.
type subject interface {
	open(clean bool)
	stop(clean bool)
	setTime(ms int64)
	append(batch []byte) (result string)
	appendTransactional(batch []byte, version int) (result string)
	appendMarker(m realkafka.Marker) (result string)
	deleteRecords(offset int64)
	setHighWatermark(offset int64)
	truncate(offset int64)
	roll()
	retain()
	compact(force bool) (ran bool)
	expire()
	read(offset int64) (data []byte, code int16)
	readCommitted(offset int64, maxBytes int) (f realkafka.Fetched, code int16)
	search(ms int64) (offset, foundMs int64)
	offsets() (start, highWatermark, end int64)
	lastStable() int64
	producers() []producerEntry // by id
}

func describeAppend(base, last int64, duplicate bool, code int16) string {
	switch {
	case code != 0:
		return fmt.Sprint("error ", code)
	case duplicate:
		return fmt.Sprintf("duplicate of %d..%d", base, last)
	}
	return fmt.Sprintf("%d..%d", base, last)
}

type producerEntry struct {
	id           int64
	epoch        int16
	lastSequence int32 // -1 if it has no batch in this epoch
	lastOffset   int64 // likewise

	timestampMs      int64
	coordinatorEpoch int32
	transactionStart int64
}

// player runs a script on one subject.
type player struct {
	log   subject
	heir  subject // takes over at a handover, if not nil
	dir   *directory
	kafka recording.Facts // Kafka's answers, if the subject is ours
	facts recording.Facts

	step      int
	nowMs     int64
	held      bool
	pending   []int64 // the ends of the batches above a high watermark that is held
	restarted bool
	timeless  bool // a segment may have no record as late as its largest timestamp

	transactional bool
	expirationMs  int64             // of producers
	activeBase    int64             // after the previous step
	latest        map[string]string // of the facts that are added only when they change
}

// Two kept differences after which the logs would never agree again.
const (
	earlyRoll     = "rolled without appending" // our side rolls too, and the script goes on
	indexOverflow = "failed on a full index"   // the script ends
)

func (p *player) key(what string) string { return fmt.Sprint(p.step, " ", what) }

func (p *player) add(what string, value any) { p.facts.Add(p.key(what), value) }

func (p *player) play(steps [][]string) recording.Facts {
	p.nowMs, p.transactional, p.latest = startMs, hasTransactions(steps), map[string]string{}
	p.setTime()
	p.log.open(true)
	p.dir.stamp()
	for i, words := range steps {
		p.step = i + 1
		before := len(p.facts)
		if p.overflows(words) {
			return append(p.facts[:before], recording.Fact{Key: p.key(indexOverflow), Value: "true"})
		}
		if _, ok := p.kafka.Get(p.key(indexOverflow)); ok {
			p.log.stop(true)
			return p.facts[:before]
		}
	}
	p.step++
	p.stop()
	return p.facts
}

// overflows runs a step, and reports whether Kafka threw because an index had no room.
func (p *player) overflows(words []string) (overflow bool) {
	defer func() {
		if failure := recover(); failure != nil {
			if overflow = strings.Contains(fmt.Sprint(failure), "append to a full"); !overflow {
				panic(failure)
			}
		}
	}()
	if !p.query(words[0], words[1:]) {
		p.change(words[0], words[1:])
		p.observe()
	}
	return false
}

func (p *player) setTime() {
	p.log.setTime(p.nowMs)
	p.dir.setTime(p.nowMs)
}

// query runs a step that changes no file, and reports false for any other.
func (p *player) query(op string, args []string) bool {
	switch op {
	case "wait":
		p.nowMs += number(args[0])
		p.setTime()
	case "expire":
		p.log.expire()
		p.addProducers("after expiry")
	case "read":
		switch data, code := p.log.read(number(args[0])); {
		case code != 0:
			p.add(op, fmt.Sprint("error ", code))
		case len(data) == 0:
			p.add(op, "nothing")
		default:
			p.add(op, fmt.Sprintf("%d bytes from %d, %08x", len(data),
				batch.Batch(data).BaseOffset(), crc32.ChecksumIEEE(data)))
		}
	case "fetch":
		p.fetch(number(args[0]), int(number(args[1])))
	case "consume":
		p.consume()
	case "search":
		if p.timeless {
			op += " among timeless segments"
		}
		if offset, ms := p.log.search(startMs + number(args[0])); offset < 0 {
			p.add(op, "nothing")
		} else {
			p.add(op, fmt.Sprint(offset, " at ", ms-startMs))
		}
	default:
		return false
	}
	return true
}

func (p *player) change(op string, args []string) {
	switch op {
	case "send":
		p.send(encode(args[0], args[1:]), p.log.append)
	case "txn":
		p.send(referee.AsTransactional(encode(args[1], args[2:])), func(b []byte) string {
			return p.log.appendTransactional(b, int(number(args[0])))
		})
	case "commit", "abort":
		p.append(op, func() string { return p.log.appendMarker(parseMarker(op, args[0])) })
	case "delete":
		_, highWatermark, _ := p.log.offsets()
		p.log.deleteRecords(min(number(args[0]), highWatermark))
	case "drop":
		p.drop(int(number(args[0])))
	case "roll":
		p.log.roll()
	case "retain":
		p.log.retain()
	case "compact":
		ran := p.log.compact(len(args) > 0)
		p.timeless = p.timeless || ran
		p.add("compacts", ran)
	case "hold", "release":
		p.held = op == "hold"
	case "advance":
		if len(p.pending) > 0 {
			p.log.setHighWatermark(p.pending[0])
			p.pending = p.pending[1:]
		}
	case "truncate":
		p.log.truncate(number(args[0]))
	case "restart":
		p.stop()
		p.reopen(true)
	case "handover":
		p.stop()
		p.add("snapshots", p.dir.snapshots()) // what Kafka does next depends on them
		p.log = cmp.Or(p.heir, p.log)
		p.log.setTime(p.nowMs)
		p.reopen(true)
	case "takeover":
		p.stop()
		p.adoptSnapshots()
		p.reopen(true)
	case "kill", "tear", "flip":
		p.dir.logStart, _, _ = p.log.offsets()
		p.log.stop(false)
		p.dir.damage(op, args)
		p.reopen(false)
	default:
		panic("unknown step " + op)
	}
	if _, highWatermark, end := p.log.offsets(); !p.held && highWatermark < end {
		p.pending = nil
		p.log.setHighWatermark(end)
	}
}

// drop truncates as a follower does, which keeps what is below the high watermark.
func (p *player) drop(batches int) {
	_, end, before := p.log.offsets()
	if p.pending = p.pending[:max(0, len(p.pending)-batches)]; len(p.pending) > 0 {
		end = p.pending[len(p.pending)-1]
	}
	if p.log.truncate(end); end < before {
		p.restarted = true // the producers come from a snapshot
		p.dir.dropped = append(p.dir.dropped, p.dir.active())
	}
}

func (p *player) send(sent batch.Batch, write func([]byte) string) {
	p.timeless = p.timeless || sent.MaxTimestamp() < 0
	what := "send"
	if p.restarted {
		what += " after a restart"
	}
	p.append(what, func() string { return write(sent) })
}

func (p *player) append(what string, write func() (result string)) {
	active := p.dir.active()
	_, _, before := p.log.offsets()
	p.add(what, write())
	if _, _, end := p.log.offsets(); end > before {
		p.pending = append(p.pending, end)
	} else if p.dir.active() != active {
		p.add(earlyRoll, true)
	}
	if _, ok := p.kafka.Get(p.key(earlyRoll)); ok {
		p.log.roll()
	}
}

func (p *player) stop() {
	if p.transactional {
		p.consume()
	}
	start, _, end := p.log.offsets()
	p.log.stop(true)
	p.dir.stamp()
	p.add("files after a clean stop", p.dir.describe(false))
	if p.dir.logStart = start; p.transactional {
		p.add("snapshot after a clean stop", p.snapshot(end))
		p.dir.verify()
	}
}

func (p *player) reopen(clean bool) {
	p.dir.stamp()
	p.log.open(clean)
	p.held, p.pending, p.restarted = false, nil, true
	p.addProducers("after a restart")
}

// addProducers lists the producers apart whose batches retention has deleted.
func (p *player) addProducers(when string) {
	if p.transactional {
		p.add("producer state", describeProducers(p.log.producers()))
		return
	}
	start, _, _ := p.log.offsets()
	inLog, deleted := "{", "{"
	for _, e := range p.log.producers() {
		text := fmt.Sprintf(" %d/%d/%d@%d", e.id, e.epoch, e.lastSequence, e.lastOffset)
		if e.lastOffset < start {
			deleted += text
		} else {
			inLog += text
		}
	}
	p.add("producers "+when, inLog+" }")
	p.add("producers below the log start "+when, deleted+" }")
}

func (p *player) observe() {
	p.dir.stamp()
	start, highWatermark, end := p.log.offsets()
	p.add("offsets", fmt.Sprint(start, highWatermark, end))
	p.add("files", p.dir.describe(true))
	p.add("active indexes", p.dir.activeIndexes())
	if p.transactional {
		p.observeTransactions()
	}
}
