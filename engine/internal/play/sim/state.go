package sim

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
)

// Offsets are the bounds of a log.
type Offsets struct{ Start, End, HighWatermark int64 }

// Offsets returns the broker's offsets or, while it is down, those that it would start with.
func (n *Node) Offsets() (Offsets, error) {
	if n.Up() {
		return Offsets{n.log.Start(), n.log.LogEnd(), n.log.HighWatermark()}, nil
	}
	if n.stored == nil {
		log, err := n.openReadOnly()
		if err != nil {
			return Offsets{}, err
		}
		defer log.Close()
		o := Offsets{log.Start(), log.LogEnd(), log.HighWatermark()}
		if len(n.cluster.nodes) > 1 {
			saved, err := replica.ReadCheckpoint(n.reader(), n.cluster.cfg.Dir)
			if err != nil {
				return Offsets{}, err
			}
			o.Start = max(saved.Start, o.Start)
			o.End = max(o.End, o.Start)
			o.HighWatermark = min(max(saved.HighWatermark, o.Start), o.End)
		}
		n.stored = &o
	}
	return *n.stored, nil
}

func (n *Node) openReadOnly() (*partition.Partition, error) {
	return partition.OpenReadOnly(n.reader(), n.cluster.cfg.Dir, partition.Config{})
}

// Batches returns the log from its start to its end, committed or not, also while the broker is
// down. The first batch may begin below the log start offset.
//
// Errors: the partition's.
func (n *Node) Batches() ([]batch.Batch, error) {
	offsets, err := n.Offsets()
	if err != nil || offsets.Start == offsets.End {
		return nil, err
	}
	log := n.log
	if log == nil {
		if log, err = n.openReadOnly(); err != nil {
			return nil, err
		}
		defer log.Close()
	}
	data, err := log.FetchUncommitted(nil, offsets.Start, math.MaxInt)
	return n.cluster.split(data), err
}

// Epochs returns the leader epoch cache of one of several brokers, also while it is down.
func (n *Node) Epochs() (replica.Epochs, error) {
	saved, err := replica.ReadCheckpoint(n.reader(), n.cluster.cfg.Dir)
	return saved.Epochs, err
}
