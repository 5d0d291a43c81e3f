package broker

import (
	"errors"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

// Retain runs one retention pass with the topic's limits: see partition.Partition.Retain. Unless
// the cleanup policy includes delete, only the segments below the log start go.
func (p *Partition) Retain() error {
	defer p.changed()
	if s := p.Settings(); s.Deletes {
		return p.Log.Retain(s.Retention)
	}
	return p.Log.Retain(partition.Retention{Ms: -1, Bytes: -1})
}

// Compact runs one cleaner pass, whatever the cleanup policy: see partition.Partition.Compact.
func (p *Partition) Compact() (partition.CompactionReport, error) {
	defer p.changed()
	c := p.Settings().Compaction
	if p.isFull() { // it will get no dirtier
		c.MinDirtyRatio = min(c.MinDirtyRatio, meta.AnyDirt)
	}
	return p.Log.Compact(c)
}

// Cleaned is what Clean did to a partition.
type Cleaned struct {
	Name               string
	OldStart, NewStart int64                      // retention deleted the offsets in between
	Compaction         partition.CompactionReport // Skipped if there was none, or it failed
	Err                error                      // the next Clean tries again
}

// Clean applies each topic's cleanup policy to its partitions, and reports on each.
//
// Concurrency: beside requests, and beside Close, which interrupts it.
func (b *Broker) Clean(report func(Cleaned)) {
	b.cleaning.Lock()
	defer b.cleaning.Unlock()
	cleaned := false
	for _, p := range b.Partitions() {
		_ = p.rollPastDamage() // an append reports its error
		if p.needsCleaning() {
			c := p.clean()
			cleaned, p.cleanFailed = true, c.Err != nil
			report(c)
		}
	}
	if cleaned { // or nothing was freed, and a full log stays full
		b.recountLogBytes()
	}
}

// cleans reports whether a topic's policy removes any records.
func cleans(s *meta.Settings) bool { return s.Deletes && s.LimitsRetention() || s.Compacts }

func (p *Partition) needsCleaning() bool {
	return !p.broker.isDormant(p.Topic.Name) && (cleans(p.Settings()) ||
		p.hasSegmentBelowStart() || p.rollsToFreeMemory() || p.cleanFailed)
}

// hasSegmentBelowStart reports whether DeleteRecords has left a segment to delete.
func (p *Partition) hasSegmentBelowStart() bool {
	bases := p.Log.Segments()
	return len(bases) > 1 && bases[1] <= p.Log.Start()
}

func (p *Partition) clean() Cleaned {
	c := Cleaned{Name: p.Name(), OldStart: p.Log.Start()}
	if p.rollsToFreeMemory() {
		c.Err = p.Roll()
	}
	if p.Settings().Deletes || p.hasSegmentBelowStart() || p.cleanFailed {
		c.Err = errors.Join(c.Err, p.Retain())
	}
	p.withdrawLost() // by the sync of a roll
	c.NewStart, c.Compaction.Skipped = p.Log.Start(), true
	if p.Settings().Compacts {
		r, err := p.Compact()
		if c.Err = errors.Join(c.Err, err); err == nil {
			c.Compaction = r
		}
	}
	return c
}
