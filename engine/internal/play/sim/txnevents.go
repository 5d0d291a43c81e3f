package sim

import (
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
)

// TxnHeader is what all messages of a transaction have. Err is set when the response is sent.
type TxnHeader struct {
	ID       string       // the transactional id
	Producer txn.Producer // txn.NoProducer in a new producer's InitTransactions
	Retry    bool         // the same request has been sent before
	Err      error

	name string // the message's Type
}

type txnBody interface{ header() *TxnHeader }

func (h *TxnHeader) header() *TxnHeader { return h }

// The Bodies of those messages. Each attempt has its own. Their Messages are not Extra.
type (
	// InitTransactions is InitProducerId with a transactional id.
	InitTransactions struct {
		TxnHeader
		Result txn.Producer
	}

	// AddPartitionsToTxn precedes the first batch for a partition, under version 1.
	AddPartitionsToTxn struct {
		TxnHeader
		Partitions []*meta.Partition
	}

	// AddOffsetsToTxn precedes each TxnOffsetCommit, under version 1.
	AddOffsetsToTxn struct {
		TxnHeader
		Group string
	}

	// TxnOffsetCommit stores a consumer's positions, which count once the transaction commits.
	TxnOffsetCommit struct {
		TxnHeader
		Consumer   *Consumer
		Generation int32 // -1 for a consumer that is not a member
		Partitions []*meta.Partition
		Offsets    []int64
		LogOffset  int64 // of the first record in OffsetsDir
	}

	// EndTxn asks the coordinator to commit or to abort. It is answered before the markers are sent.
	EndTxn struct {
		TxnHeader
		Commit bool
		Result txn.Producer // what the producer goes on with
		Repeat bool         // the coordinator had made that decision before
	}

	// CheckTxn is a leader's question to the coordinator, in the middle of a Produce request.
	CheckTxn struct {
		TxnHeader
		Partitions []*meta.Partition
		Adds       bool // version 2; under version 1 they must have been added
	}

	// WriteMarker goes from the coordinator to a leader, which answers once the replicas have it.
	WriteMarker struct {
		TxnHeader
		Commit    bool
		Partition *meta.Partition // nil in OffsetsMarked
		Offset    int64           // of the marker, as soon as the leader has written it; or -1

		Waited     bool  // for replicas
		LastStable int64 // the leader's when it answered
	}
)

// Txn returns the header of a transaction's message, or nil for any other.
func (m *Message) Txn() *TxnHeader {
	if body, ok := m.Body.(txnBody); ok {
		return body.header()
	}
	return nil
}

// OffsetsMarked is the coordinator having written a marker into its own OffsetsDir, which makes the
// transaction's offsets count, or drops them.
type OffsetsMarked struct{ *WriteMarker }

// Type implements trace.Event.
func (OffsetsMarked) Type() string { return "offsets-marked" }

// Fields implements trace.Event.
func (e OffsetsMarked) Fields() []trace.Field {
	return Fields("id", e.ID, "commit", e.Commit, "offset", e.Offset)
}

// TxnEvent is a change that the coordinator has stored.
type TxnEvent struct{ txn.Event }

// Type implements trace.Event.
func (TxnEvent) Type() string { return "txn-state" }

// Fields implements trace.Event.
func (e TxnEvent) Fields() []trace.Field {
	t := e.Transaction
	fields := Fields("id", t.ID, "state", string(t.State), "producer", t.Producer.ID,
		"epoch", int64(t.Producer.Epoch))
	if e.Cause != txn.NoCause {
		reasons := [...]string{txn.Requested: "requested", txn.Fenced: "fenced",
			txn.TimedOut: "timed-out"}
		fields = append(fields, Fields("reason", reasons[e.Cause])...)
	}
	return fields
}

// CallKind is a method of a Transactor.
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

// Call is one call of a Transactor. As a value, it is the event of its end, or of its having to
// wait beyond the command that made it. A send that the client passes on at once has no such event.
type Call struct {
	Transactor *Transactor
	Kind       CallKind
	Awaits     Obstacle // "" once it has ended
	Waited     bool     // it has been reported as waiting before
	Sent       bool     // false if the client had no reason to send anything, or refused by itself
	Err        error

	// The Transactor's, at the time of the event.
	Producer txn.Producer
	Phase    Phase

	NewEpoch bool // it has given the producer another id or epoch

	stages []stage // that remain
	faults TxnFaults
	asked  string // the name of its last request
}

// Type implements trace.Event.
func (Call) Type() string { return "txn-call" }

// Fields implements trace.Event.
func (e Call) Fields() []trace.Field {
	return Fields("call", string(e.Kind), "producer", e.Transactor.Name, "error", e.Outcome())
}

// Outcome returns the name of the call's error, NONE, or PENDING while it waits.
func (e Call) Outcome() string {
	if e.Awaits != "" {
		return "PENDING"
	}
	return kerr.CodeOf(e.Err).String()
}

// TxnFailed is a Transactor entering the phase Abortable or Fatal.
type TxnFailed struct {
	Transactor *Transactor
	Fatal      bool
	Err        error
}

// Type implements trace.Event.
func (TxnFailed) Type() string { return "txn-failed" }

// Fields implements trace.Event.
func (e TxnFailed) Fields() []trace.Field {
	return Fields("producer", e.Transactor.Name, "fatal", e.Fatal,
		"error", kerr.CodeOf(e.Err).String())
}

// Unstable is a consumer finding an open transaction's offset in the Event's partition. It has no
// position there, and asks again at its next poll.
type Unstable struct{ Consumer *Consumer }

// Type implements trace.Event.
func (Unstable) Type() string { return "offset-unstable" }

// Fields implements trace.Event.
func (e Unstable) Fields() []trace.Field { return Fields("member", e.Consumer.Name) }

// txnFields are the Fields of a transaction's Message.
func (m *Message) txnFields() []trace.Field {
	h := m.Txn()
	fates := [...]string{Delivered: "delivered", Dropped: "dropped", Unreachable: "unreachable",
		Delayed: "delayed"}
	fields := Fields("id", h.ID, "from", m.From.String(), "to", m.To.String(),
		"response", m.Request != nil, "fate", fates[m.Fate])
	if m.Request == nil {
		return append(fields, Fields("producer", h.Producer.ID, "epoch", int64(h.Producer.Epoch))...)
	}
	return append(fields, Fields("error", kerr.CodeOf(h.Err).String())...)
}

func (a Actor) String() string { return strings.TrimSpace(string(a.Role) + " " + a.Name) }
