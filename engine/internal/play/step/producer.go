package step

import (
	"slices"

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

// Adopt makes any bytes a batch for partition 0 of sim.Topic, for a demo that encodes its own. The
// batch becomes one of Sends, which Transmit repeats with these acks.
func (c *Producer) Adopt(data []byte, acks int16) sim.Outgoing {
	p := c.cluster.Leader().Partition
	s := &Send{Number: len(c.cluster.sends) + 1, From: c.Name, Acks: acks}
	b, records := c.adopt(p, data, event.BatchCreated{Send: s.Number})
	s.Batches, s.Placed = []sim.Outgoing{b}, slices.Repeat([]*meta.Partition{p}, records)
	c.cluster.sends = append(c.cluster.sends, s)
	return b
}

// ContinueAs gives the producer the id of the batches that it has adopted, and the sequence that
// the Leader expects next. No other producer gets that id.
func (c *Producer) ContinueAs(id int64) {
	leader := c.cluster.Leader()
	c.ID, c.Epoch = id, 0
	if w, ok := leader.Log().Window(id); ok {
		c.Sequences[leader.Partition] = w.Expected()
	}
	c.cluster.Metadata().ProducerIDs.Exclude(id)
	c.ReportState()
}

// adopt registers a batch that the producer has not encoded itself, and counts its records.
func (c *Producer) adopt(p *meta.Partition, data []byte,
	created event.BatchCreated) (_ sim.Outgoing, records int) {
	b, err := batch.ParseProduced(data)
	if err != nil {
		return c.Register(p, data, created), 0
	}
	var queued event.RecordsQueued
	for it := b.Records(); it.Next(); {
		r := c.newRecord(p, it.Record().Key, it.Record().Value)
		queued.Records = append(queued.Records, r)
		created.Records = append(created.Records, r.ID)
		created.TimesMs = append(created.TimesMs, b.TimestampOf(it.Record()))
	}
	c.cluster.Emit(nil, queued)
	return c.Register(p, data, created), len(created.Records)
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
