package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has a consumer's requests for its group's committed offsets.

// CommittedOffset is one partition of an OffsetFetch response.
type CommittedOffset struct {
	Partition   *meta.Partition
	Offset      int64 // -1 if there is none, or if it is unstable
	LeaderEpoch int32

	// IsUnstable is set if an open transaction has an offset for the partition. Only a member or a
	// read_committed consumer waits for that.
	IsUnstable bool
}

// FetchCommitted asks the coordinator for the group's offsets. After an error it returns none.
func (c *Consumer) FetchCommitted(partitions []*meta.Partition) ([]CommittedOffset, kerr.Code) {
	body := event.OffsetFetch{Group: c.Group, Partitions: sim.PartitionNames(partitions)}
	x := c.mode.PlanExchange("OffsetFetch")
	sent := c.reportRequest(x, body)

	var all []CommittedOffset
	for _, p := range partitions {
		stored := c.coordinator.Committed(c.Group, p)
		found := CommittedOffset{
			Partition:   p,
			Offset:      stored.Offset,
			LeaderEpoch: stored.LeaderEpoch,
			IsUnstable:  stored.Pending && (c.IsMember || c.ReadCommitted),
		}
		if found.IsUnstable || x.Refusal != kerr.None {
			found.Offset = -1
		}
		all = append(all, found)
		body.Offsets = append(body.Offsets, found.Offset)
		body.Unstable = append(body.Unstable, found.IsUnstable)
		if !c.IsMember { // this cost bounds how often a script can start such a consumer
			c.coordinator.SpendOnLog()
		}
	}

	body.Err = x.Refusal
	outcome := c.endExchange(x, sent.Respond, body, body.Err)
	if outcome != kerr.None {
		return nil, outcome
	}
	return all, kerr.None
}

// Commit is an OffsetCommit request that has not been sent.
type Commit struct {
	Request group.Commit
	Event   event.Commit
}

// NewCommit returns a commit of the positions in some partitions, without their leader epochs.
func (c *Consumer) NewCommit(partitions []*meta.Partition, isAuto bool) Commit {
	req := group.Commit{Identity: group.Identity{Group: c.Group}, Generation: -1}
	if c.IsMember {
		req.Identity = c.Member.Identity()
		req.Generation = c.Member.Generation
	}
	e := event.Commit{
		Consumer:   c.Self(),
		Generation: req.Generation,
		Partitions: sim.PartitionNames(partitions),
		Auto:       isAuto,
	}
	for _, p := range partitions {
		position := c.Positions[p]
		e.Offsets = append(e.Offsets, position)
		req.Offsets = append(req.Offsets,
			group.Offset{Partition: sim.TopicPartition(p), Offset: position, LeaderEpoch: -1})
	}
	return Commit{Request: req, Event: e}
}

// SendCommit sends a commit of at least one partition, and returns the outcome that the consumer
// sees.
func (c *Consumer) SendCommit(x Exchange, commit Commit) kerr.Code {
	e := commit.Event
	sent := c.reportRequest(x, e)
	e.Err = x.Refusal
	if e.Err == kerr.None {
		e.LogOffset = c.coordinator.Groups().Commit(&commit.Request)
		e.Err = kerr.CodeOf(commit.Request.Offsets[0].Err)
	}
	outcome := c.endExchange(x, sent.Respond, e, e.Err)
	c.cluster.Emit(nil, event.Committed{Commit: e, Sent: true})
	return outcome
}

// CheckCommit reports whether the member sends a commit at all. If it does not, it returns the
// outcome, and emits an event if that is an error. hasAssignment says whether the member counts as
// having finished its rebalance.
func (m *Member) CheckCommit(commit Commit, hasAssignment bool) (outcome kerr.Code, send bool) {
	e := commit.Event
	switch {
	case m.State == event.Fenced:
		e.Err = kerr.FencedInstanceID
	case len(e.Offsets) == 0:
		return kerr.None, false
	case m.State == event.Unjoined:
		e.Err = kerr.UnknownMemberID
	case !hasAssignment:
		e.Err = kerr.RebalanceInProgress
	default:
		return kerr.None, true
	}
	m.cluster.Emit(nil, event.Committed{Commit: e})
	return e.Err, false
}

// PostponeAutoCommit starts a new auto.commit.interval.ms.
func (c *Consumer) PostponeAutoCommit() {
	c.NextAutoCommitMs = c.cluster.NowMs() + c.Settings.AutoCommitIntervalMs
}
