package sim

import (
	"cmp"
	"errors"
	"math"
	"path"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// Replica is one node's copy of one partition: its files, and the broker's log while that is up.
type Replica struct {
	*Node
	Partition *meta.Partition

	exists     bool           // it has a segment
	stored     *event.Offsets // cached while the broker is down
	mustList   bool           // the broker has removed or replaced segments
	swapped    []int64        // the bases of the latter, ascending
	midSwap    bool           // a segment swap has begun, and not ended
	unreported unreported

	// Cached while the broker is down, so that repeated damage need not read the segment again.
	opened *event.Offsets      // the log's own offsets, without the broker's checkpoints
	intact []event.StoredBatch // what the last Damage has left in the last segment

	writeback *Timer // see scheduleWriteback
}

// Leads reports whether the metadata names this replica as the leader.
func (r *Replica) Leads() bool { return r.Partition.Leader == r.ID }

// Hosted returns the broker's partition, or nil while the broker is down.
func (r *Replica) Hosted() *broker.Partition {
	if !r.Up() {
		return nil
	}
	return r.broker.Partition(r.Partition.ID())
}

// Log returns the open log, or nil while the broker is down.
func (r *Replica) Log() *partition.Partition {
	if p := r.Hosted(); p != nil {
		return p.Log
	}
	return nil
}

func (r *Replica) dir() string { return cmp.Or(r.cluster.cfg.Demo.Dir, r.Partition.Name()) }

func (r *Replica) path(name string) string { return path.Join(r.dir(), name) }

// Offsets returns the broker's offsets or, while it is down, those that it would start with.
func (r *Replica) Offsets() (event.Offsets, error) {
	if log := r.Log(); log != nil {
		return offsetsOf(log), nil
	}
	if !r.exists {
		return event.Offsets{}, nil
	}
	if r.stored == nil {
		o, err := r.logOffsets()
		if err != nil {
			return event.Offsets{}, err
		}
		if r.cluster.metadata.Settings.Replicates() {
			saved, err := replica.ReadCheckpoints(r.reader(), ".")
			if err != nil {
				return event.Offsets{}, err
			}
			o.Start, o.End, o.HighWatermark = saved.Restore(r.Partition.Name(), o.Start, o.End)
		}
		r.stored = &o
	}
	return *r.stored, nil
}

// logOffsets returns the offsets that the files of a broker that is down have.
func (r *Replica) logOffsets() (event.Offsets, error) {
	if r.opened == nil {
		log, err := r.openReadOnly()
		if err != nil {
			return event.Offsets{}, err
		}
		defer log.Close()
		r.opened = new(offsetsOf(log))
	}
	return *r.opened, nil
}

// LastStable returns the last stable offset, also while the broker is down. For a log that cannot
// be opened, which Offsets reports, it is 0.
func (r *Replica) LastStable() int64 {
	if log := r.Log(); log != nil {
		return log.LastStableOffset()
	}
	offsets, _ := r.Offsets()
	batches, _ := r.Batches()
	return isolation.LastStable(batches, offsets.Start, offsets.HighWatermark)
}

// Latest returns the end of what a consumer may read.
func (r *Replica) Latest(readCommitted bool) int64 {
	if readCommitted {
		return r.LastStable()
	}
	offsets, _ := r.Offsets()
	return offsets.HighWatermark
}

func (r *Replica) openReadOnly() (*partition.Partition, error) {
	return partition.OpenReadOnly(r.reader(), r.dir(), partition.Config{NoSnapshots: true})
}

// Batches returns the log from its start to its end, committed or not, also while the broker is
// down. The first batch may begin below the log start offset.
//
// Errors: the partition's.
func (r *Replica) Batches() ([]batch.Batch, error) {
	offsets, err := r.Offsets()
	if err != nil || offsets.Start == offsets.End {
		return nil, err
	}
	log := r.Log()
	if log == nil {
		if log, err = r.openReadOnly(); err != nil {
			return nil, err
		}
		defer log.Close()
	}
	data, err := log.FetchUncommitted(nil, offsets.Start, math.MaxInt)
	return r.cluster.SplitBatches(data), err
}

// Epochs returns the leader epoch cache of one of several brokers, also while it is down.
func (r *Replica) Epochs() (replica.Epochs, error) {
	return replica.ReadEpochs(r.reader(), r.dir())
}

// Lookup reports how the log finds an offset.
//
// Errors: ErrDown; those of segment.Log.Lookup.
func (r *Replica) Lookup(offset int64) (segment.Lookup, error) {
	if !r.Up() {
		return segment.Lookup{}, ErrDown
	}
	r.cluster.work += r.Log().Size() // the most that it can read, also if it fails
	found, err := r.Log().Lookup(offset)
	r.Emit(event.LookedUp{Offset: offset, Lookup: found, Failure: event.FailureOf(err)})
	return found, err
}

// Sync writes the log's page cache to the disk.
//
// Errors: ErrDown; the partition's. The same goes for Roll, Retain and Compact.
func (r *Replica) Sync() error { return r.run((*broker.Partition).Sync) }

// Roll starts a new segment.
func (r *Replica) Roll() error { return r.run((*broker.Partition).Roll) }

// Retain runs one retention pass: see broker.Partition.Retain. It returns the event for the caller
// to emit.
func (r *Replica) Retain() (event.Retained, error) {
	var retained event.Retained
	err := r.run(func(p *broker.Partition) error {
		err := p.Retain()
		retained.Deleted = r.mustList
		return err
	})
	return retained, err
}

// Recover ends the start of a running broker's log. It truncates a damaged tail if asked to.
func (r *Replica) Recover(truncate bool) error {
	log := r.Log()
	e := event.Recovered{Damaged: log.TornBytes()}
	if e.Damaged > 0 {
		e.Pos = r.Active().Size - e.Damaged
	}
	if e.Damaged > 0 && truncate {
		report, err := log.TruncateTail()
		if err != nil {
			return err
		}
		e.Truncated, e.Defect = true, event.DefectOf(report.Reason)
	}
	r.cluster.publish(r.Node, r.Partition, e, nil) // as a follower, it may go on to truncate more
	return nil
}

// Compact runs one cleaner pass: see broker.Partition.Compact. If crashAfter is one of
// event.SwapSteps, the power fails after that step of the first swap, and the node is down.
// Compact returns the event for the caller to emit.
func (r *Replica) Compact(crashAfter string) (event.Compacted, error) {
	var report partition.CompactionReport
	err := r.run(func(p *broker.Partition) (err error) {
		r.crashAfterSwapStep, r.crashErr = crashAfter, nil
		size := r.Log().Size()
		report, err = p.Compact()
		if !report.Skipped {
			r.cluster.work += 3 * size // the offset map, the rewrite, and the copy
		}
		r.crashAfterSwapStep = ""
		r.cluster.spendCompaction(report)
		return errors.Join(err, r.crashErr)
	})
	return event.Compacted{CompactionReport: report}, err
}

// run runs an operation of the broker that may remove or replace segments.
func (r *Replica) run(operation func(*broker.Partition) error) error {
	if !r.Up() {
		return ErrDown
	}
	err := operation(r.Hosted())
	if r.mustList {
		err = errors.Join(err, r.relist())
	}
	return err
}

func offsetsOf(log *partition.Partition) event.Offsets {
	return event.Offsets{Start: log.Start(), End: log.LogEnd(), HighWatermark: log.HighWatermark()}
}
