package kafka

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// sequenceState is what an idempotent Sender knows of one partition's sequences.
type sequenceState struct {
	start       batch.Producer   // the id and the epoch that they belong to
	outstanding []*producerBatch // those with a sequence and without a callback, in order

	// The sequences that follow the last acknowledged batch, and the last that has expired after a
	// retry, which the broker may or may not have. Both are 0 without such a batch.
	acknowledged, unresolved int32

	bumpFor kerr.Code // if not None, why they must start again in a new epoch
}

// fatalCodes end an idempotent producer.
var fatalCodes = []kerr.Code{clusterAuthorizationFailed, kerr.TransactionalIDAuthorizationFailed,
	kerr.ProducerFenced, kerr.UnsupportedVersion, kerr.InvalidProducerIDMapping}

func isSequenceError(code kerr.Code) bool {
	return code == kerr.OutOfOrderSequenceNumber || code == kerr.UnknownProducerID
}

func (q *sequenceState) acknowledge(b *producerBatch) {
	if b.number.Epoch == q.start.Epoch {
		q.acknowledged = max(q.acknowledged, b.nextSequence())
	}
}

// hasGapBefore reports whether a batch that is out of order will stay so, since the producer has no
// earlier one to retry.
func (q *sequenceState) hasGapBefore(b *producerBatch) bool {
	if q.unresolved != 0 {
		return b.number.BaseSequence == q.unresolved
	}
	return !b.renumbered && b.number.BaseSequence == q.acknowledged
}

// initProducerID asks any broker for an id, unless it is asking or backing off.
func (s *Sender) initProducerID() {
	if !s.reached(s.initAtMs) {
		return
	}
	to := s.network.anyReady()
	if to == nil {
		return
	}
	r := NewInitProducerID()
	s.initAtMs = math.MaxInt64
	s.network.send(to, &r.Call, func(broken event.Break) {
		s.initAtMs = s.cluster.NowMs() + s.backoffMs(1)
		switch {
		case broken != event.Unbroken || fault.Retriable(r.Err):
		case r.Err == kerr.None:
			s.producer.ID, s.producer.Epoch, s.fatal = r.ID, 0, event.Exception{}
			s.producer.ReportState()
		default:
			s.fatal = newException(r.Err, event.BrokerError)
			s.fatal.Broker = to.Name
			if r.Err != clusterAuthorizationFailed && r.Err != kerr.TransactionalIDAuthorizationFailed {
				s.fatal.Name, s.initAtMs = event.KafkaException, math.MaxInt64 // it never asks again
			}
		}
	})
}

// epochStart returns the number of a partition's first batch in the current epoch.
func (s *Sender) epochStart() batch.Producer {
	return batch.Producer{ID: s.producer.ID, Epoch: s.producer.Epoch}
}

// isInTurn reports whether a batch may be sent as far as sequences go. Retries go singly and in
// order. A new batch waits while the sequence is in doubt, and for an old epoch's batches.
func (s *Sender) isInTurn(b *producerBatch) bool {
	q := b.queue
	if b.isSealed() {
		return b == q.outstanding[0]
	}
	return q.unresolved == 0 && (q.start == s.epochStart() || len(q.outstanding) == 0)
}

// seal encodes a batch for its first attempt, which gives it a sequence, or after an epoch bump.
//
// Errors: those of batch.Append.
func (s *Sender) seal(b *producerBatch, to string) (err error) {
	q := b.queue
	if b.renumbered {
		b.renumbered = false
		b.sealed.Records, err = batch.Append(nil, b.number, b.records)
		s.cluster.Emit(q.partition,
			event.BatchRenumbered{From: s.producer.Name, Batch: b.sealed.ID, Producer: b.number})
	}
	if b.isSealed() {
		s.cluster.Emit(q.partition, event.BatchResent{From: s.producer.Name, To: to, Batch: b.sealed.ID})
		return err
	}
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
	e := event.BatchCreated{From: s.producer.Name, To: to, Records: b.ids}
	for _, r := range b.records {
		e.TimesMs = append(e.TimesMs, r.Timestamp)
	}
	b.full, b.number = true, client.ProducerOf(encoded)
	b.sealed = s.producer.Register(q.partition, encoded, e)
	return nil
}

// resolveSequences raises the epoch, once, if any partition's sequence cannot continue. If the
// epochs are used up, it gives up the producer id instead.
func (s *Sender) resolveSequences() {
	c, before := s.producer, s.producer.Epoch
	for _, q := range s.queues {
		if q.unresolved != 0 && len(q.outstanding) == 0 {
			if q.unresolved = 0; q.acknowledged != c.Sequences[q.partition] {
				q.bumpFor = kerr.RequestTimedOut
			}
		}
		if q.bumpFor == kerr.None {
			continue
		}
		if before == math.MaxInt16 {
			c.ID = batch.NoProducerID
			return
		}
		c.Epoch = before + 1
		s.cluster.Emit(q.partition, event.EpochBumped{From: c.Name, Epoch: c.Epoch, Err: q.bumpFor})
		s.renumber(q)
		c.ReportState()
	}
}

// renumber starts a partition's sequences from 0 in the current epoch.
func (s *Sender) renumber(q *batchQueue) {
	next := s.epochStart()
	q.sequenceState = sequenceState{start: next, outstanding: q.outstanding}
	for _, b := range q.outstanding {
		b.number, b.renumbered = next, true
		next.BaseSequence = b.nextSequence()
	}
	s.producer.Sequences[q.partition] = next.BaseSequence
}
