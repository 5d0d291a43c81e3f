package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// starting assumes that the start fails, until started says otherwise.
func (s *Story) starting(a *actor) {
	s.rest()
	a.starting = s.tell("start", a)
	a.starting.label = s.say("cannot start", "เปิดไม่ขึ้น")
	a.starting.text = s.say("{0} cannot open its logs, and stays down.",
		"{0} เปิด log ไม่ได้ จึงยังดับอยู่", a.title)
}

func (s *Story) started(a *actor) {
	e := a.starting
	a.starting = nil
	s.setUp(e, a, true)
	for _, l := range a.logs {
		if l.swapStep != "" {
			l.swapStep = ""
			s.set(e, l.row(), "swap", nil)
		}
		l.allWindows = e
		s.touch(cmp.Or(l.latest, e), l)
	}
	s.settle()
	e.label = s.say("start", "เปิดเครื่อง")
	e.weight = action
	e.text = s.say("{0} starts, and reads its logs from the disk.",
		"{0} เปิดขึ้นมาและอ่าน log จาก disk", a.title)
	switch l := a.logs[0]; {
	case len(a.logs) > 1:
	case !l.Leads():
		e.text = s.say(
			"{0} comes back as a follower. It has not fetched yet, and its next offset is {1}.",
			"{0} กลับมาเป็น follower แต่ยังไม่ได้ fetch โดย offset ถัดไปคือ {1}", a.title, l.End)
	case l.TornBytes() > 0:
		e.text = s.say("{0} starts, but its log still ends in {1:damaged byte}.",
			"{0} เปิดขึ้นมาแล้ว แต่ท้าย log ยังมีส่วนที่เสียค้างอยู่ {1} byte", a.title, l.TornBytes())
	case l.End == 0:
		e.text = s.say("{0} starts, and finds its log empty.", "{0} เปิดขึ้นมาและพบว่า log ว่างเปล่า",
			a.title)
	case l.hadWindow:
		e.text = s.rebuilt(l)
	default:
		e.text = s.say("{0} starts, and reads its log. The next offset is {1}.",
			"{0} เปิดขึ้นมาและอ่าน log โดย offset ถัดไปคือ {1}", a.title, l.End)
	}
}

// setUp switches a broker on or off. Going down, it forgets all that it had in memory.
func (s *Story) setUp(e *entry, a *actor, up bool) {
	s.set(e, a.row(), "up", up)
	if a.role == event.BrokerRole && s.kafka == nil && s.model.IsReplicated() {
		s.set(e, a.row(), "stopped", !up && s.model.Broker(a.name).Stopped)
	}
	for _, l := range a.logs {
		s.showRoles(e, l.partition)
		if l == l.partition.leader {
			s.set(e, l.partition.row(), "unreadable", s.whyClosed(l.partition))
		}
		if !up {
			l.appends = nil
			s.showWindows(e, l)
		}
	}
	for _, each := range a.parked {
		s.unpark(e, each)
	}
	a.parked = nil
}

func (s *Story) stopped(a *actor) {
	e := s.tell("stop", a)
	e.label = s.say("stop", "ปิดเครื่อง")
	e.weight = routine
	e.text = s.say("{0} stops cleanly, with everything on disk.",
		"{0} ปิดตามปกติ ทุกอย่างอยู่บน disk แล้ว", a.title)
	for _, l := range a.logs { // its files are as they were, and need not be opened again
		l.latest, l.allWindows = nil, nil
	}
	s.setUp(e, a, false)
}

func (s *Story) crashed(a *actor) {
	swapStep := ""
	for _, l := range a.logs {
		if l.swapStep != "" {
			swapStep = l.swapStep
			s.interruptSwap(l)
		}
	}
	e := s.tell("crash", a)
	e.label = s.say("power off", "ไฟดับ")
	e.loss = s.say("it was only in the page cache of {0} when the power failed",
		"ยังอยู่แค่ใน page cache ของ {0} ตอนไฟดับ", a.title)
	e.lastLoss = s.say(", and a power cut at {0} took the last copy",
		" แล้วสำเนาสุดท้ายก็หายตอน {0} ไฟดับ", a.title)
	s.setUp(e, a, false)
	for _, l := range a.logs {
		s.touch(e, l)
	}
	s.settle()
	var gone, alone []*record
	for _, r := range e.records { // those that the disk has kept are there too
		if r.HeldBy(a.logs[0].ID) <= model.HeldDamaged {
			gone = append(gone, r)
		}
	}
	for _, l := range a.logs {
		if l.Leads() {
			alone = append(alone, s.uncopied(l)...)
		}
	}
	if e.records = gone; len(gone) > 0 {
		e.weight = harm
	}
	switch {
	case len(gone) > 0 && len(a.logs) == 1 && a.logs[0].TornBytes() > 0 && !gone[0].acknowledged:
		e.text = s.say("{0} loses power while writing {1}: only {2:byte} of a batch reach the disk.",
			"{0} ไฟดับระหว่างเขียน {1} ทำให้ batch ลง disk ได้แค่ {2} byte",
			a.title, s.names(gone), a.logs[0].TornBytes())
	case len(gone) > 0 && gone[0].acknowledged && gone[len(gone)-1].acknowledged:
		e.text = s.say("{0} loses power, and with it {1}: acknowledged, but only in the page cache.",
			"{0} ไฟดับ {1} จึงหายทั้งที่ได้ ack แล้ว เพราะยังอยู่แค่ใน page cache", a.title, s.names(gone))
	case len(gone) > 0:
		e.text = s.say("{0} loses power, and with it {1}, which had not reached the disk.",
			"{0} ไฟดับ {1} จึงหาย เพราะยังไม่ลง disk", a.title, s.names(gone))
	case len(alone) > 0:
		e.records = alone
		e.weight = surprise
		e.text = s.say("{0} loses power while it has the only copy of {1}.",
			"{0} ไฟดับ ขณะที่ยังไม่มี broker อื่นได้สำเนาของ {1}", a.title, s.names(alone))
		if !alone[0].acknowledged {
			e.text = s.say("{0} loses power with the only copy of {1}, before any ack.",
				"{0} ไฟดับ ขณะที่ {1} มีสำเนาเดียวและยังไม่ได้ ack", a.title, s.names(alone))
		}
	case swapStep != "":
		e.text = s.say("{0} loses power in the middle of a compaction, leaving a .{1} file behind.",
			"{0} ไฟดับกลาง compaction จึงมี file .{1} ค้างอยู่บน disk", a.title, swapStep)
	case e.cause != nil && e.cause == s.unanswered:
		request := e.cause
		e.text = s.say("{0} loses power before it writes {1}, so {2} gets no ack.",
			"{0} ไฟดับก่อนจะเขียน {1} ทำให้ {2} ไม่ได้ ack",
			a.title, s.names(request.records), request.from.title)
		if request.records[0].HeldBy(a.logs[0].ID) > model.HeldDamaged {
			e.text = s.say("{0} loses power with {1} safe on disk, but {2} gets no ack.",
				"{0} ไฟดับหลังจาก {1} ลง disk แล้ว แต่ {2} ไม่ได้ ack",
				a.title, s.names(request.records), request.from.title)
		}
	default:
		e.weight = action
		e.text = s.say("{0} loses power, but all of its own log is safe on its disk.",
			"{0} ไฟดับ แต่ไม่มี record หาย เพราะทั้ง log อยู่บน disk แล้ว", a.title)
	}
}

// uncopied returns the records of a leader's last batch if there are followers, and none has them.
func (s *Story) uncopied(l *log) []*record {
	if len(l.Batches) == 0 || len(l.partition.replicas) == 1 {
		return nil
	}
	all := s.recordsIn(l, l.Batches[len(l.Batches)-1].Base, l.End)
	for _, other := range l.partition.replicas {
		if len(all) > 0 && other != l && all[0].HeldBy(other.ID) != model.NotHeld {
			return nil
		}
	}
	return all
}

func (s *Story) interruptSwap(l *log) {
	e := s.tellAt("compact", l)
	s.set(e, l.row(), "swap", l.swapStep)
	e.label = "." + l.swapStep
	switch l.swapStep {
	case "cleaned":
		e.text = s.say("{0} writes a compacted copy of its old segments{1}, as a .cleaned file.",
			"{0} เขียนผลการ compact{1} ลง file .cleaned โดยยังไม่แตะ segment เก่า",
			l.broker.title, s.in(l.partition))
	case "swap":
		e.text = s.say("{0} writes a compacted copy of its old segments{1}, and renames it to .swap.",
			"{0} เขียนผลการ compact{1} เสร็จ แล้วเปลี่ยนชื่อ file เป็น .swap", l.broker.title, s.in(l.partition))
	default:
		e.text = s.say(
			"{0} has a compacted copy{1} as .swap, and renames the old segments to .deleted.",
			"{0} มีผลการ compact{1} อยู่ใน file .swap แล้ว จึงเปลี่ยนชื่อ segment เก่าเป็น .deleted",
			l.broker.title, s.in(l.partition))
	}
}

func (s *Story) damaged(l *log) {
	e := s.tellAt("damage", l)
	e.loss = s.say("the file was damaged on the disk of {0}", "file บน disk ของ {0} เสีย",
		l.broker.title)
	before := s.before.active
	s.claim(e, l)
	s.settle()
	spoils := ""
	if len(e.records) > 0 {
		spoils = s.say(", which affects {0}", " ซึ่งกระทบ {0}", s.names(e.records))
	}
	switch grown := l.Active().Size - before.Size; {
	case grown < 0:
		e.label = s.say("torn", "file ขาด")
		e.text = s.say("The last segment of {0}{1} loses {2:byte} from its end{3}.",
			"segment สุดท้ายของ {0}{1} ขาดหายไป {2} byte{3}",
			l.broker.title, s.in(l.partition), -grown, spoils)
	case grown > 0:
		e.label = s.say("torn", "file ขาด")
		e.text = s.say("An interrupted write leaves {2:byte} of a batch at the end of the log of {0}{1}.",
			"การเขียนที่ค้างกลางทางทิ้งเศษ batch {2} byte ไว้ท้าย log ของ {0}{1}",
			l.broker.title, s.in(l.partition), grown)
	default:
		e.label = s.say("bit flip", "bit เพี้ยน")
		e.text = s.say("One bit flips on the disk of {0}{1}{2}.", "มี bit หนึ่งเพี้ยนบน disk ของ {0}{1}{2}",
			l.broker.title, s.in(l.partition), spoils)
	}
}
