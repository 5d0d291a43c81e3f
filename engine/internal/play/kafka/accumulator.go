package kafka

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// sentRecord is a record that has been handed over, and is not in a batch yet.
type sentRecord struct {
	batch.NewRecord
	id     int
	sentMs int64
	topic  *meta.Topic
	only   *meta.Partition // nil if the producer chooses
	faults *sim.Faults     // shared by the records of one send; nil for a load's
}

// Send hands over records for a topic or, if only is given, for that partition. The faults act on
// the first request that has any of them.
//
// Differs from Kafka: a send that blocks does not hold up the application. Later records wait
// behind it as if each had its own thread, so their max.block.ms run at the same time.
func (s *Sender) Send(records []batch.NewRecord, t *meta.Topic, only *meta.Partition,
	faults sim.Faults) {
	s.handOver(records, sentRecord{topic: t, only: only, faults: &faults}, false)
}

// handOver takes records that have all else in common with r.
func (s *Sender) handOver(records []batch.NewRecord, r sentRecord, fromLoad bool) {
	e := event.RecordsQueued{From: s.producer.Name, Topic: r.topic.Name, Partitioned: r.only == nil,
		Load: fromLoad}
	for _, record := range records {
		r.NewRecord, r.id, r.sentMs = record, s.cluster.clients.NextRecordID(), s.cluster.NowMs()
		r.Timestamp = r.sentMs
		s.blocked = append(s.blocked, r)
		e.Records = append(e.Records, event.Record{ID: r.id, Key: r.Key, Value: r.Value})
	}
	s.cluster.Emit(nil, e)
	s.admit()
	s.network.poke()
}

// admit moves records into batches, or fails them, until one has to wait. It reports whether any
// has stopped waiting.
func (s *Sender) admit() (moved bool) {
	for ; len(s.blocked) > 0; s.blocked, moved = s.blocked[1:], true {
		r := &s.blocked[0]
		p, x := s.accumulate(r)
		if x.Origin == event.NoMemory && !s.exhausted {
			s.exhausted = true
			s.cluster.Emit(p, event.SendBlocked{From: s.producer.Name, Record: r.id})
		}
		if x.Origin == event.NoMemory || x.Origin == event.NoMetadata {
			if x.Ms = s.settings.MaxBlockMs; !s.reached(r.sentMs + x.Ms) {
				return moved
			}
		}
		if x.Name != "" {
			s.cluster.Emit(p, event.Completed{From: s.producer.Name, Records: []int{r.id},
				BaseOffset: -1, Exception: x})
		}
	}
	s.exhausted = false
	return moved
}

// accumulate adds a record to a batch, or returns why it cannot. The partition is nil if none could
// be chosen.
func (s *Sender) accumulate(r *sentRecord) (*meta.Partition, event.Exception) {
	known := s.network.partitions(r.topic.Name)
	if len(known) == 0 || r.only != nil && int(r.only.Index) >= len(known) {
		s.network.refresh()
		code := s.network.topicError(r.topic.Name)
		if code == kerr.TopicAuthorizationFailed || code == kerr.InvalidTopicException {
			return r.only, newException(code, event.BrokerError)
		}
		return r.only, newException(kerr.RequestTimedOut, event.NoMetadata)
	}
	p, hash, sticky := s.partition(r, known)
	if x := s.checkSize(r.NewRecord); x.Name != "" {
		return p, x
	}
	q := s.queueOf(p)
	b := q.open()
	if b != nil && b.sizeWith(r.NewRecord) > b.memory {
		b.full = true
		s.cluster.Emit(p, event.BatchFilled{First: b.ids[0]})
		return s.accumulate(r) // the sticky partition may change now
	}
	if b == nil {
		memory := max(s.settings.BatchSize, worstCaseSize(r.NewRecord))
		if memory > s.freeMemory {
			return p, event.Exception{Name: event.BufferExhaustedException, Err: kerr.RequestTimedOut,
				Origin: event.NoMemory, Size: memory, Limit: s.settings.BufferMemory}
		}
		s.freeMemory -= memory
		b = &producerBatch{queue: q, createdMs: s.cluster.NowMs(), memory: memory}
		q.fresh, s.incomplete = append(q.fresh, b), append(s.incomplete, b)
	}
	if grown := b.add(r); sticky != nil {
		sticky.bytes += grown
	}
	s.cluster.Emit(p, event.RecordBuffered{From: s.producer.Name, Record: r.id, Hash: hash,
		First: b.ids[0], Size: b.size, Limit: b.memory, Acks: s.settings.Acks})
	return p, event.Exception{}
}

// checkSize refuses a record for which there can never be room.
//
// Differs from Kafka: with batch.size above buffer.memory, send throws instead of calling back.
func (s *Sender) checkSize(r batch.NewRecord) (x event.Exception) {
	switch size := worstCaseSize(r); {
	case size > s.settings.MaxRequestSize:
		x = newException(kerr.MessageTooLarge, event.OverRequestSize)
		x.Size, x.Limit = size, s.settings.MaxRequestSize
	case size > s.settings.BufferMemory:
		x = newException(kerr.MessageTooLarge, event.OverBufferMemory)
		x.Size, x.Limit = size, s.settings.BufferMemory
	case s.settings.BatchSize > s.settings.BufferMemory:
		x = event.Exception{Name: event.IllegalArgumentException, Err: kerr.UnknownServerError,
			Origin: event.OverBufferMemory, Size: s.settings.BatchSize, Limit: s.settings.BufferMemory}
	}
	return x
}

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

// stickyPartition is where a topic's records without a key go, and how much has gone there.
type stickyPartition struct {
	index int
	bytes int64
}

// partition places a record. It also returns the hash or the sticky partition, if one has decided.
func (s *Sender) partition(r *sentRecord, known []*meta.Partition) (
	_ *meta.Partition, hash int, sticky *stickyPartition) {
	if r.only != nil {
		return r.only, 0, nil
	} else if r.Key != nil {
		index, hash := client.PartitionForKey(r.Key, len(known))
		return known[index], hash, nil
	}
	size := s.settings.BatchSize
	switch sticky = s.sticky[r.topic]; {
	case sticky == nil:
		sticky = &stickyPartition{index: s.nextAvailable(known, 0)}
		s.sticky[r.topic] = sticky
	case sticky.bytes >= 2*size, sticky.bytes >= size && s.queueOf(known[sticky.index]).open() == nil:
		*sticky = stickyPartition{index: s.nextAvailable(known, sticky.index+1)}
	}
	return known[sticky.index], 0, sticky
}

// nextAvailable returns the first partition from an index on that has a leader, if any has.
//
// Differs from Kafka: Java chooses at random, and favours short queues.
func (s *Sender) nextAvailable(known []*meta.Partition, from int) int {
	for i := range known {
		if i = (from + i) % len(known); s.network.leader(known[i]).Broker != nil {
			return i
		}
	}
	return from % len(known)
}
