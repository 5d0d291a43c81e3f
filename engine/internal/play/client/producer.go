package client

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// Producer is one run of a producer's process: it numbers batches and sends them to the leaders.
type Producer struct {
	*sim.Link
	Acks int16       // unless a send has its own
	Txn  *Transactor // nil without a transactional id

	// These identify the next batch. ID is batch.NoProducerID unless the producer is idempotent.
	ID        int64
	Epoch     int16
	sequences map[*meta.Partition]int32 // 0 for a partition that has none

	pool    *Pool
	cluster *sim.Cluster
	turn    map[*meta.Topic]int // the partition for the next records without a key

	replaced bool // a later Sender has its name
}

// NewProducer starts a producer. An idempotent one asks for an id.
func (p *Pool) NewProducer(name string, acks int16, idempotent bool) *Producer {
	c := p.startProducer(event.ProducerStarted{Name: name, Acks: acks, Idempotent: idempotent})
	if idempotent {
		c.ID, c.Epoch = c.InitProducerID(), 0
		c.publish()
	}
	return c
}

func (p *Pool) startProducer(e event.ProducerStarted) *Producer {
	p.cluster.Emit(nil, e)
	return &Producer{Link: p.cluster.NewLink(e.Name), Acks: e.Acks, ID: batch.NoProducerID,
		Epoch: batch.NoProducer.Epoch, sequences: map[*meta.Partition]int32{}, pool: p,
		cluster: p.cluster, turn: map[*meta.Topic]int{}}
}

// Idempotent reports whether the producer has an id.
func (c *Producer) Idempotent() bool { return c.ID != batch.NoProducerID }

// publish reports what the producer believes.
func (c *Producer) publish() {
	if c.replaced {
		return
	}
	e := event.ProducerState{Name: c.Name, ID: c.ID, Epoch: c.Epoch}
	for _, p := range c.cluster.Metadata().Partitions() {
		if next := c.sequences[p]; next != 0 {
			e.Sequences = append(e.Sequences, event.Sequence{Partition: p.Name(), Next: next})
		}
	}
	if c.Txn != nil {
		e.Phase = c.Txn.Phase
	}
	c.cluster.Emit(nil, e)
}

// NextBatch encodes records, and uses up their sequences whatever becomes of the batch.
//
// Errors: those of batch.Append.
func (c *Producer) NextBatch(p *meta.Partition, records []batch.NewRecord) (batch.Batch, error) {
	if !c.Idempotent() {
		return batch.Append(nil, batch.NoProducer, records)
	}
	by := batch.Producer{ID: c.ID, Epoch: c.Epoch, BaseSequence: c.sequences[p]}
	b, err := batch.Append(nil, by, records)
	if err != nil {
		return nil, err
	}
	if c.Txn != nil {
		kafkafmt.SetTransactional(b)
		c.Txn.unacked[p] = append(c.Txn.unacked[p], by)
	}
	c.sequences[p] = batch.IncrementSequence(by.BaseSequence, int32(len(records)))
	c.publish()
	return b, nil
}

func producerOf(b batch.Batch) batch.Producer {
	return batch.Producer{ID: b.ProducerID(), Epoch: b.ProducerEpoch(), BaseSequence: b.BaseSequence()}
}

// register gives a batch its id, and completes and reports its event.
func (c *Producer) register(p *meta.Partition, b batch.Batch, e event.BatchCreated) sim.Outgoing {
	c.pool.batches++
	if e.ID, e.Size = c.pool.batches, int64(len(b)); e.Records != nil {
		e.Producer, e.Transactional = producerOf(b), b.IsTransactional()
	}
	c.cluster.Emit(p, e)
	out := sim.Outgoing{ID: e.ID, Partition: p, Records: b}
	if c.Txn != nil {
		out.Txn = &c.Txn.Transactional
	}
	return out
}

// Adopt makes any bytes a batch for partition 0 of sim.Topic, for a demo that encodes its own.
func (c *Producer) Adopt(data []byte) sim.Outgoing {
	p := c.cluster.Leader().Partition
	var queued event.RecordsQueued
	var created event.BatchCreated
	if b, err := batch.ParseProduced(data); err == nil {
		for it := b.Records(); it.Next(); {
			r := c.pool.newRecord(p, it.Record().Key, it.Record().Value)
			queued.Records, created.Records = append(queued.Records, r), append(created.Records, r.ID)
			created.TimesMs = append(created.TimesMs, b.TimestampOf(it.Record()))
		}
		c.cluster.Emit(nil, queued)
	}
	return c.register(p, data, created)
}

// SendBatch sends one batch: see sim.Link.Produce.
func (c *Producer) SendBatch(b sim.Outgoing, acks int16, faults sim.Faults) (*sim.Batch, error) {
	r, err := c.Produce([]sim.Outgoing{b}, acks, faults)
	if r == nil {
		return nil, err
	}
	return r.Batches[0], err
}
