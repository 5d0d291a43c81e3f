package sim

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// ClientID is the client id in every request.
const ClientID = "kaen-producer"

// requestTimeoutMs is how long a request lets the broker wait for replicas, and how long its
// producer waits for the response.
const requestTimeoutMs = 30_000

// lastProduceOfV1 is the version of a Produce request under transaction.version 1. The broker is
// told so, although the frame has the only version that package wire encodes.
const lastProduceOfV1 = 11

// Link is a producer's end of the network.
type Link struct {
	Name              string // of the producer
	NextCorrelationID int32

	cluster     *Cluster
	connections map[*Node]*connection
}

// NewLink returns a link without connections.
func (c *Cluster) NewLink(name string) *Link {
	return &Link{Name: name, NextCorrelationID: 1, cluster: c, connections: map[*Node]*connection{}}
}

// Actor returns the producer as one end of a message.
func (c *Link) Actor() event.Actor { return event.Actor{Role: event.ProducerRole, Name: c.Name} }

// connection is one connection to one run of a broker.
type connection struct {
	broker   *broker.Broker
	toBroker bytes.Buffer
	requests *request.Reader
	sent     int64
}

func (n *Node) connect() *connection {
	c := &connection{broker: n.broker}
	c.requests = request.NewReader(&c.toBroker, process{n, n.broker, nil})
	return c
}

// InitProducerID asks the first running broker for a producer id. While all are down, it returns
// the id that the producer would get later, and no message is sent.
func (c *Link) InitProducerID() (id int64) {
	cluster := c.cluster
	i := slices.IndexFunc(cluster.nodes, (*Node).Up)
	if i < 0 {
		id, _ = cluster.metadata.ProducerIDs.Next(cluster.nowMs)
		return id
	}
	n := cluster.nodes[i]
	sent := cluster.Request(c.Actor(), n.actor(), nil, event.Delivered, event.InitProducerID{})
	id, _ = n.broker.InitProducerID() // only ids in a file can fail
	sent.Respond(event.Delivered, event.InitProducerID{ID: id})
	return id
}

// Outgoing is a batch that a producer is to send.
type Outgoing struct {
	ID        int // of its event.BatchCreated
	Partition *meta.Partition
	Records   batch.Batch
	Txn       *Transactional // nil outside a transaction; the same for all batches of a request
}

// Transactional is what the requests of one transactional producer share.
type Transactional struct {
	TransactionalID string
	Version         txn.Version
	InFlight        int          // the requests that a leader keeps waiting
	Answered        func(*Batch) // is called at the next Settle after a response
}

// Produce sends batches for partitions of one topic that have the same leader, and lets that broker
// work on them as far as it can. If the request is still Pending, Cluster.Settle updates it later.
//
// Errors: only failures of the simulation. A broker's error is in Batch.Result.
func (c *Link) Produce(batches []Outgoing, acks int16, faults Faults) (*Request, error) {
	cluster, n := c.cluster, c.cluster.nodes[batches[0].Partition.Leader]
	if faults.CrashAfter != event.NoStage && n.disk == nil {
		return nil, errors.ErrUnsupported
	}
	r, conn := c.newRequest(n, batches, acks, requestTimeoutMs, faults), c.connectionTo(n)
	if faults.Delay {
		conn = n.connect() // of its own, as it has to outlive the client's
	}
	if r.write(conn); faults.Delay {
		c.delay(r)
		return r, r.arrive(conn)
	}
	r.sent = cluster.Request(c.Actor(), n.actor(), nil, fateAt(n, faults.DropRequest), r.Body())
	if acks != partition.AcksNone {
		timedOut := event.TimedOut{MessageID: r.sent.ID} // the timer must not keep the frame alive
		r.timeout = cluster.NewTimer(TimeoutsTurn, func() error {
			cluster.Emit(nil, timedOut)
			return nil
		})
		r.timeout.Set(cluster.nowMs + requestTimeoutMs)
	}
	if c.connections[n] = conn; r.sent.Fate != event.Delivered {
		delete(c.connections, n) // a client gives up a connection that loses bytes
	}
	return r, r.arrive(conn)
}

// write is the client putting the frame on a connection.
func (r *Request) write(conn *connection) {
	c, size := r.Node.cluster, int64(r.FrameSize)
	c.Emit(nil, trace.FrameSent{CorrelationID: r.CorrelationID, Pos: conn.sent, Size: size})
	c.work += size
	conn.sent += size
}

// delay leaves a request in the network. Its producer gives up at once.
func (c *Link) delay(r *Request) {
	cluster, n := c.cluster, r.Node
	r.sent = cluster.Request(c.Actor(), n.actor(), nil, event.Delayed, r.Body())
	cluster.delayed = append(cluster.delayed,
		delayed{r.sent.Message, n, func(late Sent) (Delivery, error) {
			r.sent = late
			return Delivery{Request: r}, r.arrive(n.connect())
		}})
	if r.Acks != partition.AcksNone {
		cluster.Emit(nil, event.TimedOut{MessageID: r.sent.ID})
	}
}

// arrive has the broker handle the request if it is delivered, and reports the outcome.
func (r *Request) arrive(conn *connection) error {
	if r.sent.Fate == event.Delivered {
		if err := r.Node.receive(conn, r); err != nil {
			return err
		}
	}
	r.reportHandled()
	return nil
}

func (r *Request) reportHandled() {
	r.Node.cluster.emit(r.Node, nil, event.ProduceHandled{Produce: r.Body(), Fate: r.sent.Fate})
}

// connectionTo returns the open connection to a node, or a new one. It closes those to brokers that
// lead nothing any more.
func (c *Link) connectionTo(n *Node) *connection {
	maps.DeleteFunc(c.connections, func(to *Node, conn *connection) bool {
		return conn.broker != to.broker || !slices.ContainsFunc(c.cluster.metadata.Partitions(),
			func(p *meta.Partition) bool { return p.Leader == to.ID })
	})
	if conn := c.connections[n]; conn != nil {
		return conn
	}
	return n.connect()
}

func (c *Link) newRequest(n *Node, batches []Outgoing, acks int16, timeoutMs int64,
	f Faults) *Request {
	r := &Request{From: c.Name, Node: n, CorrelationID: c.NextCorrelationID, Acks: acks, faults: f}
	c.NextCorrelationID++
	body, clientID := &wire.ProduceRequest{Acks: acks, TimeoutMs: int32(timeoutMs)}, ClientID
	for i, b := range batches {
		if i == 0 || b.Partition.Topic != batches[i-1].Partition.Topic {
			body.Topics = append(body.Topics, wire.ProduceTopic{ID: b.Partition.Topic.ID})
		}
		topic := &body.Topics[len(body.Topics)-1]
		r.Batches = append(r.Batches,
			&Batch{Request: r, Outgoing: b, Result: wire.PartitionResponse{BaseOffset: -1}})
		topic.Partitions = append(topic.Partitions,
			wire.ProducePartition{Index: b.Partition.Index, Records: b.Records})
	}
	header := wire.AppendRequestHeader(make([]byte, wire.LenPrefix), wire.RequestHeader{
		APIKey: wire.APIProduce, APIVersion: wire.ProduceVersion,
		CorrelationID: r.CorrelationID, ClientID: &clientID}, 2)
	if t := batches[0].Txn; t != nil {
		body.TransactionalID = &t.TransactionalID
	}
	r.Frame = wire.AppendProduceRequest(header, body)
	r.FrameSize = len(r.Frame)
	binary.BigEndian.PutUint32(r.Frame, uint32(r.FrameSize-wire.LenPrefix))
	return r
}

// SendBytes writes raw bytes to a new connection and closes it. It returns why the broker could
// not read a request from them, or nil.
func (c *Cluster) SendBytes(data []byte) error {
	n := c.Leader().Node
	if !n.Up() {
		return ErrDown
	}
	conn := n.connect()
	r := &Request{Node: n, Frame: data, FrameSize: len(data)}
	from := event.Actor{Role: event.ProducerRole}
	r.sent = c.Request(from, n.actor(), nil, event.Delivered, r.Body())
	return n.receive(conn, r)
}

// receive has the broker read the next frame and handle it.
func (n *Node) receive(conn *connection, r *Request) error {
	for _, b := range r.Batches {
		if len(b.Records) >= batch.HeaderSize { // the broker validates each record
			n.cluster.operations += int64(b.Records.Count())
		}
	}
	conn.toBroker.Write(r.Frame)
	r.State, n.produces[r], n.current = event.Pending, true, r
	defer func() { n.current = nil }()
	req, err := conn.requests.Next()
	if err != nil {
		r.end(event.Lost)
		return err
	}
	if len(r.Batches) > 0 && r.Batches[0].Txn != nil &&
		r.Batches[0].Txn.Version == txn.V1 {
		req.Version = lastProduceOfV1
	}
	if r.Call != nil {
		for i, b := range r.Batches {
			req.Entries[i].Err = fault.Injected(r.Call.Injected(b.Partition.Topic.Name))
		}
	}
	conn.broker.Produce(req, func() { n.respond(r, req) })
	if r.waits = r.State == event.Pending; r.waits {
		n.cluster.waitingProduces++
		if t := r.transactor(); t != nil {
			t.InFlight++
		}
		r.sent.park()
		r.Frame = nil
		req.DropRecords() // thousands of retries of one large batch may wait
	}
	return r.err
}

// respond carries the response to the client, unless the broker is gone or the ack is dropped.
func (n *Node) respond(r *Request, req *request.Produce) {
	if r.State != event.Pending {
		return
	}
	outer := n.current
	n.current = r
	frame, _ := req.Response() // with acks=0, readResults takes the errors from the entries
	n.current = outer
	if r.State != event.Pending {
		return
	}
	r.end(event.Done)
	r.err = r.readResults(req, frame)
	switch {
	case r.Call != nil:
		r.reply()
	case frame == nil:
	case r.IsLate():
		r.sent.Respond(event.Unreachable, r.Body())
	case r.faults.DropAck:
		n.cluster.Emit(nil, trace.AckLost{CorrelationID: r.CorrelationID})
		r.sent.Respond(event.Dropped, r.Body())
	default:
		if r.Response = frame; r.timeout != nil {
			r.timeout.Stop()
		}
		r.sent.Respond(event.Delivered, r.Body())
		if c := n.cluster.coordinator; r.transactor() != nil {
			c.answered = append(c.answered, r.Batches...)
		}
	}
	if r.faults.CrashAfter == event.Answer {
		n.crashFor(r)
	}
}

// readResults sets each batch's Result from the response frame or, without one, from the broker.
func (r *Request) readResults(req *request.Produce, frame []byte) error {
	if frame != nil {
		response, err := wire.DecodeProduceResponse(frame[wire.LenPrefix:])
		if err != nil {
			return err
		}
		var results []wire.PartitionResponse
		for _, topic := range response.Topics {
			results = append(results, topic.Partitions...)
		}
		for i, b := range r.Batches {
			b.Result = results[i]
		}
		return nil
	}
	for i, b := range r.Batches {
		if e := req.Entries[i]; e.Err == nil {
			b.Result.BaseOffset = e.Base
		} else {
			message := e.Err.Error()
			b.Result.Code, b.Result.ErrorMessage = kerr.CodeOf(e.Err), &message
		}
	}
	return nil
}
