package kafka

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// This file has the part of a Sender that keeps its producer id, its epoch and its sequences.

// sequenceState is what an idempotent Sender knows about one partition's sequences.
type sequenceState struct {
	start       batch.Producer   // the Sender's epochStart when these sequences began
	outstanding []*producerBatch // the batches that have a sequence and are not done, in order

	// ackedEnd is the sequence that follows the last acknowledged batch, or 0 if there is none.
	ackedEnd int32

	// unresolvedEnd is the sequence that follows the last batch that has expired after a retry, or 0
	// if there is none. The broker may or may not have that batch.
	unresolvedEnd int32

	// bumpReason is why the sequences must start again in a new epoch, or kerr.None.
	bumpReason kerr.Code
}

func (q *sequenceState) acknowledge(b *producerBatch) {
	if b.number.Epoch == q.start.Epoch {
		q.ackedEnd = max(q.ackedEnd, b.nextSequence())
	}
}

// hasGapBefore reports whether a batch that is out of order will stay so, because the producer has
// no earlier one to retry.
func (q *sequenceState) hasGapBefore(b *producerBatch) bool {
	if q.unresolvedEnd != 0 {
		return b.number.BaseSequence == q.unresolvedEnd
	}
	return !b.isRenumbered && b.number.BaseSequence == q.ackedEnd
}

// resolve decides about the expired batches, once no batch is outstanding. The sequences can only
// continue if the broker has acknowledged all that come before the producer's next one.
func (q *sequenceState) resolve(nextSequence int32) {
	q.unresolvedEnd = 0
	if q.ackedEnd != nextSequence {
		q.bumpReason = kerr.RequestTimedOut
	}
}

// requestProducerID asks any broker for an id, unless the producer is asking or backing off.
func (s *Sender) requestProducerID() {
	if !s.wakeup.dueOrSchedule(s.nextIDRequestMs) {
		return
	}
	to := s.network.findReadyBroker()
	if to == nil {
		return
	}
	req := newInitProducerIDCall()
	s.nextIDRequestMs = never
	s.network.send(to, &req.call, func(outcome event.Break) {
		s.nextIDRequestMs = s.cluster.NowMs() + s.backoffMs(1)
		if outcome == event.Unbroken && !fault.Retriable(req.err) {
			s.receiveProducerID(req, to)
		}
	})
}

// receiveProducerID handles a response that has an id, or an error that is not retriable.
func (s *Sender) receiveProducerID(req *initProducerIDCall, from *Broker) {
	if req.err == kerr.None {
		s.producer.ID = req.id
		s.producer.Epoch = 0
		s.fatal = event.Exception{}
		s.producer.ReportState()
		return
	}
	s.fatal = newException(req.err, event.BrokerError)
	s.fatal.Broker = from.Name
	asksAgain := req.err == clusterAuthorizationFailed ||
		req.err == kerr.TransactionalIDAuthorizationFailed
	if !asksAgain {
		s.fatal.Name = event.KafkaException
		s.nextIDRequestMs = never
	}
}

// epochStart returns the number of a partition's first batch in the current epoch.
func (s *Sender) epochStart() batch.Producer {
	return batch.Producer{ID: s.producer.ID, Epoch: s.producer.Epoch}
}

// isNextInSequence reports whether the sequences allow a batch to be sent. Retries go one at a time
// and in order. A new batch waits while a sequence is unresolved, and for an old epoch's batches.
func (s *Sender) isNextInSequence(b *producerBatch) bool {
	q := b.queue
	if b.isSealed() {
		return b == q.outstanding[0]
	}
	waitsForOldEpoch := q.start != s.epochStart() && len(q.outstanding) > 0
	return q.unresolvedEnd == 0 && !waitsForOldEpoch
}

// seal encodes a batch for its first attempt. An idempotent producer assigns its sequence here.
//
// Errors: those of batch.Append.
func (s *Sender) seal(b *producerBatch, to *Broker) error {
	q := b.queue
	if s.settings.Idempotent {
		if q.start != s.epochStart() {
			s.renumber(q)
		}
		q.outstanding = append(q.outstanding, b)
	}
	encoded, err := s.producer.NextBatch(q.partition, b.records)
	if err != nil {
		return err
	}
	e := event.BatchCreated{From: s.producer.Name, To: to.Name, Records: b.recordIDs}
	for _, r := range b.records {
		e.TimesMs = append(e.TimesMs, r.Timestamp)
	}
	b.isFull = true
	b.number = client.ProducerOf(encoded)
	b.sealed = s.producer.Register(q.partition, encoded, e)
	return nil
}

// prepareResend reports another attempt for a batch, and encodes it again if it was renumbered.
//
// Errors: those of batch.Append.
func (s *Sender) prepareResend(b *producerBatch, to *Broker) (err error) {
	p := b.queue.partition
	name := s.producer.Name
	if b.isRenumbered {
		b.isRenumbered = false
		b.sealed.Records, err = batch.Append(nil, b.number, b.records)
		s.cluster.Emit(p, event.BatchRenumbered{From: name, Batch: b.sealed.ID, Producer: b.number})
	}
	s.cluster.Emit(p, event.BatchResent{From: name, To: to.Name, Batch: b.sealed.ID})
	return err
}

// bumpEpochIfNeeded raises the epoch by one if the sequences of any partitions cannot continue. If
// the epochs are used up, it gives up the producer id instead.
func (s *Sender) bumpEpochIfNeeded() {
	producer := s.producer
	oldEpoch := producer.Epoch
	for _, q := range s.queues {
		if q.unresolvedEnd != 0 && len(q.outstanding) == 0 {
			q.resolve(producer.Sequences[q.partition])
		}
		if q.bumpReason == kerr.None {
			continue
		}
		if oldEpoch == math.MaxInt16 {
			producer.ID = batch.NoProducerID
			return
		}
		producer.Epoch = oldEpoch + 1
		e := event.EpochBumped{From: producer.Name, Epoch: producer.Epoch, Err: q.bumpReason}
		s.cluster.Emit(q.partition, e)
		s.renumber(q)
		producer.ReportState()
	}
}

// renumber starts a partition's sequences from 0 in the current epoch.
func (s *Sender) renumber(q *batchQueue) {
	next := s.epochStart()
	q.sequenceState = sequenceState{start: next, outstanding: q.outstanding}
	for _, b := range q.outstanding {
		b.number = next
		b.isRenumbered = true
		next.BaseSequence = b.nextSequence()
	}
	s.producer.Sequences[q.partition] = next.BaseSequence
}
