package kafkaapi

import (
	"errors"
	"maps"
	"slices"

	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// Clean applies Config.Retention and Config.Compaction to every partition. Call it regularly. It
// reports an error through Config.Warn, and tries that partition again the next time.
//
// Concurrency: beside Handle, and beside Close, which interrupts it.
func (b *Broker) Clean() {
	if b.cfg.Retention == nil && b.cfg.Compaction == nil {
		return
	}
	b.cleaning.Lock()
	defer b.cleaning.Unlock()
	logs := b.logs()
	for _, name := range slices.Sorted(maps.Keys(logs)) {
		err := errors.Join(b.retain(name, logs[name]), b.compact(name, logs[name]))
		switch {
		case err == nil, errors.Is(err, partition.ErrClosed), errors.Is(err, segment.ErrClosed):
		case errors.Is(err, partition.ErrStopped), errors.Is(err, segment.ErrWrite):
			b.report(name, err)
		default:
			b.warn("%s cannot be cleaned: %v; check the disk, and the log with klog verify", name, err)
		}
	}
	// What is appended during this sum may be counted twice, until the next call.
	counted, stored := b.logBytes.Load(), int64(0)
	for _, log := range b.logs() {
		stored += log.Size()
	}
	b.logBytes.Add(stored - counted)
}

// logs returns the partitions by name.
func (b *Broker) logs() map[string]*partition.Partition {
	b.topicsMu.RLock()
	defer b.topicsMu.RUnlock()
	logs := map[string]*partition.Partition{}
	for name, t := range b.topics {
		for i, log := range t.logs {
			logs[partitionName(name, int32(i))] = log
		}
	}
	return logs
}

func (b *Broker) retain(name string, log *partition.Partition) error {
	if b.cfg.Retention == nil {
		return nil
	}
	start := log.Start()
	err := log.Retain(*b.cfg.Retention)
	if now := log.Start(); now > start {
		b.narrate(name, "retention deletes offsets {0}..{1}; the log starts at offset {2}",
			"retention ลบ offset {0}..{1} ตอนนี้ log เริ่มที่ offset {2}", start, now-1, now)
	}
	return err
}

func (b *Broker) compact(name string, log *partition.Partition) error {
	if b.cfg.Compaction == nil {
		return nil
	}
	r, err := log.Compact(*b.cfg.Compaction)
	if err == nil && !r.Skipped {
		b.narrate(name, "compaction below offset {0} keeps {1:record} and removes {2}",
			"compaction ช่วงก่อน offset {0} เก็บไว้ {1} record ลบ {2} record",
			r.End, r.Kept, r.Superseded+r.Keyless+r.Tombstones)
	}
	return err
}
