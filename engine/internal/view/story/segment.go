package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

// segmentNarrator describes how segments are started, and how retention deletes them.
type segmentNarrator struct {
	words    wording
	timeline *timeline
	records  *recordRows
	logRows  *logRows
	logs     *logEntries

	// rolls has the last roll of each log, unless a batch caused it. Retention may be its cause.
	rolls map[*log]*entry
}

func newSegmentNarrator(c *common) *segmentNarrator {
	return &segmentNarrator{
		words:    c.words,
		timeline: c.timeline,
		records:  c.records,
		logRows:  c.logRows,
		logs:     c.logs,
		rolls:    map[*log]*entry{},
	}
}

func (n *segmentNarrator) rolled(l *log, before logSnapshot) {
	e := n.logs.add("roll", l)
	e.label = n.words.say("roll", "segment ใหม่")
	var why string
	n.rolls[l] = e
	if l.isAppending() {
		delete(n.rolls, l)
		e.weight = outcome
		e.label, why = n.whyFull(l, before.active)
	}
	n.logRows.claim(e, l)
	n.sayRoll(e, l, why)
}

func (n *segmentNarrator) sayRoll(e *entry, l *log, why string) {
	e.text = n.words.say(
		"{0} starts a new segment{1} at offset {2}: {3}.",
		"{0} เริ่ม segment ใหม่ที่ offset {2}{1} เพราะ{3}",
		l.broker.title, n.words.in(l.partition), l.Active().Base, n.words.Clause(why))
	if why == "" {
		e.text = n.words.say(
			"{0} closes its segment{1}, and starts a new one at offset {2}.",
			"{0} ปิด segment เดิม{1} แล้วเริ่มอันใหม่ที่ offset {2}",
			l.broker.title, n.words.in(l.partition), l.Active().Base)
	}
}

// whyFull returns the limit that has kept the incoming batch out of the old segment. It follows
// segment.Log.shouldRoll, which decides only whether to roll.
func (n *segmentNarrator) whyFull(l *log, old event.Segment) (label, why string) {
	size := l.NextSize()
	limits := l.Partition.Topic.Settings
	batches := l.From(old.Base)
	switch {
	case old.Size+size > limits.SegmentBytes:
		label = n.words.say("roll: full", "roll: เต็ม")
		why = n.words.say(
			"{0} + {1} bytes would exceed segment.bytes, {2}",
			"{0} + {1} byte จะเกิน segment.bytes ที่ตั้งไว้ {2}",
			old.Size, size, limits.SegmentBytes)
	case len(batches) > 0 && n.timeline.nowMs-slices.Max(batches[0].Batch.TimesMs) > limits.SegmentMs:
		label = n.words.say("roll: too old", "roll: เก่าเกิน")
		why = n.words.say(
			"the previous segment is older than segment.ms, {0}",
			"อันเดิมมีอายุเกิน segment.ms ที่ตั้งไว้ {0}",
			n.words.duration(limits.SegmentMs))
	default:
		label = "roll: index"
		why = n.words.say("the index of the previous segment is full", "index ของอันเดิมเต็มแล้ว")
	}
	return label, why
}

// deleted describes a segment that retention has deleted.
func (n *segmentNarrator) deleted(l *log, d trace.SegmentDeleted, before logSnapshot) {
	why := n.words.belowLogStart()
	limits := l.Partition.Topic.Settings.Retention
	switch d.Reason {
	case "retention.ms":
		why = n.words.say(
			"all of it is older than {0}",
			"ทุก record ในนั้นเก่ากว่า {0}",
			n.words.duration(limits.Ms))
	case "retention.bytes":
		why = n.words.say(
			"even without it the log fills retention.bytes, {0}",
			"ถึงไม่มี segment นี้ log ก็ยังเต็ม retention.bytes ที่ตั้งไว้ {0}",
			limits.Bytes)
	}
	roll := n.rolls[l]
	if roll != nil && roll.id == 0 { // it is in this step, so its sentence can still change
		need := n.words.say(
			"retention can delete only a closed segment",
			"retention ลบได้เฉพาะ segment ที่ปิดแล้ว")
		if before.segments > 2 {
			need = n.words.say("retention needs a snapshot first", "retention ต้องมี snapshot ก่อนลบ")
		}
		n.sayRoll(roll, l, need)
	}
	delete(n.rolls, l)
	e := n.logs.add("delete", l)
	n.logRows.claim(e, l)
	for _, r := range e.records {
		r.cleaning = why
	}
	n.records.review(e, l.partition)
	l.allWindows = e
	e.label = n.words.say("delete", "ลบ segment")
	which := n.words.say("at offset {0}", "ที่ offset {0}", d.Base)
	if len(e.records) > 0 {
		which = n.words.say("with {0}", "ที่มี {0}", n.words.names(e.records))
	}
	e.text = n.words.say(
		"{0} deletes the segment {2}{1}: {3}.",
		"{0} ลบ segment {2}{1} เพราะ{3}",
		l.broker.title, n.words.in(l.partition), which, why)
}

// kept describes a pass of retention or compaction that has removed nothing.
func (n *segmentNarrator) kept(l *log, cause model.IdleCause) {
	e := n.logs.add("keep", l)
	limit := l.Partition.Topic.Settings.Retention.Ms
	e.label = n.words.say("keeps all", "ไม่ลบ")
	e.text = n.words.say(
		"The cleaner of {0} removes nothing{1} ({2}).",
		"cleaner ของ {0} ไม่ได้ลบอะไร{1} ({2})",
		l.broker.title, n.words.in(l.partition), report.WhyIdle(n.words.Language, l.Log, cause))
	if cause != model.WithinLimits || limit < 0 {
		return
	}
	newest := int64(-1)
	for i := 0; i < len(l.Batches) && l.Batches[i].Segment == l.Segments[0].Base; i++ {
		newest = max(newest, slices.Max(l.Batches[i].Batch.TimesMs))
	}
	if newest >= 0 {
		e.text = n.words.say(
			"{0} deletes nothing{1}: its oldest segment is {2} old, and the limit is {3}.",
			"{0} ยังไม่ลบอะไร{1} เพราะ segment แรกมีอายุ {2} ยังไม่เกิน {3}",
			l.broker.title, n.words.in(l.partition), n.words.duration(n.timeline.nowMs-newest),
			n.words.duration(limit))
	}
}
