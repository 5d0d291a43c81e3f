package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/narration"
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
	retains    = message{"log start {0}, {1:segment}", "log start {0}, {1} segment"}
	nothingOld = message{"no segment exceeds a retention limit",
		"ไม่มี segment ที่เกินขีดจำกัดของ retention"}
	onlyCompact = message{"cleanup.policy=compact ignores retention.ms and retention.bytes",
		"cleanup.policy=compact ไม่ใช้ retention.ms และ retention.bytes"}

	onlyActive = message{"skips the active segment, and there is no other: roll first",
		"ไม่แตะ active segment และยังไม่มี segment อื่น ต้อง roll ก่อน"}
	uncommitted = message{"stops at the high watermark, {0}", "หยุดที่ high watermark คือ {0}"}
	tooYoung    = message{"stops at a segment younger than min.compaction.lag.ms",
		"หยุดที่ segment ที่อายุยังไม่ถึง min.compaction.lag.ms"}
	watermarkInside = message{"stops at the segment that holds the high watermark, {0}",
		"หยุดที่ segment ที่มี high watermark อยู่ คือ offset {0}"}
	openInside = message{"stops at the segment that holds the last stable offset, {0}",
		"หยุดที่ segment ที่มี last stable offset อยู่ คือ offset {0}"}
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

func (s *Session) retain(c *command, at *sim.Replica) *Error {
	if err := at.Retain(); err != nil {
		return s.failure(c, err)
	}
	s.printRoll(at)
	deleted := false
	for e := range s.eventsAt(at, 0) {
		if e, ok := e.(trace.SegmentDeleted); ok {
			why := deletesByStart
			switch deleted = true; e.Reason {
			case "retention.ms":
				why = deletesByTime
			case "retention.bytes":
				why = deletesBySize
			}
			s.printAt(at, "cleaner", why, e.File, e.Size)
		}
	}
	switch {
	case deleted:
		s.printAt(at, "broker", retains, at.Log().Start(), len(at.Segments()))
	case !at.Partition.Topic.Settings().Deletes:
		s.printKept(at, onlyCompact)
	case at.Log().HighWatermark() < firstSegmentEnd(at):
		s.printKept(at, uncommitted, at.Log().HighWatermark())
	default:
		s.printAt(at, "cleaner", nothingOld)
		s.tell().KeptWithinLimits(at, s.say(nothingOld))
	}
	return nil
}

// printKept says why a pass has removed nothing.
func (s *Session) printKept(at *sim.Replica, why message, args ...any) {
	s.printAt(at, "cleaner", why, args...)
	s.tell().Kept(at, s.say(why, args...))
}

// firstSegmentEnd returns the offset at which a running broker's oldest segment ends.
func firstSegmentEnd(r *sim.Replica) int64 {
	if segments := r.Segments(); len(segments) > 1 {
		return segments[1].Base
	}
	return r.Log().LogEnd()
}

func (s *Session) canCompact(c *command, at *sim.Replica) *Error {
	if c.Has("--offsets") {
		return nil
	}
	return s.needIntact(c, at)
}

// compact cleans its targets in turn, until --crash-after strikes.
func (s *Session) compact(c *command) *Error {
	if c.Has("--offsets") {
		return s.failure(c, s.compactOffsets())
	}
	crashAfter := c.Get("--crash-after").Text
	for _, at := range s.step.targets {
		unsynced, _ := at.Unsynced(0)
		report, err := at.Compact(crashAfter)
		if err != nil {
			return s.failure(c, err)
		}
		if at.Up() {
			s.printReport(at, report)
			continue
		}
		for e := range s.eventsAt(at, 0) {
			if e, ok := e.(trace.SwapStep); ok {
				s.printAt(at, "cleaner", swapSteps[e.Step], e.File)
			}
		}
		s.printCrash(at.Node, unsynced, 0)
		return nil
	}
	if crashAfter != "" {
		s.print("note", noSwap)
	}
	return nil
}

func (s *Session) compactOffsets() error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	report, err := coordinator.Compact()
	if report.Skipped {
		s.print("offsets", noCommits)
	} else {
		s.print("offsets", verbatim, s.cleaned(report))
	}
	s.tell().CompactedOffsets(int64(report.Kept), int64(report.Superseded))
	return err
}

func (s *Session) cleaned(r partition.CompactionReport) string {
	text := s.say(cleans, r.End, r.Kept)
	if r.Superseded > 0 {
		text += s.say(andRemoves, r.Superseded)
	}
	return text
}

func (s *Session) printReport(at *sim.Replica, r partition.CompactionReport) {
	if r.Skipped {
		switch segments, end := at.Segments(), at.Log().HighWatermark(); {
		case len(segments) == 1:
			s.printKept(at, onlyActive)
		case at.LastStable() < min(end, segments[1].Base):
			s.printKept(at, openInside, at.LastStable())
		case end <= segments[0].Base:
			s.printKept(at, uncommitted, end)
		case end < segments[1].Base:
			s.printKept(at, watermarkInside, end)
		default:
			s.printKept(at, tooYoung)
		}
		return
	}
	s.printAt(at, "cleaner", verbatim, s.cleaned(r))
	if r.Keyless > 0 {
		s.printAt(at, "cleaner", removesKeyless, r.Keyless)
	}
	if r.Aborted > 0 {
		s.printAt(at, "cleaner", removesAborted, r.Aborted)
	}
	if r.Markers > 0 {
		s.printAt(at, "cleaner", removesMarkers, r.Markers)
	}
	if r.Tombstones > 0 {
		s.printAt(at, "cleaner", removesStones, r.Tombstones)
	}
	if r.TombstonesKept > 0 {
		s.printAt(at, "cleaner", keepsStones, r.TombstonesKept,
			narration.Duration(r.HorizonMs-s.cluster.NowMs()))
	}
	if r.EmptyBatches > 0 {
		s.printAt(at, "cleaner", keepsEmpty, r.EmptyBatches)
	}
	s.printAt(at, "disk", rewrites, r.SegmentsBefore, r.BytesBefore,
		r.SegmentsAfter, r.BytesAfter)
}

// printSwapRecovery reports what opening the log did about an interrupted swap.
func (s *Session) printSwapRecovery(at *sim.Replica) {
	for e := range s.eventsAt(at, 0) {
		switch e := e.(type) {
		case trace.SegmentSwapped:
			s.printAt(at, "recovery", completesSwap, e.File)
		case trace.SwapDiscarded:
			s.printAt(at, "recovery", discardsSwap, e.File)
		}
	}
}
