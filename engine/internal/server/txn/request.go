package txn

import "kaenlog/engine/internal/server/group"

// Producer is a producer id with its epoch.
type Producer struct {
	ID    int64
	Epoch int16
}

// NoProducer is what a new producer sends, and what an error returns.
var NoProducer = Producer{-1, -1}

// Partition names a partition.
type Partition = group.Partition

// Version is a transaction protocol. Each request says by its own version which one it follows.
type Version int16

// The protocols.
const (
	V1 Version = 1 // the client adds its partitions, and keeps its epoch
	V2 Version = 2 // KIP-890: the leaders add them, and each transaction has an epoch of its own
)

// End is an EndTxn request.
type End struct {
	ID       string
	Producer Producer
	Commit   bool
	Version  Version
}

// Check is what a leader asks before a transaction's first batch in some partitions. Under V1 they
// must have been added, and under V2 this adds them.
type Check struct {
	ID         string
	Producer   Producer
	Version    Version
	Partitions []Partition
}

// Marker is a decision that a partition has to record.
type Marker struct {
	ID               string // "" if it does not come from the coordinator
	Producer         Producer
	CoordinatorEpoch int32
	Commit           bool
	Partition        Partition
}

// Description is a transactional id as DescribeTransactions and ListTransactions report it.
type Description struct {
	ID        string
	Producer  Producer
	State     State
	TimeoutMs int32
	StartMs   int64 // of the open or the last transaction, or -1

	// By topic and index, with __consumer_offsets last. Once the transaction is prepared, those that
	// lack their marker.
	Partitions []Partition
}

// State is the phase that a transaction is in, by Kafka's name.
type State string

// The states. An id that does not exist is Dead.
const (
	Empty          State = "Empty"
	Ongoing        State = "Ongoing"
	PrepareCommit  State = "PrepareCommit" // decided; the markers are being written
	PrepareAbort   State = "PrepareAbort"
	CompleteCommit State = "CompleteCommit"
	CompleteAbort  State = "CompleteAbort"
	Dead           State = "Dead"
)
