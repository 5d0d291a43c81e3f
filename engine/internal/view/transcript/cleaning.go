package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

var (
	deletesByTime = message{"deletes {0} ({1:byte}): its newest record is older than retention.ms",
		"ลบ {0} ({1} byte) เพราะ record ใหม่สุดในนั้นเก่ากว่า retention.ms"}
	deletesBySize = message{"deletes {0} ({1:byte}): the rest still fills retention.bytes",
		"ลบ {0} ({1} byte) เพราะส่วนที่เหลือยังเต็ม retention.bytes"}
	deletesByStart = message{"deletes {0} ({1:byte}): it is below the log start",
		"ลบ {0} ({1} byte) เพราะอยู่ต่ำกว่า log start"}
	retains = message{"log start {0}, {1:segment}", "log start {0}, {1} segment"}

	cleans = message{"cleans below offset {0}: keeps {1:record}",
		"compact ช่วงก่อน offset {0}: เก็บไว้ {1} record"}
	andRemoves     = message{", removes {0:older value}", " ลบค่าเก่า {0} ตัว"}
	removesKeyless = message{"removes {0:record} without a key", "ลบ {0} record ที่ไม่มี key"}
	removesAborted = message{"removes {0:aborted record}", "ลบ {0} record ที่ abort ไปแล้ว"}
	removesMarkers = message{"removes {0:marker} with no record left to decide on",
		"ลบ {0} marker ที่ไม่เหลือ record ใน transaction แล้ว"}
	removesStones = message{"removes {0:tombstone} past the delete horizon",
		"ลบ {0} tombstone ที่เลย delete horizon แล้ว"}
	keepsStones = message{"keeps {0:tombstone}; the delete horizon is in {1}",
		"เก็บ {0} tombstone ไว้ก่อน อีก {1} จะถึง delete horizon"}
	keepsEmpty = message{"keeps {0:empty batch}, for a producer's sequence or the last offset",
		"เก็บ batch เปล่าไว้ {0} อัน เพื่อจำ seq ของ producer หรือ offset สุดท้าย"}
	rewrites = message{"the log had {1:byte} in {0:segment}, and now has {3} in {2}",
		"เดิม log มี {1} byte ใน {0} segment ตอนนี้มี {3} byte ใน {2} segment"}

	swapSteps = map[string]message{
		"cleaned": {"writes and syncs the copy of {0} as .cleaned",
			"เขียนสำเนาของ {0} เป็น .cleaned แล้ว sync"},
		"swap": {"renames the copy of {0} to .swap", "เปลี่ยนชื่อสำเนาของ {0} เป็น .swap"},
		"deleted": {"renames the segments that {0} replaces to .deleted",
			"เปลี่ยนชื่อ segment เดิมที่ {0} จะมาแทนเป็น .deleted"},
		"done": {"puts the copy in place as {0}", "ใช้สำเนาเป็น {0} แล้ว"},
	}
	noSwap = message{"nothing was swapped, so the power stays on",
		"ไม่มีการสลับ segment ไฟจึงไม่ดับ"}
	completesSwap = message{"completes the interrupted swap of {0}", "สลับ {0} ที่ค้างอยู่ให้เสร็จ"}
	discardsSwap  = message{"deletes the unfinished copy {0}", "ลบสำเนา {0} ที่ยังทำไม่เสร็จทิ้ง"}
)

func (w *Writer) printRetained(at *model.Log, pass event.Retained) {
	w.printRoll(at)
	for e := range w.eventsAt(at, 0) {
		if e, ok := e.(trace.SegmentDeleted); ok {
			why := deletesByStart
			switch e.Reason {
			case "retention.ms":
				why = deletesByTime
			case "retention.bytes":
				why = deletesBySize
			}
			w.printAt(at, "cleaner", why, e.File, e.Size)
		}
	}
	if pass.Deleted {
		w.printAt(at, "broker", retains, at.Start, len(at.Segments))
	} else {
		w.printAt(at, "cleaner", verbatim, report.WhyIdle(w.words, at, at.WhyRetained()))
	}
}

func (w *Writer) printCompacted(e event.Event, r partition.CompactionReport) {
	if e.Broker == "" && r.Skipped {
		w.print("offsets", noCommits)
		return
	} else if e.Broker == "" {
		w.print("offsets", verbatim, w.cleaned(r))
		return
	}
	switch at := w.logOf(e); {
	case !at.Up:
		for e := range w.eventsAt(at, 0) {
			if e, ok := e.(trace.SwapStep); ok {
				w.printAt(at, "cleaner", swapSteps[e.Step], e.File)
			}
		}
		w.printCrash(at.Broker)
	case r.Skipped:
		w.printAt(at, "cleaner", verbatim, report.WhyIdle(w.words, at, at.WhyNotCompacted()))
	default:
		w.printReport(at, r)
	}
}

func (w *Writer) cleaned(r partition.CompactionReport) string {
	text := w.say(cleans, r.End, r.Kept)
	if r.Superseded > 0 {
		text += w.say(andRemoves, r.Superseded)
	}
	return text
}

func (w *Writer) printReport(at *model.Log, r partition.CompactionReport) {
	w.printAt(at, "cleaner", verbatim, w.cleaned(r))
	if r.Keyless > 0 {
		w.printAt(at, "cleaner", removesKeyless, r.Keyless)
	}
	if r.Aborted > 0 {
		w.printAt(at, "cleaner", removesAborted, r.Aborted)
	}
	if r.Markers > 0 {
		w.printAt(at, "cleaner", removesMarkers, r.Markers)
	}
	if r.Tombstones > 0 {
		w.printAt(at, "cleaner", removesStones, r.Tombstones)
	}
	if r.TombstonesKept > 0 {
		w.printAt(at, "cleaner", keepsStones, r.TombstonesKept,
			narration.Duration(r.HorizonMs-w.model.NowMs))
	}
	if r.EmptyBatches > 0 {
		w.printAt(at, "cleaner", keepsEmpty, r.EmptyBatches)
	}
	w.printAt(at, "disk", rewrites, r.SegmentsBefore, r.BytesBefore,
		r.SegmentsAfter, r.BytesAfter)
}

// printSwapRecovery reports what opening the log did about an interrupted swap.
func (w *Writer) printSwapRecovery(at *model.Log) {
	for e := range w.eventsAt(at, 0) {
		switch e := e.(type) {
		case trace.SegmentSwapped:
			w.printAt(at, "recovery", completesSwap, e.File)
		case trace.SwapDiscarded:
			w.printAt(at, "recovery", discardsSwap, e.File)
		}
	}
}
