package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// AutoCommitIntervalMs is Kafka's auto.commit.interval.ms.
const AutoCommitIntervalMs = 5000

// Member is a Consumer in a group. Its fields are what it believes, which may be out of date.
//
// Source: ConsumerCoordinator and AbstractCoordinator, 4.1.0.
type Member struct {
	*Consumer

	ID         string // "" until the coordinator has given it one
	Generation int32  // -1 for none
	State      event.MemberState
	Frozen     bool
	Owned      []*meta.Partition // in order

	rejoin   event.JoinReason // "" unless it has to join
	prepared bool             // it has given up what it must for that join
	waits    bool             // until it has handled the response to a JoinGroup or a SyncGroup
	response func()           // handles it, once it has come

	assignedFor map[string]int // of a leader: the number of partitions of each topic

	nextHeartbeatMs int64 // of a loop
}

func (p *Pool) newMember(c *Consumer) *Member {
	m := &Member{Consumer: c, Generation: -1, State: event.Unjoined, rejoin: event.JoinFirst}
	if p.members = append(p.members, m); p.groups == nil {
		p.groups = p.cluster.NewTimer(sim.GroupsTurn, p.tick)
	}
	m.emit(event.MemberEvent{Kind: event.MemberStarted})
	return m
}

// Ended reports whether the member has been fenced or closed, or has crashed.
func (m *Member) Ended() bool { return m.State.Ended() }

func (m *Member) mustRejoin() bool { return m.rejoin != "" && !m.waits && !m.Ended() }

func (m *Member) running() bool { return !m.Frozen && !m.Ended() }

// beats reports whether the member sends heartbeats. One that waits for a response needs none.
func (m *Member) beats() bool {
	return !m.Frozen && !m.waits && (m.State == event.InSync || m.State == event.Stable)
}

func (m *Member) identity() group.Identity {
	return group.Identity{Group: m.Group, MemberID: m.ID, InstanceID: m.InstanceID}
}

// publish reports what the member believes.
func (m *Member) publish() {
	m.cluster.Emit(nil, event.Membership{Member: m.id(), State: m.State, Generation: m.Generation,
		Owned: sim.PartitionNames(m.Owned), Frozen: m.Frozen,
		HasRevoked: m.State == event.Stable && m.rejoin == event.JoinRevoked})
}

func (m *Member) emit(e event.MemberEvent) {
	m.publish()
	e.Member = m.id()
	m.cluster.Spend(sim.MemberOperations)
	m.cluster.Emit(nil, e)
}

// Freeze stops the member's process, or lets it continue. Neither sends anything.
func (m *Member) Freeze(frozen bool) {
	m.Loop.interrupt()
	if m.Frozen = frozen; frozen {
		m.emit(event.MemberEvent{Kind: event.MemberFrozen})
	} else {
		m.emit(event.MemberEvent{Kind: event.MemberThawed})
	}
}

// Crash ends the member's process without a word to the coordinator.
func (m *Member) Crash() {
	if !m.Ended() {
		m.end(event.Crashed, event.MemberEvent{Kind: event.MemberCrashed})
	}
}

// Close commits if the member does so automatically, gives up its partitions, and leaves.
//
// Errors: only failures of the simulation.
func (m *Member) Close() error {
	defer m.cluster.Emit(nil, event.ConsumerExited{Consumer: m.id()})
	if m.close(); m.State != event.Closed {
		return nil
	}
	return m.pool.runRounds(nil)
}

func (m *Member) close() {
	m.polled = nil
	if m.autoCommit(); m.Ended() {
		return
	}
	if m.State == event.Stable {
		m.giveUp(event.Revoked, m.Owned)
	} else {
		m.giveUp(event.PartitionsLost, m.Owned)
	}
	m.leave(false)
	m.end(event.Closed, event.MemberEvent{Kind: event.MemberClosed})
}

func (m *Member) end(state event.MemberState, e event.MemberEvent) {
	m.pool.members = without(m.pool.members, []*Member{m})
	e.Partitions, m.Owned = sim.PartitionNames(m.Owned), nil
	m.State, m.Generation, m.Frozen = state, -1, false
	clear(m.positions)
	m.emit(e)
}

// leave sends LeaveGroup, unless the member is static or knows that it is out.
func (m *Member) leave(pollTimedOut bool) {
	if c := m.coordinator; m.InstanceID == "" && m.State != event.Unjoined && m.ID != "" {
		body := event.LeaveGroup{Member: m.id(), PollTimedOut: pollTimedOut}
		leavers := []group.Leaver{{MemberID: m.ID}}
		x := m.newExchange("LeaveGroup")
		sent := x.request(body)
		if body.Err = x.refusal; body.Err == kerr.None {
			c.Fail(c.Groups().Leave(m.Group, leavers))
			body.Err = kerr.CodeOf(leavers[0].Err)
		}
		x.respond(sent.Respond, body, body.Err)
	}
	m.ID = ""
	m.forgetGeneration()
}

func (m *Member) forgetGeneration() {
	m.State, m.Generation, m.rejoin, m.prepared = event.Unjoined, -1, event.JoinDropped, false
	m.publish()
}

// pollDeadline returns when the member gives up on its application.
func (m *Member) pollDeadline() int64 {
	return m.lastPollMs + m.Settings.MaxPollIntervalMs
}

// timeOut leaves the group at the pollDeadline.
func (m *Member) timeOut() {
	m.emit(event.MemberEvent{Kind: event.PollTimedOut})
	m.leave(true)
}

// heartbeat sends a heartbeat, and reports whether the answer was news.
func (m *Member) heartbeat() bool {
	m.cluster.Spend(sim.HeartbeatOperations)
	m.nextHeartbeatMs = m.cluster.NowMs() + m.Settings.HeartbeatIntervalMs
	x := m.newExchange("Heartbeat")
	err := x.refusal
	if err == kerr.None {
		err = kerr.CodeOf(m.coordinator.Groups().Heartbeat(m.identity(), m.Generation))
	}
	if len(x.hits) == 0 && (err == kerr.None || m.rejoin != "" && err == kerr.RebalanceInProgress) {
		return false
	}
	body := event.Heartbeat{Member: m.id(), Generation: m.Generation}
	sent := x.request(body)
	body.Err = err
	if !m.handleError(x.respond(sent.Respond, body, err)) {
		m.nextHeartbeatMs = m.cluster.NowMs() + consumerBackoffMs
	}
	return true
}

// handleError acts on an error in any response of the coordinator, and reports whether it could.
// Only a fault rule gives one that it cannot.
func (m *Member) handleError(err kerr.Code) bool {
	switch err {
	case kerr.None:
	case kerr.RebalanceInProgress:
		m.rejoin = event.JoinRebalance
		m.publish()
	case kerr.UnknownMemberID:
		m.ID = ""
		fallthrough
	case kerr.IllegalGeneration:
		m.forgetGeneration()
		m.emit(event.MemberEvent{Kind: event.Dismissed, Err: err})
	case kerr.FencedInstanceID:
		m.end(event.Fenced, event.MemberEvent{Kind: event.MemberFenced, Err: err})
	default:
		if m.Loop == nil {
			m.coordinator.Fail(kerr.New(err, "the coordinator has refused a member's request"))
		}
		return false
	}
	return true
}

// commit commits the positions in some of the member's partitions. With none, it sends nothing.
func (m *Member) commit(partitions []*meta.Partition, auto bool) kerr.Code {
	commit, offsets := m.newCommit(partitions)
	commit.Generation, commit.Auto = m.Generation, auto
	synced := m.Loop != nil && m.State == event.InSync && m.response != nil // since its last poll
	switch {
	case m.State == event.Fenced:
		commit.Err = kerr.FencedInstanceID
	case len(partitions) == 0:
		return kerr.None
	case m.State == event.Unjoined:
		commit.Err = kerr.UnknownMemberID
	case m.State != event.Stable && !synced:
		commit.Err = kerr.RebalanceInProgress
	default:
		code := m.sendCommit(commit, offsets, m.identity())
		m.handleError(code)
		return code
	}
	m.cluster.Emit(nil, event.Committed{Commit: commit})
	return commit.Err
}

// giveUp forgets partitions, with their positions.
func (m *Member) giveUp(kind event.MemberEventKind, partitions []*meta.Partition) {
	if len(partitions) == 0 {
		return
	}
	for _, p := range partitions {
		if delete(m.positions, p); m.Loop != nil {
			delete(m.Loop.cursors, p)
		}
	}
	m.Owned = without(m.Owned, partitions)
	m.emit(event.MemberEvent{Kind: kind, Partitions: sim.PartitionNames(partitions),
		Kept: sim.PartitionNames(m.Owned)})
}
