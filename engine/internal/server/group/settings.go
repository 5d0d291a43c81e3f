package group

// CommitTimeoutMs is how long an answer waits for the replicas of the coordinator's log. It is
// Kafka's default offsets.commit.timeout.ms.
const CommitTimeoutMs = 5000

// Settings are a coordinator's settings. Zero turns a limit, a delay or an expiry off.
type Settings struct {
	InitialRebalanceDelayMs                  int64
	MinSessionTimeoutMs, MaxSessionTimeoutMs int64

	// In the consumer protocol, the broker chooses these for all members. They must be positive.
	ConsumerSessionTimeoutMs, ConsumerHeartbeatIntervalMs int64

	// NewMemberTimeoutMs ends a new member's wait for its first generation. A client that gives up
	// and joins again under a new id would otherwise leave members behind.
	NewMemberTimeoutMs int64

	// An empty group is deleted when it has had no member and no commit for this long.
	OffsetsRetentionMs int64 // if it has offsets
	EmptyRetentionMs   int64 // if it has none

	MaxGroups              int64
	MaxMembers             int64 // of one group, with the ids that were handed out for a first join
	MaxOffsetMetadataBytes int64 // Kafka's name; like Kafka, it counts UTF-16 code units
	MaxGroupBytes          int64 // of one group's members: names, subscriptions and assignments
	MaxBytes               int64 // of all groups' members and offsets
}
