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

// clusterAuthorizationFailed is an error that only a fault rule causes.
const clusterAuthorizationFailed kerr.Code = 31

// staleMetadataCodes are those that Java maps to an InvalidMetadataException.
var staleMetadataCodes = []kerr.Code{3, 5, 6, 9, 13, 56, 72, 74, 80, 83, 84, 100, 103}

func newException(code kerr.Code, origin event.ExceptionOrigin) event.Exception {
	return event.Exception{Name: event.ExceptionName(code), Err: code, Origin: origin}
}

// handleResponse acts on the outcome of one attempt, also if the batch has expired meanwhile.
func (s *Sender) handleResponse(b *producerBatch, sent *sim.Batch, hint Leader,
	broken event.Break) {
	var x event.Exception
	switch code := sent.Result.Code; {
	case broken == event.RequestTimeout:
		x = newException(kerr.RequestTimedOut, event.NoResponse)
		x.Ms = s.settings.RequestTimeoutMs
	case broken != event.Unbroken:
		x = newException(client.NetworkException, event.ConnectionLost)
	case s.settings.Acks == partition.AcksNone:
		s.complete(b, -1, x)
		return
	case code == kerr.None || code == kerr.DuplicateSequenceNumber:
		b.queue.acknowledge(b)
		s.complete(b, sent.Result.BaseOffset, x)
		return
	default:
		x = newException(code, event.BrokerError)
	}
	if x.Broker = sent.Node.Name; !b.done {
		s.handleError(b, x)
	}
	if x.Origin == event.BrokerError && slices.Contains(staleMetadataCodes, x.Err) {
		s.network.hint(b.queue.partition, hint, s.cluster.brokers[sent.Node.ID])
		s.network.refresh()
	}
}

// handleError retries a batch, or fails it.
func (s *Sender) handleError(b *producerBatch, x event.Exception) {
	hasAttempts := b.attempts < s.settings.Retries
	hasTime := s.cluster.NowMs() < b.createdMs+s.settings.DeliveryTimeoutMs
	switch {
	case x.Err == kerr.MessageTooLarge && len(b.ids) > 1:
		s.split(b, x)
	case hasAttempts && hasTime &&
		(fault.Retriable(x.Err) || s.settings.Idempotent && isSequenceError(x.Err)):
		if x.Err == kerr.OutOfOrderSequenceNumber && b.queue.hasGapBefore(b) {
			b.queue.bumpFor = x.Err
		}
		b.attempts++
		s.retry(b, event.Retrying{Exception: x, Attempts: b.attempts})
	default:
		s.complete(b, -1, x)
		if s.settings.Idempotent && slices.Contains(fatalCodes, x.Err) {
			s.fatal = x
		} else if s.settings.Idempotent && (hasAttempts || isSequenceError(x.Err)) {
			b.queue.bumpFor = x.Err
		}
	}
}

// split handles a batch that is too large for its topic. Java 4.1.0 refills batches of batch.size
// from it, outside buffer.memory and with all their retries. Without compression that gives the
// same batch again, which is refused until it expires.
//
// Differs from Kafka: Java resends it without a back-off.
func (s *Sender) split(b *producerBatch, x event.Exception) {
	s.freeMemory += b.memory
	b.memory, b.attempts = 0, 0
	b.splits++
	s.retry(b, event.Retrying{Exception: x, Attempts: int64(b.splits), Split: true})
}

// retry returns a batch to its queue, and completes and reports the event.
func (s *Sender) retry(b *producerBatch, e event.Retrying) {
	b.retryAtMs = s.cluster.NowMs() + s.backoffMs(e.Attempts)
	b.queue.requeue(b)
	e.From, e.Broker, e.Batch = s.producer.Name, e.Exception.Broker, b.sealed.ID
	e.Left = s.settings.Retries - b.attempts
	s.cluster.Emit(b.queue.partition, e)
}

func (s *Sender) backoffMs(failures int64) int64 {
	return backoff(s.settings.RetryBackoffMs, maxBackoffMs, int(failures-1))
}

// expire fails the batches that have reached delivery.timeout.ms, even in flight. After a fatal
// error it fails all.
//
// Differs from Kafka: Java lets none expire while it waits for a producer id.
func (s *Sender) expire() {
	for ; len(s.incomplete) > 0; s.incomplete = s.incomplete[1:] {
		switch b := s.incomplete[0]; {
		case b.done:
		case s.fatal.Name != "":
			s.complete(b, -1, s.fatal)
		case s.reached(b.createdMs + s.settings.DeliveryTimeoutMs):
			x := newException(kerr.RequestTimedOut, event.BatchExpired)
			x.Ms = s.cluster.NowMs() - b.createdMs
			if s.complete(b, -1, x); s.settings.Idempotent && b.attempts > 0 {
				b.queue.unresolved = max(b.queue.unresolved, b.nextSequence())
			}
		default:
			return
		}
	}
}

// complete runs a batch's callbacks unless they have run, and frees its memory.
func (s *Sender) complete(b *producerBatch, baseOffset int64, x event.Exception) {
	if b.done {
		return
	}
	q := b.queue
	q.remove(b)
	b.done, q.outstanding = true, removeBatch(q.outstanding, b)
	s.freeMemory += b.memory
	s.cluster.Emit(q.partition, event.Completed{From: s.producer.Name, Records: b.ids,
		Batch: b.sealed.ID, BaseOffset: baseOffset, Exception: x})
}
