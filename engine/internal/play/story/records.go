package story

import (
	"cmp"
	"encoding/hex"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
)

// record is what a producer sent. It stays the same through retries and on every replica.
type record struct {
	id          string
	name, short string // in sentences; in labels
	number      int64  // see NumberRecords
	key         []byte
	isTombstone bool
	marker      string // commit or abort, if it is one
	partition   *partition

	acknowledged bool
	hasSMS       bool
	copies       []*recordCopy     // all that it has ever had
	held         [][holdings]int32 // by broker: how many of its copies are held in each way
	stale        replica.Set       // the replicas that have it in their stale list

	why       string // the reason why it is unreadable, as last reported; "" if it is readable
	hidden    string // why read_committed does not get it, as last reported
	unwritten string // why no broker has written it so far; "" once one has
	cleaned   string // compacted or deleted, once a broker has cleaned a copy
	cleaning  string // why it did
	loss      string // why the leader does not have it
	lastLoss  string // how a follower then lost the last copy, as the end of that sentence
}

// holding is what a copy is worth to a reader if its broker leads.
type holding int

const (
	notHeld holding = iota
	heldDamaged
	heldBelowStart
	heldUncommitted
	heldReadable
	holdings
)

// The reasons why a record is unreadable, besides compacted and deleted.
const (
	notWritten  = "not-written"
	uncommitted = "uncommitted"
	damaged     = "damaged"
	notOnLeader = "not-on-leader"
	leaderDown  = "leader-down"
)

func (r *record) row() row { return row{"records", r.id} }

// carried returns the records of a batch that a producer sends, and whether it is a retry. A
// driver retries by passing the same slice again; equal bytes alone are another order.
func (s *Story) carried(e *event, p *partition, data []byte) (all []*record, retry bool) {
	b, err := batch.ParseProduced(data)
	if err != nil {
		return nil, false
	}
	if all, retry = s.sent[&data[0]]; retry {
		return all, true
	}
	for it := b.Records(); it.Next() && !s.full; {
		in := it.Record()
		r := &record{id: s.newID("r"), key: in.Key, isTombstone: in.Value == nil, partition: p,
			held: make([][holdings]int32, len(p.replicas))}
		s.name(r, in.Key, in.Value)
		var sequence any
		if b.HasProducerID() {
			sequence = int64(batch.IncrementSequence(b.BaseSequence(), in.OffsetDelta))
		}
		r.why, r.unwritten = notWritten, s.say("no broker has written it", "ยังไม่มี broker เขียน")
		fields := AppendRecord(nil, in.Key, in.Value)
		s.add(e, r.row(), append(fields, "name", r.short, "producer", e.from.id, "partition", p.id,
			"timeMs", b.TimestampOf(in), "sequence", sequence, "acknowledged", false,
			"unreadable", s.explain(r))...)
		all = append(all, r)
	}
	s.sent[&data[0]] = all
	return all, false
}

// AppendRecord adds a key and a value to an object: as text, and also in hex if not UTF-8.
func AppendRecord(o jsonenc.Object, key, value []byte) jsonenc.Object {
	return appendData(appendData(o, "key", key), "value", value)
}

func appendData(fields []any, name string, data []byte) []any {
	if data == nil {
		return append(fields, name, nil)
	}
	if fields = append(fields, name, string(data)); !utf8.Valid(data) {
		fields = append(fields, name+"Hex", hex.EncodeToString(data))
	}
	return fields
}

// touch notes that a record may have become readable or unreadable, whichever broker leads. An
// election then looks only at the new leader's list, and not at its whole log.
func (r *record) touch() {
	for id, each := range r.partition.replicas {
		if !r.stale.Has(replica.ID(id)) {
			r.stale |= replica.Of(replica.ID(id))
			each.stale = append(each.stale, r)
		}
	}
}

// review reports the records that an event has made readable or unreadable, and returns those that
// it has taken from the leader.
func (s *Story) review(e *event, p *partition) (taken []*record) {
	leader := p.leader
	for _, r := range leader.stale {
		if why := r.whyUnreadable(); why != r.why {
			if isMissing(why) && !isMissing(r.why) {
				r.loss, r.lastLoss, taken = e.loss, "", append(taken, r)
			} else if why == lost && r.why == notOnLeader {
				r.lastLoss = e.lastLoss
			}
			r.why = why
			r.touch()
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
		if s.hasTransactions {
			s.reviewHidden(e, r)
		}
		r.stale &^= replica.Of(leader.ID)
	}
	leader.stale = leader.stale[:0]
	return taken
}

func isMissing(why string) bool { return why == notOnLeader || why == lost }

// heldBy returns the best of a broker's copies.
func (r *record) heldBy(id replica.ID) holding {
	best := heldReadable
	for best > notHeld && r.held[id][best] == 0 {
		best--
	}
	return best
}

func (r *record) whyUnreadable() string {
	switch r.heldBy(r.partition.leader.ID) {
	case heldReadable:
		return ""
	case heldUncommitted:
		return uncommitted
	case heldBelowStart:
		return deleted
	case heldDamaged:
		return damaged
	}
	switch {
	case r.unwritten != "":
		return notWritten
	case r.cleaned != "":
		return r.cleaned
	}
	for id := range r.held {
		if r.heldBy(replica.ID(id)) > heldBelowStart {
			return notOnLeader
		}
	}
	return lost
}

// explain returns the field "unreadable" of a record.
func (s *Story) explain(r *record) any {
	var text string
	switch r.why {
	case "":
		return nil
	case notWritten:
		text = s.say("{0} is not in the log: {1}.", "{0} ไม่อยู่ใน log เพราะ{1}", r.name,
			s.clause(r.unwritten))
	case uncommitted:
		text = s.say("{0} is not readable yet: the high watermark has not passed it.",
			"ยังอ่าน {0} ไม่ได้ เพราะ high watermark ยังไปไม่ถึง", r.name)
		if len(r.held) > 1 {
			text = s.say("{0} is not readable yet: the leader must first hear that every in-sync "+
				"replica has it.", "ยังอ่าน {0} ไม่ได้ เพราะ leader ต้องรู้ก่อนว่าทุกตัวใน ISR มีสำเนาแล้ว", r.name)
		}
	case damaged:
		text = s.say("{0} is not readable: it is in the damaged end of the leader's log.",
			"อ่าน {0} ไม่ได้ เพราะอยู่ในส่วนท้าย log ของ leader ที่เสีย", r.name)
	case compacted:
		text = s.say("Compaction removed {0}: {1}.", "compaction ลบ {0} ไปแล้ว เพราะ{1}", r.name,
			s.clause(r.cleaning))
	case deleted:
		text = s.say("Retention deleted the segment with {0}: {1}.",
			"retention ลบ segment ที่มี {0} ไปแล้ว เพราะ{1}", r.name,
			s.clause(cmp.Or(r.cleaning, s.belowLogStart())))
	case notOnLeader:
		text = s.say("{0} is not readable, although a follower has a copy: {1}.",
			"อ่าน {0} ไม่ได้ แม้ follower จะยังมีสำเนา เพราะ{1}", r.name, s.clause(r.loss))
	default:
		text = s.say("{0} is lost, and was never acknowledged: {1}.",
			"{0} หายโดยไม่เคยได้ ack เพราะ{1}", r.name, s.clause(r.loss+r.lastLoss))
		if r.acknowledged {
			text = s.say("{0} is lost, although it was acknowledged: {1}.",
				"{0} หายทั้งที่ได้ ack แล้ว เพราะ{1}", r.name, s.clause(r.loss+r.lastLoss))
		}
	}
	return reason(r.why, text)
}

func reason(code, text string) jsonenc.Object { return jsonenc.Object{"code", code, "text", text} }

// leaveUnwritten says why records did not reach the log, unless an earlier attempt did.
func (s *Story) leaveUnwritten(e *event, all []*record, why string) {
	for _, r := range all {
		if r.unwritten != "" && r.unwritten != why {
			r.unwritten = why
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
	}
}

func (s *Story) acknowledge(e *event, all []*record) {
	for _, r := range all {
		if r.acknowledged {
			continue
		}
		r.acknowledged = true
		if s.set(e, r.row(), "acknowledged", true); r.why == lost {
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
	}
}
