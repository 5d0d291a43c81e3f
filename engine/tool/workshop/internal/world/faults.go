package world

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
)

// FaultKind names a kind of fault.
type FaultKind string

// The kinds of faults.
const (
	Crash       FaultKind = "crash"
	PowerCut    FaultKind = "power-cut"
	Freeze      FaultKind = "freeze"
	LostRequest FaultKind = "lost-request"
	LostAck     FaultKind = "lost-ack"
	Timeout     FaultKind = "timeout"
	Outage      FaultKind = "outage"
	LongOutage  FaultKind = "long-outage"
	Overtake    FaultKind = "overtake"
	Cut         FaultKind = "cut"
	Zeros       FaultKind = "zeros"
	Flip        FaultKind = "flip"
)

// Fault is a fault at one place in a history.
type Fault struct {
	Kind FaultKind
	Call int // counts the history's calls from 1; 0 is before the program starts

	// Variant tells apart the faults of one kind at one call. For a damaged file, it is the byte.
	Variant int
}

// The variants of a Timeout, and the variant of a PowerCut that follows the run.
const (
	beforeEffect = iota
	afterEffect
	afterEnd
)

type message = narration.Message

// faultTexts has each kind's rule, for the help, and a phrase for a verdict. In that, {0} is the
// line and {1} the variant.
var faultTexts = map[FaultKind]struct{ rule, phrase message }{
	Crash: {
		message{
			"Crash: before any call, the program may die. " +
				"It starts again at its first line, with no variables.",
			"crash: โปรแกรมอาจตายก่อนคำสั่งใดก็ได้ แล้วเริ่มใหม่จากบรรทัดแรกโดยไม่เหลือตัวแปรเดิม",
		},
		message{"a crash just before the call on line {0}", "crash ก่อนคำสั่งในบรรทัด {0}"},
	},
	PowerCut: {
		message{
			"Power cut: like a crash, but the log also loses whatever is only in the page cache, which " +
				"a crash keeps. The power can also fail after the program has ended.",
			"ไฟดับ: เหมือน crash แต่ข้อมูลของ log ที่ยังอยู่แค่ใน page cache จะหายด้วย ส่วน crash ไม่ทำให้ page cache " +
				"หาย ไฟอาจดับหลังโปรแกรมจบแล้วก็ได้",
		},
		message{"a power cut just before the call on line {0}", "ไฟดับก่อนคำสั่งในบรรทัด {0}"},
	},
	Freeze: {
		message{
			"Freeze: before any call outside a transaction, the program may pause for a long time. " +
				"Kafka gives its partition (the orders) to a second copy, which does all the work that it " +
				"finds, and leaves. Then the first copy goes on where it was, and gets the partition back " +
				"at its next poll.",
			"ค้าง: โปรแกรมอาจหยุดนิ่งไปนาน ก่อนคำสั่งใดก็ได้ที่อยู่นอก transaction โปรแกรมตัวที่สองจะรับ partition " +
				"ไปทำงานจนหมดแล้วออก จากนั้นตัวแรกทำต่อจากจุดเดิม และได้ partition คืนตอน poll ครั้งถัดไป",
		},
		message{"a freeze just before the call on line {0}", "โปรแกรมค้างก่อนคำสั่งในบรรทัด {0}"},
	},
	LostRequest: {
		message{
			"Lost request: a batch does not arrive in this round, but the batches after it do.",
			"request หาย: batch หนึ่งมาไม่ถึงในรอบนี้ แต่ batch ถัดไปมาถึงตามปกติ",
		},
		message{"a lost request on line {0}", "request หายที่บรรทัด {0}"},
	},
	LostAck: {
		message{
			"Lost ack: the producer does not get your ack, and sends the batch again in the next round.",
			"ack หาย: producer ไม่ได้รับ ack ของคุณ จึงส่ง batch เดิมมาอีกในรอบถัดไป",
		},
		message{"a lost ack on line {0}", "ack หายที่บรรทัด {0}"},
	},
	Timeout: {
		message{
			"Timeout: a send or a charge returns False, and you cannot tell whether it has taken effect.",
			"timeout: คำสั่ง send หรือ charge คืน False โดยที่คุณไม่รู้ว่าอีกฝั่งทำไปแล้วหรือยัง",
		},
		message{"a timeout on line {0}", "timeout ที่บรรทัด {0}"},
	},
	Outage: {
		message{
			"Outage: ten sends or charges in a row time out, without any effect.",
			"ระบบล่ม: คำสั่ง send หรือ charge จะ timeout สิบครั้งติดกัน โดยอีกฝั่งไม่ได้ทำอะไรเลย",
		},
		message{"an outage that begins on line {0}", "ระบบปลายทางเริ่มล่มที่บรรทัด {0}"},
	},
	LongOutage: {
		message{
			"Long outage: in a run without other faults, 1,024 sends or charges in a row time out, " +
				"without any effect.",
			"ระบบล่มนาน: คำสั่ง send หรือ charge จะ timeout 1,024 ครั้งติดกัน โดยอีกฝั่งไม่ได้ทำอะไรเลย " +
				"และไม่มี fault อื่นในการรันนั้น",
		},
		message{"a long outage that begins on line {0}", "ระบบปลายทางล่มนาน โดยเริ่มที่บรรทัด {0}"},
	},
	Overtake: {
		message{
			"Overtake: an order that was started later finishes first.",
			"แซงคิว: order ที่เริ่มทีหลังเสร็จก่อน",
		},
		message{"an order that overtakes another on line {0}", "order หนึ่งเสร็จแซงคิวที่บรรทัด {0}"},
	},
	Cut: {
		message{"Cut: the file ends early, at any byte.", "file ขาด: file อาจจบก่อนกำหนดที่ byte ใดก็ได้"},
		message{"the file is cut off after {1:byte}", "file ขาดเหลือ {1} byte"},
	},
	Zeros: {
		message{
			"Zeros: the file has its full size, but only zeros from some byte on.",
			"กลายเป็นศูนย์: file มีขนาดครบ แต่ตั้งแต่ byte หนึ่งเป็นต้นไปมีแต่ศูนย์",
		},
		message{"the file has only zeros from byte {1} on", "file มีแต่ศูนย์ตั้งแต่ byte {1}"},
	},
	Flip: {
		message{
			"Flip: one byte is wrong, in a length, in a CRC, or among the bytes that a CRC covers.",
			"byte เพี้ยน: มีหนึ่ง byte ที่ผิด อาจอยู่ใน length ใน CRC หรือในช่วงที่ CRC ครอบคลุม",
		},
		message{"byte {1} of the file is flipped", "byte {1} ของ file เพี้ยน"},
	},
}

// Rule explains the kind to somebody who writes a program.
func (k FaultKind) Rule() narration.Message { return faultTexts[k].rule }

// FaultPhrases names each fault of a replayed run, with its place.
func (r *Run) FaultPhrases() (phrases []string) {
	for _, e := range r.Events {
		if e.Kind != FaultEvent {
			continue
		}
		f := r.Faults[len(phrases)]
		phrase := r.Format(faultTexts[f.Kind].phrase, e.Line, f.Variant)
		if f.Kind == PowerCut && f.Variant == afterEnd {
			phrase = r.Say("a power cut after the program has ended", "ไฟดับหลังโปรแกรมจบ")
		}
		phrases = append(phrases, phrase)
	}
	return phrases
}

// strikes reports whether this history has such a fault here. If so, the caller carries it out and
// tells one FaultEvent. After the history's last fault, each place that asks is listed in Next.
func (r *Run) strikes(kind FaultKind, variant int) bool {
	if !slices.Contains(r.Setup.Faults, kind) {
		return false
	}
	here := Fault{Kind: kind, Call: r.Calls, Variant: variant}
	struck := len(r.Faults)
	if struck == len(r.planned) {
		r.listAsNext(here)
		return false
	}
	if r.planned[struck] != here {
		return false
	}
	r.Faults = r.planned[:struck+1]
	r.isCrashNew = true
	return true
}

// listAsNext leaves out a crash or a power cut that would only repeat the history of an earlier
// one, since nothing but the process's variables has changed in between.
func (r *Run) listAsNext(f Fault) {
	killsProcess := (f.Kind == Crash || f.Kind == PowerCut) && f.Variant != afterEnd
	if killsProcess && !r.isCrashNew && !r.Setup.ListsEveryCrash {
		return
	}
	r.Next = append(r.Next, f)
	if r.isNarrated {
		r.NextCalls = append(r.NextCalls, r.process.call)
	}
}

// noteLastingWork follows each call whose effect outlasts the process.
func (r *Run) noteLastingWork() {
	r.isCrashNew = true
	r.noteProgress()
}

// offerProcessFaults precedes each call. It returns an error if the process does not survive.
func (r *Run) offerProcessFaults() error {
	mayFreeze := !r.process.isSecondCopy && !r.DB.inTransaction()
	if mayFreeze && r.strikes(Freeze, 0) {
		if err := r.freeze(); err != nil {
			return err
		}
	}
	switch {
	case r.strikes(Crash, 0):
		r.process.haltedBy = Crash
		r.tellAs(FaultEvent, "The program crashes before this call, and starts again with no variables.",
			"โปรแกรม crash ก่อนคำสั่งนี้ แล้วเริ่มใหม่โดยไม่เหลือตัวแปรเดิม")
		r.tellPageCache()
	case r.strikes(PowerCut, 0):
		r.process.haltedBy = PowerCut
		r.tellAs(FaultEvent,
			"The power fails before this call. The program starts again with no variables.",
			"ไฟดับก่อนคำสั่งนี้ แล้วโปรแกรมเริ่มใหม่โดยไม่เหลือตัวแปรเดิม")
		r.cutPower()
	default:
		r.isCrashNew = false
		return nil
	}
	r.noteProgress()
	return r.stop(restarting)
}

func (r *Run) offerLastPowerCut() {
	if r.strikes(PowerCut, afterEnd) {
		r.process.haltedBy = PowerCut
		r.tellAs(FaultEvent, "The power fails.", "ไฟดับ")
		r.cutPower()
	}
}

// freeze pauses the process while a second copy runs. It returns an error if that copy fails.
func (r *Run) freeze() error {
	r.process.haltedBy = Freeze
	r.frozen = r.currentCopy()
	r.tellAs(FaultEvent,
		"The program freezes before this call, so Kafka gives its orders to a second copy of it.",
		"โปรแกรมค้างก่อนคำสั่งนี้ Kafka จึงยก order ให้โปรแกรมตัวที่สองทำแทน")
	thaw := r.Kafka.freezeConsumer()
	ending := r.runSecondCopy()
	if ending == Failed || ending == Stuck {
		return r.stop(ending)
	}
	thaw()
	r.process.haltedBy = ""
	r.isCrashNew = true
	r.Calls++ // so that a later fault cannot be taken for one at the second copy's last call
	r.note("The second copy leaves. The first wakes up, unaware of what has happened.",
		"ตัวที่สองออกจาก group แล้วตัวแรกตื่นขึ้นมาทำต่อ โดยไม่รู้ว่าเกิดอะไรขึ้น")
	return nil
}

// runSecondCopy counts the copy's empty polls separately. The first copy's count then goes on,
// unless something has happened that resets it.
func (r *Run) runSecondCopy() Ending {
	first, emptyPolls, resets := r.process, r.emptyPolls, r.resets
	r.emptyPolls = 0
	ending := r.runUntilEnd(true)
	r.process = first
	r.emptyPolls = 0
	if r.resets == resets {
		r.emptyPolls = emptyPolls
	}
	return ending
}
