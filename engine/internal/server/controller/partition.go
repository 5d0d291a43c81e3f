package controller

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// Place gives a new partition its leader and its ISR. Some broker must be Active.
func (c *Controller) Place(p *meta.Partition) {
	p.ISR, c.image = c.Active(), nil
	p.Leader = c.firstOf(p, p.ISR)
}

// AlterPartition is a leader's request for another ISR.
type AlterPartition struct {
	Partition      *meta.Partition
	PartitionEpoch int32 // as the leader knows it
	ISR            replica.Set
	Brokers        []Broker // likewise: a follower's progress counts only for that run of it
}

// Outcome is the answer to AlterPartition.
type Outcome int

// The outcomes.
const (
	Accepted   Outcome = iota
	Outdated           // the partition has changed since, and may have another leader
	Ineligible         // a member is fenced, is shutting down or has restarted
)

// AlterPartition changes a partition's ISR.
//
// Source: ReplicationControlManager.validateAlterPartitionData, 4.1.0.
func (c *Controller) AlterPartition(req AlterPartition) Outcome {
	p := req.Partition
	if req.PartitionEpoch != p.PartitionEpoch {
		return Outdated
	}
	for id, b := range c.brokers {
		if req.ISR.Has(replica.ID(id)) && (!b.Active() || b.Epoch != req.Brokers[id].Epoch) {
			return Ineligible
		}
	}
	c.update(Change{Cause: LeaderRequest, Broker: p.Leader, Partition: p}, req.ISR)
	return Accepted
}

// Elect holds a preferred or an unclean election. Neither can name a broker.
//
// Source: ReplicationControlManager.electLeader, 4.1.0.
func (c *Controller) Elect(p *meta.Partition, unclean bool) kerr.Code {
	cause, needed, failure := PreferredElection, p.Leader != p.ReplicaAt(0),
		kerr.PreferredLeaderNotAvailable
	if unclean {
		cause, needed, failure = UncleanElection, p.Leader == meta.NoLeader,
			kerr.EligibleLeadersNotAvailable
	}
	if !needed {
		return kerr.ElectionNotNeeded
	} else if !c.update(Change{Cause: cause, Broker: meta.NoLeader, Partition: p}, p.ISR) {
		return failure
	}
	return kerr.None
}

// brokerChanged records a change to a registration, and draws the consequences. A broker that is
// not active leaves every ISR. One that is may take over a partition without a leader.
//
// Source: ReplicationControlManager.generateLeaderAndIsrUpdates, 4.1.0.
func (c *Controller) brokerChanged(id replica.ID, cause Cause) {
	c.record(Change{Cause: cause, Broker: id})
	for _, p := range c.metadata.Partitions() {
		mayAffectElection := cause == Unfenced || (p.ISR | p.ELR).Has(id)
		if p.Leader == meta.NoLeader && !mayAffectElection {
			continue
		}
		isr := p.ISR
		if cause != Unfenced {
			isr &^= replica.Of(id)
		}
		c.update(Change{Cause: cause, Broker: id, Partition: p}, isr)
	}
}

// update gives a partition an ISR, with the ELR and the leader that follow from it. It reports
// whether anything has changed.
//
// Source: PartitionChangeBuilder.build, 4.1.0.
func (c *Controller) update(change Change, isr replica.Set) bool {
	p := change.Partition
	next := p.Leadership
	next.ISR, next.ELR = isr, c.eligible(p, isr)
	if change.Cause == UncleanRegistration {
		next.ELR &^= replica.Of(change.Broker)
	}
	next.Leader, change.Source = c.choose(p, next, change.Cause)
	switch change.Source {
	case FromELR:
		next.ISR = replica.Of(next.Leader)
		next.ELR &^= next.ISR
	case FromLastKnown, FromAny:
		next.ISR, next.ELR = replica.Of(next.Leader), 0
	}
	switch {
	case next.Leader != meta.NoLeader:
		next.LastKnown = 0
	case c.metadata.Settings.ELRVersion == 0:
		next.ISR = p.ISR // its last member stays, and is the only one that may lead again
	case p.Leader != meta.NoLeader:
		next.LastKnown = replica.Of(p.Leader)
	}
	if next == p.Leadership {
		return false
	}
	if next.PartitionEpoch++; next.Leader != p.Leader {
		next.Epoch++
	}
	change.From, p.Leadership = p.Leadership, next
	c.record(change)
	return true
}

// eligible returns the ELR that goes with a new ISR. Below min.insync.replicas the high watermark
// stands still, so whoever leaves then has every committed record.
//
// Source: PartitionChangeBuilder.maybePopulateTargetElr, 4.1.0.
func (c *Controller) eligible(p *meta.Partition, isr replica.Set) replica.Set {
	s := p.Topic.Settings()
	if s.ELRVersion == 0 || isr.Len() >= p.EffectiveMinISR(s) {
		return 0
	}
	return (p.ISR | p.ELR) &^ isr
}

// choose returns the leader for an ISR and an ELR, with its source if it is new. The length of a
// log never counts: the controller does not know it.
//
// Source: PartitionChangeBuilder.electAnyLeader and electPreferredLeader, 4.1.0.
func (c *Controller) choose(p *meta.Partition, l meta.Leadership,
	cause Cause) (replica.ID, Source) {
	candidates, source := l.ISR, FromISR
	if candidates == 0 {
		candidates, source = l.ELR, FromELR
	}
	if candidates == 0 {
		candidates, source = l.LastKnown, FromLastKnown
	}
	candidates &= c.Active()
	topicAllowsUnclean := p.Topic.Settings().UncleanElection && cause != PreferredElection
	if candidates == 0 && (cause == UncleanElection || topicAllowsUnclean) {
		candidates, source = c.Active(), FromAny
	}
	switch first := c.firstOf(p, candidates); {
	case first == meta.NoLeader:
		return first, ""
	case candidates.Has(l.Leader) && (cause != PreferredElection || first != p.ReplicaAt(0)):
		return l.Leader, ""
	default:
		return first, source
	}
}

// firstOf returns the first of some replicas in the assignment, or meta.NoLeader.
func (c *Controller) firstOf(p *meta.Partition, some replica.Set) replica.ID {
	for place := range p.ReplicationFactor() {
		if id := p.ReplicaAt(place); some.Has(id) {
			return id
		}
	}
	return meta.NoLeader
}
