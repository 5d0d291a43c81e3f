// Package group is the group coordinator as a state machine: Kafka's two rebalance protocols, and
// committed offsets. A request and the time go in; replies, events and the records for
// __consumer_offsets come out. It has no goroutine, clock or I/O.
//
// A group of the classic protocol rebalances all its members together:
//
//	Empty ──join──▶ PreparingRebalance ──all have joined──▶ CompletingRebalance
//	  ▲               │     ▲     ▲                           │      │ the leader
//	  └─nobody is left┘     │     └──a member comes or goes───┘      ▼ syncs
//	                        └────────a member comes or goes──────── Stable
//
//	join.go, sync.go, leave.go   the requests of members
//	rebalance.go, deadline.go    the changes of state, and the timeouts that cause some
//	offsets.go, admin.go         committed offsets; describing and deleting
//	pending.go                   offsets in an open transaction
//	records.go                   what is stored, and how a start reads it back
//
// In the consumer protocol (KIP-848), the coordinator assigns the partitions, and each member
// follows at its own pace. Its files are consumer*.go; begin at Coordinator.ConsumerHeartbeat.
//
// Differs from Kafka: a group cannot mix the protocols. An empty group takes the protocol of its
// next member.
//
// Source: GroupMetadataManager, ClassicGroup and OffsetMetadataManager, 4.1.0.
package group

import (
	"fmt"
	"math"

	"kaenlog/engine/kerr"
)

// The errors that a client can get.
var (
	ErrGroupID       = kerr.New(kerr.InvalidGroupID, "the group id is empty or too long")
	ErrUnknownMember = kerr.New(kerr.UnknownMemberID, "the group has no such member")
	ErrGeneration    = kerr.New(kerr.IllegalGeneration, "the group is in another generation")
	ErrRebalancing   = kerr.New(kerr.RebalanceInProgress, "the group is rebalancing")
	ErrFenced        = kerr.New(kerr.FencedInstanceID, "a newer member has this instance id")
	ErrNotFound      = kerr.New(kerr.GroupIDNotFound, "the group does not exist")
	ErrNotEmpty      = kerr.New(kerr.NonEmptyGroup, "the group has members; stop them first")
	ErrIDRequired    = kerr.New(kerr.MemberIDRequired, "join again with this member id")
	ErrSubscribed    = kerr.New(kerr.GroupSubscribedToTopic, "the group's members read this topic")
	ErrNoPartition   = kerr.New(kerr.UnknownTopicOrPartition, "the partition does not exist")
	ErrUnstable      = kerr.New(kerr.UnstableOffsetCommit, "an open transaction commits this offset")
	ErrProtocol      = kerr.New(kerr.InconsistentGroupProtocol,
		"the member has no protocol type or assignor in common with the group")

	ErrSessionTimeout = kerr.New(kerr.InvalidSessionTimeout, "invalid session timeout")
	ErrLongName       = kerr.New(kerr.InvalidRequest, "a name in the request is too long")
	ErrMetadata       = kerr.New(kerr.OffsetMetadataTooLarge, "the commit's metadata is too long")
	ErrGroupFull      = kerr.New(kerr.GroupMaxSizeReached, "the group is full")
	ErrMaxGroups      = kerr.New(kerr.PolicyViolation, "there are too many groups")
	ErrMaxGroupBytes  = kerr.New(kerr.PolicyViolation, "the group's members take too many bytes")
	ErrMaxBytes       = kerr.New(kerr.PolicyViolation, "the groups take too many bytes")
)

// The errors of the consumer protocol.
var (
	ErrHeartbeat   = kerr.New(kerr.InvalidRequest, "invalid heartbeat")
	ErrRegex       = kerr.New(kerr.InvalidRegularExpression, "invalid topic pattern")
	ErrStaleEpoch  = kerr.New(kerr.StaleMemberEpoch, "the member is in another epoch")
	ErrFencedEpoch = kerr.New(kerr.FencedMemberEpoch,
		"the member is in another epoch; it must give up its partitions and join again")
	ErrUnreleasedInstance = kerr.New(kerr.UnreleasedInstanceID,
		"a member with this instance id has not left; stop it, or wait for its session to expire")
	ErrAssignor = kerr.New(kerr.UnsupportedAssignor,
		"invalid group.remote.assignor: use uniform or range")
	ErrCommitVersion = kerr.New(kerr.UnsupportedVersion,
		"a member of the consumer protocol must commit with version 9 or later")
	ErrClassicGroup = kerr.New(kerr.GroupIDNotFound, "the group's members use the classic "+
		"protocol, and mixed groups are not supported; stop them first, or set group.protocol=classic")
	ErrConsumerGroup = kerr.New(kerr.InconsistentGroupProtocol, "the group's members use the "+
		"consumer protocol, and mixed groups are not supported; stop them first, or set "+
		"group.protocol=consumer")
)

// maxNameBytes leaves room for a member id's suffix in a string of a record.
const maxNameBytes = 32000

const never = math.MaxInt64

// Config is what a Coordinator needs from its broker.
type Config struct {
	Settings
	NewMemberID func(prefix string) string // a different one each time
	Exists      func(Partition) bool
	Topics      Topics

	// MatchTopics returns the topics whose whole names match. If it is nil, a regex is refused.
	MatchTopics func(regex string) (names []string, err error)

	// HasFollowers makes a rebalance wait for SettleAssignment.
	HasFollowers bool
}

// Output is what the calls since the last Take ask of the broker. It appends the records and makes
// them durable; only then may it deliver the replies, or any result of those calls.
type Output struct {
	Records []Record
	Pending []Record // follow Records, in the transaction that CommitInTransaction was called for
	Events  []Event
	Replies []Reply
}

// Reply is a *Join or a *Sync that has its Result.
type Reply interface {
	// Deliver calls Done. If err is not nil, it replaces the result first.
	Deliver(err error)
}

// Coordinator holds all groups. Each call first acts on the deadlines before its time.
//
// Concurrency: one goroutine at a time.
type Coordinator struct {
	cfg    Config
	groups map[string]*group
	bytes  int64 // of all groups
	nowMs  int64
	nextMs int64 // no group has an earlier deadline
	out    Output

	inTransaction map[int64][]*group // by producer id: the groups in which it has pending offsets
}

// New returns a coordinator without groups. Replay gives it those of a log.
func New(cfg Config) *Coordinator {
	return &Coordinator{cfg: cfg, groups: map[string]*group{}, nextMs: never,
		inTransaction: map[int64][]*group{}}
}

// Take returns the output so far, and forgets it.
func (c *Coordinator) Take() Output {
	out := c.out
	c.out = Output{}
	return out
}

// Abandon answers every waiting request with err. The coordinator must not be used afterwards.
func (c *Coordinator) Abandon(err error) {
	for _, g := range c.sorted() {
		for _, m := range g.members {
			c.answerJoin(m, refusedJoin(m.ID, err))
			c.answerSync(m, SyncResult{Err: err})
		}
	}
}

// create adds an empty group, whatever the limits.
func (c *Coordinator) create(id string) *group {
	g := &group{id: id, state: Empty, stateMs: c.nowMs, phaseEndMs: never,
		offsets: map[Partition]Offset{}}
	c.groups[id] = g
	c.account(g)
	return g
}

// checkNewGroup returns an error if a limit forbids one more group.
func (c *Coordinator) checkNewGroup(id string) error {
	if most := c.cfg.MaxGroups; most > 0 && int64(len(c.groups)) >= most {
		return ErrMaxGroups.WithMsg(fmt.Sprintf("the number of groups is at its limit of %d; delete "+
			"some, or raise max.groups", most))
	}
	return c.checkBytes(entryBytes + len(id))
}

// checkGroupSize returns an error if a group with this many members may not have another.
func (c *Coordinator) checkGroupSize(members int) error {
	if most := c.cfg.MaxMembers; most > 0 && int64(members) >= most {
		return ErrGroupFull.WithMsg(fmt.Sprintf("the number of members is at its limit of %d; raise "+
			"group.max.size", most))
	}
	return nil
}

// checkBytes returns an error if the coordinator may not hold this much more.
func (c *Coordinator) checkBytes(more int) error {
	if most := c.cfg.MaxBytes; most > 0 && more > 0 && c.bytes+int64(more) > most {
		return ErrMaxBytes.WithMsg(fmt.Sprintf("the groups and their offsets would take more than "+
			"%d bytes; delete some groups, or raise max.groups.bytes", most))
	}
	return nil
}

// checkMemberBytes does the same for a group's members, which have to fit in one record.
func (c *Coordinator) checkMemberBytes(g *group, more int) error {
	if most := c.cfg.MaxGroupBytes; most > 0 && more > 0 && int64(g.memberBytes()+more) > most {
		return ErrMaxGroupBytes.WithMsg(fmt.Sprintf("a group's members, with their subscriptions and "+
			"assignments, would take more than %d bytes; use fewer members or topics", most))
	}
	return c.checkBytes(more)
}

// account notes a group's size and next deadline. Whatever changes a group calls it last, except
// for apply, which knows the one deadline that it has changed.
func (c *Coordinator) account(g *group) {
	c.countBytes(g)
	if c.groups[g.id] == g {
		ms, _ := c.nextTimeout(g)
		c.nextMs = min(c.nextMs, ms)
	}
}

func (c *Coordinator) countBytes(g *group) {
	bytes := int64(0)
	if c.groups[g.id] == g {
		bytes = int64(g.memberBytes() + g.offsetBytes)
	}
	c.bytes, g.accounted = c.bytes+bytes-g.accounted, bytes
}

// emit adds an event, which lists the given members of the consumer protocol.
func (c *Coordinator) emit(g *group, e Event, consumers ...*consumer) {
	e.TimeMs, e.Group = c.nowMs, g.summary()
	e.Group.Members = c.describeConsumers(consumers...)
	if e.Kind == GenerationStarted || e.Kind == Assigned {
		e.Group.Protocol, e.Group.Members = g.protocol, g.describeMembers(true, e.Kind == Assigned)
	}
	c.out.Events = append(c.out.Events, e)
}
