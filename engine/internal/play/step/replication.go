package step

import (
	"errors"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// ErrIsLeader is the error of asking a leader to fetch.
var ErrIsLeader = errors.New("the broker is the leader")

// FetchOnce makes a follower fetch from the leader, if each can reach the other. The fetch is shown
// even if it finds nothing new.
//
// Errors: ErrIsLeader.
func (c *Cluster) FetchOnce(follower *sim.Replica) error {
	if follower.Leads() {
		return ErrIsLeader
	}
	_, _, err := c.fetchFromLeader(follower, true)
	return err
}

// Replicate makes all followers of these partitions fetch until nothing changes. Without arguments
// it covers all partitions.
func (c *Cluster) Replicate(partitions ...*meta.Partition) error {
	if len(partitions) == 0 {
		partitions = c.Metadata().Partitions()
	}
	for {
		progressBefore := c.transactionProgress()
		for _, p := range partitions {
			if err := c.replicatePartition(p); err != nil {
				return err
			}
		}
		// Replicating one partition may have let a transaction write to another.
		if c.transactionProgress() == progressBefore {
			return nil
		}
	}
}

func (c *Cluster) replicatePartition(p *meta.Partition) error {
	var haveCopied, stuck replica.Set
	changed := true
	for changed && !c.Exhausted() {
		changed = false
		for _, n := range c.Nodes() {
			if n.ID == p.Leader || stuck.Has(n.ID) {
				continue
			}
			e, learned, err := c.fetchFromLeader(n.Replica(p), false)
			if err != nil {
				return err
			}
			// No CRC covers a batch's leader epoch. If a bit of it has flipped, the follower can copy
			// the batch and truncate it again for ever.
			rejectsOwnCopy := e.Diverges && haveCopied.Has(n.ID)
			if e.Stuck != "" || rejectsOwnCopy {
				stuck |= replica.Of(n.ID)
			} else if e.Batches > 0 {
				haveCopied |= replica.Of(n.ID)
			}
			changed = changed || learned
		}
	}
	return nil
}

// fetchFromLeader carries one fetch and its response, and reports whether either side has learned
// something. If neither has, the event is marked as idle, unless showIfIdle is set.
func (c *Cluster) fetchFromLeader(follower *sim.Replica,
	showIfIdle bool) (_ event.Replicated, learned bool, _ error) {
	p := follower.Partition
	leader := c.LeaderOf(p)
	if !follower.Reachable() || !leader.Reachable() {
		return event.Replicated{}, false, nil
	}
	request := follower.Hosted().NextFetch()
	sent := follower.ReportFetch(leader, request)
	response, leaderLearned := leader.Hosted().ServeFollower(request)
	e, followerLearned, err := follower.ApplyFetch(sent, request, response)

	isrBefore := p.ISR
	commitProposedISR(leader)
	learned = followerLearned || leaderLearned || p.ISR != isrBefore
	e.Idle = !showIfIdle && !learned && e.Stuck == ""
	follower.Emit(e)
	if p.ISR != isrBefore {
		c.Emit(p, event.ISRChanged{From: isrBefore, To: p.ISR})
	}
	return e, learned, errors.Join(err, c.Settle())
}

// shrinkISRs lets the leaders remove the followers that lag too far. It also returns when the next
// follower would, or math.MaxInt64.
func (c *Cluster) shrinkISRs() (nextMs int64, hasShrunk bool) {
	nextMs = math.MaxInt64
	for _, p := range c.Metadata().Partitions() {
		leader := c.LeaderOf(p)
		if !leader.Up() {
			continue
		}
		nextMs = min(nextMs, leader.Hosted().CheckLag())
		isrBefore := p.ISR
		commitProposedISR(leader)
		if p.ISR != isrBefore {
			hasShrunk = true
			c.Emit(p, event.ISRChanged{From: isrBefore, To: p.ISR})
		}
	}
	return nextMs, hasShrunk
}

// commitProposedISR accepts a leader's proposal at once, since there is no controller to ask.
func commitProposedISR(leader *sim.Replica) {
	isr := leader.Hosted().Proposal()
	if isr == 0 {
		return
	}
	leader.Partition.ISR = isr
	_ = leader.ApplyRole(leader.Partition.Leadership) // only a new epoch touches the disk
}
