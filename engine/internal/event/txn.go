package event

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// TransactionsDir is the partition that holds the states of the transactional ids.
const TransactionsDir = meta.TransactionsTopic + "-0"

// TxnAPI is a kind of request that only transactions have.
type TxnAPI string

// The kinds.
const (
	InitTransactions   TxnAPI = "init-producer-id"
	AddPartitionsToTxn TxnAPI = "add-partitions" // before a partition's first batch, in version 1
	AddOffsetsToTxn    TxnAPI = "add-offsets"    // before each TxnOffsetCommit, in version 1
	TxnOffsetCommit    TxnAPI = "txn-offset-commit"
	EndTxn             TxnAPI = "end-txn"      // it is answered before the markers are sent
	CheckTxn           TxnAPI = "check-txn"    // a leader's, in the middle of a Produce request
	WriteMarker        TxnAPI = "write-marker" // a leader answers once the replicas have it
)

// TxnMessage is the Body of those requests.
type TxnMessage struct {
	API        TxnAPI
	ID         string       // the transactional id
	Producer   txn.Producer // txn.NoProducer in a new producer's InitTransactions
	Retry      bool         // the same request has been sent before
	Partitions []string
	Commit     bool // of EndTxn and WriteMarker
	Adds       bool // of CheckTxn in version 2; in version 1 they must have been added

	// Of AddOffsetsToTxn and TxnOffsetCommit.
	Consumer Consumer
	Group    string
	Offsets  []int64

	Err        kerr.Code
	Result     txn.Producer // of InitTransactions and EndTxn: what the producer goes on with
	Repeat     bool         // of EndTxn: the coordinator had made that decision before
	Offset     int64        // of the marker or of the first commit in its log; -1 if unwritten
	Waited     bool         // of WriteMarker: for replicas
	LastStable int64        // of WriteMarker: the leader's when it answered
}

// TxnChanged is a change that the coordinator has stored.
type TxnChanged struct{ txn.Event }

// OffsetsMarked is the coordinator having written a marker into OffsetsDir, which makes the
// transaction's offsets count, or drops them.
type OffsetsMarked struct {
	ID     string
	Commit bool
	Offset int64

	// What counts now, where the transaction had an offset. A commit that is later in the log wins.
	Committed []GroupOffset
}

// GroupOffset is a group's committed offset in a partition, or -1.
type GroupOffset struct {
	Group, Partition string
	Offset           int64
}

// StoredTransaction is a record of TransactionsDir.
type StoredTransaction struct {
	LogOffset int64
	txn.Description
}

// Phase is what a transactional producer may do next.
type Phase string

// The phases.
const (
	Initializing  Phase = "initializing"
	Ready         Phase = "ready" // between transactions
	InTransaction Phase = "open"
	Committing    Phase = "committing"
	Aborting      Phase = "aborting"
	Abortable     Phase = "abortable" // a request has failed, so it can only abort
	Fatal         Phase = "fatal"     // it refuses every call
)

// CallKind is a method of a transactional producer.
type CallKind string

// The kinds.
const (
	CallInit    CallKind = "init"
	CallBegin   CallKind = "begin"
	CallSend    CallKind = "send"
	CallOffsets CallKind = "offsets"
	CallCommit  CallKind = "commit"
	CallAbort   CallKind = "abort"
)

// Obstacle is what a Call waits for.
type Obstacle string

// The obstacles.
const (
	AwaitsAcks    Obstacle = "acks"    // of the transaction's batches, before a commit or an abort
	AwaitsMarkers Obstacle = "markers" // it has got CONCURRENT_TRANSACTIONS
)

// Call is the end of a transactional producer's call, or its having to wait beyond the command that
// made it. A send that the producer passes on at once has no such event.
type Call struct {
	Name, TransactionalID string
	Kind                  CallKind
	Awaits                Obstacle // "" once it has ended
	Waited                bool     // it has been reported as waiting before
	Sent                  bool     // false if the producer had nothing to send, or refused by itself
	Err                   kerr.Code

	// The producer's, at that time.
	Producer txn.Producer
	Phase    Phase
	NewEpoch bool // the call has given it another id or epoch
}

// Outcome returns the name of the call's error, NONE, or PENDING while it waits.
func (e Call) Outcome() string {
	if e.Awaits != "" {
		return "PENDING"
	}
	return e.Err.String()
}

// TxnFailed is a producer entering the phase Abortable or Fatal.
type TxnFailed struct {
	Name  string
	Fatal bool
	Err   kerr.Code
}

// Decision returns the name of a marker.
func Decision(commit bool) string {
	if commit {
		return "commit"
	}
	return "abort"
}
