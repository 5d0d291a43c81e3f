package kafka

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

// This file has a producer's requests to a broker.

// initProducerIDCall is an idempotent producer's request for its id and, once it is answered, its
// response.
//
// Differs from Kafka: a broker needs no block of ids from the controller.
type initProducerIDCall struct {
	call
	id  int64
	err kerr.Code
}

func newInitProducerIDCall() *initProducerIDCall {
	c := &initProducerIDCall{id: batch.NoProducerID}
	c.call = call{api: "InitProducerId", body: event.InitProducerID{}, handler: c.handle}
	return c
}

func (c *initProducerIDCall) handle(at *Broker) (err error) {
	c.err = c.injectedError("")
	if c.err == kerr.None {
		c.id, err = at.Core().InitProducerID()
	}
	c.reply(event.InitProducerID{ID: c.id})
	return err
}

// produceCall is a Produce request. Once it is answered, the results are in produce.Batches.
type produceCall struct {
	call
	hints []leaderAndEpoch // one for each batch: see Broker.leaderHint
}

// newProduceCall returns a request for a broker. If the faults drop it or its response, the
// connection closes, as it does under a fault rule.
func newProduceCall(from *client.Producer, to *Broker, batches []sim.Outgoing, acks int16,
	timeoutMs int64, faults sim.Faults) *produceCall {
	body := wire.ProduceRequest{Acks: acks, TimeoutMs: int32(timeoutMs)}
	r := from.NewRequest(to.Node, batches, body)
	r.Faults = faults
	c := &produceCall{hints: make([]leaderAndEpoch, len(batches))}
	c.call = call{
		api:      "Produce",
		isOneWay: acks == partition.AcksNone,
		body:     r.Body(),
		handler:  c.handle,
		produce:  r,
	}
	for _, b := range batches {
		c.topics = append(c.topics, b.Partition.Topic.Name)
	}
	if faults.DropRequest {
		c.faults = fault.Hits{{Action: fault.DropRequest}}
	} else if faults.DropAck {
		c.faults = fault.Hits{{Action: fault.DropResponse}}
	}
	return c
}

func (c *produceCall) handle(at *Broker) error {
	r := c.produce
	for _, b := range r.Batches {
		b.Refusal = fault.Injected(c.injectedError(b.Partition.Topic.Name))
	}
	r.OnResponse = func([]byte) { c.sendResponse(at) }
	r.OnWaitEnd = func() { at.cluster.After(0, at.cluster.ReportEndedProduces) }
	if err := c.conn.stream.Receive(r); err != nil {
		return err
	}
	r.ReportHandled()
	return nil
}

// sendResponse answers the request. With acks=0, an error closes the connection instead.
func (c *produceCall) sendResponse(from *Broker) {
	for i, b := range c.produce.Batches {
		c.hints[i] = from.leaderHint(b.Partition, b.Result.Code)
		if c.isOneWay && b.Result.Code != kerr.None {
			c.closesConnection = true
		}
	}
	c.reply(c.produce.Body())
}
