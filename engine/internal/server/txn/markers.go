package txn

import (
	"maps"
	"slices"
)

// Prepared returns the ids whose markers are not all written, in order.
func (c *Coordinator) Prepared() []string { return slices.Sorted(maps.Keys(c.prepared)) }

// Markers returns the markers that an id's partitions still lack. Which have theirs is not stored,
// so after a restart that is all of them again. The caller sets CoordinatorEpoch.
func (c *Coordinator) Markers(id string) (markers []Marker) {
	if t := c.prepared[id]; t != nil {
		for _, p := range t.Partitions {
			markers = append(markers,
				Marker{ID: id, Producer: t.Producer, Commit: t.State == PrepareCommit, Partition: p})
		}
	}
	return markers
}

// MarkerWritten notes that a partition has its marker, or does not exist any more. The last one
// completes the transaction.
func (c *Coordinator) MarkerWritten(m Marker, nowMs int64) {
	t := c.prepared[m.ID]
	if t == nil || t.Producer != m.Producer || m.Commit != (t.State == PrepareCommit) {
		return
	}
	if i, found := slices.BinarySearchFunc(t.Partitions, m.Partition, comparePartitions); found {
		t.Partitions = slices.Delete(t.Partitions, i, i+1)
	}
	c.completeIfMarked(t, nowMs)
}

func (c *Coordinator) completeIfMarked(t *transaction, nowMs int64) {
	if len(t.Partitions) > 0 {
		return // these still lack their marker
	}
	if t.State == PrepareCommit {
		t.State = CompleteCommit
	} else {
		t.State = CompleteAbort
	}
	before := t.Producer
	if t.Partitions = nil; t.nextID != -1 {
		t.Producer, t.nextID = Producer{ID: t.nextID}, -1
	}
	c.store(t, Event{Kind: Completed, Before: before}, nowMs)
}
