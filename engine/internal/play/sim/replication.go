package sim

import (
	"errors"
	"math"

	"kaenlog/engine/internal/server/replica"
)

// Errors of commands that name a broker in the wrong role.
var (
	ErrIsLeader  = errors.New("the broker is the leader")
	ErrOutOfSync = errors.New("the broker is not in the ISR")
)

// LeaderEpoch returns the current leader epoch.
func (c *Cluster) LeaderEpoch() int32 { return c.epoch }

// ISR returns the in-sync replicas.
func (c *Cluster) ISR() replica.Set { return c.isr }

// Reachable reports whether the node can exchange fetches with other brokers.
func (n *Node) Reachable() bool { return n.Up() && !n.Isolated }

// Start starts all brokers of a new cluster.
func (c *Cluster) Start() (err error) {
	for _, n := range c.nodes {
		if err = errors.Join(err, n.Start()); err == nil && n.replica != nil {
			err = c.assignRole(n)
		}
	}
	return err
}

// Rejoin gives a restarted broker its role, after its log has been recovered. A leader begins a new
// epoch: it may have lost records of the old one, and will reuse their offsets.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka: a broker that restarts keeps its place in the ISR, and its leadership.
func (c *Cluster) Rejoin(n *Node) error {
	switch {
	case n.replica == nil:
		return nil
	case n == c.leader:
		return c.beginEpoch(false)
	}
	return c.assignRole(n)
}

// Elect makes n the leader of a new epoch, and drops the unreachable brokers from the ISR. With
// unclean, n may come from outside the ISR, and is then its only member.
//
// Errors: ErrDown, ErrOutOfSync; nothing has changed then.
func (c *Cluster) Elect(n *Node, unclean bool) error {
	inSync := c.isr.Has(n.ID)
	switch {
	case !n.Up():
		return ErrDown
	case !inSync && !unclean:
		return ErrOutOfSync
	}
	for _, other := range c.nodes {
		if !inSync || !other.Reachable() {
			c.isr &^= replica.Of(other.ID)
		}
	}
	c.leader, c.isr = n, c.isr|replica.Of(n.ID)
	return c.beginEpoch(!inSync)
}

// beginEpoch tells every running broker at once, even an isolated one.
func (c *Cluster) beginEpoch(unclean bool) (err error) {
	c.epoch++
	c.emit(nil, Elected{c.leader, c.epoch, c.leader.log.LogEnd(), c.isr, unclean})
	for _, n := range c.nodes {
		if n.Up() {
			err = errors.Join(err, c.assignRole(n))
		}
	}
	return errors.Join(err, c.Settle())
}

func (c *Cluster) assignRole(n *Node) error {
	if n == c.leader {
		return n.replica.Lead(c.epoch, c.isr)
	}
	return n.restructure(func() error { return n.replica.Follow(c.epoch) })
}

// FetchOnce has a follower fetch from the leader, if each can reach the other. The event Fetched
// tells the outcome; it is nil if there was no fetch.
//
// Errors: ErrIsLeader; otherwise only failures of the simulation.
func (c *Cluster) FetchOnce(n *Node) (*Fetched, error) {
	if n == c.leader {
		return nil, ErrIsLeader
	}
	if !n.Reachable() || !c.leader.Reachable() {
		return nil, nil
	}
	leader := c.leader.replica
	before, _ := n.Offsets() // cannot fail while it is up
	acknowledged, lastEpoch := leader.FollowerEnd(n.ID), n.replica.Epochs().Latest()
	e := &Fetched{Request: n.replica.NextFetch()}
	e.Response = leader.Serve(e.Request)
	e.Batches = len(c.split(e.Response.Records))
	c.work += fetchWork
	err := n.restructure(func() error {
		e.Err = n.replica.Apply(e.Response)
		return nil
	})
	e.Offsets, _ = n.Offsets()
	e.Response.Records = nil
	e.Changed = e.Offsets != before || leader.FollowerEnd(n.ID) != acknowledged ||
		n.replica.Epochs().Latest() != lastEpoch
	c.emit(n, e)
	e.Changed = c.commitISR() || e.Changed
	return e, errors.Join(err, c.Settle())
}

// Replicate has all followers fetch in turn until nothing changes.
//
// Errors: only failures of the simulation.
func (c *Cluster) Replicate() error {
	// A flipped leader epoch, which no CRC covers, can make a follower reject what it has just copied,
	// over and over.
	var copied, stuck replica.Set
	for changed := true; changed && (c.cfg.MaxWork <= 0 || c.work <= c.cfg.MaxWork); {
		changed = false
		for _, n := range c.nodes {
			if n == c.leader || stuck.Has(n.ID) {
				continue
			}
			e, err := c.FetchOnce(n)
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

// shrinkISR removes the followers that lag too far, and returns when the next one would.
func (c *Cluster) shrinkISR() (nextMs int64, shrunk bool) {
	if !c.leader.Up() || c.leader.replica == nil {
		return math.MaxInt64, false
	}
	nextMs = c.leader.replica.CheckLag()
	return nextMs, c.commitISR()
}

// commitISR accepts the leader's proposal, and reports whether there was one.
func (c *Cluster) commitISR() bool {
	before := c.isr
	if c.isr = c.leader.replica.CommitISR(); c.isr != before {
		c.emit(nil, ISRChanged{before, c.isr})
	}
	return c.isr != before
}
