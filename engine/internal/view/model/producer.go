package model

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// Producer is the latest run of a producer, and what it believes.
type Producer struct {
	event.ProducerState
	Acks            int16
	TransactionalID string

	// In Kafka mode.
	Settings meta.ProducerSettings
	Before   meta.ProducerSettings // of the run before, or zero
	Buffer   Buffer
	Killed   bool
	Loads    map[*Topic]int64

	SendsDeadLetters bool // it belongs to a consumer, and is never the script's current producer
	owner            *Run // that consumer
}

// Idempotent reports whether the producer has an id.
func (p *Producer) Idempotent() bool { return p.ID != batch.NoProducerID }

// NextSequence returns that of the producer's next batch for a partition, or -1 without an id.
func (p *Producer) NextSequence(at *Partition) int32 {
	if !p.Idempotent() {
		return batch.NoProducer.BaseSequence
	}
	for _, s := range p.Sequences {
		if s.Partition == at.Name {
			return s.Next
		}
	}
	return 0
}

// Producer returns the one of that name or, for "", the one that has started last. It may be nil.
func (m *Model) Producer(name string) *Producer { return m.producers[name] }

func (m *Model) startProducer(e event.ProducerStarted) {
	p := m.producers[e.Name]
	if p == nil {
		p = &Producer{Buffer: Buffer{Batched: map[BatchState]int{}}, Loads: map[*Topic]int64{}}
		m.Producers = append(m.Producers, p)
	}
	m.producers[e.Name] = p
	*p = Producer{Acks: e.Acks, TransactionalID: e.TransactionalID,
		Name: e.Name, ID: batch.NoProducerID, Epoch: batch.NoProducer.Epoch,
		Settings: e.Settings, Before: p.Settings, Buffer: p.Buffer, Loads: p.Loads}
	p.owner = m.Run(e.Owner)
	p.SendsDeadLetters = p.owner != nil
	if !p.SendsDeadLetters {
		m.producers[""] = p
	}
	if e.TransactionalID != "" {
		p.Phase, m.HasTransactions = event.Initializing, true
	}
}

// Record is what an application has sent, or a transaction's marker.
type Record struct {
	ID         int // 0 for a marker
	Key, Value []byte
	Batch      *Batch // nil until it is in one
	Index      int32  // in that batch

	// In Kafka mode.
	From        *Producer
	Topic       *Topic
	Partition   *Partition // nil until the producer has chosen it
	Outgoing    *Outgoing  // likewise
	SentMs      int64
	CompletedMs int64
	Callback    *event.Completed // nil while it waits
	Abandoned   bool             // its producer was killed, so it never gets a callback

	deadLetterBy *Run // if it is the copy of a record that this consumer has failed to process
	hasSMS       bool
	cleaned      Standing // Compacted or Deleted, once a broker has done that to a copy
}

// Batch is what a producer or the coordinator sends to one partition, however often.
type Batch struct {
	event.BatchCreated
	Partition *Partition
	Records   []*Record
	Marker    string // "commit" or "abort", if it is one

	Attempts     int    // how often its producer has sent it
	Appends      int    // how often a leader has written it
	Acknowledged bool   // by a response without an error or, in Kafka mode, by its callbacks
	Verdict      string // on its last attempt, once that has arrived: see event.Progress

	copies  [meta.MaxScenarioBrokers]batchCopies
	cleaned int // of its appends
}

// batchCopies is those of one batch in one broker's files.
type batchCopies struct {
	oldest, newest *Stored
	uncleaned      int     // the intact ones whose original no broker has cleaned
	end            CopyEnd // of the copy that has ended last
}

// LastSequence returns that of the batch's last record, or -1 without a producer id.
func (b *Batch) LastSequence() int32 {
	if b.Producer.ID == batch.NoProducerID {
		return batch.NoProducer.BaseSequence
	}
	return batch.IncrementSequence(b.Producer.BaseSequence, int32(len(b.Records)-1))
}

// Records returns all that applications have sent, in order.
func (m *Model) Records() []*Record { return m.records }

// Record returns the record with an id.
func (m *Model) Record(id int) *Record { return m.records[id-1] }

// Batches returns all that producers have made, in order.
func (m *Model) Batches() []*Batch { return m.batches }

// Batch returns the batch with an id.
func (m *Model) Batch(id int) *Batch { return m.batches[id-1] }

func (m *Model) addRecords(queued []event.Record) {
	all := make([]Record, len(queued))
	m.records = slices.Grow(m.records, len(queued))
	for i, r := range queued {
		all[i] = Record{ID: r.ID, Key: r.Key, Value: r.Value}
		m.records = append(m.records, &all[i])
	}
}

func (m *Model) addBatch(p *Partition, e event.BatchCreated) {
	b := &Batch{BatchCreated: e, Partition: p, Records: make([]*Record, len(e.Records))}
	for i, id := range e.Records {
		r := m.records[id-1]
		b.Records[i], r.Batch, r.Index = r, b, int32(i)
	}
	m.batches = append(m.batches, b)
	if m.Settings.KafkaMode {
		m.Outgoing(e).sendTo(m.Broker(e.To))
	}
}

func (m *Model) produce(msg event.Message, body event.Produce) {
	for _, part := range body.Batches {
		b := m.Batch(part.ID)
		if msg.Request == 0 && msg.Held == 0 {
			b.Attempts++
		}
		switch {
		case msg.Fate != event.Delivered:
		case msg.Request == 0:
			m.Log(msg.To.Name, b.Partition.Name).Incoming = b
		case part.Err == kerr.None && !m.Settings.KafkaMode: // there, the batch may have expired
			b.Acknowledged = true
		}
	}
}

// link makes b the newest copy of its batch in its log.
func (b *Stored) link() {
	copies := &b.Batch.copies[b.Log.ID]
	if b.older = copies.newest; b.older == nil {
		copies.oldest = b
	} else {
		b.older.newer = b
	}
	copies.newest = b
}

func (b *Stored) unlink() {
	copies := &b.Batch.copies[b.Log.ID]
	if b.older == nil {
		copies.oldest = b.newer
	} else {
		b.older.newer = b.newer
	}
	if b.newer == nil {
		copies.newest = b.older
	} else {
		b.newer.older = b.older
	}
}

// recordsIn returns those of the batch's records that a log has, in order.
func (b *Batch) recordsIn(l *Log) (found []*Record) {
	for s := b.copies[l.ID].newest; s != nil; s = s.older {
		if s.Standing.IsIntact() && len(s.Records) == len(b.Records) {
			return b.Records
		} else if s.Standing.IsIntact() {
			found = append(found, s.Records...)
		}
	}
	slices.SortFunc(found, func(x, y *Record) int { return int(x.Index - y.Index) })
	return found
}
