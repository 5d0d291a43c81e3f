package txn

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/server/group"
)

// AddPartitions handles an AddPartitionsToTxn or AddOffsetsToTxn request, which only V1 sends. It
// returns each partition's outcome, and adds all of them or none.
func (c *Coordinator) AddPartitions(id string, p Producer, partitions []Partition,
	nowMs int64) []error {
	var err error = ErrNotAttempted
	outcomes := make([]error, len(partitions))
	for i, partition := range partitions {
		if !c.cfg.Exists(partition) {
			outcomes[i] = ErrNoPartition
		}
	}
	if cmp.Or(outcomes...) == nil {
		var t *transaction
		if t, err = c.findToAdd(id, p); err == nil {
			err = c.add(t, partitions, V1, nowMs)
		}
	}
	for i := range outcomes {
		outcomes[i] = cmp.Or(outcomes[i], err)
	}
	return outcomes
}

// Check answers a leader's question, with an outcome for each partition.
func (c *Coordinator) Check(req Check, nowMs int64) []error {
	t, err := c.findToAdd(req.ID, req.Producer)
	if err == nil && req.Version == V2 {
		err = c.add(t, req.Partitions, V2, nowMs)
	}
	outcomes := make([]error, len(req.Partitions))
	for i, p := range req.Partitions {
		if outcomes[i] = err; err == nil && !t.has(p) {
			outcomes[i] = ErrNotAdded
		}
	}
	return outcomes
}

// findToAdd returns the transaction if the producer may write in it.
func (c *Coordinator) findToAdd(id string, p Producer) (*transaction, error) {
	t, err := c.find(id, p.ID)
	switch {
	case err != nil:
		return nil, err
	case p.Epoch != t.Producer.Epoch || p.Epoch > lastUsableEpoch:
		return nil, ErrFenced
	case t.isPrepared():
		return nil, ErrConcurrent
	}
	return t, nil
}

// add stores the partitions before any of them takes a batch, so that each will get its marker.
func (c *Coordinator) add(t *transaction, partitions []Partition, v Version, nowMs int64) error {
	added := sorted(slices.DeleteFunc(slices.Clone(partitions), t.has))
	began := t.State != Ongoing
	if len(added) == 0 && !began {
		return nil
	}
	if err := c.checkBytes(bytesOf(added)); err != nil {
		return err
	}
	if began {
		t.State, t.StartMs = Ongoing, nowMs
	}
	t.Partitions, t.version = sorted(append(t.Partitions, added...)), v
	c.store(t, Event{Kind: PartitionsAdded, Before: t.Producer, Added: added, Began: began}, nowMs)
	return nil
}

func (t *transaction) has(p Partition) bool {
	_, found := slices.BinarySearchFunc(t.Partitions, p, comparePartitions)
	return found
}

// sorted orders partitions in place, and drops repeats.
func sorted(partitions []Partition) []Partition {
	slices.SortFunc(partitions, comparePartitions)
	return slices.Compact(partitions)
}

func comparePartitions(a, b Partition) int {
	switch {
	case a.Topic == b.Topic:
		return cmp.Compare(a.Index, b.Index)
	case a.Topic == group.OffsetsTopic:
		return 1
	case b.Topic == group.OffsetsTopic:
		return -1
	}
	return strings.Compare(a.Topic, b.Topic)
}
