package step

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// Transactor is a Producer with a transactional id. Its fields are what it believes.
//
// Each method is a Call, which the caller may make only in a Phase that allows it, or in Abortable
// or Fatal, and not while another is Waiting. They return only failures of the simulation.
//
// Source: TransactionManager, 4.1.0.
type Transactor struct {
	*Producer
	Version  txn.Version
	InFlight int       // its requests that a leader keeps waiting
	Err      kerr.Code // why it is Abortable or Fatal
	Waiting  *Call     // nil unless a call has not ended

	// Of the current transaction.
	partitions []*meta.Partition
	started    bool                                 // it has sent something
	unacked    map[*meta.Partition][]batch.Producer // by sequence

	gone bool // its process has ended
}

// NewTransactor returns a producer that has yet to call Init.
//
// Errors: only failures of the simulation.
func (c *Cluster) NewTransactor(name, id string) (*Transactor, error) {
	if err := c.StartTransactions(); err != nil {
		return nil, err
	}
	producer := c.startProducer(event.ProducerStarted{
		Name:            name,
		Acks:            partition.AcksAll,
		Idempotent:      true,
		TransactionalID: id,
	})
	t := &Transactor{
		Producer: producer,
		Version:  c.Metadata().Settings.Txns.Protocol(),
		unacked:  map[*meta.Partition][]batch.Producer{},
	}
	producer.Phase = event.Initializing
	producer.Txn = t
	return t, nil
}

// Crash ends the producer's process without a word to the coordinator.
func (t *Transactor) Crash() {
	t.gone, t.cluster.waitingCalls = true, client.Without(t.cluster.waitingCalls, []*Call{t.Waiting})
}

func (t *Transactor) enter(phase event.Phase) {
	t.Phase = phase
	t.ReportState()
}

func (t *Transactor) self() txn.Producer { return txn.Producer{ID: t.ID, Epoch: t.Epoch} }

// setEpoch takes the id and epoch of a response. Each epoch has sequences of its own.
func (t *Transactor) setEpoch(p txn.Producer) {
	if p != t.self() {
		t.ID, t.Epoch, t.Waiting.NewEpoch = p.ID, p.Epoch, true
		clear(t.Sequences)
		t.ReportState()
	}
}

// Init gets the producer its id and epoch, which fences any other with the same transactional id.
func (t *Transactor) Init() (*Call, error) {
	return t.run(t.newCall(event.CallInit, kerr.None), t.init, t.finish)
}

func (t *Transactor) init(call *Call) event.Obstacle {
	body := &event.TxnMessage{API: event.InitTransactions}
	obstacle := t.ask(call, body, func(c *sim.Coordinator) (err error) {
		timeoutMs := int32(t.cluster.Metadata().Settings.TransactionTimeoutMs)
		body.Result, err = c.Txns().Init(t.TransactionalID, timeoutMs, body.Producer)
		return err
	})
	if obstacle == "" && call.Err == kerr.None {
		t.setEpoch(body.Result)
	}
	return obstacle
}

// finish forgets the last transaction.
func (t *Transactor) finish(*Call) event.Obstacle {
	t.Err, t.partitions, t.started = kerr.None, nil, false
	t.enter(event.Ready)
	clear(t.unacked)
	return ""
}

// Begin begins a transaction, which only the producer knows of so far.
func (t *Transactor) Begin() (*Call, error) {
	return t.run(t.newCall(event.CallBegin, t.Err), func(*Call) event.Obstacle {
		t.enter(event.InTransaction)
		return ""
	})
}

// Send adds a send's partitions to the transaction, and has transmit send its batches. It
// calls transmit again once that can succeed, if a leader has answered CONCURRENT_TRANSACTIONS.
func (t *Transactor) Send(s *Send, transmit func() []*sim.Batch) (*Call, error) {
	added := client.Without(s.Partitions(), t.partitions)
	add := func(call *Call) event.Obstacle {
		if t.Version == txn.V2 || added == nil {
			return ""
		}
		body := &event.TxnMessage{API: event.AddPartitionsToTxn, Partitions: sim.PartitionNames(added)}
		return t.ask(call, body, func(c *sim.Coordinator) error {
			return cmp.Or(c.Txns().AddPartitions(t.TransactionalID, body.Producer, namesOf(added))...)
		})
	}
	return t.run(t.newCall(event.CallSend, t.Err), add, func(call *Call) event.Obstacle {
		t.partitions, t.started = append(t.partitions, client.Without(added, t.partitions)...), true
		call.Sent = true
		for _, b := range transmit() {
			if b.Response != nil && b.Result.Code == kerr.ConcurrentTransactions {
				return event.AwaitsMarkers
			}
		}
		return ""
	})
}

// handleResponse takes note of the response to a batch. It leaves an error that Java's producer
// would retry to the caller, who may send the batch again.
//
// Source: TransactionManager.canRetry and handleFailedBatch, 4.1.0.
func (t *Transactor) handleResponse(b *sim.Batch) {
	unacked := t.unacked[b.Partition]
	i := slices.Index(unacked, client.ProducerOf(b.Records))
	if i < 0 || t.gone {
		return
	}
	switch code := b.Result.Code; {
	case code == kerr.None:
		t.unacked[b.Partition] = slices.Delete(unacked, i, i+1)
	case code == kerr.OutOfOrderSequenceNumber && i > 0, slices.Contains(retriable, code):
	default:
		t.fail(code, code == kerr.InvalidProducerIDMapping)
	}
}

var retriable = []kerr.Code{kerr.ConcurrentTransactions, kerr.RequestTimedOut,
	kerr.NotLeaderOrFollower, kerr.NotEnoughReplicas, kerr.NotEnoughReplicasAfterAppend,
	kerr.KafkaStorageError}

func (t *Transactor) fail(err kerr.Code, fatal bool) {
	if t.Phase == event.Fatal || t.Phase == event.Abortable && !fatal {
		return
	}
	if t.Err = err; fatal {
		t.enter(event.Fatal)
	} else {
		t.enter(event.Abortable)
	}
	t.cluster.Emit(nil, event.TxnFailed{Name: t.Name, Fatal: fatal, Err: err})
}

func (t *Transactor) hasUnacked() bool {
	return slices.ContainsFunc(t.partitions,
		func(p *meta.Partition) bool { return len(t.unacked[p]) > 0 })
}

// SendOffsets adds a consumer's positions to the transaction. With none, it
// sends nothing. The faults are those of the TxnOffsetCommit.
func (t *Transactor) SendOffsets(from *Consumer, faults TxnFaults) (*Call, error) {
	var partitions []*meta.Partition
	for _, topic := range from.Topics {
		partitions = append(partitions, from.withPosition(topic.Partitions())...)
	}
	call := t.newCall(event.CallOffsets, t.Err)
	if len(partitions) == 0 {
		return t.run(call)
	}
	commit := from.NewCommit(partitions, false)
	member, generation := from.joinedAs, from.joinedGeneration
	add := func(call *Call) event.Obstacle {
		if t.Version == txn.V2 {
			return ""
		}
		body := &event.TxnMessage{API: event.AddOffsetsToTxn, Group: from.Group}
		return t.ask(call, body, func(c *sim.Coordinator) error {
			return c.Txns().AddOffsets(t.TransactionalID, body.Producer, from.Group)
		})
	}
	return t.run(call, add, t.arm(faults), func(call *Call) event.Obstacle {
		t.started = true
		body := &event.TxnMessage{API: event.TxnOffsetCommit, Consumer: from.Self(), Group: from.Group,
			Partitions: commit.Event.Partitions, Offsets: commit.Event.Offsets}
		return t.ask(call, body, func(c *sim.Coordinator) error {
			req := &group.Commit{Identity: member, Generation: generation,
				Offsets: slices.Clone(commit.Request.Offsets)}
			t.cluster.markers.noteOffsets(t.TransactionalID, req)
			body.Offset = c.CommitOffsets(t.TransactionalID, body.Producer, t.Version, req)
			return req.Offsets[0].Err
		})
	})
}

// End commits or aborts the transaction, once its batches have their responses.
//
// Differs from Kafka: after INVALID_PRODUCER_EPOCH, Java's producer refuses a commit by itself.
// This one asks, so that the coordinator is seen to refuse it.
func (t *Transactor) End(commit bool, faults TxnFaults) (*Call, error) {
	call, phase, mustBump := t.newCall(event.CallAbort, kerr.None), event.Aborting, false
	if commit {
		call.Kind, phase = event.CallCommit, event.Committing
	}
	flush := func(call *Call) event.Obstacle {
		switch isStale := t.Err == kerr.InvalidProducerEpoch; {
		case t.Phase == event.Fatal, commit && t.Phase == event.Abortable && !isStale:
			call.Err = t.Err
		case t.InFlight > 0:
			return event.AwaitsAcks
		case commit && t.hasUnacked() && !isStale:
			call.Err = kerr.RequestTimedOut // Java's producer would hold the commit back until then
		default: // under version 1, only a new epoch closes a gap in the sequences
			mustBump = t.Version == txn.V1 && t.hasUnacked()
			t.enter(phase)
		}
		return ""
	}
	end := func(call *Call) event.Obstacle {
		if !t.started {
			return ""
		}
		body := &event.TxnMessage{API: event.EndTxn, Commit: commit}
		obstacle := t.ask(call, body, func(c *sim.Coordinator) (err error) {
			before := c.Transaction(t.TransactionalID)
			body.Result, err = c.Txns().End(txn.End{ID: t.TransactionalID, Producer: body.Producer,
				Commit: commit, Version: t.Version})
			body.Repeat = err == nil && before.State != txn.Ongoing && before.Producer == body.Result
			return err
		})
		if obstacle == "" && call.Err == kerr.None {
			t.setEpoch(body.Result)
		}
		return obstacle
	}
	bump := func(call *Call) event.Obstacle {
		if !mustBump {
			return ""
		}
		return t.init(call)
	}
	return t.run(call, flush, t.arm(faults), end, bump, t.finish)
}

func namesOf(partitions []*meta.Partition) (names []txn.Partition) {
	for _, p := range partitions {
		names = append(names, sim.TopicPartition(p))
	}
	return names
}
