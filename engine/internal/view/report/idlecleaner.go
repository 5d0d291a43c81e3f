package report

import (
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

var (
	nothingOld = narration.Message{
		"no segment exceeds a retention limit",
		"ไม่มี segment ที่เกินขีดจำกัดของ retention",
	}
	onlyCompact = narration.Message{
		"cleanup.policy=compact ignores retention.ms and retention.bytes",
		"cleanup.policy=compact ไม่ใช้ retention.ms และ retention.bytes",
	}
	onlyActive = narration.Message{
		"skips the active segment, and there is no other: roll first",
		"ไม่แตะ active segment และยังไม่มี segment อื่น ต้อง roll ก่อน",
	}
	notCommitted = narration.Message{
		"stops at the high watermark, {0}",
		"หยุดที่ high watermark คือ {0}",
	}
	tooYoung = narration.Message{
		"stops at a segment younger than min.compaction.lag.ms",
		"หยุดที่ segment ที่อายุยังไม่ถึง min.compaction.lag.ms",
	}
	watermarkInside = narration.Message{
		"stops at the segment that holds the high watermark, {0}",
		"หยุดที่ segment ที่มี high watermark อยู่ คือ offset {0}",
	}
	openInside = narration.Message{
		"stops at the segment that holds the last stable offset, {0}",
		"หยุดที่ segment ที่มี last stable offset อยู่ คือ offset {0}",
	}
)

var idleCauses = [...]narration.Message{
	model.WithinLimits:      nothingOld,
	model.NoDeletePolicy:    onlyCompact,
	model.OnlyActiveSegment: onlyActive,
	model.NotCommitted:      notCommitted,
	model.TooYoung:          tooYoung,
	model.PartlyCommitted:   watermarkInside,
	model.OpenTransaction:   openInside,
}

// WhyIdle says why a pass of the cleaner has removed nothing from a log.
func WhyIdle(words narration.Language, l *model.Log, cause model.IdleCause) string {
	offset := l.HighWatermark
	if cause == model.OpenTransaction {
		offset = l.LastStable
	}
	return words.Format(idleCauses[cause], offset)
}
