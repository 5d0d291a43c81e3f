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

// FetchCommitted asks the coordinator for the group's offsets. After an error, done gets none.
func (c *Consumer) FetchCommitted(partitions []*meta.Partition,
	done func([]CommittedOffset, kerr.Code)) {
	body := event.OffsetFetch{Group: c.Group, Partitions: sim.PartitionNames(partitions)}
	found := make([]CommittedOffset, len(partitions))
	checkEpoch := c.epochCheck()
	x := c.newExchange(OffsetFetchAPI)
	x.serve = func(at *sim.Coordinator) {
		x.reportRequest(body)
		request := func() error {
			for i, p := range partitions {
				found[i] = c.lookUpOffset(at, p)
			}
			return checkEpoch(at)
		}
		x.carryOut(at, request, func(code kerr.Code) {
			for _, committed := range found {
				if code != kerr.None {
					committed.Offset = -1
				}
				body.Offsets = append(body.Offsets, committed.Offset)
				body.Unstable = append(body.Unstable, committed.IsUnstable)
			}
			body.Err = code
			x.respond(body, code)
		})
	}
	x.done = func(outcome kerr.Code) {
		if outcome != kerr.None {
			done(nil, outcome)
		} else {
			done(found, kerr.None)
		}
	}
	c.mode.Send(x)
}

// epochCheck returns the coordinator's check of the member epoch that a request sent now carries.
// Only a member of the consumer protocol has one.
func (c *Consumer) epochCheck() func(*sim.Coordinator) error {
	if !c.Settings.UsesConsumerProtocol || c.Member.Generation < 0 {
		return func(*sim.Coordinator) error { return nil }
	}
	id, epoch := c.Member.ID, c.Member.Generation
	return func(at *sim.Coordinator) error { return at.Groups().CheckOffsetFetch(c.Group, &id, epoch) }
}

func (c *Consumer) lookUpOffset(at *sim.Coordinator, p *meta.Partition) CommittedOffset {
	stored := at.Committed(c.Group, p)
	found := CommittedOffset{
		Partition:   p,
		Offset:      stored.Offset,
		LeaderEpoch: stored.LeaderEpoch,
		IsUnstable:  stored.Pending && (c.IsMember || c.ReadCommitted),
	}
	if found.IsUnstable {
		found.Offset = -1
	}
	if !c.IsMember && at.Node == nil { // this cost bounds how often step mode starts such a consumer
		at.SpendOnLog()
	}
	return found
}

// Commit is an OffsetCommit request that has not been sent.
type Commit struct {
	Request group.Commit
	Event   event.Commit

	SkipIfUnchanged bool // see skipIfUnchanged
}

// NewCommit returns a commit of the positions in some partitions, without their leader epochs.
func (c *Consumer) NewCommit(partitions []*meta.Partition, isAuto bool) Commit {
	req := group.Commit{Group: c.Group, Generation: -1}
	if c.IsMember {
		req.Identity = c.Member.Identity()
		req.Generation = c.Member.Generation
		req.ReportsMissingGroup = c.Settings.UsesConsumerProtocol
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

// SendCommit sends a commit of at least one partition. done gets the outcome that the consumer
// sees.
func (c *Consumer) SendCommit(commit Commit, done func(outcome kerr.Code, wasSkipped bool)) {
	e := commit.Event
	e.Err = NetworkException // unless the coordinator answers
	x := c.newExchange(OffsetCommitAPI)
	x.serve = func(at *sim.Coordinator) {
		if commit.SkipIfUnchanged && x.delivery == (Delivery{}) {
			skipped := c.skipIfUnchanged(at, &commit.Request)
			if skipped {
				x.respondQuietly(kerr.None)
				return
			}
		}
		x.reportRequest(commit.Event)
		request := func() error {
			e.LogOffset = at.Commit(c.Self(), &commit.Request)
			return commit.Request.Offsets[0].Err
		}
		x.carryOut(at, request, func(code kerr.Code) {
			e.Err = code
			x.respond(e, code)
		})
	}
	x.done = func(outcome kerr.Code) {
		if !x.isRoutine {
			c.cluster.Emit(nil, event.Committed{Commit: e, Sent: true, Outcome: outcome})
		}
		done(outcome, x.isRoutine)
	}
	c.mode.Send(x)
}

// skipIfUnchanged reports whether a commit would do no more than keep a member's session alive. If
// so, it renews the session without an event, so that an idle consumer costs little.
//
// Differs from Kafka: there such a commit is stored like any other.
func (c *Consumer) skipIfUnchanged(at *sim.Coordinator, req *group.Commit) bool {
	if !at.Groups().IsReplicated() || !at.Holds(c.Group, req.Offsets) {
		return false
	}
	if !c.IsMember {
		return c.hasRecentCommit(at, req.Offsets)
	}
	if c.Settings.UsesConsumerProtocol { // a commit does not renew its session
		return at.Groups().CheckOffsetFetch(c.Group, &req.MemberID, req.Generation) == nil
	}
	code := kerr.CodeOf(at.Groups().Heartbeat(req.Identity, req.Generation))
	return code == kerr.None || code == kerr.RebalanceInProgress
}

// renewalsPerRetention makes an idle consumer renew its offsets about every 10 minutes by default,
// which is also how often Kafka looks for expired offsets.
const renewalsPerRetention = 1000

// hasRecentCommit reports whether some offsets were stored too recently to need renewing. Outside a
// group, nothing but its commits keeps a consumer's offsets from expiring.
func (c *Consumer) hasRecentCommit(at *sim.Coordinator, offsets []group.Offset) bool {
	retentionMs := c.cluster.Metadata().Settings.Groups.OffsetsRetentionMs
	if retentionMs == 0 || len(offsets) == 0 {
		return true
	}
	stored, err := at.Groups().Committed(c.Group, []group.Partition{offsets[0].Partition})
	return err == nil && c.cluster.NowMs()-stored[0].TimeMs < retentionMs/renewalsPerRetention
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
	m.cluster.Emit(nil, event.Committed{Commit: e, Outcome: e.Err})
	return e.Err, false
}

// PostponeAutoCommit starts a new auto.commit.interval.ms.
func (c *Consumer) PostponeAutoCommit() {
	c.NextAutoCommitMs = c.cluster.NowMs() + c.Settings.AutoCommitIntervalMs
}
