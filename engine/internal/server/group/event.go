package group

// Event is a change in a group, for a driver to narrate.
type Event struct {
	Kind   EventKind
	TimeMs int64
	Cause  Cause  // of MemberRemoved, RebalanceStarted and GroupDeleted
	Member string // the id of the member concerned, if there is one
	Detail string // the member's own reason; of MemberReplaced, its old id

	Revoked bool // of Rejoined: it has given up partitions that its last assignment lacked

	// The group afterwards. Only GenerationStarted and Assigned list the members, with Metadata and,
	// for Assigned, Assignment.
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
)
