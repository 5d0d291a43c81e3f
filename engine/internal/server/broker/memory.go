package broker

import (
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
)

// isLimited reports whether a topic counts towards Settings.MaxLogBytes. A coordinator's does not:
// clients must be able to commit when the log is full.
func isLimited(t *meta.Topic) bool {
	return t.Settings().MaxLogBytes > 0 && !meta.IsInternal(t.Name)
}

// admit enforces that limit. A refused batch counts too: the log stays full until Clean, and a
// small batch cannot overtake a large one.
func (b *Broker) admit(sent batch.Batch) error {
	limit := b.cfg.Metadata.Settings.MaxLogBytes
	full := b.logBytes.Add(sent.Size()) > limit
	if b.full.Store(full); full {
		return meta.ErrLimit.WithMsg(fmt.Sprintf("the log in memory is full at %d bytes; "+
			"use --dir, or raise max.memory.bytes", limit))
	}
	return nil
}

// recountLogBytes gives the bytes that were freed back to the limit.
func (b *Broker) recountLogBytes() {
	b.counting.Lock()
	defer b.counting.Unlock()
	// What is appended during this sum may be counted twice, until the next call.
	counted, stored := b.logBytes.Load(), int64(0)
	for _, p := range b.Partitions() {
		if isLimited(p.Topic) {
			stored += p.Log.Size()
		}
	}
	b.logBytes.Add(stored - counted)
}

// isFull reports whether the limit keeps the partition from taking batches.
func (p *Partition) isFull() bool { return isLimited(p.Topic) && p.broker.full.Load() }

// rollsToFreeMemory reports whether cleaning needs the active segment: all its records are deleted,
// or no batch will be admitted to roll it.
func (p *Partition) rollsToFreeMemory() bool {
	if _, size := p.Log.ActiveFile(); size == 0 || !isLimited(p.Topic) {
		return false
	}
	return p.Log.Start() == p.Log.LogEnd() || p.isFull() && p.Settings().Compacts
}
