package sim

import (
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
)

// GroupEvent is a change that the coordinator has made to a group.
type GroupEvent struct {
	group.Event
	Subject  *Member   // whose id is Event.Member, or nil
	Replaced *Member   // of MemberReplaced: the run that had the instance id before
	Leader   *Member   // or nil
	Members  []*Member // of GenerationStarted and Assigned, by name
	Plan     []Share   // of Assigned
}

var (
	groupEventTypes = [...]string{group.MemberAdded: "member-added",
		group.MemberReplaced: "member-replaced", group.MemberRemoved: "member-removed",
		group.RebalanceStarted: "rebalance-started", group.GenerationStarted: "generation-started",
		group.Assigned: "group-stable", group.GroupDeleted: "group-deleted"}

	causeNames = [...]string{group.Joined: "joined", group.Rejoined: "rejoined",
		group.SubscriptionChanged: "rejoined", group.Left: "left",
		group.SessionExpired: "session-expired", group.NotRejoined: "not-rejoined",
		group.NotSynced: "not-synced", group.Requested: "requested", group.Idle: "idle"}
)

// Type implements trace.Event.
func (e GroupEvent) Type() string { return groupEventTypes[e.Kind] }

// Fields implements trace.Event.
func (e GroupEvent) Fields() []trace.Field {
	fields := Fields("group", e.Group.ID, "generation", int64(e.Group.Generation))
	if e.Subject != nil {
		fields = append(fields, Fields("member", e.Subject.Name)...)
	}
	if e.Cause != group.NoCause {
		fields = append(fields, Fields("reason", causeNames[e.Cause])...)
	}
	if e.Kind == group.GenerationStarted {
		fields = append(fields, Fields("members", MemberNames(e.Members))...)
	}
	return fields
}

// MemberEvent is a change in a member, which the coordinator may not know of.
type MemberEvent struct {
	Kind       MemberEventKind
	Member     *Member
	Partitions []*meta.Partition // that it takes, gives up, or owned when it ended
	Kept       []*meta.Partition // of Joining, Taken and Revoked: what it owned before, and still does
	Plan       []Share           // of Planned
	Reason     JoinReason        // of Joining
	Err        error             // of Dismissed and MemberFenced
}

// MemberEventKind is a kind of MemberEvent, and its Type.
type MemberEventKind string

// The kinds.
const (
	MemberStarted MemberEventKind = "member-started"
	MemberCrashed MemberEventKind = "member-crashed" // the coordinator keeps it until it expires
	MemberClosed  MemberEventKind = "member-closed"  // after its LeaveGroup, if it sends one
	MemberFenced  MemberEventKind = "member-fenced"  // another has its instance id; it stops
	MemberFrozen  MemberEventKind = "member-frozen"
	MemberThawed  MemberEventKind = "member-thawed"

	// After these two it has no generation, but believes in its partitions until its next poll.
	PollTimedOut MemberEventKind = "poll-timed-out"   // before its LeaveGroup, if it sends one
	Dismissed    MemberEventKind = "member-dismissed" // UNKNOWN_MEMBER_ID or ILLEGAL_GENERATION

	Joining        MemberEventKind = "member-joining" // before it gives up anything for that
	Planned        MemberEventKind = "planned"        // the leader has run the assignor
	Taken          MemberEventKind = "partitions-assigned"
	Revoked        MemberEventKind = "partitions-revoked"
	PartitionsLost MemberEventKind = "partitions-lost"
)

// Type implements trace.Event.
func (e MemberEvent) Type() string { return string(e.Kind) }

// Fields implements trace.Event.
func (e MemberEvent) Fields() []trace.Field {
	fields := Fields("group", e.Member.Group, "member", e.Member.Name)
	switch e.Kind {
	case Taken, Revoked, PartitionsLost:
		return append(fields, Fields("partitions", PartitionNames(e.Partitions))...)
	case Joining:
		return append(fields, Fields("reason", string(e.Reason))...)
	case Dismissed:
		return append(fields, Fields("error", kerr.CodeOf(e.Err).String())...)
	}
	return fields
}

// Positioned is a consumer setting its position in the Event's partition, other than by reading.
type Positioned struct {
	Consumer  *Consumer
	Partition *meta.Partition
	Offset    int64
	Origin    Origin
	Late      bool // a member has had to ask again, because the offset was unstable
	Latest    bool // it has gone to the high watermark, or the last stable offset
}

// Origin is where a position comes from.
type Origin string

// The origins. The middle two follow auto.offset.reset.
const (
	FromCommit     Origin = "commit"
	FromReset      Origin = "no-commit"
	FromOutOfRange Origin = "out-of-range"
	FromSeek       Origin = "seek"
)

// Type implements trace.Event.
func (Positioned) Type() string { return "positioned" }

// Fields implements trace.Event.
func (e Positioned) Fields() []trace.Field {
	return Fields("member", e.Consumer.Name, "offset", e.Offset, "reason", string(e.Origin))
}

// Committed is the end of a member's commit. One that it has not Sent has failed because it knows
// that it is in a rebalance, or out of the group.
type Committed struct {
	*Commit
	Sent bool
}

// Type implements trace.Event.
func (Committed) Type() string { return "committed" }

// Fields implements trace.Event.
func (e Committed) Fields() []trace.Field {
	return Fields("group", e.Consumer.Group, "member", e.Consumer.Name, "auto", e.Auto,
		"partitions", PartitionNames(e.Partitions), "error", kerr.CodeOf(e.Err).String())
}

// CoordinatorRestarted is a power cut and a start. The requests that were waiting are lost.
type CoordinatorRestarted struct {
	Groups []Group    // as it has loaded them
	Lost   []*Message // the requests

	Transactions []txn.Description // as it has loaded them
}

// Type implements trace.Event.
func (CoordinatorRestarted) Type() string { return "coordinator-restarted" }

// Fields implements trace.Event.
func (CoordinatorRestarted) Fields() []trace.Field { return nil }

// Group is a group as the coordinator knows it.
type Group struct {
	Name       string
	State      group.State
	Generation int32
	Leader     *Member   // or nil
	Members    []Share   // by name; with partitions only if the group is stable
	Awaited    []*Member // those whose JoinGroup, or whose assignment, a rebalance waits for
}

// MemberNames returns the names of members.
func MemberNames(members []*Member) []string {
	names := make([]string, len(members))
	for i, m := range members {
		names[i] = m.Name
	}
	return names
}

// PartitionNames returns the names of partitions.
func PartitionNames(partitions []*meta.Partition) []string {
	names := make([]string, len(partitions))
	for i, p := range partitions {
		names[i] = p.Name()
	}
	return names
}
