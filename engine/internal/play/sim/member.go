package sim

import (
	"slices"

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
	Consumer
	MemberConfig

	ID         string // "" until the coordinator has given it one
	Generation int32  // -1 for none
	State      MemberState
	Frozen     bool
	Owned      []*meta.Partition // in order

	lastID   string     // the last that was handed out for it, even if it has forgotten that
	rejoin   JoinReason // "" unless it has to join
	prepared bool       // it has given up what it must for that join
	pending  *call      // the JoinGroup or SyncGroup whose response it has not handled

	assignedFor map[string]int // of a leader: the number of partitions of each topic

	lastPollMs, nextAutoCommitMs int64
}

// MemberConfig is how a member is started.
type MemberConfig struct {
	Topic      *meta.Topic
	InstanceID string // "" unless it is static
	AutoCommit bool

	ReadsCommitted bool // becomes Consumer.ReadCommitted
}

// MemberState is how far a member is in joining its group.
type MemberState string

// The states.
const (
	Unjoined MemberState = "unjoined" // it has just started, or knows that it is out
	InJoin   MemberState = "joining"  // it has sent JoinGroup
	InSync   MemberState = "syncing"  // it has sent SyncGroup
	Stable   MemberState = "stable"
	Fenced   MemberState = "fenced"
	Closed   MemberState = "closed"
	Crashed  MemberState = "crashed"
)

// NewMember starts a member. It sends nothing until it polls.
func (c *Coordinator) NewMember(name, groupName string, cfg MemberConfig) *Member {
	m := &Member{Consumer: *c.NewConsumer(name), MemberConfig: cfg, Generation: -1, State: Unjoined,
		rejoin: JoinFirst}
	m.Group, m.isMember, m.ReadCommitted = groupName, true, cfg.ReadsCommitted
	if c.members = append(c.members, m); !slices.Contains(c.groups, groupName) {
		c.groups = append(c.groups, groupName)
	}
	m.emit(MemberEvent{Kind: MemberStarted})
	return m
}

// Ended reports whether the member has been fenced or closed, or has crashed.
func (m *Member) Ended() bool {
	return m.State == Fenced || m.State == Closed || m.State == Crashed
}

// Idle reports whether the member has joined, and got no partition.
func (m *Member) Idle() bool { return m.State == Stable && len(m.Owned) == 0 }

// HasRevoked reports whether the member has given up partitions, and not joined again yet.
func (m *Member) HasRevoked() bool { return m.State == Stable && m.rejoin == JoinRevoked }

func (m *Member) mustRejoin() bool { return m.rejoin != "" && m.pending == nil && !m.Ended() }

func (m *Member) running() bool { return !m.Frozen && !m.Ended() }

// beats reports whether the member sends heartbeats. One that waits for a response needs none.
func (m *Member) beats() bool {
	return !m.Frozen && m.pending == nil && (m.State == InSync || m.State == Stable)
}

func (m *Member) identity() group.Identity {
	return group.Identity{Group: m.Group, MemberID: m.ID, InstanceID: m.InstanceID}
}

func (m *Member) emit(e MemberEvent) {
	e.Member = m
	m.coordinator.cluster.operations += memberOperations
	m.coordinator.cluster.emit(nil, nil, e)
}

// Freeze stops the member's process, or lets it continue. Neither sends anything.
func (m *Member) Freeze(frozen bool) {
	if m.Frozen = frozen; frozen {
		m.emit(MemberEvent{Kind: MemberFrozen})
	} else {
		m.emit(MemberEvent{Kind: MemberThawed})
	}
}

// Crash ends the member's process without a word to the coordinator.
func (m *Member) Crash() {
	if !m.Ended() {
		m.end(Crashed, MemberEvent{Kind: MemberCrashed})
	}
}

// Close commits if the member does so automatically, gives up its partitions, and leaves.
//
// Errors: only failures of the simulation.
func (m *Member) Close() error {
	if m.autoCommit(); m.Ended() {
		return nil
	}
	if m.State == Stable {
		m.giveUp(Revoked, m.Owned)
	} else {
		m.giveUp(PartitionsLost, m.Owned)
	}
	m.leave(false)
	m.end(Closed, MemberEvent{Kind: MemberClosed})
	return m.coordinator.converse(nil)
}

func (m *Member) end(state MemberState, e MemberEvent) {
	c := m.coordinator
	c.members = without(c.members, []*Member{m})
	e.Partitions, m.Owned = m.Owned, nil
	m.State, m.Generation, m.Frozen = state, -1, false
	clear(m.Positions)
	m.emit(e)
}

// leave sends LeaveGroup, unless the member is static or knows that it is out.
func (m *Member) leave(pollTimedOut bool) {
	if c := m.coordinator; m.InstanceID == "" && m.State != Unjoined && m.ID != "" {
		body := &LeaveGroup{Member: m, PollTimedOut: pollTimedOut}
		leavers := []group.Leaver{{MemberID: m.ID}}
		sent := m.request(nil, body)
		c.fail(c.core.Leave(m.Group, leavers))
		body.Err = leavers[0].Err
		c.cluster.respond(sent, nil, Delivered)
	}
	m.ID = ""
	m.forgetGeneration()
}

func (m *Member) forgetGeneration() {
	m.State, m.Generation, m.rejoin, m.prepared = Unjoined, -1, JoinDropped, false
}

// pollDeadline returns when the member gives up on its application.
func (m *Member) pollDeadline() int64 {
	return m.lastPollMs + m.coordinator.settings().MaxPollIntervalMs
}

// heartbeat sends a heartbeat, and reports whether the answer was news.
func (m *Member) heartbeat() bool {
	c := m.coordinator
	c.cluster.operations += heartbeatOperations
	err := c.core.Heartbeat(m.identity(), m.Generation)
	if err == nil || m.rejoin != "" && kerr.CodeOf(err) == kerr.RebalanceInProgress {
		return false
	}
	body := &Heartbeat{Member: m, Generation: m.Generation}
	sent := m.request(nil, body)
	body.Err = err
	c.cluster.respond(sent, nil, Delivered)
	m.handleError(err)
	return true
}

// handleError acts on an error in any response of the coordinator.
func (m *Member) handleError(err error) {
	switch kerr.CodeOf(err) {
	case kerr.RebalanceInProgress:
		m.rejoin = JoinRebalance
	case kerr.UnknownMemberID:
		m.ID = ""
		fallthrough
	case kerr.IllegalGeneration:
		m.forgetGeneration()
		m.emit(MemberEvent{Kind: Dismissed, Err: err})
	case kerr.FencedInstanceID:
		m.end(Fenced, MemberEvent{Kind: MemberFenced, Err: err})
	default:
		m.coordinator.fail(err)
	}
}

// Commit commits the positions in some of the member's partitions. With none, it sends nothing.
func (m *Member) Commit(partitions []*meta.Partition) *Commit { return m.commit(partitions, false) }

func (m *Member) autoCommit() {
	if m.AutoCommit {
		m.commit(m.Placed(m.Owned), true)
	}
}

func (m *Member) commit(partitions []*meta.Partition, auto bool) *Commit {
	commit, cluster := m.newCommit(partitions), m.coordinator.cluster
	commit.Generation, commit.Auto = m.Generation, auto
	sent := false
	switch {
	case m.State == Fenced:
		commit.Err = group.ErrFenced
	case len(partitions) == 0:
		return commit
	case m.State == Unjoined:
		commit.Err = group.ErrUnknownMember
	case m.State != Stable:
		commit.Err = group.ErrRebalancing
	default:
		sent = true
		cluster.operations += writeOperations
		m.send(commit, m.identity())
	}
	if cluster.emit(nil, nil, Committed{commit, sent}); sent && commit.Err != nil {
		m.handleError(commit.Err)
	}
	return commit
}

// giveUp forgets partitions, with their positions.
func (m *Member) giveUp(kind MemberEventKind, partitions []*meta.Partition) {
	if len(partitions) == 0 {
		return
	}
	for _, p := range partitions {
		delete(m.Positions, p)
	}
	m.Owned = without(m.Owned, partitions)
	m.emit(MemberEvent{Kind: kind, Partitions: partitions, Kept: m.Owned})
}

// without returns a new list, since events keep the old one.
func without[T any](all, removed []*T) (rest []*T) {
	for _, one := range all {
		if !slices.Contains(removed, one) {
			rest = append(rest, one)
		}
	}
	return rest
}
