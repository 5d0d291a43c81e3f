package client

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// ConsumerMember drives a Member by the consumer protocol (KIP-848). The member has one ID for its
// whole run, and its Generation is its member epoch. After Join, a Heartbeat may bring a new
// assignment. The caller then takes these steps, and acknowledges them with another Heartbeat:
//
//  1. BeginReconciling.
//  2. Any auto-commit.
//  3. Revoke.
//  4. Assign.
//
// Source: AbstractMembershipManager and ConsumerHeartbeatRequestManager, 4.1.0.
type ConsumerMember struct {
	member     *Member
	IntervalMs int64 // between heartbeats, as the coordinator has last asked
	session
}

// session is what a member forgets when it is out of its group.
type session struct {
	received    *assignment // the latest from the coordinator
	reconciling *assignment // nil between reconciliations
	reconciled  *assignment
	reported    *assignment // as owned, in a heartbeat

	inFlight *Exchange
	isKnown  bool // the last heartbeat has succeeded, so the next one carries only what has changed
}

// assignment is compared by its address, because even one that repeats an earlier one needs an
// acknowledgement.
type assignment struct {
	topics     []group.TopicPartitions
	partitions []*meta.Partition
}

// hasExactly reports whether an assignment, which may be nil, consists of some partitions.
func (a *assignment) hasExactly(partitions []*meta.Partition) bool {
	return a != nil && slices.Equal(a.partitions, partitions)
}

// NewConsumerMember takes over a member that has just started.
func NewConsumerMember(m *Member) *ConsumerMember {
	m.ID = m.cluster.NewMemberID(m.Self())
	return &ConsumerMember{member: m}
}

// IsOutside reports whether the member sends no heartbeats until Join.
func (c *ConsumerMember) IsOutside() bool { return c.member.State == event.Unjoined }

// Join forgets the partitions that the member has lost. Its next heartbeat asks to join.
func (c *ConsumerMember) Join() {
	m := c.member
	m.giveUp(event.PartitionsLost, m.Owned)
	m.State = event.InJoin
	m.AnnounceJoin()
}

// IsWaiting reports whether a heartbeat is in flight.
func (c *ConsumerMember) IsWaiting() bool { return c.inFlight != nil }

// MustAcknowledge reports whether a reconciliation has ended since the last heartbeat.
func (c *ConsumerMember) MustAcknowledge() bool { return c.reported != c.reconciled }

// Heartbeat sends a heartbeat. done gets its outcome, unless the member has left meanwhile.
func (c *ConsumerMember) Heartbeat(done func(outcome kerr.Code)) {
	var result group.ConsumerHeartbeatResult
	x := c.newExchange(c.newRequest(), &result)
	x.done = func(outcome kerr.Code) {
		if c.inFlight != x {
			return
		}
		c.inFlight = nil
		c.isKnown = outcome == kerr.None
		if outcome == kerr.None {
			c.receive(result)
		}
		done(outcome)
	}
	c.inFlight = x
	c.reported = c.reconciled
	c.member.mode.Send(x)
}

func (c *ConsumerMember) newRequest() *group.ConsumerHeartbeat {
	m := c.member
	req := &group.ConsumerHeartbeat{
		Identity:           m.Identity(),
		Epoch:              max(m.Generation, group.JoinEpoch),
		ClientID:           m.Name,
		RebalanceTimeoutMs: -1,
	}
	if !c.isKnown {
		req.RebalanceTimeoutMs = int32(m.Settings.MaxPollIntervalMs)
		req.Topics = []string{m.Topic}
		req.Owned = []group.TopicPartitions{}
		if m.Settings.Assignor != "" {
			req.Assignor = &m.Settings.Assignor
		}
	}
	if c.reconciled != nil && (!c.isKnown || c.MustAcknowledge()) {
		req.Owned = c.reconciled.topics
	}
	return req
}

// newExchange returns the exchange for a heartbeat. A routine one leaves no event.
func (c *ConsumerMember) newExchange(req *group.ConsumerHeartbeat,
	result *group.ConsumerHeartbeatResult) *Exchange {
	m := c.member
	m.cluster.Spend(sim.HeartbeatOperations)
	x := m.newExchange(ConsumerHeartbeatAPI)
	x.serve = func(at *sim.Coordinator) {
		request := func() (err error) {
			*result, err = at.ConsumerHeartbeat(req)
			return err
		}
		x.carryOut(at, request, func(code kerr.Code) {
			hasNews := req.Epoch < 0 || req.Owned != nil || result.Assignment != nil
			if code == kerr.None && !hasNews && !x.delivery.HasFault {
				x.respondQuietly(code)
				return
			}
			m.cluster.Spend(sim.WriteOperations)
			body := event.ConsumerHeartbeat{Member: m.Self(), Epoch: req.Epoch}
			x.reportRequest(body)
			body.Err = code
			x.respond(body, code)
		})
	}
	return x
}

func (c *ConsumerMember) receive(result group.ConsumerHeartbeatResult) {
	m := c.member
	c.IntervalMs = int64(result.IntervalMs)
	if m.Generation != result.Epoch {
		m.Generation = result.Epoch
		m.reportState()
	}
	partitions := m.cluster.PartitionsOf(result.Assignment)
	if result.Assignment != nil && !c.received.hasExactly(partitions) {
		c.received = &assignment{topics: result.Assignment, partitions: partitions}
		c.skipIfUnchanged()
	}
}

// skipIfUnchanged counts an assignment as reconciled if the member already has its partitions.
func (c *ConsumerMember) skipIfUnchanged() {
	if !c.IsReconciling() && c.reconciled.hasExactly(c.received.partitions) {
		c.reconciled = c.received
	}
}

// HasWork reports whether the member has yet to reach the latest assignment.
func (c *ConsumerMember) HasWork() bool { return c.received != c.reconciled }

// IsReconciling reports whether the member is between BeginReconciling and Assign.
func (c *ConsumerMember) IsReconciling() bool { return c.reconciling != nil }

// BeginReconciling turns to the latest assignment, unless an earlier one is in progress or there is
// nothing to do. It reports whether it has.
func (c *ConsumerMember) BeginReconciling() bool {
	if c.IsReconciling() || !c.HasWork() {
		return false
	}
	c.reconciling = c.received
	return true
}

// IsRevoking reports whether the member is about to give up a partition that it owns.
func (c *ConsumerMember) IsRevoking(p *meta.Partition) bool {
	return c.IsReconciling() && !slices.Contains(c.reconciling.partitions, p)
}

// Revoke gives up those partitions, and reports whether there were any.
func (c *ConsumerMember) Revoke() bool {
	revoked := Without(c.member.Owned, c.reconciling.partitions)
	c.member.giveUp(event.Revoked, revoked)
	return revoked != nil
}

// Assign takes the new partitions, which ends the reconciliation.
func (c *ConsumerMember) Assign() {
	c.reconciled = c.reconciling
	c.reconciling = nil
	c.member.State = event.Stable
	c.member.take(c.reconciled.partitions)
	c.skipIfUnchanged()
}

// Dismiss handles an error that says that the member is no longer in its group.
func (c *ConsumerMember) Dismiss(code kerr.Code) {
	c.DropOut()
	c.member.emit(event.MemberEvent{Kind: event.Dismissed, Err: code})
}

// DropOut ends the membership without a request. The member believes in its partitions until Join.
func (c *ConsumerMember) DropOut() {
	c.session = session{}
	c.member.forgetGeneration()
}

// LeaveAtPollDeadline leaves the group for an application that is too slow.
func (c *ConsumerMember) LeaveAtPollDeadline() {
	c.member.emit(event.MemberEvent{Kind: event.PollTimedOut})
	c.leave()
}

// Close gives up the member's partitions, and leaves. The caller sends any auto-commit first.
func (c *ConsumerMember) Close() { c.member.closeWith(c.leave) }

func (c *ConsumerMember) leave() {
	if c.IsOutside() {
		return
	}
	req := c.newRequest()
	req.Epoch = group.LeaveEpoch
	if req.InstanceID != "" {
		req.Epoch = group.StaticLeaveEpoch
	}
	c.member.mode.Send(c.newExchange(req, &group.ConsumerHeartbeatResult{}))
	c.DropOut()
}
