package sim

import (
	"cmp"
	"errors"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// ErrUnacknowledged refuses a commit, which Java's producer would hold back until it times out.
var ErrUnacknowledged = kerr.New(kerr.RequestTimedOut, "a batch of the transaction has no ack")

// Transactor is a Client with a transactional id. Its fields are what it believes.
//
// Each method is a Call, which the caller may make only in a Phase that allows it, or in Abortable
// or Fatal, and not while another is Waiting. They return only failures of the simulation.
//
// Source: TransactionManager, 4.1.0.
type Transactor struct {
	*Client
	TransactionalID string
	Version         txn.Version
	Phase           Phase
	Err             error // why it is Abortable or Fatal
	Waiting         *Call // nil unless a call has not ended

	// Of the current transaction.
	partitions []*meta.Partition
	started    bool                                 // it has sent something
	unacked    map[*meta.Partition][]batch.Producer // by sequence
	inFlight   int                                  // requests that a leader keeps waiting

	gone bool // its process has ended
}

// Phase is what a Transactor may do next.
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

// NewTransactor returns a producer that has yet to call Init.
//
// Errors: only failures of the simulation.
func (c *Cluster) NewTransactor(name, id string) (*Transactor, error) {
	if err := c.startTransactions(); err != nil {
		return nil, err
	}
	t := &Transactor{Client: c.newClient(name), TransactionalID: id, Phase: Initializing,
		Version: c.metadata.Settings.Txns.Protocol(), unacked: map[*meta.Partition][]batch.Producer{}}
	t.Txn = t
	c.emitExtra(nil, nil, ClientStarted{t.actor(), true, t})
	return t, nil
}

// Crash ends the producer's process without a word to the coordinator.
func (t *Transactor) Crash() {
	c := t.cluster.coordinator
	t.gone, c.calls = true, without(c.calls, []*Call{t.Waiting})
}

func (t *Transactor) self() txn.Producer { return txn.Producer{ID: t.ID, Epoch: t.Epoch} }

// become takes the id and epoch of a response. Each epoch has sequences of its own.
func (t *Transactor) become(p txn.Producer) {
	if p != t.self() {
		t.ID, t.Epoch, t.Waiting.NewEpoch = p.ID, p.Epoch, true
		clear(t.Sequences)
	}
}

// Init gets the producer its id and epoch, which fences any other with the same transactional id.
func (t *Transactor) Init() (*Call, error) {
	return t.run(&Call{Kind: CallInit}, t.init, t.finish)
}

func (t *Transactor) init(call *Call) Obstacle {
	body, current := &InitTransactions{}, t.self()
	obstacle := t.ask(call, "init-producer-id", body, func(c *Coordinator) (err error) {
		timeoutMs := int32(t.cluster.metadata.Settings.TransactionTimeoutMs)
		body.Result, err = c.txns.Init(t.TransactionalID, timeoutMs, current)
		return err
	})
	if obstacle == "" && call.Err == nil {
		t.become(body.Result)
	}
	return obstacle
}

// finish forgets the last transaction.
func (t *Transactor) finish(*Call) Obstacle {
	t.Phase, t.Err, t.partitions, t.started = Ready, nil, nil, false
	clear(t.unacked)
	return ""
}

// Begin begins a transaction, which only the producer knows of so far.
func (t *Transactor) Begin() (*Call, error) {
	return t.run(&Call{Kind: CallBegin, Err: t.Err}, func(*Call) Obstacle {
		t.Phase = InTransaction
		return ""
	})
}

// Send makes partitions part of the transaction, and has transmit send its batches to them. It
// calls transmit again once that can succeed, if a leader has answered CONCURRENT_TRANSACTIONS.
func (t *Transactor) Send(partitions []*meta.Partition, transmit func() []*Batch) (*Call, error) {
	added := without(partitions, t.partitions)
	add := func(call *Call) Obstacle {
		if t.Version == txn.V2 || added == nil {
			return ""
		}
		body := &AddPartitionsToTxn{Partitions: added}
		return t.ask(call, "add-partitions", body, func(c *Coordinator) error {
			return cmp.Or(c.txns.AddPartitions(t.TransactionalID, body.Producer, namesOf(added))...)
		})
	}
	return t.run(&Call{Kind: CallSend, Err: t.Err}, add, func(call *Call) Obstacle {
		t.partitions, t.started = append(t.partitions, without(added, t.partitions)...), true
		call.Sent = true
		for _, b := range transmit() {
			if b.Response != nil && b.Result.Code == kerr.ConcurrentTransactions {
				return AwaitsMarkers
			}
		}
		return ""
	})
}

// hear takes note of the response to a batch. It leaves an error that Java's producer would retry
// to the caller, who may send the batch again.
//
// Source: TransactionManager.canRetry and handleFailedBatch, 4.1.0.
func (t *Transactor) hear(b *Batch) {
	sent, unacked := batch.Batch(b.Records), t.unacked[b.Partition]
	i := slices.Index(unacked, batch.Producer{ID: sent.ProducerID(), Epoch: sent.ProducerEpoch(),
		BaseSequence: sent.BaseSequence()})
	if i < 0 || t.gone {
		return
	}
	switch code := b.Result.Code; {
	case code == kerr.None:
		t.unacked[b.Partition] = slices.Delete(unacked, i, i+1)
	case code == kerr.OutOfOrderSequenceNumber && i > 0, slices.Contains(retriable, code):
	default:
		t.fail(kerr.New(code, "a batch was refused"), code == kerr.InvalidProducerIDMapping)
	}
}

var retriable = []kerr.Code{kerr.ConcurrentTransactions, kerr.RequestTimedOut,
	kerr.NotLeaderOrFollower, kerr.NotEnoughReplicas, kerr.NotEnoughReplicasAfterAppend,
	kerr.KafkaStorageError}

func (t *Transactor) fail(err error, fatal bool) {
	if t.Phase == Fatal || t.Phase == Abortable && !fatal {
		return
	}
	if t.Phase, t.Err = Abortable, err; fatal {
		t.Phase = Fatal
	}
	t.cluster.emit(nil, nil, TxnFailed{t, fatal, err})
}

func (t *Transactor) hasUnacked() bool {
	return slices.ContainsFunc(t.partitions,
		func(p *meta.Partition) bool { return len(t.unacked[p]) > 0 })
}

// SendOffsets adds a consumer's positions in these partitions to the transaction. With none, it
// sends nothing. The faults are those of the TxnOffsetCommit.
func (t *Transactor) SendOffsets(from *Consumer, partitions []*meta.Partition,
	faults TxnFaults) (*Call, error) {
	call := &Call{Kind: CallOffsets, Err: t.Err}
	if len(partitions) == 0 {
		return t.run(call)
	}
	positions, member, generation := from.newCommit(partitions), from.joinedAs, from.joinedIn
	add := func(call *Call) Obstacle {
		if t.Version == txn.V2 {
			return ""
		}
		body := &AddOffsetsToTxn{Group: from.Group}
		return t.ask(call, "add-offsets", body, func(c *Coordinator) error {
			return c.txns.AddOffsets(t.TransactionalID, body.Producer, from.Group)
		})
	}
	return t.run(call, add, t.arm(faults), func(call *Call) Obstacle {
		t.started = true
		body := &TxnOffsetCommit{Consumer: from, Generation: generation, Partitions: partitions,
			Offsets: positions.Offsets}
		return t.ask(call, "txn-offset-commit", body, func(c *Coordinator) error {
			req := &group.Commit{Identity: member, Generation: generation, Offsets: positions.offsets()}
			body.LogOffset = c.txns.CommitOffsets(t.TransactionalID, body.Producer, t.Version, req)
			return req.Offsets[0].Err
		})
	})
}

// End commits or aborts the transaction, once its batches have their responses.
//
// Differs from Kafka: after INVALID_PRODUCER_EPOCH, Java's producer refuses a commit by itself.
// This one asks, so that the coordinator is seen to refuse it.
func (t *Transactor) End(commit bool, faults TxnFaults) (*Call, error) {
	call, phase, mustBump := &Call{Kind: CallAbort}, Aborting, false
	if commit {
		call.Kind, phase = CallCommit, Committing
	}
	flush := func(call *Call) Obstacle {
		switch isStale := kerr.CodeOf(t.Err) == kerr.InvalidProducerEpoch; {
		case t.Phase == Fatal, commit && t.Phase == Abortable && !isStale:
			call.Err = t.Err
		case t.inFlight > 0:
			return AwaitsAcks
		case commit && t.hasUnacked() && !isStale:
			call.Err = ErrUnacknowledged
		default: // under version 1, only a new epoch closes a gap in the sequences
			t.Phase, mustBump = phase, t.Version == txn.V1 && t.hasUnacked()
		}
		return ""
	}
	end := func(call *Call) Obstacle {
		if !t.started {
			return ""
		}
		body := &EndTxn{Commit: commit}
		obstacle := t.ask(call, "end-txn", body, func(c *Coordinator) (err error) {
			before := c.Transaction(t.TransactionalID)
			body.Result, err = c.txns.End(txn.End{ID: t.TransactionalID, Producer: body.Producer,
				Commit: commit, Version: t.Version})
			body.Repeat = err == nil && before.State != txn.Ongoing && before.Producer == body.Result
			return err
		})
		if obstacle == "" && call.Err == nil {
			t.become(body.Result)
		}
		return obstacle
	}
	bump := func(call *Call) Obstacle {
		if !mustBump {
			return ""
		}
		return t.init(call)
	}
	return t.run(call, flush, t.arm(faults), end, bump, t.finish)
}

// TxnFaults is what goes wrong with a request to the coordinator. The producer then sends it again.
type TxnFaults struct {
	DropRequest, DropAck, Delay bool
	CrashAfter                  CrashPoint // of EndTxn
}

// CrashPoint is where the coordinator loses power while it ends a transaction.
type CrashPoint string

// The crash points.
const (
	AfterPrepare CrashPoint = "prepare"
	AfterMarker  CrashPoint = "marker" // the first
)

// arm returns a stage that applies faults to the next request.
func (t *Transactor) arm(faults TxnFaults) stage {
	return func(call *Call) Obstacle {
		call.faults = faults
		return ""
	}
}

// stage is a part of a Call. It runs again until it returns no obstacle. It may set the call's Err,
// which ends the call.
type stage func(*Call) Obstacle

// awaitsTurn is a request without a response. It is sent again after the coordinator's next turn.
const awaitsTurn Obstacle = "turn"

// run makes a call. Since that blocks in Java, the followers fetch what it waits for, and its
// markers.
func (t *Transactor) run(call *Call, stages ...stage) (*Call, error) {
	cluster, c := t.cluster, t.cluster.coordinator
	call.Transactor, call.stages = t, stages
	t.Waiting, c.calls = call, append(c.calls, call)
	t.proceed()
	err := cluster.Settle()
	var awaited []*meta.Partition
	if call.Awaits == AwaitsAcks {
		awaited = t.partitions
	} else if call.Sent {
		awaited = c.unmarked(t.TransactionalID)
	}
	if awaited != nil {
		err = errors.Join(err, cluster.Replicate(awaited...))
	}
	if t.Waiting == call {
		t.report(call)
		call.Waited = true
	}
	return call, errors.Join(err, c.err)
}

// proceed takes the waiting call as far as it can go.
func (t *Transactor) proceed() {
	call, c := t.Waiting, t.cluster.coordinator
	for call.Awaits = ""; len(call.stages) > 0 && call.Err == nil; call.stages = call.stages[1:] {
		if call.Awaits = call.stages[0](call); call.Awaits != "" {
			return
		}
	}
	t.Waiting, c.calls = nil, without(c.calls, []*Call{call})
	if call.Sent && call.Err != nil {
		t.fail(call.Err, !slices.Contains(abortable, kerr.CodeOf(call.Err)))
	}
	if call.Kind != CallSend || call.Err != nil || call.Waited {
		t.report(call)
	}
}

// abortable are the coordinator's errors that are not fatal.
var abortable = []kerr.Code{kerr.TransactionAbortable, kerr.UnknownMemberID, kerr.IllegalGeneration,
	kerr.FencedInstanceID}

// canProceed reports whether the waiting call's obstacle is gone.
func (t *Transactor) canProceed() bool {
	switch t.Waiting.Awaits {
	case AwaitsAcks:
		return t.inFlight == 0
	case AwaitsMarkers:
		state := t.cluster.coordinator.Transaction(t.TransactionalID).State
		return state != txn.PrepareCommit && state != txn.PrepareAbort
	}
	return true
}

func (t *Transactor) report(call *Call) {
	call.Producer, call.Phase = t.self(), t.Phase
	t.cluster.emit(nil, nil, *call)
}

// ask sends a request to the coordinator, which handles it whenever it arrives.
func (t *Transactor) ask(call *Call, name string, body txnBody,
	handle func(*Coordinator) error) Obstacle {
	cluster, c, h, faults := t.cluster, t.cluster.coordinator, body.header(), call.faults
	*h = TxnHeader{ID: t.TransactionalID, Producer: t.self(), Retry: call.asked == name, name: name}
	call.Sent, call.asked, call.faults = true, name, TxnFaults{}
	cluster.operations += writeOperations
	to := Actor{Role: CoordinatorRole}
	if faults.DropRequest || faults.Delay {
		call.faults.CrashAfter = faults.CrashAfter
		if faults.DropRequest {
			cluster.request(t.actor(), to, nil, Dropped, body)
		} else {
			cluster.delay(t.actor(), to, body, func(late *Message) error {
				h.Err = handle(c)
				cluster.respond(late, nil, Unreachable)
				return c.err
			})
		}
		return awaitsTurn
	}
	sent := cluster.request(t.actor(), to, nil, Delivered, body)
	switch h.Err = handle(c); {
	case faults.CrashAfter != "" && h.Err == nil:
		c.crashDuring(t.TransactionalID, faults.CrashAfter)
		return awaitsTurn
	case faults.DropAck:
		cluster.respond(sent, nil, Dropped)
		return awaitsTurn
	}
	if cluster.respond(sent, nil, Delivered); kerr.CodeOf(h.Err) == kerr.ConcurrentTransactions {
		return AwaitsMarkers
	}
	call.Err = h.Err
	return ""
}
