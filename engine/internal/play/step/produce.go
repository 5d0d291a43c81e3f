package step

import (
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// This file carries a Produce request to its leader, and the response back.

// requestTimeoutMs is how long a request lets the broker wait for replicas, and how long its
// producer waits for the response.
const requestTimeoutMs = 30_000

// lastProduceOfV1 is the version of a Produce request under transaction.version 1. The frame itself
// has the only version that package wire encodes.
const lastProduceOfV1 = 11

// produce is a request on its way.
type produce struct {
	*sim.Request
	cluster    *Cluster
	transactor *Transactor // nil unless one waits for the response
	timeout    *sim.Timer  // nil unless the client waits for the response
}

func (c *Cluster) newProduce(r *sim.Request) *produce {
	p := &produce{Request: r, cluster: c}
	r.OnResponse = p.respond
	r.OnWaitEnd = p.endWait
	return p
}

// produce sends batches for partitions of one topic that have the same leader, and lets that broker
// work on them as far as it can. from is the transactional producer that has made them, or nil.
func (c *Producer) produce(batches []sim.Outgoing, acks int16, from *Transactor,
	faults sim.Faults) (*sim.Request, error) {
	leader := c.cluster.Nodes()[batches[0].Partition.Leader]
	if faults.CrashAfter != event.NoStage && !leader.CanCrash() {
		return nil, errors.ErrUnsupported
	}
	body := wire.ProduceRequest{Acks: acks, TimeoutMs: requestTimeoutMs}
	if from != nil {
		body.TransactionalID = &from.TransactionalID
	}
	p := c.cluster.newProduce(c.NewRequest(leader, batches, body))
	p.Faults = faults
	c.cluster.lastFrame = &Frame{Bytes: p.Frame, HeaderVersion: headerVersion, From: c.Name,
		Request: p.Request, partition: batches[0].Partition, isTransactional: from != nil,
		batches: slices.Clip(batches)}
	if from != nil && from.Version == txn.V1 {
		p.Version = lastProduceOfV1
	}

	c.closeUnusedConnections()
	if faults.Delay {
		c.sendDelayed(p)
		return p.Request, nil
	}
	p.transactor = from
	return p.Request, c.sendNow(p)
}

// closeUnusedConnections closes the connections to brokers that have ended, or that lead nothing.
func (c *Producer) closeUnusedConnections() {
	maps.DeleteFunc(c.connections, func(to *sim.Node, stream *sim.Stream) bool {
		leads := func(p *meta.Partition) bool { return p.Leader == to.ID }
		return !stream.Alive() || !slices.ContainsFunc(c.cluster.Metadata().Partitions(), leads)
	})
}

// sendNow sends a request on the producer's connection to its broker.
func (c *Producer) sendNow(p *produce) error {
	stream := c.connections[p.Node]
	if stream == nil {
		stream = p.Node.NewStream()
		c.connections[p.Node] = stream
	}
	stream.Write(p.Request)

	fate := p.Node.ArrivalFate()
	if p.Faults.DropRequest {
		fate = event.Dropped
	}
	p.Sent = c.cluster.Request(c.Actor(), p.Node.Actor(), nil, fate, p.Body())
	if p.Acks != partition.AcksNone {
		p.timeout = c.cluster.startTimeout(p.Sent.ID)
	}
	if fate != event.Delivered {
		delete(c.connections, p.Node) // a client gives up a connection that loses bytes
	}
	return p.arrive(stream)
}

// startTimeout returns a running timer that reports a request as timed out. It refers to the
// request only by its id, so that the frame can be collected.
func (c *Cluster) startTimeout(messageID int) *sim.Timer {
	timer := c.NewTimer(sim.TimeoutsTurn, func() error {
		c.Emit(nil, event.TimedOut{MessageID: messageID})
		return nil
	})
	timer.Set(c.NowMs() + requestTimeoutMs)
	return timer
}

// sendDelayed leaves a request in the network, and the producer gives up on it at once. The request
// uses a connection of its own, since it has to outlive the producer's.
func (c *Producer) sendDelayed(p *produce) {
	p.Node.NewStream().Write(p.Request)
	p.Sent = c.cluster.Request(c.Actor(), p.Node.Actor(), nil, event.Delayed, p.Body())
	c.cluster.delay(func() (Delivery, error) {
		p.Sent = p.Sent.ArriveLate(p.Node.ArrivalFate())
		return Delivery{Request: p.Request}, p.arrive(p.Node.NewStream())
	})
	if p.Acks != partition.AcksNone {
		c.cluster.Emit(nil, event.TimedOut{MessageID: p.Sent.ID})
	}
	p.ReportHandled()
}

// arrive passes the request to the broker if it is delivered, and reports the outcome.
func (p *produce) arrive(stream *sim.Stream) error {
	if p.Sent.Fate == event.Delivered {
		if err := stream.Receive(p.Request); err != nil {
			return err
		}
		if p.State == event.Pending && p.transactor != nil {
			p.transactor.InFlight++
		}
	}
	p.ReportHandled()
	return nil
}

func (p *produce) endWait() {
	if p.transactor != nil {
		p.transactor.InFlight--
	}
}

// respond carries the broker's response to the client.
func (p *produce) respond(frame []byte) {
	switch {
	case frame == nil: // acks=0
	case p.Faults.Delay: // the client has given up
		p.Sent.Respond(event.Unreachable, p.Body())
	case p.Faults.DropAck:
		p.cluster.Emit(nil, trace.AckLost{CorrelationID: p.CorrelationID})
		p.Sent.Respond(event.Dropped, p.Body())
	default:
		p.Response = frame
		if p.timeout != nil {
			p.timeout.Stop()
		}
		p.Sent.Respond(event.Delivered, p.Body())
		if p.transactor != nil {
			p.cluster.answered = append(p.cluster.answered, p)
		}
	}
}

// SendBadFrame writes a length prefix and a different number of zero bytes to a new connection to
// the Leader, and closes it.
//
// Errors: sim.ErrDown; why the broker could not read a request from the bytes.
func (c *Producer) SendBadFrame(size int32, actual int) error {
	n := c.cluster.Leader().Node
	if !n.Up() {
		return sim.ErrDown
	}
	data := append(binary.BigEndian.AppendUint32(nil, uint32(size)), make([]byte, actual)...)
	p := c.cluster.newProduce(&sim.Request{From: c.Name, Node: n, Frame: data, FrameSize: len(data)})
	body := p.Body()
	body.ClaimedSize = size
	p.Sent = c.cluster.Request(c.Actor(), n.Actor(), nil, event.Delivered, body)
	return n.NewStream().Receive(p.Request)
}
