package sim

import (
	"errors"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// ErrIsLeader is the error of asking a leader to fetch.
var ErrIsLeader = errors.New("the broker is the leader")

// FetchOnce has a follower fetch from the leader, if each can reach the other. The fetch is
// reported even if it finds nothing new.
//
// Errors: ErrIsLeader; otherwise only failures of the simulation.
func (c *Cluster) FetchOnce(follower *Replica) error {
	if follower.Leads() {
		return ErrIsLeader
	}
	_, _, err := c.fetch(follower, true)
	return err
}

// fetch also reports whether either side has learned something.
func (c *Cluster) fetch(follower *Replica, asked bool) (e event.Replicated, changed bool, _ error) {
	p, leader := follower.Partition, c.LeaderOf(follower.Partition)
	if !follower.Reachable() || !leader.Reachable() {
		return e, false, nil
	}
	request := follower.hosted().NextFetch()
	sent := follower.requestFetch(leader, request)
	res, progress := leader.hosted().ServeFollower(request)
	e, changed, err := follower.applyFetch(sent, request, res)
	isr := p.ISR
	leader.commitISR()
	changed = changed || progress || p.ISR != isr
	e.Idle = !asked && !changed && e.Stuck == ""
	follower.emit(e)
	c.reportISR(p, isr)
	return e, changed, errors.Join(err, c.Settle())
}

// requestFetch reports a follower's request.
func (r *Replica) requestFetch(leader *Replica, request replica.Fetch) Sent {
	return r.cluster.Request(r.actor(), leader.actor(), r.Partition, event.Delivered,
		event.ReplicaFetch{Request: request})
}

// applyFetch reports the response, and has the follower apply it.
func (r *Replica) applyFetch(sent Sent, request replica.Fetch,
	res replica.Response) (e event.Replicated, changed bool, _ error) {
	c, hosted := r.cluster, r.hosted()
	before, lastEpoch := offsetsOf(hosted.Log), hosted.Epochs().Latest()
	batches := c.split(res.Records)
	e.ReplicaFetch = event.ReplicaFetch{Request: request, Err: kerr.CodeOf(res.Err),
		Leader:  event.Offsets{Start: res.Start, End: res.End, HighWatermark: res.HighWatermark},
		Batches: len(batches), Diverges: res.Diverges, Epoch: res.Epoch, EpochEnd: res.EpochEnd}
	c.work += fetchWork
	c.operations += replicaFetchOperations
	sent.Respond(event.Delivered, e.ReplicaFetch)
	err := r.run(func(hosted *broker.Partition) error {
		if err := hosted.Apply(res); err != nil {
			e.Stuck, e.Cause = err.Error(), stuckCause(err, res)
		}
		return nil
	})
	for _, b := range batches {
		if b.HasProducerID() {
			r.markChanged(b.ProducerID())
		}
	}
	if e.Offsets = offsetsOf(hosted.Log); e.Offsets != before {
		r.markChanged()
	}
	return e, e.Offsets != before || hosted.Epochs().Latest() != lastEpoch, err
}

// commitISR accepts what a leader has proposed, as step mode does at once.
func (r *Replica) commitISR() {
	if isr := r.hosted().Proposal(); isr != 0 {
		r.Partition.ISR = isr
		_ = r.learn(r.Partition.Leadership) // only a new epoch touches the disk
	}
}

func stuckCause(err error, res replica.Response) event.StuckCause {
	switch {
	case errors.Is(err, segment.ErrOffsetOrder):
		return event.Overlap
	case errors.Is(err, segment.ErrTornTail):
		return event.TornTail
	case err == res.Err:
		return event.LeaderRefused
	}
	return event.OtherCause
}

// Replicate has all followers of these partitions, or else of all, fetch until nothing changes.
//
// Errors: only failures of the simulation.
func (c *Cluster) Replicate(partitions ...*meta.Partition) error {
	if len(partitions) == 0 {
		partitions = c.metadata.Partitions()
	}
	for writes := -1; writes != c.txnWrites; { // a transaction's progress in one may write to another
		writes = c.txnWrites
		for _, p := range partitions {
			if err := c.replicate(p); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *Cluster) replicate(p *meta.Partition) error {
	// A flipped leader epoch, which no CRC covers, can make a follower reject what it has just copied,
	// over and over.
	var copied, stuck replica.Set
	for changed := true; changed && !c.Exhausted(); {
		changed = false
		for _, n := range c.nodes {
			if n.ID == p.Leader || stuck.Has(n.ID) {
				continue
			}
			e, learned, err := c.fetch(n.Replica(p), false)
			switch {
			case err != nil:
				return err
			case e.Stuck != "", e.Diverges && copied.Has(n.ID):
				stuck |= replica.Of(n.ID)
			case e.Batches > 0:
				copied |= replica.Of(n.ID)
			}
			changed = changed || learned
		}
	}
	return nil
}

// shrinkISRs has the leaders remove the followers that lag too far, and returns when the next one
// would.
func (c *Cluster) shrinkISRs() (nextMs int64, shrunk bool) {
	nextMs = math.MaxInt64
	for _, p := range c.metadata.Partitions() {
		if leader := c.LeaderOf(p); leader.Up() {
			nextMs = min(nextMs, leader.hosted().CheckLag())
			isr := p.ISR
			leader.commitISR()
			shrunk = c.reportISR(p, isr) || shrunk
		}
	}
	return nextMs, shrunk
}

// reportISR reports whether a partition's ISR has changed, also to the observer.
func (c *Cluster) reportISR(p *meta.Partition, before replica.Set) bool {
	if p.ISR != before {
		c.Emit(p, event.ISRChanged{From: before, To: p.ISR})
	}
	return p.ISR != before
}
