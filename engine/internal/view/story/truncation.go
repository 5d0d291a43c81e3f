package story

import (
	"slices"

	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
)

// truncationNarrator describes how a log loses its end: by damage, by recovery, or to follow a
// leader.
type truncationNarrator struct {
	words   wording
	records *recordRows
	logRows *logRows
	logs    *logEntries
}

func newTruncationNarrator(c *common) *truncationNarrator {
	return &truncationNarrator{
		words:   c.words,
		records: c.records,
		logRows: c.logRows,
		logs:    c.logs,
	}
}

// extend adds the current event's changes to the entry of the truncation that is under way, and
// returns that entry. One truncation takes several of a broker's events.
func (n *truncationNarrator) extend(l *log) *entry {
	if l.cutting == nil {
		l.cutting = n.logs.add("truncate", l)
		l.cutting.label = n.words.say("truncate", "ตัด log")
		l.cutting.text = n.words.say(
			"{0} truncates its log{1}.",
			"{0} ตัด log{1}",
			l.broker.title, n.words.in(l.partition))
		l.cutting.loss = n.words.say("{0} cut it off its log", "{0} ตัดออกจาก log", l.broker.title)
		l.cutting.lastLoss = n.words.say(
			", and {0} cut off the last copy",
			" แล้ว {0} ก็ตัดสำเนาสุดท้ายทิ้ง",
			l.broker.title)
		l.allWindows = l.cutting
	}
	n.logRows.claim(l.cutting, l)
	return l.cutting
}

// fileCut describes a shortened file as the work of recovery. If the broker is following a leader
// instead, truncated replaces the sentence.
func (n *truncationNarrator) fileCut(l *log, before logSnapshot) {
	e := n.extend(l)
	if before.hasTail {
		e.loss = n.words.say(
			"recovery cut off the damaged end of the log of {0}",
			"ตอนกู้ log {0} ตัดส่วนท้ายที่เสียทิ้ง",
			l.broker.title)
	}
	e.text = n.words.say(
		"Recovery at {0}{1} cuts the log at the first damaged batch{2}.",
		"recovery ของ {0}{1} ตัด log ทิ้งตั้งแต่ batch แรกที่เสีย{2}",
		l.broker.title, n.words.in(l.partition), n.reviewCost(e, l))
	// The remains of an interrupted write belong to no record, so only their size can be named.
	kept := l.Active().Size
	if cut := before.active.Size - kept; !before.hasTail && len(e.records) == 0 && cut > 0 {
		e.label = n.words.say("{0:byte} cut", "ตัด {0} byte", cut)
		e.text = n.words.say(
			"Recovery at {0}{1} cuts off {2:damaged byte}, and keeps the first {3}.",
			"recovery ของ {0}{1} ตัดส่วนที่เสีย {2} byte ทิ้ง และเหลือไว้ {3} byte",
			l.broker.title, n.words.in(l.partition), cut, kept)
	}
}

// truncated describes a follower that has cut its log.
func (n *truncationNarrator) truncated(l *log, t replica.Truncated) {
	if l.cutting == nil && t.From == t.To {
		return
	}
	e := n.extend(l)
	e.label = n.words.say("cut to {0}", "ตัดที่ {0}", t.To)
	name := l.broker.title
	in := n.words.in(l.partition)
	cost := n.reviewCost(e, l)
	switch t.Reason {
	case replica.ToHighWatermark:
		e.text = n.words.say(
			"{0} cuts its log{1} back to its own high watermark, {2}{3}.",
			"{0} ตัด log{1} กลับไปที่ high watermark ของตัวเองคือ {2}{3}",
			name, in, t.To, cost)
	case replica.NewStart:
		e.text = n.words.say(
			"{0} discards its log{1}, and starts again at offset {2}{3}.",
			"{0} ทิ้ง log{1} ทั้งหมด แล้วเริ่มใหม่ที่ offset {2}{3}",
			name, in, t.To, cost)
	default:
		e.text = n.words.say(
			"{0} cuts its log{1} to match the leader{2}.",
			"{0} ตัด log{1} ให้ตรงกับ leader{2}",
			name, in, cost)
	}
}

// reviewCost updates the records that a truncation has removed, and the entry's weight. It returns
// a clause that names those records.
func (n *truncationNarrator) reviewCost(e *entry, l *log) string {
	n.records.review(e, l.partition)
	gone := slices.DeleteFunc(slices.Clone(e.records),
		func(r *record) bool { return r.why != model.WasLost })
	switch {
	case slices.ContainsFunc(gone, func(r *record) bool { return r.acknowledged }):
		gone = slices.DeleteFunc(gone, func(r *record) bool { return !r.acknowledged })
		e.weight = harm
		return n.words.say(
			", so {0}, although acknowledged, {1} lost",
			" ทำให้ {0} หายทั้งที่ได้ ack แล้ว",
			n.words.names(gone), plural(len(gone), "is", "are"))
	case len(gone) > 0:
		e.weight = harm
		return n.words.say(
			", so {0}, never acknowledged, {1} lost",
			" ทำให้ {0} ที่ไม่เคยได้ ack หายไป",
			n.words.names(gone), plural(len(gone), "is", "are"))
	case len(e.records) > 0:
		return n.words.say(
			", dropping its copy of {0}",
			" และเสียสำเนาของ {0} ไป",
			n.words.names(e.records))
	}
	return ""
}

func (n *truncationNarrator) damaged(l *log, before logSnapshot) {
	e := n.logs.add("damage", l)
	e.loss = n.words.say(
		"the file was damaged on the disk of {0}",
		"file บน disk ของ {0} เสีย",
		l.broker.title)
	n.logRows.claim(e, l)
	n.logs.settle()
	spoils := ""
	if len(e.records) > 0 {
		spoils = n.words.say(", which affects {0}", " ซึ่งกระทบ {0}", n.words.names(e.records))
	}
	grown := l.Active().Size - before.active.Size
	switch {
	case grown < 0:
		e.label = n.words.say("torn", "file ขาด")
		e.text = n.words.say(
			"The last segment of {0}{1} loses {2:byte} from its end{3}.",
			"segment สุดท้ายของ {0}{1} ขาดหายไป {2} byte{3}",
			l.broker.title, n.words.in(l.partition), -grown, spoils)
	case grown > 0:
		e.label = n.words.say("torn", "file ขาด")
		e.text = n.words.say(
			"An interrupted write leaves {2:byte} of a batch at the end of the log of {0}{1}.",
			"การเขียนที่ค้างกลางทางทิ้งเศษ batch {2} byte ไว้ท้าย log ของ {0}{1}",
			l.broker.title, n.words.in(l.partition), grown)
	default:
		e.label = n.words.say("bit flip", "bit เพี้ยน")
		e.text = n.words.say(
			"One bit flips on the disk of {0}{1}{2}.",
			"มี bit หนึ่งเพี้ยนบน disk ของ {0}{1}{2}",
			l.broker.title, n.words.in(l.partition), spoils)
	}
}
