package kafkaapi

import (
	"errors"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// Clean applies Config.Retention and Config.Compaction to every partition. Call it regularly. It
// reports an error through Config.Warn, and tries that partition again the next time.
//
// Concurrency: beside Handle, and beside Close, which interrupts it.
func (b *Broker) Clean() {
	b.core.Clean(b.reportCleaned)
	b.poll()
}

func (b *Broker) reportCleaned(c broker.Cleaned) {
	if c.NewStart > c.OldStart {
		b.narrate(c.Name, "retention deletes offsets {0}..{1}; the log starts at offset {2}",
			"retention ลบ offset {0}..{1} ตอนนี้ log เริ่มที่ offset {2}",
			c.OldStart, c.NewStart-1, c.NewStart)
	}
	if r := c.Compaction; !r.Skipped {
		b.narrate(c.Name, "compaction below offset {0} keeps {1:record} and removes {2}",
			"compaction ช่วงก่อน offset {0} เก็บไว้ {1} record ลบ {2} record",
			r.End, r.Kept, r.Superseded+r.Keyless+r.Tombstones+r.Aborted)
	}
	switch err := c.Err; {
	case err == nil, broker.IsDeleted(err):
	case errors.Is(err, partition.ErrStopped), errors.Is(err, segment.ErrWrite), oserr.Transient(err):
		b.report(c.Name, err)
	default:
		b.warn("%s cannot be cleaned: %s; check the disk, and the log with klog verify", c.Name, err)
	}
}
