package story

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// powerNarrator describes brokers that start, stop or lose power.
type powerNarrator struct {
	model      *model.Model
	words      wording
	timeline   *timeline
	tables     *tables
	logs       *logEntries
	brokers    *brokerRows
	compaction *compactionNarrator
}

func newPowerNarrator(c *common, compaction *compactionNarrator) *powerNarrator {
	return &powerNarrator{
		model:      c.model,
		words:      c.words,
		timeline:   c.timeline,
		tables:     c.tables,
		logs:       c.logs,
		brokers:    c.brokers,
		compaction: compaction,
	}
}

// starting adds the entry of a broker's start. It describes a failure, until started replaces the
// sentence.
func (n *powerNarrator) starting(a *actor) {
	n.timeline.clearCauses()
	a.starting = n.timeline.add("start", a)
	a.starting.label = n.words.say("cannot start", "เปิดไม่ขึ้น")
	a.starting.text = n.words.say(
		"{0} cannot open its logs, and stays down.",
		"{0} เปิด log ไม่ได้ จึงยังดับอยู่",
		a.title)
}

func (n *powerNarrator) started(a *actor) {
	e := a.starting
	a.starting = nil
	n.setUp(e, a, true)
	for _, l := range a.logs {
		if l.swapStep != "" {
			l.swapStep = ""
			n.tables.set(e, l.row(), "swap", nil)
		}
		l.allWindows = e
		n.logs.touch(cmp.Or(l.latest, e), l)
	}
	n.logs.settle()
	e.label = n.words.say("start", "เปิดเครื่อง")
	e.weight = action
	e.text = n.words.say(
		"{0} starts, and reads its logs from the disk.",
		"{0} เปิดขึ้นมาและอ่าน log จาก disk",
		a.title)
	l := a.logs[0]
	switch {
	case len(a.logs) > 1:
	case !l.Leads():
		e.text = n.words.say(
			"{0} comes back as a follower. It has not fetched yet, and its next offset is {1}.",
			"{0} กลับมาเป็น follower แต่ยังไม่ได้ fetch โดย offset ถัดไปคือ {1}",
			a.title, l.End)
	case l.TornBytes() > 0:
		e.text = n.words.say(
			"{0} starts, but its log still ends in {1:damaged byte}.",
			"{0} เปิดขึ้นมาแล้ว แต่ท้าย log ยังมีส่วนที่เสียค้างอยู่ {1} byte",
			a.title, l.TornBytes())
	case l.End == 0:
		e.text = n.words.say(
			"{0} starts, and finds its log empty.",
			"{0} เปิดขึ้นมาและพบว่า log ว่างเปล่า",
			a.title)
	case l.hadWindow:
		e.text = n.whatItRemembers(l)
	default:
		e.text = n.words.say(
			"{0} starts, and reads its log. The next offset is {1}.",
			"{0} เปิดขึ้นมาและอ่าน log โดย offset ถัดไปคือ {1}",
			a.title, l.End)
	}
}

// whatItRemembers returns the sentence of a leader that has rebuilt its producers' windows.
func (n *powerNarrator) whatItRemembers(l *log) string {
	count := 0
	for _, w := range l.windows {
		count += w.count
	}
	source := n.words.say("its last segment", "segment สุดท้าย")
	if l.Partition.Topic.Settings.Snapshots {
		source = n.words.say("a snapshot and its log", "snapshot กับ log")
	} else if l.Active().Size == 0 {
		source = n.words.say("its last segment with data", "segment สุดท้ายที่มีข้อมูล")
	}
	if count == 0 {
		return n.words.say(
			"{0} starts, and remembers no producer: it finds none in {1}.",
			"{0} เปิดขึ้นมาโดยจำ producer ไม่ได้เลย เพราะไม่พบใน {1}",
			l.broker.title, source)
	}
	return n.words.say(
		"{0} starts, and from {1} it remembers {2} {3}.",
		"{0} เปิดขึ้นมาและจำได้ {2} batch จาก {1}",
		l.broker.title, source, count, plural(count, "batch", "batches"))
}

// setUp switches a broker on or off. With several brokers, its row also says whether it has stopped
// cleanly.
func (n *powerNarrator) setUp(e *entry, a *actor, up bool) {
	n.tables.set(e, a.row(), "up", up)
	if n.model.IsReplicated() {
		n.tables.set(e, a.row(), "stopped", !up && n.model.Broker(a.name).Stopped)
	}
	n.brokers.showEffects(e, a, up)
}

func (n *powerNarrator) stopped(a *actor) {
	e := n.timeline.add("stop", a)
	e.label = n.words.say("stop", "ปิดเครื่อง")
	e.weight = routine
	e.text = n.words.sayShared(e, report.BrokerStops)
	for _, l := range a.logs { // its files are as they were, and need not be opened again
		l.latest = nil
		l.allWindows = nil
	}
	n.setUp(e, a, false)
}

// crashed describes a power cut. unanswered is the Produce request whose producer still waits, or
// nil.
func (n *powerNarrator) crashed(a *actor, unanswered *entry) {
	swapStep := ""
	for _, l := range a.logs {
		if l.swapStep != "" {
			swapStep = l.swapStep
			n.compaction.swapInterrupted(l)
		}
	}
	e := n.timeline.add("crash", a)
	e.label = n.words.say("power off", "ไฟดับ")
	e.loss = n.words.say(
		"it was only in the page cache of {0} when the power failed",
		"ยังอยู่แค่ใน page cache ของ {0} ตอนไฟดับ",
		a.title)
	e.lastLoss = n.words.say(
		", and a power cut at {0} took the last copy",
		" แล้วสำเนาสุดท้ายก็หายตอน {0} ไฟดับ",
		a.title)
	n.setUp(e, a, false)
	for _, l := range a.logs {
		n.logs.touch(e, l)
	}
	n.logs.settle()
	// The entry also lists the records that the disk has kept.
	e.records = slices.DeleteFunc(e.records, func(r *record) bool {
		return r.HeldBy(a.logs[0].ID) > model.HeldDamaged
	})
	if len(e.records) > 0 {
		n.sayCrashWithLoss(e)
	} else {
		n.sayCrashWithoutLoss(e, swapStep, unanswered)
	}
}

func (n *powerNarrator) sayCrashWithLoss(e *entry) {
	a := e.from
	gone := e.records
	e.weight = harm
	switch {
	case len(a.logs) == 1 && a.logs[0].TornBytes() > 0 && !gone[0].acknowledged:
		e.text = n.words.say(
			"{0} loses power while writing {1}: only {2:byte} of a batch reach the disk.",
			"{0} ไฟดับระหว่างเขียน {1} ทำให้ batch ลง disk ได้แค่ {2} byte",
			a.title, n.words.names(gone), a.logs[0].TornBytes())
	case gone[0].acknowledged && gone[len(gone)-1].acknowledged:
		e.text = n.words.say(
			"{0} loses power, and with it {1}: acknowledged, but only in the page cache.",
			"{0} ไฟดับ {1} จึงหายทั้งที่ได้ ack แล้ว เพราะยังอยู่แค่ใน page cache",
			a.title, n.words.names(gone))
	default:
		e.text = n.words.sayShared(e, report.PowerCutLosesCache)
	}
}

// sayCrashWithoutLoss says what a power cut has put at risk or interrupted, if anything.
func (n *powerNarrator) sayCrashWithoutLoss(e *entry, swapStep string, unanswered *entry) {
	a := e.from
	var alone []*record
	for _, l := range a.logs {
		if l.Leads() {
			alone = append(alone, uncopied(l)...)
		}
	}
	switch {
	case len(alone) > 0:
		e.records = alone
		e.weight = surprise
		e.text = n.words.say(
			"{0} loses power while it has the only copy of {1}.",
			"{0} ไฟดับ ขณะที่ยังไม่มี broker อื่นได้สำเนาของ {1}",
			a.title, n.words.names(alone))
		if !alone[0].acknowledged {
			e.text = n.words.say(
				"{0} loses power with the only copy of {1}, before any ack.",
				"{0} ไฟดับ ขณะที่ {1} มีสำเนาเดียวและยังไม่ได้ ack",
				a.title, n.words.names(alone))
		}
	case swapStep != "":
		e.text = n.words.say(
			"{0} loses power in the middle of a compaction, leaving a .{1} file behind.",
			"{0} ไฟดับกลาง compaction จึงมี file .{1} ค้างอยู่บน disk",
			a.title, swapStep)
	case e.cause != nil && e.cause == unanswered:
		request := e.cause
		e.text = n.words.say(
			"{0} loses power before it writes {1}, so {2} gets no ack.",
			"{0} ไฟดับก่อนจะเขียน {1} ทำให้ {2} ไม่ได้ ack",
			a.title, n.words.names(request.records), request.from.title)
		if request.records[0].HeldBy(a.logs[0].ID) > model.HeldDamaged {
			e.text = n.words.say(
				"{0} loses power with {1} safe on disk, but {2} gets no ack.",
				"{0} ไฟดับหลังจาก {1} ลง disk แล้ว แต่ {2} ไม่ได้ ack",
				a.title, n.words.names(request.records), request.from.title)
		}
	default:
		e.weight = action
		e.text = n.words.sayShared(e, report.PowerCutLosesNothing)
	}
}

// uncopied returns the records of a leader's last batch if there are followers, and none has them.
func uncopied(l *log) []*record {
	if len(l.Batches) == 0 || len(l.partition.replicas) == 1 {
		return nil
	}
	all := l.recordsIn(l.Batches[len(l.Batches)-1].Base, l.End)
	for _, other := range l.partition.replicas {
		if len(all) > 0 && other != l && all[0].HeldBy(other.ID) != model.NotHeld {
			return nil
		}
	}
	return all
}
