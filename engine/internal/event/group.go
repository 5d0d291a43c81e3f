package event

import (
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// OffsetsDir is the partition that holds committed offsets and groups.
const OffsetsDir = meta.OffsetsTopic + "-0"

// GroupChanged is a change that the coordinator has made to a group.
type GroupChanged struct {
	Kind   group.EventKind
	Cause  group.Cause
	Reason JoinReason // that the member has given

	Subject  Share // the member concerned, if any
	Replaced Share // of MemberReplaced: who had the instance id before

	Group Group // afterwards; group.Event says which kinds list the members
}

// Group is a group as the coordinator knows it.
type Group struct {
	Name       string
	State      group.State
	Generation int32
	Protocol   string // the assignor that the members have chosen, where Members are listed
	Leader     Consumer
	Members    []Share // by ID

	UsesConsumerProtocol bool // it has no Leader then, and Generation is the group epoch
}

// Share is a member's entry in a group, with its part of the assignment.
type Share struct {
	ID         string // sorts as the member's name does
	ClientID   string // set only in a Group's Members
	Member     Consumer
	Partitions []string
	Reconciliation
}

// Reconciliation is where the coordinator is taking a member of the consumer protocol.
type Reconciliation struct {
	Epoch    int32
	Target   []string // what it will have when the group is stable
	Revoking []string // what it has been told to give up, and has not confirmed yet
}

// CoordinatorRestarted is a power cut and a start. The requests that were waiting are lost.
type CoordinatorRestarted struct {
	Lost int

	// As it has loaded them.
	Groups       []Group
	Transactions []txn.Description
}

// Membership is what a member believes, after each change. The coordinator may know better.
type Membership struct {
	Member     Consumer
	State      MemberState
	Generation int32 // -1 for none; in the consumer protocol, the member epoch
	Owned      []string
	Frozen     bool
	HasRevoked bool // it has given up partitions, and not joined again yet
}

// MemberState is how far a member is in joining its group.
type MemberState string

// The states.
const (
	Unjoined MemberState = "unjoined" // it has just started, or knows that it is out
	InJoin   MemberState = "joining"  // it has sent JoinGroup, or a heartbeat that joins
	InSync   MemberState = "syncing"  // it has sent SyncGroup
	Stable   MemberState = "stable"
	Fenced   MemberState = "fenced"
	Closed   MemberState = "closed"
	Crashed  MemberState = "crashed"
)

// Ended reports whether the member has been fenced or closed, or has crashed.
func (s MemberState) Ended() bool { return s == Fenced || s == Closed || s == Crashed }

// MemberEvent is a change in a member, which the coordinator may not know of.
type MemberEvent struct {
	Kind       MemberEventKind
	Member     Consumer
	Partitions []string   // that it takes, gives up, or owned when it ended
	Kept       []string   // of Joining, Taken and Revoked: what it owned before, and still does
	Plan       []Share    // of Planned
	Reason     JoinReason // of Joining
	Err        kerr.Code  // of Dismissed and MemberFenced
}

// MemberEventKind is a kind of MemberEvent.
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
	Dismissed    MemberEventKind = "member-dismissed" // its id, generation or epoch is refused

	Joining        MemberEventKind = "member-joining" // before it gives up anything for that
	Planned        MemberEventKind = "planned"        // the leader has run the assignor
	Taken          MemberEventKind = "partitions-assigned"
	Revoked        MemberEventKind = "partitions-revoked"
	PartitionsLost MemberEventKind = "partitions-lost"
)

// The Bodies of the messages between a consumer and the coordinator.
type (
	// JoinGroup asks for a place in the group's next generation.
	JoinGroup struct {
		Member         Consumer
		Reason         JoinReason
		Owned          []string // what a cooperative member keeps meanwhile
		Generation     int32
		SkipAssignment bool
		Err            kerr.Code
	}

	// SyncGroup asks for the member's share. The leader's brings everybody's.
	SyncGroup struct {
		Member     Consumer
		Generation int32
		Plan       []Share // nil unless it is the leader's
		Assigned   []string
		Err        kerr.Code
	}

	// Heartbeat is a Message only if its Err is news to the member.
	Heartbeat struct {
		Member     Consumer
		Generation int32
		Err        kerr.Code
	}

	// ConsumerHeartbeat is a Message only if it or its response has news.
	ConsumerHeartbeat struct {
		Member Consumer
		Epoch  int32 // in the request
		Err    kerr.Code
	}

	// LeaveGroup is sent on close, and when the poll interval is over.
	LeaveGroup struct {
		Member       Consumer
		PollTimedOut bool
		Err          kerr.Code
	}

	// OffsetFetch asks for a group's committed offsets.
	OffsetFetch struct {
		Group      string
		Partitions []string
		Offsets    []int64   // -1 for none
		Unstable   []bool    // for each partition: UNSTABLE_OFFSET_COMMIT
		Err        kerr.Code // there are no offsets then
	}

	// Commit stores a consumer's positions. All are accepted, or none.
	Commit struct {
		Consumer   Consumer
		Generation int32 // -1 for a consumer that is not a member
		Auto       bool
		Partitions []string
		Offsets    []int64
		LogOffset  int64 // of the first record in the coordinator's log
		Err        kerr.Code

		BeforeRebalance bool // it is the auto-commit for which a join or a reconciliation waits
	}
)

// JoinReason is why a member sends JoinGroup.
type JoinReason string

// The reasons.
const (
	JoinFirst       JoinReason = "first"            // it has just started
	JoinRebalance   JoinReason = "rebalance"        // it got REBALANCE_IN_PROGRESS
	JoinRevoked     JoinReason = "revoked"          // it has given up partitions for others
	JoinPartitions  JoinReason = "partitions-added" // the leader has seen new partitions
	JoinOtherTopic  JoinReason = "other-topic"      // its share was of a topic that it does not read
	JoinDropped     JoinReason = "dropped"          // it has left, or learned that it is out
	JoinReconnected JoinReason = "reconnected"      // its request was lost in a restart
)

// OffsetsRecord is a record of OffsetsDir: a marker, a commit, or else a group.
type OffsetsRecord struct {
	LogOffset        int64
	ProducerID       int64 // of the transaction that it is in or ends, or -1
	IsMarker, Commit bool
	Offset           kafkafmt.OffsetCommit // zero unless it is a commit
	Group            Group
	Consumer         *ConsumerRecord // in place of Group, in the consumer protocol
}

// ConsumerRecord is one part of a group of the consumer protocol. Its fields depend on Type.
type ConsumerRecord struct {
	Type    kafkafmt.ConsumerRecordType
	Group   string
	Deleted bool
	Topics  []string
	Share   // in a record without a member, Epoch is the group's or the target's
}
