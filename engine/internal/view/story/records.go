package story

import (
	"cmp"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
)

// record is a row of the table records.
type record struct {
	*model.Record
	id          string
	name, short string // in sentences; in labels
	number      int64  // see NumberRecords
	partition   *partition
	copies      []*recordCopy // all that it has ever had
	stale       replica.Set   // the replicas that have it in their stale list

	// As last shown.
	acknowledged bool
	why          model.Fate
	hidden       model.Hidden

	// The ends of sentences.
	unwritten string // why no broker has written it
	cleaning  string // why a broker has cleaned it
	loss      string // why the leader does not have it
	lastLoss  string // how a follower then lost the last copy
}

// leaderDown is why no record of a partition is readable.
const leaderDown = "leader-down"

func (r *record) row() row { return row{"records", r.id} }

func (s *Story) record(r *model.Record) *record {
	if s.kafka != nil {
		return s.kafka.handed[r.ID-1]
	}
	return s.sent[r.Batch][r.Index]
}

func (s *Story) newRecord(r *model.Record, p *partition) *record {
	return &record{Record: r, id: s.newID("r"), partition: p, why: model.NotWritten,
		unwritten: s.say("no broker has written it", "ยังไม่มี broker เขียน")}
}

// addRecords makes the rows of a batch that is sent for the first time.
func (s *Story) addRecords(e *entry, b *model.Batch, by *actor) {
	p := s.partitions[b.Partition.Name]
	for i := 0; i < len(b.Records) && !s.full; i++ {
		r := s.newRecord(b.Records[i], p)
		var sequence any
		if b.Marker != "" {
			r.name, r.short = s.say("the {0} marker", "{0} marker", b.Marker), b.Marker
		} else if s.name(r, r.Key, r.Value); b.Producer.ID != batch.NoProducerID {
			sequence = int64(batch.IncrementSequence(b.Producer.BaseSequence, r.Index))
		}
		fields := append(transcript.AppendRecord(nil, r.Key, r.Value), "name", r.short, "producer", by.id,
			"partition", p.id, "timeMs", b.TimesMs[i], "sequence", sequence, "acknowledged", false,
			"unreadable", s.explain(r))
		if b.Marker != "" {
			fields = append(fields, "marker", b.Marker)
		}
		s.add(e, r.row(), fields...)
		s.sent[b] = append(s.sent[b], r)
	}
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
func (s *Story) review(e *entry, p *partition) (taken []*record) {
	leader := p.leader
	for _, r := range leader.stale {
		if why := r.Fate(); why != r.why {
			if isMissing(why) && !isMissing(r.why) {
				r.loss, r.lastLoss, taken = e.loss, "", append(taken, r)
			} else if why == model.WasLost && r.why == model.NotOnLeader {
				r.lastLoss = e.lastLoss
			}
			r.why = why
			r.touch()
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
		s.showJourney(e, r)
		if s.model.HasTransactions {
			s.reviewHidden(e, r)
		}
		r.stale &^= replica.Of(leader.ID)
	}
	leader.stale = leader.stale[:0]
	return taken
}

func isMissing(why model.Fate) bool { return why == model.NotOnLeader || why == model.WasLost }

// explain returns the field "unreadable" of a record.
func (s *Story) explain(r *record) any {
	var text string
	switch r.why {
	case model.Readable:
		return nil
	case model.NotWritten:
		text = s.say("{0} is not in the log: {1}.", "{0} ไม่อยู่ใน log เพราะ{1}", r.name,
			s.words.Clause(r.unwritten))
	case model.Uncommitted:
		text = s.say("{0} is not readable yet: the high watermark has not passed it.",
			"ยังอ่าน {0} ไม่ได้ เพราะ high watermark ยังไปไม่ถึง", r.name)
		if s.model.IsReplicated() {
			text = s.say("{0} is not readable yet: the leader must first hear that every in-sync "+
				"replica has it.", "ยังอ่าน {0} ไม่ได้ เพราะ leader ต้องรู้ก่อนว่าทุกตัวใน ISR มีสำเนาแล้ว", r.name)
		}
	case model.Damaged:
		text = s.say("{0} is not readable: it is in the damaged end of the leader's log.",
			"อ่าน {0} ไม่ได้ เพราะอยู่ในส่วนท้าย log ของ leader ที่เสีย", r.name)
	case model.WasCompacted:
		text = s.say("Compaction removed {0}: {1}.", "compaction ลบ {0} ไปแล้ว เพราะ{1}", r.name,
			s.words.Clause(r.cleaning))
	case model.WasDeleted:
		text = s.say("Retention deleted the segment with {0}: {1}.",
			"retention ลบ segment ที่มี {0} ไปแล้ว เพราะ{1}", r.name,
			s.words.Clause(cmp.Or(r.cleaning, s.belowLogStart())))
	case model.NotOnLeader:
		text = s.say("{0} is not readable, although a follower has a copy: {1}.",
			"อ่าน {0} ไม่ได้ แม้ follower จะยังมีสำเนา เพราะ{1}", r.name, s.words.Clause(r.loss))
	default:
		text = s.say("{0} is lost, and was never acknowledged: {1}.",
			"{0} หายโดยไม่เคยได้ ack เพราะ{1}", r.name, s.words.Clause(r.loss+r.lastLoss))
		if r.acknowledged {
			text = s.say("{0} is lost, although it was acknowledged: {1}.",
				"{0} หายทั้งที่ได้ ack แล้ว เพราะ{1}", r.name, s.words.Clause(r.loss+r.lastLoss))
		} else if s.kafka != nil { // the totals do not count it as lost
			text = s.say("{0} has no ack, and is no longer in the log: {1}.",
				"{0} ยังไม่ได้ ack และไม่อยู่ใน log แล้ว เพราะ{1}", r.name, s.words.Clause(r.loss+r.lastLoss))
		}
	}
	return reason(string(r.why), text)
}

func reason(code, text string) jsonenc.Object { return jsonenc.Object{"code", code, "text", text} }

// leaveUnwritten says why records did not reach the log, unless an earlier attempt did.
func (s *Story) leaveUnwritten(e *entry, all []*record, why string) {
	for _, r := range all {
		if r.Batch.Appends == 0 && r.unwritten != why {
			r.unwritten = why
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
	}
}

func (s *Story) acknowledge(e *entry, all []*record) {
	for _, r := range all {
		if r.acknowledged {
			continue
		}
		r.acknowledged = true
		if s.set(e, r.row(), "acknowledged", true); r.why == model.WasLost {
			s.set(e, r.row(), "unreadable", s.explain(r))
		}
	}
}
