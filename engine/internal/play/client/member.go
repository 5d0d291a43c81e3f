package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// Member is a Consumer in a group. Its fields are what it believes, which may be out of date. This
// file has its heartbeats and the ways in which it ends, and join.go has its part in a rebalance.
// A ConsumerMember replaces those requests with the consumer protocol's.
//
// Source: ConsumerCoordinator and AbstractCoordinator, 4.1.0.
type Member struct {
	*Consumer
	ID         string // "" until the coordinator has assigned one
	Generation int32  // -1 for none
	State      event.MemberState
	Frozen     bool
	Owned      []*meta.Partition // in order
	JoinReason event.JoinReason  // why it has to join, or ""

	isPrepared bool      // see PrepareJoin
	isWaiting  bool      // it has sent a JoinGroup or a SyncGroup, and has not received the response
	response   *Response // that has arrived, until Receive

	mustJoinAgain bool // another rebalance has begun before TakeAssignment

	// If it is the group's leader: how many partitions of each topic it has assigned.
	assignedCounts map[string]int
}

func startMember(c *Consumer) *Member {
	m := &Member{Consumer: c, Generation: -1, State: event.Unjoined, JoinReason: event.JoinFirst}
	m.emit(event.MemberEvent{Kind: event.MemberStarted})
	return m
}

// Ended reports whether the member has been fenced or closed, or has crashed.
func (m *Member) Ended() bool { return m.State.Ended() }

// InGeneration reports whether the member has finished a join, and has not begun another.
func (m *Member) InGeneration() bool { return m.State == event.InSync || m.State == event.Stable }

// Identity returns what identifies the member in its requests.
func (m *Member) Identity() group.Identity {
	return group.Identity{Group: m.Group, MemberID: m.ID, InstanceID: m.InstanceID}
}

// reportState emits what the member believes.
func (m *Member) reportState() {
	m.cluster.Emit(nil, event.Membership{
		Member:     m.Self(),
		State:      m.State,
		Generation: m.Generation,
		Owned:      sim.PartitionNames(m.Owned),
		Frozen:     m.Frozen,
		HasRevoked: m.State == event.Stable && m.JoinReason == event.JoinRevoked,
	})
}

// emit reports the member's state, and then what has happened to it.
func (m *Member) emit(e event.MemberEvent) {
	m.reportState()
	e.Member = m.Self()
	m.cluster.Spend(sim.MemberOperations)
	m.cluster.Emit(nil, e)
}

// SetFrozen pauses the member's process, or lets it continue. Neither sends anything.
func (m *Member) SetFrozen(frozen bool) {
	m.Frozen = frozen
	if frozen {
		m.emit(event.MemberEvent{Kind: event.MemberFrozen})
	} else {
		m.emit(event.MemberEvent{Kind: event.MemberThawed})
	}
}

// Heartbeat sends a heartbeat. If its outcome is news to the member, the two messages are reported
// and onNews is called, which must pass the outcome to HandleError. A routine one leaves no event.
func (m *Member) Heartbeat(onNews func(outcome kerr.Code)) {
	m.cluster.Spend(sim.HeartbeatOperations)
	identity := m.Identity()
	body := event.Heartbeat{Member: m.Self(), Generation: m.Generation}
	x := m.newExchange(HeartbeatAPI)
	x.serve = func(at *sim.Coordinator) {
		request := func() error { return at.Groups().Heartbeat(identity, body.Generation) }
		x.carryOut(at, request, func(code kerr.Code) {
			isKnownRebalance := code == kerr.RebalanceInProgress && m.knowsOfRebalance()
			if !x.delivery.HasFault && (code == kerr.None || isKnownRebalance) {
				x.respondQuietly(code)
				return
			}
			x.reportRequest(body)
			body.Err = code
			x.respond(body, code)
		})
	}
	x.done = func(outcome kerr.Code) {
		if !x.isRoutine && m.IsStillIn(body.Generation) {
			onNews(outcome)
		}
	}
	m.mode.Send(x)
}

// IsStillIn reports whether the member is in the generation in which it has sent a request. If it
// is not, the response says nothing about its membership.
func (m *Member) IsStillIn(generation int32) bool {
	return m.InGeneration() && m.Generation == generation
}

// knowsOfRebalance reports whether REBALANCE_IN_PROGRESS would leave the member's plans as they
// are.
func (m *Member) knowsOfRebalance() bool {
	if m.isBusyWithAssignmentPending() {
		return m.mustJoinAgain
	}
	return m.JoinReason != ""
}

// isBusyWithAssignmentPending reports whether a rebalance is over, although the application has yet
// to poll for its result. Any rebalance that the member hears of is then the next one.
func (m *Member) isBusyWithAssignmentPending() bool { return m.HasSynced() && len(m.Polled) > 0 }

// HandleError acts on the outcome of any request to the coordinator. It returns false for an error
// that says nothing about the membership, which it leaves to the caller.
func (m *Member) HandleError(code kerr.Code) (handled bool) {
	switch code {
	case kerr.None:
	case kerr.RebalanceInProgress:
		m.JoinReason = event.JoinRebalance
		m.mustJoinAgain = m.mustJoinAgain || m.isBusyWithAssignmentPending()
		m.reportState()
	case kerr.UnknownMemberID:
		m.ID = ""
		fallthrough
	case kerr.IllegalGeneration:
		m.forgetGeneration()
		m.emit(event.MemberEvent{Kind: event.Dismissed, Err: code})
	case kerr.FencedInstanceID:
		m.end(event.Fenced, event.MemberEvent{Kind: event.MemberFenced, Err: code})
	default:
		return false
	}
	return true
}

// PollDeadlineMs returns when max.poll.interval.ms ends, unless the application polls again.
func (m *Member) PollDeadlineMs() int64 { return m.LastPollMs + m.Settings.MaxPollIntervalMs }

// LeaveAtPollDeadline leaves the group for an application that is too slow. The member joins again
// at its next poll.
func (m *Member) LeaveAtPollDeadline() {
	m.emit(event.MemberEvent{Kind: event.PollTimedOut})
	m.leave(event.LeaveGroup{Member: m.Self(), PollTimedOut: true})
}

// Crash ends the member, unless it has ended. The coordinator is not told.
func (m *Member) Crash() {
	if !m.Ended() {
		m.end(event.Crashed, event.MemberEvent{Kind: event.MemberCrashed})
	}
}

// Close gives up the member's partitions and leaves the group, unless the member has ended. The
// caller sends any auto-commit first.
func (m *Member) Close() {
	m.closeWith(func() { m.leave(event.LeaveGroup{Member: m.Self()}) })
}

func (m *Member) closeWith(leave func()) {
	if m.Ended() {
		return
	}
	if m.State == event.Stable {
		m.giveUp(event.Revoked, m.Owned)
	} else {
		m.giveUp(event.PartitionsLost, m.Owned)
	}
	leave()
	m.end(event.Closed, event.MemberEvent{Kind: event.MemberClosed})
}

func (m *Member) end(state event.MemberState, e event.MemberEvent) {
	e.Partitions = sim.PartitionNames(m.Owned)
	m.Owned = nil
	m.State = state
	m.Generation = -1
	m.Frozen = false
	clear(m.Positions)
	m.emit(e)
}

// leave sends LeaveGroup, unless the member is static or knows that it is out of the group.
func (m *Member) leave(body event.LeaveGroup) {
	if m.InstanceID == "" && m.State != event.Unjoined && m.ID != "" {
		m.sendLeave(body)
	}
	m.ID = ""
	m.forgetGeneration()
}

func (m *Member) sendLeave(body event.LeaveGroup) {
	leavers := []group.Leaver{{MemberID: m.ID}}
	x := m.newExchange(LeaveGroupAPI)
	x.serve = func(at *sim.Coordinator) {
		x.reportRequest(body)
		request := func() error {
			at.Fail(at.Groups().Leave(m.Group, leavers))
			return leavers[0].Err
		}
		x.carryOut(at, request, func(code kerr.Code) {
			body.Err = code
			x.respond(body, code)
		})
	}
	m.mode.Send(x)
}

func (m *Member) forgetGeneration() {
	m.State = event.Unjoined
	m.Generation = -1
	m.JoinReason = event.JoinDropped
	m.isPrepared = false
	m.reportState()
}

// giveUp forgets partitions, with their positions.
func (m *Member) giveUp(kind event.MemberEventKind, partitions []*meta.Partition) {
	if len(partitions) == 0 {
		return
	}
	for _, p := range partitions {
		delete(m.Positions, p)
	}
	m.mode.PartitionsGivenUp(partitions)
	m.Owned = Without(m.Owned, partitions)
	m.emit(event.MemberEvent{
		Kind:       kind,
		Partitions: sim.PartitionNames(partitions),
		Kept:       sim.PartitionNames(m.Owned),
	})
}
