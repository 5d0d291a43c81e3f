package sim

import (
	"errors"
	"math"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// ErrIsLeader is the error of asking a leader to fetch.
var ErrIsLeader = errors.New("the broker is the leader")

// FetchOnce has a follower fetch from the leader, if each can reach the other. The event Fetched
// tells the outcome; it is nil if there was no fetch.
//
// Errors: ErrIsLeader; otherwise only failures of the simulation.
func (c *Cluster) FetchOnce(follower *Replica) (*Fetched, error) {
	p, leader := follower.Partition, c.LeaderOf(follower.Partition)
	if follower == leader {
		return nil, ErrIsLeader
	}
	if !follower.Reachable() || !leader.Reachable() {
		return nil, nil
	}
	hosted := follower.hosted()
	before, _ := follower.Offsets() // cannot fail while it is up
	lastEpoch := hosted.Epochs().Latest()
	e := &Fetched{Partition: p, Request: hosted.NextFetch()}
	sent := c.request(follower.actor(), leader.actor(), p, Delivered, e)
	e.Response, e.Changed = leader.hosted().ServeFollower(e.Request)
	e.Batches = len(c.split(e.Response.Records))
	c.work += fetchWork
	c.operations += replicaFetchOperations
	c.respond(sent, p, Delivered)
	err := follower.run(func(hosted *broker.Partition) error {
		e.Err = hosted.Apply(e.Response)
		return nil
	})
	e.Offsets, _ = follower.Offsets()
	e.Response.Records = nil
	e.Changed = e.Changed || e.Offsets != before || hosted.Epochs().Latest() != lastEpoch
	c.emit(follower.Node, p, e)
	e.Changed = c.commitISR(leader) || e.Changed
	return e, errors.Join(err, c.Settle())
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
	for changed := true; changed && !c.exhausted(); {
		changed = false
		for _, n := range c.nodes {
			if n.ID == p.Leader || stuck.Has(n.ID) {
				continue
			}
			e, err := c.FetchOnce(n.Replica(p))
			switch {
			case err != nil:
				return err
			case e == nil:
				continue
			case e.Err != nil, e.Response.Diverges && copied.Has(n.ID):
				stuck |= replica.Of(n.ID)
			case e.Batches > 0:
				copied |= replica.Of(n.ID)
			}
			changed = changed || e.Changed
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
			shrunk = c.commitISR(leader) || shrunk
		}
	}
	return nextMs, shrunk
}

// commitISR accepts a leader's proposal, and reports whether there was one.
func (c *Cluster) commitISR(leader *Replica) bool {
	p, before := leader.Partition, leader.Partition.ISR
	if leader.hosted().CommitISR(); p.ISR != before {
		c.emit(nil, p, ISRChanged{before, p.ISR})
	}
	return p.ISR != before
}
