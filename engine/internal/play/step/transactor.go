package step

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// Transactor is a Producer with a transactional id. Its fields are what it believes, which may be
// out of date.
//
// Init, Begin, Send, SendOffsets and End each start a Call. The caller must not start one while
// another is Waiting, or out of order, such as a Send before Begin. A producer whose Phase is
// Abortable or Fatal refuses by itself what it cannot do, and the Call has the error.
//
// Source: TransactionManager, 4.1.0.
type Transactor struct {
	*Producer
	Version  txn.Version
	InFlight int       // how many of its requests the leaders keep waiting
	Err      kerr.Code // why it is Abortable or Fatal
	Waiting  *Call     // the call that has not ended, or nil

	// These describe the current transaction.
	partitions []*meta.Partition
	hasSent    bool                                 // it has sent records or offsets
	unacked    map[*meta.Partition][]batch.Producer // its batches without an ack, oldest first

	hasCrashed bool
}

// NewTransactor returns a producer that has yet to call Init.
func (c *Cluster) NewTransactor(name, id string) (*Transactor, error) {
	if err := c.StartTransactions(); err != nil {
		return nil, err
	}
	c.askCoordinator = c.checkTransaction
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

// Crash ends the producer's process. The coordinator is not told.
func (t *Transactor) Crash() {
	t.hasCrashed = true
	t.cluster.forgetCall(t.Waiting)
}

// Init asks for the producer's id and epoch. That fences any other producer with the same
// transactional id.
func (t *Transactor) Init() (*Call, error) {
	call := t.newCall(event.CallInit, kerr.None)
	return t.run(call, t.requestEpoch, t.becomeReady)
}

// Begin begins a transaction. It sends nothing, so only the producer knows of it.
func (t *Transactor) Begin() (*Call, error) {
	begin := func(*Call) event.Obstacle {
		t.enter(event.InTransaction)
		return stageDone
	}
	call := t.newCall(event.CallBegin, t.Err)
	return t.run(call, begin)
}

// Send adds a send's partitions to the transaction, and then calls transmit to send its batches. If
// a leader answers CONCURRENT_TRANSACTIONS, it calls transmit again when the markers of the
// previous transaction are written. Either call may come after Send has returned.
func (t *Transactor) Send(s *Send, transmit func() []*sim.Batch) (*Call, error) {
	added := client.Without(s.Partitions(), t.partitions)
	add := func(call *Call) event.Obstacle { return t.addPartitions(call, added) }
	produce := func(call *Call) event.Obstacle {
		missing := client.Without(added, t.partitions) // none if this stage has run before
		t.partitions = append(t.partitions, missing...)
		t.hasSent = true
		call.Sent = true
		batches := transmit()
		for _, b := range batches {
			if b.Response != nil && b.Result.Code == kerr.ConcurrentTransactions {
				return event.AwaitsMarkers
			}
		}
		return stageDone
	}
	call := t.newCall(event.CallSend, t.Err)
	return t.run(call, add, produce)
}

// SendOffsets adds a consumer's positions to the transaction. If the consumer has none, it sends
// nothing. The faults apply to the TxnOffsetCommit request.
func (t *Transactor) SendOffsets(from *Consumer, faults TxnFaults) (*Call, error) {
	var partitions []*meta.Partition
	for _, topic := range from.Topics {
		partitions = append(partitions, from.withPosition(topic.Partitions())...)
	}
	call := t.newCall(event.CallOffsets, t.Err)
	if len(partitions) == 0 {
		return t.run(call)
	}
	offsets := from.NewCommit(partitions, false)
	offsets.Request.Identity = from.joinedAs
	offsets.Request.Generation = from.joinedGeneration

	add := func(call *Call) event.Obstacle { return t.addOffsets(call, from.Group) }
	commit := func(call *Call) event.Obstacle { return t.commitOffsets(call, from.Group, offsets) }
	return t.run(call, add, injectFaults(faults), commit)
}

// End commits or aborts the transaction, once no leader keeps a request of the producer waiting.
// The faults apply to the EndTxn request.
//
// Differs from Kafka: after INVALID_PRODUCER_EPOCH, Java's producer refuses a commit by itself.
// This one sends it, so that the transcript shows the coordinator's refusal.
func (t *Transactor) End(commit bool, faults TxnFaults) (*Call, error) {
	kind := event.CallAbort
	phase := event.Aborting
	if commit {
		kind = event.CallCommit
		phase = event.Committing
	}
	needsNewEpoch := false
	beginEnding := func(*Call) event.Obstacle {
		// A batch without an ack may have left a gap in the sequences, which only a new epoch closes.
		// Under transaction.version 2, every EndTxn starts one.
		needsNewEpoch = t.Version == txn.V1 && t.hasUnacked()
		t.enter(phase)
		return stageDone
	}
	bumpEpoch := func(call *Call) event.Obstacle {
		if !needsNewEpoch {
			return stageDone
		}
		return t.requestEpoch(call)
	}
	call := t.newCall(kind, kerr.None)
	return t.run(call,
		t.flush, beginEnding, injectFaults(faults), t.requestEnd, bumpEpoch, t.becomeReady)
}

// flush is the first stage of End. It waits for the requests in flight, and fails the call if the
// transaction cannot end in that way.
func (t *Transactor) flush(call *Call) event.Obstacle {
	leavesToCoordinator := t.Err == kerr.InvalidProducerEpoch // see End
	checksCommit := call.Kind == event.CallCommit && !leavesToCoordinator
	switch {
	case t.Phase == event.Fatal, checksCommit && t.Phase == event.Abortable:
		call.Err = t.Err
	case t.InFlight > 0:
		return event.AwaitsAcks
	case checksCommit && t.hasUnacked():
		// Java's producer would wait for the missing ack until the commit times out.
		call.Err = kerr.RequestTimedOut
	}
	return stageDone
}

// becomeReady is the last stage of Init and End. It forgets the transaction, and any error.
func (t *Transactor) becomeReady(*Call) event.Obstacle {
	t.Err = kerr.None
	t.partitions = nil
	t.hasSent = false
	clear(t.unacked)
	t.enter(event.Ready)
	return stageDone
}

// retriableErrors are a leader's errors after which Java's producer sends a batch again.
var retriableErrors = []kerr.Code{
	kerr.ConcurrentTransactions,
	kerr.RequestTimedOut,
	kerr.NotLeaderOrFollower,
	kerr.NotEnoughReplicas,
	kerr.NotEnoughReplicasAfterAppend,
	kerr.KafkaStorageError,
}

// handleResponse acts on the response to a batch. An error fails the transaction, unless Java's
// producer would retry. The batch then stays without an ack, and a script may send it again.
//
// Source: TransactionManager.canRetry and handleFailedBatch, 4.1.0.
func (t *Transactor) handleResponse(b *sim.Batch) {
	unacked := t.unacked[b.Partition]
	i := slices.Index(unacked, client.ProducerOf(b.Records))
	if i < 0 || t.hasCrashed {
		return
	}
	code := b.Result.Code
	if code == kerr.None {
		t.unacked[b.Partition] = slices.Delete(unacked, i, i+1)
		return
	}
	followsMissingBatch := code == kerr.OutOfOrderSequenceNumber && i > 0
	if followsMissingBatch || slices.Contains(retriableErrors, code) {
		return
	}
	isFatal := code == kerr.InvalidProducerIDMapping
	t.fail(code, isFatal)
}

// hasUnacked reports whether a batch of the transaction lacks its ack.
func (t *Transactor) hasUnacked() bool {
	for _, p := range t.partitions {
		if len(t.unacked[p]) > 0 {
			return true
		}
	}
	return false
}

// fail makes the producer Abortable or Fatal. It keeps an earlier error that is at least as severe.
func (t *Transactor) fail(code kerr.Code, isFatal bool) {
	phase := event.Abortable
	if isFatal {
		phase = event.Fatal
	}
	if t.Phase == event.Fatal || t.Phase == phase {
		return
	}
	t.Err = code
	t.enter(phase)
	t.cluster.Emit(nil, event.TxnFailed{Name: t.Name, Fatal: isFatal, Err: code})
}

func (t *Transactor) enter(phase event.Phase) {
	t.Phase = phase
	t.ReportState()
}

func (t *Transactor) identity() txn.Producer { return txn.Producer{ID: t.ID, Epoch: t.Epoch} }

// setIdentity adopts the id and epoch of a response. If they are new, the sequences restart at 0.
func (t *Transactor) setIdentity(p txn.Producer) {
	if p == t.identity() {
		return
	}
	t.ID = p.ID
	t.Epoch = p.Epoch
	t.Waiting.NewEpoch = true
	clear(t.Sequences)
	t.ReportState()
}
