package step

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// Producer is a producer that sends exactly the batches that its caller asks for. It never retries
// by itself.
type Producer struct {
	*client.Producer
	Txn *Transactor // nil without a transactional id

	cluster       *Cluster
	connections   map[*sim.Node]*sim.Stream
	nextPartition map[*meta.Topic]int // for the next records without a key
}

// NewProducer starts a producer. An idempotent one asks for an id.
func (c *Cluster) NewProducer(name string, acks int16, idempotent bool) *Producer {
	p := c.startProducer(event.ProducerStarted{Name: name, Acks: acks, Idempotent: idempotent})
	if idempotent {
		p.ID = p.initProducerID()
		p.Epoch = 0
		p.ReportState()
	}
	return p
}

func (c *Cluster) startProducer(e event.ProducerStarted) *Producer {
	return &Producer{
		Producer:      c.clients.StartProducer(e),
		cluster:       c,
		connections:   map[*sim.Node]*sim.Stream{},
		nextPartition: map[*meta.Topic]int{},
	}
}

// initProducerID asks the first running broker for a producer id. While all are down, it returns
// the id that the producer would get later, and sends no message.
func (c *Producer) initProducerID() int64 {
	cluster := c.cluster
	for _, n := range cluster.Nodes() {
		if n.Up() {
			sent := cluster.Request(c.Actor(), n.Actor(), nil, event.Delivered, event.InitProducerID{})
			id, _ := n.Core().InitProducerID() // only ids that are kept in a file can fail
			sent.Respond(event.Delivered, event.InitProducerID{ID: id})
			return id
		}
	}
	id, _ := cluster.Metadata().ProducerIDs.Next(cluster.NowMs())
	return id
}

// Adopt makes any bytes a batch for partition 0 of sim.Topic, for a demo that encodes its own.
func (c *Producer) Adopt(data []byte) sim.Outgoing {
	return c.adopt(c.cluster.Leader().Partition, data, event.BatchCreated{})
}

// adopt registers a batch that the producer has not encoded itself, with its records.
func (c *Producer) adopt(p *meta.Partition, data []byte, created event.BatchCreated) sim.Outgoing {
	b, err := batch.ParseProduced(data)
	if err != nil {
		return c.Register(p, data, created)
	}
	var queued event.RecordsQueued
	for it := b.Records(); it.Next(); {
		r := c.newRecord(p, it.Record().Key, it.Record().Value)
		queued.Records = append(queued.Records, r)
		created.Records = append(created.Records, r.ID)
		created.TimesMs = append(created.TimesMs, b.TimestampOf(it.Record()))
	}
	c.cluster.Emit(nil, queued)
	return c.Register(p, data, created)
}

// SendBatch sends one batch outside any transaction. If its request is still Pending, a later
// Cluster.Settle updates the result.
func (c *Producer) SendBatch(b sim.Outgoing, acks int16, faults sim.Faults) (*sim.Batch, error) {
	r, err := c.produce([]sim.Outgoing{b}, acks, nil, faults)
	if r == nil {
		return nil, err
	}
	return r.Batches[0], err
}

func (c *Producer) newRecord(p *meta.Partition, key, value []byte) event.Record {
	id := c.cluster.clients.NextRecordID()
	return event.Record{ID: id, Partition: p.Name(), Key: key, Value: value}
}
