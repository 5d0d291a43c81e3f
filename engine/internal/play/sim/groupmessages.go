package sim

import (
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// The Bodies of the messages between a consumer and the coordinator. The outcome is set when the
// response is sent.
type (
	// JoinGroup asks for a place in the group's next generation.
	JoinGroup struct {
		Member *Member
		Reason JoinReason
		Owned  []*meta.Partition // what a cooperative member keeps meanwhile
		Result group.JoinResult
	}

	// SyncGroup asks for the member's share. The leader's brings everybody's.
	SyncGroup struct {
		Member     *Member
		Generation int32
		Plan       []Share // nil unless it is the leader's
		Assigned   []*meta.Partition
		Err        error
	}

	// Heartbeat is a Message only if its Err is news to the member.
	Heartbeat struct {
		Member     *Member
		Generation int32
		Err        error
	}

	// LeaveGroup is sent on close, and when the poll interval is over.
	LeaveGroup struct {
		Member       *Member
		PollTimedOut bool
		Err          error
	}

	// OffsetFetch asks for a group's committed offsets.
	OffsetFetch struct {
		Group      string
		Partitions []*meta.Partition
		Offsets    []int64 // -1 for none
		Unstable   []bool  // for each partition: UNSTABLE_OFFSET_COMMIT
	}

	// Commit stores a consumer's positions. All are accepted, or none.
	Commit struct {
		Consumer   *Consumer
		Generation int32 // -1 for a consumer that is not a member
		Auto       bool
		Partitions []*meta.Partition
		Offsets    []int64
		LogOffset  int64 // of the first record in the coordinator's log
		Err        error
	}
)

// Share is a member's part of the leader's assignment.
type Share struct {
	Member     *Member
	Partitions []*meta.Partition
	Stale      bool // a restart has brought back an id that the member has had before its present one
}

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
