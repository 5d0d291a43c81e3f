package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// This file has the part of a Sender that completes, retries or fails a batch.

// noOffset is the offset in a callback after a failure, or with acks=0.
const noOffset = -1

// handleDisconnect acts on an attempt whose connection has ended before the response.
func (s *Sender) handleDisconnect(b *producerBatch, from *Broker, why event.Break) {
	exception := newException(client.NetworkException, event.ConnectionLost)
	if why == event.RequestTimeout {
		exception = newException(kerr.RequestTimedOut, event.NoResponse)
		exception.Ms = s.settings.RequestTimeoutMs
	}
	s.retryOrFail(b, from, exception)
}

// handleResponse acts on a broker's result for a batch, even if the batch has expired meanwhile.
func (s *Sender) handleResponse(b *producerBatch, from *Broker, answered *sim.Batch,
	hint leaderAndEpoch) {
	result := answered.Result
	b.invalidRecords = answered.InvalidRecords
	switch {
	case s.settings.Acks == partition.AcksNone: // the request is written, and has no result
		s.complete(b, noOffset, event.Exception{})
	case result.Code == kerr.None || result.Code == kerr.DuplicateSequenceNumber:
		b.queue.acknowledge(b)
		s.complete(b, result.BaseOffset, event.Exception{})
	default:
		s.retryOrFail(b, from, newException(result.Code, event.BrokerError))
		if isStaleMetadata(result.Code) {
			s.metadata.applyHint(b.queue.partition, hint, from)
			s.metadata.requestUpdate()
		}
	}
}

// retryOrFail acts on a failed attempt, unless the batch is already done.
func (s *Sender) retryOrFail(b *producerBatch, from *Broker, exception event.Exception) {
	if b.isDone {
		return
	}
	exception.Broker = from.Name
	code := exception.Err
	if code == kerr.MessageTooLarge && len(b.recordIDs) > 1 {
		s.split(b, exception)
		return
	}

	isRetriable := fault.Retriable(code) || (s.settings.Idempotent && isSequenceError(code))
	hasAttempts := b.failedAttempts < s.settings.Retries
	hasTime := s.cluster.NowMs() < b.createdMs+s.settings.DeliveryTimeoutMs
	if isRetriable && hasAttempts && hasTime {
		if code == kerr.OutOfOrderSequenceNumber && b.queue.hasGapBefore(b) {
			b.queue.bumpReason = code
		}
		b.failedAttempts++
		s.retry(b, event.Retrying{Exception: exception, Attempts: b.failedAttempts})
		return
	}

	s.complete(b, noOffset, exception)
	if !s.settings.Idempotent {
		return
	}
	if isFatalForIdempotence(code) {
		s.fatal = exception
	} else if hasAttempts || isSequenceError(code) {
		b.queue.bumpReason = code
	}
}

// split handles a batch that is too large for its topic. Java 4.1.0 moves its records into new
// batches of batch.size, which are outside buffer.memory and have all their retries. Without
// compression the result is the same batch, which is refused again and again until it expires.
//
// Differs from Kafka: Java resends it without a back-off.
func (s *Sender) split(b *producerBatch, exception event.Exception) {
	s.freeMemory += b.memory
	b.memory = 0
	b.failedAttempts = 0
	b.splits++
	s.retry(b, event.Retrying{Exception: exception, Attempts: b.splits, Split: true})
}

// retry puts a batch back into its queue. It fills in the rest of the event, and emits that.
func (s *Sender) retry(b *producerBatch, e event.Retrying) {
	b.retryAtMs = s.cluster.NowMs() + s.backoffMs(e.Attempts)
	b.queue.requeue(b)
	e.From = s.producer.Name
	e.Broker = e.Exception.Broker
	e.Batch = b.sealed.ID
	e.Left = s.settings.Retries - b.failedAttempts
	s.cluster.Emit(b.queue.partition, e)
}

func (s *Sender) backoffMs(failures int64) int64 {
	return backoff(s.settings.RetryBackoffMs, maxBackoffMs, int(failures-1))
}

// expireBatches fails the batches that have reached delivery.timeout.ms, even those in flight.
// After a fatal error it fails all batches.
//
// Differs from Kafka: Java lets none expire while it waits for a producer id.
func (s *Sender) expireBatches() {
	for len(s.incomplete) > 0 {
		oldest := s.incomplete[0]
		switch {
		case oldest.isDone: // it only has to leave the list
		case s.fatal.Name != "":
			s.complete(oldest, noOffset, s.fatal)
		case s.wakeup.dueOrSchedule(oldest.createdMs + s.settings.DeliveryTimeoutMs):
			s.expire(oldest)
		default:
			return
		}
		s.incomplete = s.incomplete[1:]
	}
}

func (s *Sender) expire(b *producerBatch) {
	exception := newException(kerr.RequestTimedOut, event.BatchExpired)
	exception.Ms = s.cluster.NowMs() - b.createdMs
	s.complete(b, noOffset, exception)
	if s.settings.Idempotent && b.failedAttempts > 0 {
		b.queue.unresolvedEnd = max(b.queue.unresolvedEnd, b.nextSequence())
	}
}

// complete runs a batch's callbacks and frees its memory, unless it is already done.
func (s *Sender) complete(b *producerBatch, baseOffset int64, exception event.Exception) {
	if b.isDone {
		return
	}
	b.isDone = true
	q := b.queue
	q.remove(b)
	q.outstanding = removeBatch(q.outstanding, b)
	s.freeMemory += b.memory
	callbacks := event.Completed{
		From:       s.producer.Name,
		Records:    b.recordIDs,
		Batch:      b.sealed.ID,
		BaseOffset: baseOffset,
		Exception:  exception,
	}
	if len(b.invalidRecords) == 0 {
		s.cluster.Emit(q.partition, callbacks)
		return
	}
	for _, part := range splitByValidity(callbacks, b.invalidRecords) {
		s.cluster.Emit(q.partition, part)
	}
}

// splitByValidity divides the callbacks of a batch that was refused for some of its records. Those
// keep the broker's exception, and any others get a plain KafkaException.
//
// Source: Sender.failBatch, 4.1.0.
func splitByValidity(all event.Completed, invalidIndexes []int32) []event.Completed {
	invalid := all
	invalid.Records = nil
	valid := invalid
	valid.Exception.Name = event.KafkaException
	for i, id := range all.Records {
		_, isInvalid := slices.BinarySearch(invalidIndexes, int32(i))
		if isInvalid {
			invalid.Records = append(invalid.Records, id)
		} else {
			valid.Records = append(valid.Records, id)
		}
	}
	if len(valid.Records) == 0 {
		return []event.Completed{invalid}
	}
	return []event.Completed{invalid, valid}
}
