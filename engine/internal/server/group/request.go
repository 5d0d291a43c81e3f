package group

// Identity says who sends a request. InstanceID is "" unless the member is static.
type Identity struct{ Group, MemberID, InstanceID string }

// Protocol is an assignor that a member offers, with its subscription. The coordinator passes the
// bytes on untouched.
type Protocol struct {
	Name     string
	Metadata []byte
}

// Join is a JoinGroup request. The coordinator copies what it keeps.
type Join struct {
	Identity
	ClientID, ClientHost                 string
	ProtocolType                         string
	Protocols                            []Protocol // the favourite first
	SessionTimeoutMs, RebalanceTimeoutMs int32
	Reason                               string // the member's own, for the event

	RequireMemberID   bool // from version 4: a first join only gets an id
	CanSkipAssignment bool // from version 9

	Result JoinResult
	Done   func() // the driver's; the coordinator lists it in Output.Replies when Result is set
}

// JoinResult is a JoinGroup response. After an error, Generation is -1 and only MemberID is set.
type JoinResult struct {
	Err                    error
	MemberID               string
	Generation             int32
	ProtocolType, Protocol string
	Leader                 string
	Members                []Member // for the leader only, with Metadata
	SkipAssignment         bool
}

// Sync is a SyncGroup request. The coordinator copies what it keeps.
type Sync struct {
	Identity
	Generation             int32
	ProtocolType, Protocol *string           // checked unless nil
	Assignments            map[string][]byte // the leader's, by member id

	// The coordinator sets this if it has written the Assignments, and needs SettleAssignment.
	AwaitsReplicas bool

	Result SyncResult
	Done   func() // as in Join
}

// SyncResult is a SyncGroup response.
type SyncResult struct {
	Err                    error
	ProtocolType, Protocol string
	Assignment             []byte
}

// Leaver is a member in a LeaveGroup request. A static member may be named by InstanceID alone.
type Leaver struct {
	MemberID, InstanceID, Reason string
	Err                          error // the outcome
}

// Commit is an OffsetCommit request. A client outside the group has Generation -1 and no MemberID.
type Commit struct {
	Identity
	Generation int32
	Offsets    []Offset // one that has an Err already is skipped

	ReportsMissingGroup bool // from version 9: GROUP_ID_NOT_FOUND instead of ILLEGAL_GENERATION
}

// Partition names a partition.
type Partition struct {
	Topic string
	Index int32
}

// Offset is a group's committed offset in a partition. Without a commit, Offset and LeaderEpoch
// are -1.
type Offset struct {
	Partition
	Offset      int64
	LeaderEpoch int32
	Metadata    string
	TimeMs      int64 // of the commit; set by the coordinator
	Pending     bool  // of a fetched one: an open transaction has another, so it is not stable

	Err error // the outcome of committing or deleting it
}

// Description is a group as DescribeGroups and ListGroups report it. Its bytes must not be changed.
type Description struct {
	ID                     string
	State                  State
	Generation             int32
	ProtocolType, Protocol string // Protocol is "" unless the group is stable
	Leader                 string
	Members                []Member // by id; unless it is stable, no Metadata and an old Assignment

	// A group of the consumer protocol has no Leader. Its Generation is the group epoch, and its
	// Protocol is the assignor, in every state.
	UsesConsumerProtocol bool
	TargetEpoch          int32 // the group epoch for which the target assignment was computed
}

// Member is a member of a group.
type Member struct {
	ID, InstanceID       string
	ClientID, ClientHost string
	Metadata, Assignment []byte          // of the classic protocol
	Consumer             *ConsumerMember // nil in the classic protocol
}

// State is the phase that a group is in, by Kafka's name.
type State string

// The states. A group that does not exist is Dead.
const (
	Empty               State = "Empty"
	PreparingRebalance  State = "PreparingRebalance"  // it waits for the members to join
	CompletingRebalance State = "CompletingRebalance" // it waits for the leader's assignment
	Stable              State = "Stable"
	Dead                State = "Dead"

	// The consumer protocol has these two instead of the phases of a rebalance.
	Assigning   State = "Assigning"   // the next heartbeat computes a target assignment
	Reconciling State = "Reconciling" // some members do not have their target yet
)
