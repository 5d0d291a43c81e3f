package sim

import (
	"cmp"
	"errors"

	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// The intervals of a broker's background tasks in Kafka mode, which are Kafka's defaults.
const (
	checkpointIntervalMs = 5000    // replica.high.watermark.checkpoint.interval.ms
	cleanerIntervalMs    = 15_000  // log.cleaner.backoff.ms
	retentionIntervalMs  = 300_000 // log.retention.check.interval.ms
	expirationIntervalMs = 600_000 // producer.id.expiration.check.interval.ms
)

// writebackMs is how long a file stays dirty in the page cache: Linux's vm.dirty_expire_centisecs.
const writebackMs = 30_000

func (m *member) scheduleTasks() {
	s := &m.node.cluster.metadata.Settings
	retainMs := cmp.Or(s.CleanIntervalMs, retentionIntervalMs)
	m.every(max(cmp.Or(s.ReplicaLagTimeMaxMs, replica.DefaultLagTimeMaxMs)/2, 1),
		func(r *Replica) error {
			if r.known().Leader == r.ID {
				r.hosted().CheckLag()
			}
			return nil
		})
	m.every(checkpointIntervalMs, func(r *Replica) error { return r.hosted().Checkpoint() })
	m.every(retainMs, (*Replica).Retain)
	m.every(min(cleanerIntervalMs, retainMs), func(r *Replica) error {
		if !r.Partition.Topic.Settings().Compacts {
			return nil
		}
		return r.Compact("")
	})
	m.every(expirationIntervalMs, func(r *Replica) error {
		r.Log().ExpireProducers()
		return nil
	})
}

// every runs a task on each of the broker's replicas, for as long as the process lives.
func (m *member) every(intervalMs int64, task func(*Replica) error) {
	n := m.node
	var t *Timer
	t = m.newTimer(func() (err error) {
		t.Set(n.cluster.nowMs + intervalMs)
		for _, r := range n.replicas {
			err = errors.Join(err, task(r))
		}
		return errors.Join(err, n.poll())
	})
	t.Set(n.cluster.nowMs + intervalMs)
}

// writeBack is the operating system syncing the active segment, also after its process has died.
func (r *Replica) writeBack() error {
	if r.Up() {
		return r.Sync()
	}
	f, err := r.openLastSegment()
	if err != nil {
		return err
	}
	active := r.Active()
	r.emit(trace.Synced{File: active.Name(), UpTo: active.Size})
	return errors.Join(f.Sync(), f.Close())
}
