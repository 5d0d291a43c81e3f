package sim

import (
	"errors"

	"kaenlog/engine/partition"
)

// SwapSteps lists the steps of replacing segments by their cleaned copy: see trace.SwapStep.
const SwapSteps = "cleaned|swap|deleted|done"

// Retain runs one retention pass: see partition.Partition.Retain.
//
// Errors: ErrDown; the partition's.
func (n *Node) Retain(r partition.Retention) error {
	if !n.Up() {
		return ErrDown
	}
	return n.restructure(func() error { return n.log.Retain(r) })
}

// Compact runs one cleaner pass: see partition.Partition.Compact. If crashAfter is one of
// SwapSteps, the power fails after that step of the first swap, and the node is down.
//
// Errors: ErrDown; the partition's.
func (n *Node) Compact(c partition.Compaction, crashAfter string) (r partition.CompactionReport,
	err error) {
	if !n.Up() {
		return r, ErrDown
	}
	n.crashAfterSwapStep = crashAfter
	n.cluster.work += 3 * n.logBytes // the offset map, the rewrite, and the copy
	err = n.restructure(func() (err error) {
		r, err = n.log.Compact(c)
		return err
	})
	n.crashAfterSwapStep = ""
	return r, errors.Join(err, n.crashErr)
}
