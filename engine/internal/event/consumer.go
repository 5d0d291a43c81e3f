package event

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// Consumer is one run of a consumer's process. The zero value is none.
type Consumer struct {
	Run  int
	Name string
}

// The events of a consumer.
type (
	// ConsumerStarted is a new run. The last one of that name loses the records that it has polled.
	ConsumerStarted struct {
		Consumer
		Group                     string // its own name, unless it is a member
		IsMember                  bool
		Topic                     string
		InstanceID                string // of a static member
		AutoCommit, ReadCommitted bool
		Settings                  LoopSettings // in step mode, always the defaults
		Given                     []string     // in Kafka mode: the script's settings, as NAME=VALUE
	}

	// Subscribed is a consumer having added a topic, or new partitions of one, to those that it reads.
	Subscribed struct {
		Consumer Consumer
		Topic    string
		AtStart  bool
		Unstable bool // it has not found all its positions
	}

	// Positioned is a consumer setting its position in the Event's partition, other than by reading.
	Positioned struct {
		Consumer Consumer
		From     int64 // -1 for none
		Offset   int64
		Origin   Origin
		Late     bool // a member has had to ask again, because the offset was unstable
		Latest   bool // it has gone to the high watermark, or the last stable offset
	}

	// Unstable is a consumer finding an open transaction's offset in the Event's partition. It has no
	// position there, and asks again at its next poll.
	Unstable struct{ Consumer Consumer }

	// Polled is a consumer taking the records of a response, up to its new Position.
	Polled struct {
		Consumer Consumer
		Fetch    Fetch
		Position int64
	}

	// Processed is an application having worked on the oldest Count of the polled records.
	Processed struct {
		Consumer Consumer
		Count    int
		SMS      bool // it has sent one for each
	}

	// Committed is the end of a commit. One that is not Sent has failed because its member knows that
	// it is in a rebalance, or out of the group.
	Committed struct {
		Commit
		Sent    bool
		Outcome kerr.Code // as the consumer sees it, which differs from Err if the response is lost
	}

	// ConsumerExited is the end of a process that has closed its consumer. It loses the records that
	// it has polled.
	ConsumerExited struct{ Consumer Consumer }
)

// Origin is where a position comes from.
type Origin string

// The origins. The second and third follow auto.offset.reset.
const (
	FromCommit     Origin = "commit"
	FromReset      Origin = "no-commit"
	FromOutOfRange Origin = "out-of-range"
	FromSeek       Origin = "seek"

	FromTruncation Origin = "truncation" // back to where its epoch ends in a new leader's log
)

// AtOnce is the rate of an application whose work takes no time.
const AtOnce = -1

// RateScale is the rate of one record a second, so that a rate can have three decimals.
const RateScale = 1000

// RateText writes a rate as a number of records a second.
func RateText(rate int64) string {
	decimals := "." + strconv.FormatInt(RateScale+rate%RateScale, 10)[1:]
	return strconv.FormatInt(rate/RateScale, 10) + strings.TrimRight(decimals, "0.")
}

// LoopSettings are those of one consumer in Kafka mode, and of its application.
type LoopSettings struct {
	meta.ConsumerSettings
	NeverResets          bool // auto.offset.reset=none
	MaxPollRecords       int64
	AutoCommitIntervalMs int64
	HeartbeatIntervalMs  int64
	RequestTimeoutMs     int64

	// With group.protocol=consumer, SessionTimeoutMs and HeartbeatIntervalMs are the brokers', and
	// Assignor is group.remote.assignor, or "" if the member leaves the choice to them.
	UsesConsumerProtocol bool

	Rate          int64 // see RateScale and AtOnce
	CommitsBefore bool  // without auto-commit: ahead of each poll's work, instead of after it

	// Unless OnError is empty, processing a record with the value FailOn throws.
	FailsOnTombstone bool // the value is null
	FailOn           string
	OnError          ErrorPolicy
}

// The events of a consumer's loop, which only Kafka mode has.
type (
	// RateChanged is an application working at a new speed: see LoopSettings.
	RateChanged struct {
		Consumer Consumer
		Rate     int64
	}

	// ConsumerKilled is the death of a process. It loses the records that it has polled.
	ConsumerKilled struct{ Consumer Consumer }

	// ConsumerThrew is an exception that reaches the application, about the Event's partition if it
	// has one. If it is Fatal, the application closes its consumer and exits.
	ConsumerThrew struct {
		Consumer  Consumer
		Exception string // Java's name
		Fatal     bool
		Err       kerr.Code // that has caused it, if any
		Offset    int64     // the position that is out of range or truncated

		DropsPolled bool // the application leaves the work of its last poll undone
	}
)

// The exceptions of a consumer. An application survives the first three, which come from a commit.
const (
	CommitFailedException         = "CommitFailedException"
	RebalanceInProgressException  = "RebalanceInProgressException"
	CommitTimeoutException        = "TimeoutException"
	NoOffsetForPartitionException = "NoOffsetForPartitionException"
	OffsetOutOfRangeException     = "OffsetOutOfRangeException"
	LogTruncationException        = "LogTruncationException"
	FencedInstanceIDException     = "FencedInstanceIdException"
)
