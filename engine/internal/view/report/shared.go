package report

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// The story of step mode uses these sentences too. Authors quote them from transcripts.
// In each, {0} is the actor, {1} the partitions and {2} the records. Other arguments begin at {3}.
var (
	BrokerStops = narration.Message{
		"{0} stops cleanly, with everything on disk.",
		"{0} ปิดตามปกติ ทุกอย่างอยู่บน disk แล้ว",
	}
	PowerCutLosesNothing = narration.Message{
		"{0} loses power and falls silent. All its records were on disk.",
		"{0} ไฟดับและเงียบไป แต่ทุก record ของ {0} อยู่บน disk แล้ว",
	}
	PowerCutLosesCache = narration.Message{
		"{0} loses power and falls silent. Its page cache is gone, with its copy of {2}.",
		"{0} ไฟดับและเงียบไป สำเนาของ {2} ที่ยังอยู่แค่ใน page cache จึงหาย",
	}
	Reconnected = narration.Message{
		"{0} can reach the rest of the cluster again.",
		"{0} กลับมาติดต่อกับทั้ง cluster ได้แล้ว",
	}
	CutOffFromBrokers = narration.Message{
		"{0} is cut off from the other brokers; clients and the controller still reach it.",
		"{0} ติดต่อ broker อื่นไม่ได้ แต่ client กับ controller ยังติดต่อ {0} ได้",
	}
	// Appends takes the offsets.
	Appends = narration.Message{
		"{0} appends {2} to {1}, at {3}.",
		"{0} เขียน {2} ต่อท้าย {1} ที่ {3}",
	}
	Copies = narration.Message{
		"{0} copies {2} from the leader.",
		"{0} คัดลอก {2} จาก leader",
	}
	CannotCopy = narration.Message{
		"{0} cannot append the leader's batches to {1}, and stays behind.",
		"{0} เขียน batch ของ leader ต่อท้าย {1} ไม่ได้ จึงค้างอยู่ที่เดิม",
	}
	// HighWatermarkRises takes the high watermark.
	HighWatermarkRises = narration.Message{
		"Every in-sync replica has {2}, so {0} raises the high watermark to {3}.",
		"ทุกตัวใน ISR มี {2} แล้ว {0} จึงเลื่อน high watermark ขึ้นเป็น {3}",
	}
	// ISRGrows takes the brokers that join, and the new ISR.
	ISRGrows = narration.Message{
		"{3} has caught up, so the ISR of {1} grows to {4}.",
		"{3} ตามทันแล้ว ISR ของ {1} จึงเพิ่มเป็น {4}",
	}
	// ISRDropsLagging takes the brokers that leave, the new ISR and the longest lag allowed.
	ISRDropsLagging = narration.Message{
		"{0} drops {3} for lagging more than {5}, so the ISR of {1} shrinks to {4}.",
		"{0} ตัด {3} ออกเพราะตามไม่ทันนานเกิน {5} ทำให้ ISR ของ {1} เหลือ {4}",
	}
	// ConsumerStarts takes the topic.
	ConsumerStarts = narration.Message{
		"{0} starts, and will read {3} by itself.",
		"{0} เริ่มทำงาน และจะอ่าน {3} ตัวเดียว",
	}
	// MemberStarts takes the group and the topic.
	MemberStarts = narration.Message{
		"{0} starts, and will join the group {3} to read {4}.",
		"{0} เริ่มทำงาน และจะเข้า group {3} เพื่ออ่าน {4}",
	}
	ConsumerCloses = narration.Message{
		"{0} closes, and reads no more.",
		"{0} ปิดตัวลงและไม่อ่านต่อแล้ว",
	}
	// Resumes takes the offset.
	Resumes = narration.Message{
		"{0} resumes {1} at the committed offset, {3}.",
		"{0} อ่าน {1} ต่อจาก offset {3} ที่ commit ไว้",
	}
	// JumpsIntoLog takes the offset and the ResetPolicy.
	JumpsIntoLog = narration.Message{
		"The position of {0} is outside the log of {1}, so it jumps to offset {3} ({4}).",
		"position ของ {0} อยู่นอกช่วงของ {1} จึงกระโดดไปที่ offset {3} ({4})",
	}
	// Seeks takes the offset.
	Seeks = narration.Message{
		"{0} seeks to offset {3} in {1}.",
		"{0} ย้าย position ใน {1} ไปที่ offset {3}",
	}
	Processes = narration.Message{
		"{0} processes {2}.",
		"{0} ประมวลผล {2} เสร็จแล้ว",
	}
	Skips = narration.Message{
		"SKIPPED: {0} has committed past {2} without doing the work.",
		"SKIPPED: {0} commit ข้าม {2} ไปแล้ว ทั้งที่ยังไม่ได้ประมวลผล",
	}
	Freezes = narration.Message{
		"{0} freezes, so its work and its heartbeats stop.",
		"{0} ค้าง จึงหยุดทั้งงานและ heartbeat",
	}
	Thaws = narration.Message{
		"{0} thaws, and goes on where it stopped.",
		"{0} หายค้างแล้วทำงานต่อจากจุดเดิม",
	}
	Takes = narration.Message{
		"{0} takes {1}.",
		"{0} รับ {1}",
	}
	GivesUp = narration.Message{
		"{0} gives up {1}.",
		"{0} คืน {1}",
	}
	HasLostPartitions = narration.Message{
		"{0} finds that it has lost {1}.",
		"{0} พบว่าเสีย {1} ไปแล้ว",
	}
	// SessionExpires takes the member, the group and the timeout.
	SessionExpires = narration.Message{
		"The group {4} drops {3}: no heartbeat for {5} (session.timeout.ms).",
		"group {4} ตัด {3} ออก เพราะไม่มี heartbeat มา {5} แล้ว (session.timeout.ms)",
	}
	// HoldsUpRebalance takes the member and the group.
	HoldsUpRebalance = narration.Message{
		"The group {4} drops {3}: it has held up the rebalance (max.poll.interval.ms).",
		"group {4} ตัด {3} ออก เพราะทำให้ rebalance ค้างนานเกินไป (max.poll.interval.ms)",
	}
	// RebalanceBegins takes the group.
	RebalanceBegins = narration.Message{
		"The group {3} begins a rebalance.",
		"group {3} เริ่ม rebalance",
	}
)

// ResetPolicy returns the setting that has chosen a consumer's new position.
func ResetPolicy(at event.Positioned) string {
	if at.Latest {
		return "auto.offset.reset=latest"
	}
	return "auto.offset.reset=earliest"
}

// tellShared is tellOf for one of the sentences above. records may be nil.
func (r *Reporter) tellShared(
	records []*model.Record, kind string, sentence narration.Message, args ...any,
) *Item {
	return r.tellOf(records, kind, sentence[0], sentence[1], args...)
}
