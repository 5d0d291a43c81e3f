package story

import (
	"math"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
	"kaenlog/engine/trace"
)

// The three ways in which a running broker removes records: retention, compaction and truncation.

func (s *Story) belowLogStart() string {
	return s.say("it lies below the log start", "อยู่ต่ำกว่า log start")
}

func (s *Story) segmentDeleted(l *log, d trace.SegmentDeleted) {
	why, limits := s.belowLogStart(), l.Partition.Topic.Settings.Retention
	switch d.Reason {
	case "truncation":
		s.claim(s.truncation(l), l)
		return
	case "retention.ms":
		why = s.say("all of it is older than {0}", "ทุก record ในนั้นเก่ากว่า {0}", s.duration(limits.Ms))
	case "retention.bytes":
		why = s.say("even without it the log fills retention.bytes, {0}",
			"ถึงไม่มี segment นี้ log ก็ยังเต็ม retention.bytes ที่ตั้งไว้ {0}", limits.Bytes)
	}
	if l.rolling != nil && l.rolling.id == 0 { // in this step
		need := s.say("retention can delete only a closed segment",
			"retention ลบได้เฉพาะ segment ที่ปิดแล้ว")
		if s.before.segments > 2 {
			need = s.say("retention needs a snapshot first", "retention ต้องมี snapshot ก่อนลบ")
		}
		s.sayRoll(l.rolling, l, need)
	}
	l.rolling = nil
	e := s.tellAt("delete", l)
	s.claim(e, l)
	for _, r := range e.records {
		r.cleaning = why
	}
	s.review(e, l.partition)
	l.allWindows, e.label = e, s.say("delete", "ลบ segment")
	which := s.say("at offset {0}", "ที่ offset {0}", d.Base)
	if len(e.records) > 0 {
		which = s.say("with {0}", "ที่มี {0}", s.names(e.records))
	}
	e.text = s.say("{0} deletes the segment {2}{1}: {3}.", "{0} ลบ segment {2}{1} เพราะ{3}",
		l.broker.title, s.in(l.partition), which, why)
}

// compacted finishes the event of a compaction.
func (s *Story) compacted(l *log) {
	e := l.compaction
	l.compaction = nil
	empty := s.before.emptyBatches
	s.claim(e, l)
	replaced, newer := s.explainCompaction(l, e.records)
	s.review(e, l.partition)
	does := s.say("Compaction", "compaction")
	if l.resumed {
		does = s.say("The resumed compaction", "compaction ที่กลับมาทำต่อ")
	}
	var removes string
	switch {
	case len(e.records) == 0:
		removes = s.say(" finds nothing to remove", " ไม่พบอะไรให้ลบ")
	case len(e.records) == 1 || len(replaced) == 0:
		removes = s.say(" removes {0}: {1}", " ลบ {0} เพราะ{1}",
			s.names(e.records), s.words.Clause(e.records[0].cleaning))
	case len(replaced) == len(e.records):
		removes = s.say(" removes {0}, replaced under the same key by {1}",
			" ลบ {0} เพราะ key เดียวกันมี {1} ที่ใหม่กว่า", s.names(replaced), s.names(newer))
	default:
		removes = s.say(" removes {0}; a key keeps at most its newest record",
			" ลบ {0} เพราะแต่ละ key เก็บได้แค่ record ใหม่สุด", s.names(e.records))
	}
	if len(e.records) == 1 && len(newer) == 1 && newer[0].Value == nil {
		removes += s.say("; the tombstone stays for now", " ส่วน tombstone ยังเก็บไว้ก่อน")
	} else if len(e.records) == 1 && l.emptyBatches() > empty {
		removes += s.say("; its batch header stays", " แต่ยังเก็บ header ของ batch ไว้")
	}
	e.label = "compact"
	if s.model.IsReplicated() {
		does += s.say(" at {0}", " ที่ {0}", l.broker.title)
	}
	e.text = s.say("{0}{1}{2}.", "{0}{1}{2}", does, s.in(l.partition), removes)
}

func (l *log) emptyBatches() (count int) {
	for _, b := range l.Batches {
		if len(b.Records) == 0 {
			count++
		}
	}
	return count
}

// explainCompaction notes why each record was removed. It returns those that the closed segments
// have a newer record for, and these newer records.
func (s *Story) explainCompaction(l *log, removed []*record) (replaced, newer []*record) {
	newest, listed := map[string]*record{}, map[*record]bool{}
	for _, c := range s.copiesIn(l, 0, l.Active().Base, math.MaxInt) {
		if r := c.record; r.Key != nil && c.Stored.Outcome != isolation.Aborted &&
			(!s.model.HasTransactions || c.Offset() < l.LastStable) {
			newest[string(r.Key)] = r
		}
	}
	wasAborted := func(c *recordCopy) bool {
		return c.Stored.Log == l.Log && c.Stored.Outcome == isolation.Aborted
	}
	for _, r := range removed {
		switch by := newest[string(r.Key)]; {
		case r.Batch.Marker != "":
			r.cleaning = s.say("its transaction has long had no records left",
				"transaction นั้นไม่เหลือ record มานานพอแล้ว")
		case slices.ContainsFunc(r.copies, wasAborted):
			r.cleaning = s.say("its transaction was aborted", "transaction ถูก abort")
		case r.Key == nil:
			r.cleaning = s.say("compaction needs a key", "ไม่มี key")
		case by == nil && r.Value == nil:
			r.cleaning = s.say("delete.retention.ms has passed", "พ้น delete.retention.ms แล้ว")
		case by == nil:
			r.cleaning = s.say("its key was deleted", "key นี้ถูกลบแล้ว")
		default:
			r.cleaning = s.say("its key, {0}, has the newer value {1}", "key {0} มีค่าที่ใหม่กว่าคือ {1}",
				shorten(r.Key), by.name)
			if by.Value == nil {
				r.cleaning = s.say("a tombstone has deleted its key, {0}", "มี tombstone มาลบ key {0} แล้ว",
					shorten(r.Key))
			}
			if replaced = append(replaced, r); !listed[by] {
				listed[by], newer = true, append(newer, by)
			}
		}
	}
	return replaced, newer
}

// truncation returns the event of the truncation that is under way, which takes several of the
// broker's events. It is told as recovery's, unless truncated learns of another reason.
func (s *Story) truncation(l *log) *entry {
	if l.cutting == nil {
		l.cutting = s.tellAt("truncate", l)
		l.cutting.label = s.say("truncate", "ตัด log")
		l.cutting.text = s.say("{0} truncates its log{1}.", "{0} ตัด log{1}",
			l.broker.title, s.in(l.partition))
		l.cutting.loss = s.say("{0} cut it off its log", "{0} ตัดออกจาก log", l.broker.title)
		l.cutting.lastLoss = s.say(", and {0} cut off the last copy", " แล้ว {0} ก็ตัดสำเนาสุดท้ายทิ้ง",
			l.broker.title)
		l.allWindows = l.cutting
	}
	return l.cutting
}

func (s *Story) cutFile(l *log) {
	e := s.truncation(l)
	if s.before.hasTail {
		e.loss = s.say("recovery cut off the damaged end of the log of {0}",
			"ตอนกู้ log {0} ตัดส่วนท้ายที่เสียทิ้ง", l.broker.title)
	}
	s.claim(e, l)
	e.text = s.say("Recovery at {0}{1} cuts the log at the first damaged batch{2}.",
		"recovery ของ {0}{1} ตัด log ทิ้งตั้งแต่ batch แรกที่เสีย{2}",
		l.broker.title, s.in(l.partition), s.toll(e, l))
}

func (s *Story) truncated(l *log, t replica.Truncated) {
	if l.cutting == nil && t.From == t.To {
		return
	}
	e := s.truncation(l)
	s.claim(e, l)
	e.label = s.say("cut to {0}", "ตัดที่ {0}", t.To)
	template := [2]string{"{0} cuts its log{1} to match the leader{3}.",
		"{0} ตัด log{1} ให้ตรงกับ leader{3}"}
	switch t.Reason {
	case replica.ToHighWatermark:
		template = [2]string{"{0} cuts its log{1} back to its own high watermark, {2}{3}.",
			"{0} ตัด log{1} กลับไปที่ high watermark ของตัวเองคือ {2}{3}"}
	case replica.NewStart:
		template = [2]string{"{0} discards its log{1}, and starts again at offset {2}{3}.",
			"{0} ทิ้ง log{1} ทั้งหมด แล้วเริ่มใหม่ที่ offset {2}{3}"}
	}
	e.text = s.say(template[0], template[1], l.broker.title, s.in(l.partition), t.To, s.toll(e, l))
}

// toll ends the sentence of a truncation with what it has cost.
func (s *Story) toll(e *entry, l *log) string {
	s.review(e, l.partition)
	gone := slices.DeleteFunc(slices.Clone(e.records),
		func(r *record) bool { return r.why != model.WasLost })
	switch {
	case slices.ContainsFunc(gone, func(r *record) bool { return r.acknowledged }):
		gone = slices.DeleteFunc(gone, func(r *record) bool { return !r.acknowledged })
		e.weight = harm
		return s.say(", so {0}, although acknowledged, {1} lost", " ทำให้ {0} หายทั้งที่ได้ ack แล้ว",
			s.names(gone), plural(len(gone), "is", "are"))
	case len(gone) > 0:
		e.weight = harm
		return s.say(", so {0}, never acknowledged, {1} lost", " ทำให้ {0} ที่ไม่เคยได้ ack หายไป",
			s.names(gone), plural(len(gone), "is", "are"))
	case len(e.records) > 0:
		return s.say(", dropping its copy of {0}", " และเสียสำเนาของ {0} ไป", s.names(e.records))
	}
	return ""
}

// compactedOffsets tells of a pass over the coordinator's log.
func (s *Story) compactedOffsets(kept, removed int64) {
	e := s.tell("compact", nil)
	e.from, e.label = s.actor(e, event.Actor{Role: event.CoordinatorRole}), "compact"
	e.text = s.say("The coordinator compacts its log: it keeps {0:commit}, and removes {1:older one}.",
		"coordinator ทำ compaction กับ log ของตัวเอง เก็บ commit ล่าสุดไว้ {0} อัน และลบอันเก่า {1} อัน",
		kept, removed)
}

// kept tells of a pass that has removed nothing.
func (s *Story) kept(l *log, cause model.IdleCause) {
	e, limit := s.tellAt("keep", l), l.Partition.Topic.Settings.Retention.Ms
	e.label = s.say("keeps all", "ไม่ลบ")
	e.text = s.say("The cleaner of {0} removes nothing{1} ({2}).",
		"cleaner ของ {0} ไม่ได้ลบอะไร{1} ({2})", l.broker.title, s.in(l.partition),
		transcript.WhyIdle(s.words, l.Log, cause))
	if cause != model.WithinLimits || limit < 0 {
		return
	}
	newest := int64(-1)
	for i := 0; i < len(l.Batches) && l.Batches[i].Segment == l.Segments[0].Base; i++ {
		newest = max(newest, slices.Max(l.Batches[i].Batch.TimesMs))
	}
	if newest >= 0 {
		e.text = s.say("{0} deletes nothing{1}: its oldest segment is {2} old, and the limit is {3}.",
			"{0} ยังไม่ลบอะไร{1} เพราะ segment แรกมีอายุ {2} ยังไม่เกิน {3}",
			l.broker.title, s.in(l.partition), s.duration(s.nowMs-newest), s.duration(limit))
	}
}
