package group

// Event is a change in a group, for a driver to narrate.
type Event struct {
	Kind   EventKind
	TimeMs int64
	Cause  Cause  // of MemberRemoved, RebalanceStarted, TargetComputed and GroupDeleted
	Member string // the id of the member concerned, if there is one
	Detail string // the member's own reason; of MemberReplaced, its old id

	Revoked bool // of Rejoined: it has given up partitions that its last assignment lacked

	// Of MemberReconciled and MemberAway: what the member has just given up, and been given.
	Released, Granted []TopicPartitions

	// The group afterwards. GenerationStarted and Assigned list the members, with Metadata and, for
	// Assigned, Assignment. TargetComputed lists them too, and MemberReconciled only its own member.
	Group Description
}

// EventKind is a kind of Event.
type EventKind int

// The kinds, in the order of a rebalance.
const (
	MemberAdded       EventKind = iota
	MemberReplaced              // a static member has returned, and has a new id
	MemberRemoved               // Left, or one of the timeouts
	RebalanceStarted            // the group is in PreparingRebalance
	GenerationStarted           // the group is in CompletingRebalance, or Empty
	Assigned                    // the group is Stable
	GroupDeleted                // Requested or Idle

	// The consumer protocol has these instead of RebalanceStarted, GenerationStarted and Assigned.
	TargetComputed   // Cause and Member are those of the latest group epoch, or none after a restart
	MemberReconciled // a member's epoch or partitions have moved towards its target
	MemberAway       // a static member has left for now, and keeps its partitions
)

// Cause is the reason for an Event.
type Cause int

// The causes.
const (
	NoCause             Cause = iota
	Joined                    // a new member has joined
	Rejoined                  // a member has joined again with the same topics
	SubscriptionChanged       // a member has joined again with other topics
	Left                      // by LeaveGroup
	SessionExpired            // no heartbeat within the session timeout
	NotRejoined               // within the rebalance timeout
	NotSynced                 // within the rebalance timeout
	WaitedTooLong             // a new member, for its first generation
	Requested                 // by DeleteGroups
	Idle                      // the group has been empty and unused for too long
	NotReplicated             // the leader's assignment has not reached the log's replicas in time
	NotRevoked                // a member has not given up its partitions within the rebalance timeout
	TopicsChanged             // a subscribed topic has been created, deleted or given more partitions
)
