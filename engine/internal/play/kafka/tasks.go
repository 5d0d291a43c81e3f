package kafka

import (
	"errors"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/member"
)

// scheduleTasks starts the broker's background tasks.
func (p *process) scheduleTasks() {
	intervals := member.IntervalsFor(&p.cluster.Metadata().Settings)
	p.every(intervals.CheckLagMs, checkLag)
	p.every(intervals.CheckpointMs, checkpoint)
	p.schedule(member.FirstRetentionMs, intervals.RetentionMs, retain)
	p.every(intervals.CompactionMs, compact)
	p.every(intervals.ExpireProducersMs, expireProducers)
}

// every runs a task on each of the broker's replicas, for as long as the process lives.
func (p *process) every(intervalMs int64, task func(*sim.Replica) error) {
	p.schedule(intervalMs, intervalMs, task)
}

// schedule is like every, but first runs the task after delayMs.
func (p *process) schedule(delayMs, intervalMs int64, task func(*sim.Replica) error) {
	var timer *sim.Timer
	timer = p.newTimer(func() (err error) {
		timer.Set(p.cluster.NowMs() + intervalMs)
		for _, r := range p.broker.ReplicasByAge() {
			err = errors.Join(err, task(r))
		}
		return errors.Join(err, p.broker.Poll())
	})
	timer.Set(p.cluster.NowMs() + delayMs)
}

func checkLag(r *sim.Replica) error {
	if r.Known().Leader == r.ID {
		r.Hosted().CheckLag()
	}
	return nil
}

func checkpoint(r *sim.Replica) error { return r.Hosted().Checkpoint() }

// retain runs a retention pass. Most find nothing to delete, and leave no event.
func retain(r *sim.Replica) error {
	retained, err := r.Retain()
	if err == nil && retained.Deleted {
		r.Emit(retained)
	}
	return err
}

// compact runs a cleaner pass. One that skips the log leaves no event.
func compact(r *sim.Replica) error {
	if !r.Hosted().Settings().Compacts {
		return nil
	}
	compacted, err := r.Compact("")
	if err == nil && !compacted.Skipped {
		r.Emit(compacted)
	}
	return err
}

func expireProducers(r *sim.Replica) error {
	r.Log().ExpireProducers()
	return nil
}
