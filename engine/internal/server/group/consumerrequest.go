package group

// The member epochs that have a special meaning in a ConsumerHeartbeat.
const (
	JoinEpoch        = 0
	LeaveEpoch       = -1
	StaticLeaveEpoch = -2 // a static member will return, and keeps its partitions for one session
)

// The server-side assignors.
const (
	UniformAssignor = "uniform" // the default
	RangeAssignor   = "range"
)

// ConsumerHeartbeat is a ConsumerGroupHeartbeat request, with which a member of the consumer
// protocol joins, stays, reports what it owns, and leaves. A nil field has not changed since the
// member's last heartbeat. The coordinator copies what it keeps.
type ConsumerHeartbeat struct {
	Identity             // the client chooses its MemberID; given none, a join gets one
	Epoch                int32
	ClientID, ClientHost string
	RebalanceTimeoutMs   int32 // -1 if it has not changed
	RackID               *string
	Topics               []string
	Regex                *string // "" ends a subscription by pattern
	Assignor             *string
	Owned                []TopicPartitions // by TopicID; empty, and not nil, in a join
}

// ConsumerHeartbeatResult is a ConsumerGroupHeartbeat response without an error.
type ConsumerHeartbeatResult struct {
	MemberID   string
	Epoch      int32
	IntervalMs int32
	Assignment []TopicPartitions // all that the member may own now; nil if that has not changed
}

// TopicPartitions are some partitions of one topic. The coordinator returns them in order.
type TopicPartitions struct {
	TopicID    [16]byte
	Topic      string // "" if the topic has been deleted; ignored in a request
	Partitions []int32
}

// ConsumerMember is what only a member of the consumer protocol has.
type ConsumerMember struct {
	Epoch  int32
	RackID string
	Topics []string
	Regex  string

	Target   []TopicPartitions // what it will have when the group is stable
	Assigned []TopicPartitions // what it may read now
	Revoking []TopicPartitions // what it has been told to give up, and still owns
}

// Topic is what the coordinator needs to assign a topic.
type Topic struct {
	ID         [16]byte
	Partitions int32
}

// Topics is the broker's view of the topics.
type Topics interface {
	// Topic returns a topic, or false if there is none of that name.
	Topic(name string) (Topic, bool)

	// Name returns the name of the topic with an id, or "" if there is none.
	Name(id [16]byte) string
}
