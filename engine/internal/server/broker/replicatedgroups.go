package broker

import (
	"math"

	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// This file has what the group coordinator needs when its log has followers: the log's leader
// coordinates, and an answer waits for the records that it may depend on.
//
// Source: CoordinatorRuntime and GroupCoordinatorService, 4.1.0.

// ErrNotReplicated is what a client gets when the coordinator's records do not reach the in-sync
// replicas in time. They stay in the log, and may still do so.
var ErrNotReplicated = kerr.New(kerr.CoordinatorNotAvailable,
	"the coordinator's log was not replicated in time")

// ElectedCoordinator returns the group coordinator of a broker that replicates, or nil unless the
// broker believes that it leads the offsets log. Each leader epoch has a new one.
func (b *Broker) ElectedCoordinator() *Coordinator { return b.groups.Load() }

// changeCoordinator follows the start of a leader epoch of the offsets log. The old coordinator
// refuses the requests that wait in it, and a leader loads the groups from its whole log.
//
// Differs from Kafka: loading takes no time, so nobody gets COORDINATOR_LOAD_IN_PROGRESS.
func (p *Partition) changeCoordinator(leads bool) error {
	old := p.broker.groups.Swap(nil)
	if old != nil && old.machine != nil {
		for _, reply := range old.machine.abandon() {
			reply.Deliver(nil)
		}
	}
	if !leads {
		return nil
	}
	return p.broker.startGroups(p.Topic, anyPartition)
}

// IsReplicated reports whether the log has enough in-sync replicas, and they have all its records.
func (c *Coordinator) IsReplicated() bool {
	p := c.log[0]
	return !c.broker.replicates() || p.replica.Enough() && p.Log.HighWatermark() == p.Log.LogEnd()
}

// AwaitReplicas calls done when the high watermark has passed all records so far: before it
// returns, or from a later Broker.Poll. A driver holds back its answer to a heartbeat, a leave, a
// commit or a fetch of offsets until then.
//
// Errors, which done gets: ErrNotReplicated; ErrNotCoordinator.
func (c *Coordinator) AwaitReplicas(done func(error)) {
	c.awaitReplicasUntil(c.broker.cfg.NowMs()+group.CommitTimeoutMs, done)
}

// WatchReplicas is AwaitReplicas without a timeout.
func (c *Coordinator) WatchReplicas(done func(error)) { c.awaitReplicasUntil(math.MaxInt64, done) }

func (c *Coordinator) awaitReplicasUntil(deadlineMs int64, done func(error)) {
	if c.IsReplicated() {
		done(nil)
		return
	}
	p := c.log[0]
	end := p.Log.LogEnd()
	outcome := func() error {
		switch {
		case c.broker.groups.Load() != c:
			return ErrNotCoordinator
		case p.Log.HighWatermark() < end:
			return ErrNotReplicated
		}
		return nil
	}
	c.broker.waiting.Add(delay.Request{
		Keys:       []*delay.Key{&p.producers},
		DeadlineMs: deadlineMs,
		Try:        func(bool) bool { return outcome() != ErrNotReplicated },
		Done:       func() { done(outcome()) },
	}, c.broker.cfg.NowMs())
}

// replicateAssignment ends the rebalance for which a leader's SyncGroup has written a record.
func (c *Coordinator) replicateAssignment(s *group.Sync) {
	c.AwaitReplicas(func(err error) {
		if err == ErrNotCoordinator { // its members have been answered
			return
		}
		// If this call fails, it warns and answers the members.
		_, _ = c.call(func(g *group.Coordinator, nowMs int64) { g.SettleAssignment(s, err, nowMs) })
	})
}
