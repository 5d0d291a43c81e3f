package story

import "kaenlog/engine/internal/play/sim"

func (s *Story) rolled(l *log, base int64) {
	e := s.tellAt("roll", l)
	e.label = s.say("roll", "segment ใหม่")
	why := s.say("the script asks for a roll", "script สั่ง roll")
	if l.rolling = e; l.isAppending() {
		l.rolling = nil
		e.label, why = s.whyFull(l)
	}
	s.addSegment(e, l, sim.Segment{Base: base})
	s.sayRoll(e, l, why)
}

// isAppending reports whether the broker is handling a message that brings this log a batch.
func (l *log) isAppending() bool {
	m := l.broker.handling
	return m != nil && (m.kind == "produce" && l.Leads() || m.kind == "replica-fetch" && !l.Leads())
}

func (s *Story) sayRoll(e *event, l *log, why string) {
	e.text = s.say("{0} starts a new segment{1} at offset {2}: {3}.",
		"{0} เริ่ม segment ใหม่{1} ที่ offset {2} เพราะ{3}",
		l.Name, s.in(l.partition), l.active().Base, s.clause(why))
}

// whyFull says which limit keeps the incoming batch out of the active segment. The released trace
// event has no reason, so this follows segment.Log.shouldRoll.
func (s *Story) whyFull(l *log) (label, why string) {
	var size int64
	if l.Leads() {
		size = int64(len(l.incoming()))
	} else {
		size = l.partition.leader.from(l.next.last)[0].size
	}
	limits, batches := l.Partition.Topic.Settings(), l.from(l.active().Base)
	switch {
	case l.active().Size+size > limits.SegmentBytes:
		return s.say("roll: full", "roll: เต็ม"), s.say(
			"the active one has {0} bytes, and {1} more would exceed segment.bytes, {2}",
			"อันเดิมมี {0} byte ถ้าเพิ่มอีก {1} จะเกิน segment.bytes ที่ตั้งไว้ {2}",
			l.active().Size, size, limits.SegmentBytes)
	case len(batches) > 0 && s.nowMs-batches[0].timeMs > limits.SegmentMs:
		return s.say("roll: too old", "roll: เก่าเกิน"), s.say(
			"the active one is older than segment.ms, {0}",
			"อันเดิมมีอายุเกิน segment.ms ที่ตั้งไว้ {0}", duration(limits.SegmentMs))
	}
	return "roll: index",
		s.say("the index of the active one is full", "index ของอันเดิมเต็มแล้ว")
}
