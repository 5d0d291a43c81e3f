package kafka

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has the part of a Sender that puts records into batches.

// sendOptions is what the records of one send have in common.
type sendOptions struct {
	topic     *meta.Topic
	partition *meta.Partition // nil if the producer chooses
	faults    *sim.Faults     // nil for a load
}

// pendingRecord is a record that is not in a batch yet. Its Timestamp is the time of its send.
type pendingRecord struct {
	batch.NewRecord
	sendOptions
	id int
}

// Send passes records for a topic to the producer, which chooses their partitions if p is nil. The
// faults act on the first request that has any of the records.
//
// Differs from Kafka: a send that blocks does not hold up the application. Later records wait
// behind it as if each had its own thread, so their max.block.ms run at the same time.
func (s *Sender) Send(records []batch.NewRecord, t *meta.Topic, p *meta.Partition,
	faults sim.Faults) {
	s.enqueue(records, sendOptions{topic: t, partition: p, faults: &faults}, false)
}

func (s *Sender) enqueue(records []batch.NewRecord, options sendOptions, isFromLoad bool) {
	e := event.RecordsQueued{
		From:        s.producer.Name,
		Topic:       options.topic.Name,
		Partitioned: options.partition == nil,
		Load:        isFromLoad,
	}
	for _, r := range records {
		id := s.cluster.clients.NextRecordID()
		r.Timestamp = s.cluster.NowMs()
		s.pending = append(s.pending, pendingRecord{NewRecord: r, sendOptions: options, id: id})
		e.Records = append(e.Records, event.Record{ID: id, Key: r.Key, Value: r.Value})
	}
	s.cluster.Emit(nil, e)
	s.accumulatePending()
	s.network.scheduleTurn()
}

// accumulatePending moves records into batches, or fails them, until one has to wait. It reports
// whether any record has stopped waiting.
func (s *Sender) accumulatePending() (progressed bool) {
	for len(s.pending) > 0 {
		r := &s.pending[0]
		p, exception := s.accumulate(r)
		if exception.Origin == event.NoMemory && !s.isOutOfMemory {
			s.isOutOfMemory = true
			s.cluster.Emit(p, event.SendBlocked{From: s.producer.Name, Record: r.id})
		}
		isBlocked := exception.Origin == event.NoMemory || exception.Origin == event.NoMetadata
		if isBlocked {
			if !s.wakeup.dueOrSchedule(r.Timestamp + s.settings.MaxBlockMs) {
				return progressed
			}
			exception.Ms = s.settings.MaxBlockMs
		}
		if exception.Name != "" {
			s.cluster.Emit(p, event.Completed{
				From:       s.producer.Name,
				Records:    []int{r.id},
				BaseOffset: noOffset,
				Exception:  exception,
			})
		}
		s.pending = s.pending[1:]
		progressed = true
	}
	s.isOutOfMemory = false
	return progressed
}

// accumulate adds a record to a batch, or returns why it cannot. The partition is nil if none could
// be chosen.
func (s *Sender) accumulate(r *pendingRecord) (*meta.Partition, event.Exception) {
	known := s.metadata.useTopic(r.topic.Name)
	isUnknownPartition := r.partition != nil && int(r.partition.Index) >= len(known)
	if len(known) == 0 || isUnknownPartition {
		s.metadata.requestUpdate()
		return r.partition, missingMetadataException(s.metadata.topicError(r.topic.Name))
	}
	chosen := s.choosePartition(r, known)
	p := chosen.partition
	exception := s.checkSize(r.NewRecord)
	if exception.Name != "" {
		return p, exception
	}

	q := s.queueOf(p)
	b := q.openBatch()
	if b == nil {
		b, exception = s.allocateBatch(q, r.NewRecord)
		if b == nil {
			return p, exception
		}
	} else if b.sizeWith(r.NewRecord) > b.memory {
		b.isFull = true
		s.cluster.Emit(p, event.BatchFilled{First: b.recordIDs[0]})
		return s.accumulate(r) // start again, because the sticky partition may change now
	}

	addedBytes := b.add(r)
	if chosen.sticky != nil {
		chosen.sticky.bytes += addedBytes
	}
	s.cluster.Emit(p, event.RecordBuffered{
		From:   s.producer.Name,
		Record: r.id,
		Hash:   chosen.hash,
		First:  b.recordIDs[0],
		Size:   b.size,
		Limit:  b.memory,
		Acks:   s.settings.Acks,
	})
	return p, event.Exception{}
}

// missingMetadataException returns the topic's error if waiting cannot help. Otherwise it returns
// the timeout with which the record fails after max.block.ms.
func missingMetadataException(topicError kerr.Code) event.Exception {
	if topicError == kerr.TopicAuthorizationFailed || topicError == kerr.InvalidTopicException {
		return newException(topicError, event.BrokerError)
	}
	return newException(kerr.RequestTimedOut, event.NoMetadata)
}

// allocateBatch adds an empty batch with room for a record to a queue. If too little of
// buffer.memory is free, it returns nil and an exception.
func (s *Sender) allocateBatch(q *batchQueue, r batch.NewRecord) (*producerBatch, event.Exception) {
	memory := max(s.settings.BatchSize, worstCaseSize(r))
	if memory > s.freeMemory {
		return nil, event.Exception{
			Name:   event.BufferExhaustedException,
			Err:    kerr.RequestTimedOut,
			Origin: event.NoMemory,
			Size:   memory,
			Limit:  s.settings.BufferMemory,
		}
	}
	s.freeMemory -= memory
	b := &producerBatch{queue: q, createdMs: s.cluster.NowMs(), memory: memory}
	q.unsent = append(q.unsent, b)
	s.incomplete = append(s.incomplete, b)
	return b, event.Exception{}
}

// checkSize returns an exception if there can never be room for a record.
//
// Differs from Kafka: with batch.size above buffer.memory, Java's send throws instead of calling
// back.
func (s *Sender) checkSize(r batch.NewRecord) (exception event.Exception) {
	size := worstCaseSize(r)
	switch {
	case size > s.settings.MaxRequestSize:
		exception = newException(kerr.MessageTooLarge, event.OverRequestSize)
		exception.Size = size
		exception.Limit = s.settings.MaxRequestSize
	case size > s.settings.BufferMemory:
		exception = newException(kerr.MessageTooLarge, event.OverBufferMemory)
		exception.Size = size
		exception.Limit = s.settings.BufferMemory
	case s.settings.BatchSize > s.settings.BufferMemory:
		exception = event.Exception{
			Name:   event.IllegalArgumentException,
			Err:    kerr.UnknownServerError,
			Origin: event.OverBufferMemory,
			Size:   s.settings.BatchSize,
			Limit:  s.settings.BufferMemory,
		}
	}
	return exception
}

// queueOf returns a partition's queue, which it creates on first use.
func (s *Sender) queueOf(p *meta.Partition) *batchQueue {
	for _, q := range s.queues {
		if q.partition == p {
			return q
		}
	}
	q := &batchQueue{partition: p}
	s.queues = append(s.queues, q)
	return q
}
