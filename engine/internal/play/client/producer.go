package client

import (
	"encoding/binary"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/wire"
)

// Producer is one run of a producer's process. It numbers and encodes batches, and puts them into
// requests.
type Producer struct {
	Name              string
	Acks              int16       // unless a send has its own
	TransactionalID   string      // "" unless it is transactional
	Phase             event.Phase // of its transaction, if it is transactional
	NextCorrelationID int32

	// These identify the next batch. ID is batch.NoProducerID unless the producer is idempotent.
	ID        int64
	Epoch     int16
	Sequences map[*meta.Partition]int32 // 0 for a partition that has had no batch

	// Replaced is set while the producer finishes its sends, after a later run has taken its name.
	Replaced bool

	pool    *Pool
	cluster *sim.Cluster
}

// StartProducer reports a producer's start, and returns it without a producer id.
func (p *Pool) StartProducer(e event.ProducerStarted) *Producer {
	p.cluster.Emit(nil, e)
	return &Producer{
		Name:              e.Name,
		Acks:              e.Acks,
		TransactionalID:   e.TransactionalID,
		NextCorrelationID: 1,
		ID:                batch.NoProducerID,
		Epoch:             batch.NoProducer.Epoch,
		Sequences:         map[*meta.Partition]int32{},
		pool:              p,
		cluster:           p.cluster,
	}
}

// Actor returns the producer as one end of a message.
func (c *Producer) Actor() event.Actor {
	return event.Actor{Role: event.ProducerRole, Name: c.Name}
}

// Idempotent reports whether the producer has an id.
func (c *Producer) Idempotent() bool { return c.ID != batch.NoProducerID }

// ReportState emits the producer's id, epoch, sequences and phase, unless it has been replaced.
func (c *Producer) ReportState() {
	if c.Replaced {
		return
	}
	e := event.ProducerState{Name: c.Name, ID: c.ID, Epoch: c.Epoch, Phase: c.Phase}
	for _, p := range c.cluster.Metadata().Partitions() {
		if next := c.Sequences[p]; next != 0 {
			e.Sequences = append(e.Sequences, event.Sequence{Partition: p.Name(), Next: next})
		}
	}
	c.cluster.Emit(nil, e)
}

// NextBatch encodes records. It uses up their sequences, whatever becomes of the batch.
//
// Errors: those of batch.Append.
func (c *Producer) NextBatch(p *meta.Partition, records []batch.NewRecord) (batch.Batch, error) {
	if !c.Idempotent() {
		return batch.Append(nil, batch.NoProducer, records)
	}
	by := batch.Producer{ID: c.ID, Epoch: c.Epoch, BaseSequence: c.Sequences[p]}
	b, err := batch.Append(nil, by, records)
	if err != nil {
		return nil, err
	}
	if c.TransactionalID != "" {
		kafkafmt.SetTransactional(b)
	}
	c.Sequences[p] = batch.IncrementSequence(by.BaseSequence, int32(len(records)))
	c.ReportState()
	return b, nil
}

// ProducerOf returns the producer id, the epoch and the first sequence of a batch.
func ProducerOf(b batch.Batch) batch.Producer {
	if !b.HasProducerID() { // an edited batch may have any negative id, and any epoch with it
		return batch.NoProducer
	}
	return batch.Producer{ID: b.ProducerID(), Epoch: b.ProducerEpoch(), BaseSequence: b.BaseSequence()}
}

// Register assigns an id to a batch. It adds what the batch's header says to the event, and emits
// that.
func (c *Producer) Register(p *meta.Partition, b batch.Batch, e event.BatchCreated) sim.Outgoing {
	c.pool.batches++
	e.ID = c.pool.batches
	e.Size = int64(len(b))
	if e.Records != nil { // a demo may send bytes that are no valid batch
		e.Producer = ProducerOf(b)
		e.Transactional = b.IsTransactional()
	}
	c.cluster.Emit(p, e)
	return sim.Outgoing{ID: e.ID, Partition: p, Records: b}
}

// NewRequest encodes a Produce request for a broker. body has the request's acks, timeout and
// transactional id; NewRequest adds the batches.
func (c *Producer) NewRequest(to *sim.Node, batches []sim.Outgoing,
	body wire.ProduceRequest) *sim.Request {
	r := &sim.Request{From: c.Name, Node: to, CorrelationID: c.NextCorrelationID, Acks: body.Acks}
	c.NextCorrelationID++
	for i, b := range batches {
		startsTopic := i == 0 || b.Partition.Topic != batches[i-1].Partition.Topic
		if startsTopic {
			body.Topics = append(body.Topics, wire.ProduceTopic{ID: b.Partition.Topic.ID})
		}
		topic := &body.Topics[len(body.Topics)-1]
		topic.Partitions = append(topic.Partitions,
			wire.ProducePartition{Index: b.Partition.Index, Records: b.Records})
		r.Batches = append(r.Batches, &sim.Batch{Request: r, Outgoing: b, Entry: i,
			Result: wire.PartitionResponse{BaseOffset: -1}})
	}
	r.Frame = encodeFrame(r.CorrelationID, &body)
	r.FrameSize = len(r.Frame)
	return r
}

// encodeFrame returns a request's length, header and body.
func encodeFrame(correlationID int32, body *wire.ProduceRequest) []byte {
	const headerVersion = 2
	header := wire.RequestHeader{
		APIKey:        wire.APIProduce,
		APIVersion:    wire.ProduceVersion,
		CorrelationID: correlationID,
		ClientID:      new(sim.ClientID),
	}
	frame := make([]byte, wire.LenPrefix)
	frame = wire.AppendRequestHeader(frame, header, headerVersion)
	frame = wire.AppendProduceRequest(frame, body)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-wire.LenPrefix))
	return frame
}
