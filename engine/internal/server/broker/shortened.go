package broker

import (
	"fmt"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// When a log has lost its last records, new ones reuse their offsets. A group that has committed
// beyond the new end would skip them, so a start lowers such commits. It does so only for a log
// that is known to be shortened, because a client may commit any offset. A repair or a salvage says
// so with kafkafmt.ShortenedFile, which stays until the commits are lowered.
//
// Differs from Kafka: it keeps the commit. The consumer resets only if it fetches before the log
// has grown past that offset.

// traces are what a partition's files show of its past, before its log is opened.
type traces struct {
	logEnd    int64   // the log has reached at least this offset
	emptied   []int64 // the older segments that have lost all their bytes
	shortened bool    // it has kafkafmt.ShortenedFile
}

// readTraces finds none in a partition without a segment.
func (b *Broker) readTraces(m *meta.Partition, files []vfs.Entry) (t traces) {
	active := int64(-1)
	for _, f := range files {
		if base, ok := segment.ParseFileName(f.Name, segment.LogSuffix); ok {
			active = base
			if f.Size == 0 && dataroot.WasEmptied(b.cfg.FS, b.cfg.dir(m), base) {
				t.emptied = append(t.emptied, base)
			}
		} else if logEnd, ok := segment.ParseFileName(f.Name, kafkafmt.SnapshotSuffix); ok {
			t.logEnd = max(t.logEnd, logEnd)
		}
		t.shortened = t.shortened || f.Name == kafkafmt.ShortenedFile
	}
	if active < 0 {
		return traces{}
	}
	// A power cut can empty the active segment, if none of its batches was synced.
	if last := len(t.emptied) - 1; last >= 0 && t.emptied[last] == active {
		t.logEnd, t.emptied = max(t.logEnd, active+1), t.emptied[:last]
	}
	t.logEnd = max(t.logEnd, b.root.lastStop[m.Name()].logEnd)
	return t
}

// checkLostTail notes a log that is shorter than it was, even by whole batches.
func (b *Broker) checkLostTail(m *meta.Partition, log *partition.Partition, before traces) {
	if before.shortened {
		b.root.shortened[m.Name()] = true
	}
	if log.LogEnd() < before.logEnd {
		b.warn("%s: has lost its records from offset %d on, and new records will reuse their offsets",
			m.Name(), log.LogEnd())
		b.markShortened(m)
	}
}

// markFilledGaps marks the partitions that a start has created below one that it has found. A root
// without a manifest may have lost them, and their new logs reuse the offsets.
func (b *Broker) markFilledGaps(t *meta.Topic, present []string) {
	for _, m := range t.Partitions() {
		if _, found := slices.BinarySearch(present, m.Name()); !found {
			b.markShortened(m)
		}
	}
}

func (b *Broker) markShortened(m *meta.Partition) {
	b.root.shortened[m.Name()] = true
	_ = dataroot.MarkShortened(b.cfg.FS, b.cfg.dir(m)) // it matters only if this start fails
}

// lowerCommits lowers the commits beyond the end of each shortened log.
func (b *Broker) lowerCommits() error {
	c := b.groups.Load()
	if c == nil || len(b.root.shortened) == 0 {
		return nil
	}
	logEnds := map[group.Partition]int64{}
	for _, p := range b.Partitions() {
		if b.root.shortened[p.Name()] {
			logEnds[p.name()] = p.Log.LogEnd()
		}
	}
	var lowered []group.Overshoot
	_, err := c.call(func(g *group.Coordinator, _ int64) { lowered = g.LowerOffsets(logEnds) })
	if err != nil {
		return fmt.Errorf("lowering the commits beyond the end of a shortened log: %w", err)
	}
	for _, o := range lowered {
		outcome := "the commit is lowered to the end, so that the group skips no new record"
		if o.Pending {
			outcome = "its open transaction will not commit that offset"
		}
		b.warn("%s-%d: the log ends at offset %d, but the group %.60q was at %d; %s", o.Partition.Topic,
			o.Partition.Index, logEnds[o.Partition], o.Group, o.Offset, outcome)
	}
	return nil
}

// unmarkShortened removes the files, once the lowered commits are as durable as their removal.
func (b *Broker) unmarkShortened() error {
	if c := b.groups.Load(); c != nil && len(b.root.shortened) > 0 {
		for _, p := range c.log {
			if err := p.Sync(); err != nil {
				return fmt.Errorf("partition %s: %w", p.Name(), err)
			}
		}
	}
	for name := range b.root.shortened {
		for _, file := range [...]string{kafkafmt.ShortenedFile, kafkafmt.AcceptedFile} {
			if err := atomicfile.Remove(b.cfg.FS, path.Join(b.cfg.Dir, name, file)); err != nil {
				return err
			}
		}
	}
	clear(b.root.shortened)
	return nil
}
