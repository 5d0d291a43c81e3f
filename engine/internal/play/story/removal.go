package story

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// The three ways in which a running broker removes records: retention, compaction and truncation.

func (s *Story) segmentDeleted(l *log, d trace.SegmentDeleted) {
	why := s.say("it lies below the log start", "อยู่ต่ำกว่า log start")
	switch d.Reason {
	case "truncation":
		s.dropLastSegment(s.truncation(l), l)
		return
	case "retention.ms":
		why = s.say("even its newest record is older than retention.ms",
			"แม้แต่ record ใหม่สุดในนั้นก็เก่ากว่า retention.ms")
	case "retention.bytes":
		why = s.say("the rest of the log still fills retention.bytes",
			"ส่วนที่เหลือของ log ยังเต็ม retention.bytes")
	}
	e := s.tellAt("delete", l)
	s.dropFirstSegment(e, l)
	now := l.offsets
	now.Start = max(now.Start, l.segments[0].Base)
	s.setOffsets(e, l, now)
	s.review(e, l.partition)
	l.allWindows, e.label = e, s.say("delete segment", "ลบ segment")
	held := ""
	if len(e.records) > 0 {
		held = s.say(", with {0}", " ซึ่งมี {0}", s.names(e.records))
	}
	e.text = s.say("{0} deletes the segment at offset {2}{1}{3}: {4}.",
		"{0} ลบ segment ที่ offset {2}{1}{3} เพราะ{4}", l.Name, s.in(l.partition), d.Base, held, why)
}

// compacted finishes the event of a compaction, once the segments are listed again.
func (s *Story) compacted(l *log) {
	e := l.compaction
	l.compaction = nil
	s.applySwaps(e, l)
	s.review(e, l.partition)
	does := s.say("compacts its old segments", "compact segment เก่า")
	if l.resumed {
		does = s.say("finishes the interrupted compaction", "ทำ compaction ที่ค้างอยู่ให้เสร็จ")
	}
	removes := s.say(", and finds nothing to remove", " แต่ไม่มีอะไรให้ลบ")
	if len(e.records) > 0 {
		removes = s.say(" and removes {0}; the rest keep their offsets",
			" และลบ {0} ออก ที่เหลือยังอยู่ที่ offset เดิม", s.names(e.records))
	}
	e.label = "compact"
	e.text = s.say("{0} {1}{2}{3}.", "{0} {1}{2}{3}", l.Name, does, s.in(l.partition), removes)
}

// truncation returns the event of the truncation that is under way, which takes several of the
// broker's events. It is told as recovery's, unless truncated learns of another reason.
func (s *Story) truncation(l *log) *event {
	if l.cutting == nil {
		l.cutting = s.tellAt("truncate", l)
		l.cutting.label = s.say("truncate", "ตัด log")
		l.cutting.text = s.say("{0} truncates its log{1}.", "{0} ตัด log{1}", l.Name, s.in(l.partition))
		l.cutting.loss = s.say("{0} cut it off its log", "{0} ตัดออกจาก log", l.Name)
		l.allWindows = l.cutting
	}
	return l.cutting
}

func (s *Story) cutFile(l *log, t trace.Truncated) {
	e := s.truncation(l)
	if len(l.tail) > 0 {
		e.loss = s.say("recovery cut off the damaged end of the log of {0}",
			"ตอนกู้ log {0} ตัดส่วนท้ายที่เสียทิ้ง", l.Name)
	}
	s.cut(e, l, t.To)
	e.text = s.say("{0} recovers its log{1} by cutting off {2:byte} after the last good batch{3}.",
		"{0} กู้ log{1} โดยตัด {2} byte ที่อยู่หลัง batch ดีตัวสุดท้ายทิ้ง{3}",
		l.Name, s.in(l.partition), t.From-t.To, s.toll(e, l))
}

func (s *Story) truncated(l *log, t replica.Truncated) {
	if l.cutting == nil && t.From == t.To {
		return
	}
	e := s.truncation(l)
	if len(l.segments) == 0 {
		s.addSegment(e, l, sim.Segment{Base: t.To})
	}
	s.setOffsets(e, l, sim.Offsets{Start: max(min(l.offsets.Start, t.To), l.segments[0].Base),
		End: t.To, HighWatermark: min(l.offsets.HighWatermark, t.To)})
	e.label = s.say("cut to {0}", "ตัดที่ {0}", t.To)
	template := [2]string{"{0} cuts its log{1} back to offset {2} to match the leader{3}.",
		"{0} ตัด log{1} กลับไปที่ offset {2} ให้ตรงกับ leader{3}"}
	switch t.Reason {
	case replica.ToHighWatermark:
		template = [2]string{"As a follower, {0} cuts its log{1} back to its own high watermark, {2}{3}.",
			"{0} เป็น follower จึงตัด log{1} กลับไปที่ high watermark ของตัวเองคือ {2}{3}"}
	case replica.NewStart:
		template = [2]string{"{0} discards its log{1}, and starts again at offset {2}{3}.",
			"{0} ทิ้ง log{1} ทั้งหมด แล้วเริ่มใหม่ที่ offset {2}{3}"}
	}
	e.text = s.say(template[0], template[1], l.Name, s.in(l.partition), t.To, s.toll(e, l))
}

// toll ends the sentence of a truncation with what it has cost.
func (s *Story) toll(e *event, l *log) string {
	s.review(e, l.partition)
	gone := slices.DeleteFunc(slices.Clone(e.records), func(r *record) bool { return r.why != lost })
	switch {
	case slices.ContainsFunc(gone, func(r *record) bool { return r.acknowledged }):
		gone = slices.DeleteFunc(gone, func(r *record) bool { return !r.acknowledged })
		return s.say(", and so no broker has {0} any more, in spite of the ack",
			" จึงไม่เหลือ {0} ที่ broker ตัวไหนเลย ทั้งที่ได้ ack ไปแล้ว", s.names(gone))
	case len(gone) > 0:
		return s.say(", and so no broker has {0} any more", " จึงไม่เหลือ {0} ที่ broker ตัวไหนเลย",
			s.names(gone))
	case len(e.records) > 0:
		return s.say(", and drops its copy of {0}", " และเสียสำเนาของ {0} ไป", s.names(e.records))
	}
	return ""
}
