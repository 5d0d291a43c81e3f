package story

import (
	"bytes"
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
)

// record is what a producer sent. It stays the same through retries and on every replica.
type record struct {
	id        string
	name      string // in labels and sentences
	partition *partition

	acknowledged bool
	held         [][holdings]int32 // by broker: how many of its copies are held in each way
	stale        replica.Set       // the replicas that have it in their stale list

	why       string // the reason why it is unreadable, as last reported; "" if it is readable
	unwritten string // why no broker has written it so far; "" once one has
	cleaned   string // compacted or deleted, once a broker has cleaned a copy
	loss      string // why the leader does not have it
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
		r := &record{id: s.newID("r"), name: s.nameOf(in.Key, in.Value), partition: p,
			held: make([][holdings]int32, len(p.replicas))}
		var sequence any
		if b.HasProducerID() {
			sequence = int64(batch.IncrementSequence(b.BaseSequence(), in.OffsetDelta))
		}
		r.why, r.unwritten = notWritten, s.say("no broker has written it", "ยังไม่มี broker เขียน")
		fields := AppendRecord(nil, in.Key, in.Value)
		s.add(e, r.row(), append(fields, "name", r.name, "producer", e.from.id, "partition", p.id,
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

// maxName is the most characters of a key or a value that a name has.
const maxName = 24

// nameOf calls a record by its value, or by its key if the value is too long to tell it apart. A
// number alone would read as a count or an offset, so it comes with its key.
func (s *Story) nameOf(key, value []byte) string {
	switch {
	case value == nil && key != nil:
		return s.say("the tombstone for {0}", "tombstone ของ {0}", shorten(key))
	case value == nil:
		return "null"
	case len(key) > 0 && utf8.RuneCount(value) > maxName:
		return shorten(key)
	case len(key) > 0 && len(bytes.Trim(value, "0123456789.-")) == 0:
		return shorten(slices.Concat(key, []byte("="), value))
	}
	return shorten(value)
}

// shorten returns the beginning of any bytes as one printable line.
func shorten(data []byte) string {
	var b strings.Builder
	for n := 0; len(data) > 0; n++ {
		if n == maxName {
			return b.String() + "…"
		}
		r, size := utf8.DecodeRune(data)
		if data = data[size:]; !strconv.IsPrint(r) {
			r = utf8.RuneError
		}
		b.WriteRune(r)
	}
	if strings.TrimSpace(b.String()) == "" {
		return `"` + b.String() + `"`
	}
	return b.String()
}

// names lists up to three records in a sentence.
func (s *Story) names(all []*record) string {
	switch len(all) {
	case 0:
		return s.say("an empty batch", "batch เปล่า")
	case 1:
		return all[0].name
	case 2:
		return s.say("{0} and {1}", "{0} กับ {1}", all[0].name, all[1].name)
	case 3:
		return s.say("{0}, {1} and {2}", "{0}, {1} และ {2}", all[0].name, all[1].name, all[2].name)
	}
	return s.say("{0}, {1} and {2} more", "{0}, {1} และอีก {2} record", all[0].name, all[1].name,
		len(all)-2)
}

// brief names records in a label.
func (s *Story) brief(all []*record) string {
	if len(all) < 2 {
		return s.names(all)
	}
	return all[0].name + " +" + strconv.Itoa(len(all)-1)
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
				r.loss, taken = e.loss, append(taken, r)
			}
			r.why = why
			r.touch()
			s.set(e, r.row(), "unreadable", s.explain(r))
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
	case damaged:
		text = s.say("{0} is not readable: it is in the damaged end of the leader's log.",
			"อ่าน {0} ไม่ได้ เพราะอยู่ในส่วนท้าย log ของ leader ที่เสีย", r.name)
	case compacted:
		text = s.say("{0} is gone: compaction removed it.", "{0} ไม่อยู่แล้ว เพราะ compaction ลบไป", r.name)
	case deleted:
		text = s.say("{0} is gone: retention moved the log start past it.",
			"{0} ไม่อยู่แล้ว เพราะ retention เลื่อน log start ผ่านไปแล้ว", r.name)
	case notOnLeader:
		text = s.say("{0} is not readable, although a follower has a copy: {1}.",
			"อ่าน {0} ไม่ได้ แม้ follower จะยังมีสำเนา เพราะ{1}", r.name, s.clause(r.loss))
	default:
		text = s.say("{0} is lost, and was never acknowledged: {1}.",
			"{0} หายโดยไม่เคยได้ ack เพราะ{1}", r.name, s.clause(r.loss))
		if r.acknowledged {
			text = s.say("{0} is lost, although it was acknowledged: {1}.",
				"{0} หายทั้งที่ได้ ack แล้ว เพราะ{1}", r.name, s.clause(r.loss))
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
