package sim

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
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

// Client is a producer: it numbers batches and sends them to the leaders.
type Client struct {
	Name string      // in messages
	Txn  *Transactor // nil without a transactional id

	// These identify the next batch. ID is batch.NoProducerID unless the client is idempotent.
	ID        int64
	Epoch     int16
	Sequences map[*meta.Partition]int32 // 0 for a partition that has none

	NextCorrelationID int32

	cluster     *Cluster
	connections map[*Node]*connection
}

// InitProducerID is the Body of a producer asking for its id.
type InitProducerID struct{ ID int64 }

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

// NewClient returns a producer. An idempotent one asks the first running broker for an id. While
// all are down, it gets the id that it would get later, and no message is sent.
func (c *Cluster) NewClient(name string, idempotent bool) *Client {
	client := c.newClient(name)
	c.emitExtra(nil, nil, ClientStarted{client.actor(), idempotent, nil})
	if !idempotent {
		return client
	}
	client.Epoch = 0
	if i := slices.IndexFunc(c.nodes, (*Node).Up); i >= 0 {
		body := &InitProducerID{}
		sent := c.request(client.actor(), c.nodes[i].actor(), nil, Delivered, body)
		body.ID, _ = c.nodes[i].broker.InitProducerID() // only ids in a file can fail
		c.respond(sent, nil, Delivered)
		client.ID = body.ID
	} else {
		client.ID, _ = c.metadata.ProducerIDs.Next(c.nowMs)
	}
	return client
}

func (c *Cluster) newClient(name string) *Client {
	return &Client{Name: name, ID: batch.NoProducerID, Epoch: batch.NoProducer.Epoch,
		Sequences: map[*meta.Partition]int32{}, NextCorrelationID: 1, cluster: c,
		connections: map[*Node]*connection{}}
}

func (c *Client) actor() Actor { return Actor{ProducerRole, c.Name} }

// Idempotent reports whether the client has a producer id.
func (c *Client) Idempotent() bool { return c.ID != batch.NoProducerID }

// Producer returns what identifies the next batch for a partition.
func (c *Client) Producer(p *meta.Partition) batch.Producer {
	if !c.Idempotent() {
		return batch.NoProducer
	}
	return batch.Producer{ID: c.ID, Epoch: c.Epoch, BaseSequence: c.Sequences[p]}
}

// NextBatch encodes records, and uses up their sequences whatever becomes of the batch.
//
// Errors: those of batch.Append.
func (c *Client) NextBatch(p *meta.Partition, records []batch.NewRecord) (batch.Batch, error) {
	b, err := batch.Append(nil, c.Producer(p), records)
	if err == nil && c.Txn != nil {
		kafkafmt.SetTransactional(b)
		c.Txn.unacked[p] = append(c.Txn.unacked[p], c.Producer(p))
	}
	if err == nil && c.Idempotent() {
		c.Sequences[p] = batch.IncrementSequence(c.Sequences[p], int32(len(records)))
	}
	return b, err
}

// Outgoing is a batch that a client is to send.
type Outgoing struct {
	Partition *meta.Partition
	Records   []byte

	Transactor *Transactor // that has made it, if any; the same for all batches of a request
}

// ByLeader groups batches into one request for each leader, in the order of their first batches.
func ByLeader(batches []Outgoing) (requests [][]Outgoing) {
	for _, b := range batches {
		i := slices.IndexFunc(requests, func(r []Outgoing) bool {
			return r[0].Partition.Leader == b.Partition.Leader
		})
		if i < 0 {
			i, requests = len(requests), append(requests, nil)
		}
		requests[i] = append(requests[i], b)
	}
	return requests
}

// Send sends one batch to Topic's partition 0: see SendRequest.
func (c *Client) Send(records []byte, acks int16, faults Faults) (*Batch, error) {
	r, err := c.SendRequest([]Outgoing{{Partition: c.cluster.Leader().Partition, Records: records}},
		acks, faults)
	if r == nil {
		return nil, err
	}
	return r.Batches[0], err
}

// SendRequest sends batches for partitions of one topic that have the same leader, and lets that
// broker work on them as far as it can. If the request is still Pending, Cluster.Settle updates it
// later.
//
// Errors: only failures of the simulation. A broker's error is in Batch.Result.
func (c *Client) SendRequest(batches []Outgoing, acks int16, faults Faults) (*Request, error) {
	cluster, n := c.cluster, c.cluster.nodes[batches[0].Partition.Leader]
	if faults.CrashAfter != NoStage && n.disk == nil {
		return nil, errors.ErrUnsupported
	}
	r := newRequest(n, c.NextCorrelationID, acks, batches, faults)
	r.From = c.Name
	c.NextCorrelationID++
	conn, size := c.connectionTo(n), int64(len(r.Frame))
	if faults.Delay {
		conn = n.connect() // of its own, as it has to outlive the client's
	}
	cluster.emit(nil, nil, trace.FrameSent{CorrelationID: r.CorrelationID, Pos: conn.sent, Size: size})
	cluster.work += size
	if conn.sent += size; faults.Delay {
		r.Delayed, r.deadline = true, &deadline{}
		held := cluster.delay(c.actor(), n.actor(), r, func(late *Message) error {
			r.sent = late
			return n.receive(n.connect(), r)
		})
		if acks != partition.AcksNone {
			cluster.emitExtra(nil, nil, TimedOut{held.ID})
		}
		return r, nil
	}
	r.sent = cluster.request(c.actor(), n.actor(), nil, fateAt(n, faults.DropRequest), r)
	r.deadline = &deadline{r.sent.ID, cluster.nowMs + requestTimeoutMs, acks == partition.AcksNone}
	cluster.deadlines = append(cluster.deadlines, r.deadline)
	if r.sent.Fate != Delivered {
		delete(c.connections, n) // a client gives up a connection that loses bytes
		return r, nil
	}
	c.connections[n] = conn
	return r, n.receive(conn, r)
}

// connectionTo returns the open connection to a node, or a new one. It closes those to brokers that
// lead nothing any more.
func (c *Client) connectionTo(n *Node) *connection {
	maps.DeleteFunc(c.connections, func(to *Node, conn *connection) bool {
		return conn.broker != to.broker || !slices.ContainsFunc(c.cluster.metadata.Partitions(),
			func(p *meta.Partition) bool { return p.Leader == to.ID })
	})
	if conn := c.connections[n]; conn != nil {
		return conn
	}
	return n.connect()
}

func newRequest(n *Node, correlationID int32, acks int16, batches []Outgoing, f Faults) *Request {
	r := &Request{Node: n, CorrelationID: correlationID, Acks: acks, faults: f}
	topic, clientID := wire.ProduceTopic{ID: batches[0].Partition.Topic.ID}, ClientID
	for _, b := range batches {
		r.Batches = append(r.Batches,
			&Batch{Request: r, Outgoing: b, Result: wire.PartitionResponse{BaseOffset: -1}})
		topic.Partitions = append(topic.Partitions,
			wire.ProducePartition{Index: b.Partition.Index, Records: b.Records})
	}
	header := wire.AppendRequestHeader(make([]byte, wire.LenPrefix), wire.RequestHeader{
		APIKey: wire.APIProduce, APIVersion: wire.ProduceVersion,
		CorrelationID: correlationID, ClientID: &clientID}, 2)
	body := &wire.ProduceRequest{Acks: acks, TimeoutMs: requestTimeoutMs,
		Topics: []wire.ProduceTopic{topic}}
	if t := batches[0].Transactor; t != nil {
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
	r := &Request{Node: n, Frame: data, FrameSize: len(data), deadline: &deadline{}}
	r.sent = c.request(Actor{Role: ProducerRole}, n.actor(), nil, Delivered, r)
	return n.receive(conn, r)
}

// receive has the broker read the next frame and handle it.
func (n *Node) receive(conn *connection, r *Request) error {
	for _, b := range r.Batches {
		if len(b.Records) >= batch.HeaderSize { // the broker validates each record
			n.cluster.operations += int64(batch.Batch(b.Records).Count())
		}
	}
	conn.toBroker.Write(r.Frame)
	r.State, n.produces[r], n.current = Pending, true, r
	defer func() { n.current = nil }()
	req, err := conn.requests.Next()
	if err != nil {
		r.end(Lost)
		return err
	}
	if len(r.Batches) > 0 && r.Batches[0].Transactor != nil &&
		r.Batches[0].Transactor.Version == txn.V1 {
		req.Version = lastProduceOfV1
	}
	conn.broker.Produce(req, func() { n.respond(r, req) })
	if r.waits = r.State == Pending; r.waits {
		n.cluster.waitingProduces++
		if t := r.transactor(); t != nil {
			t.inFlight++
		}
		n.cluster.emitExtra(n, nil, Parked{r.sent})
		r.Frame = nil
		req.DropRecords() // thousands of retries of one large batch may wait
	}
	return r.err
}

// respond carries the response to the client, unless the broker is gone or the ack is dropped.
func (n *Node) respond(r *Request, req *request.Produce) {
	if r.State != Pending {
		return
	}
	outer := n.current
	n.current = r
	frame, _ := req.Response() // with acks=0, readResults takes the errors from the entries
	n.current = outer
	if r.State != Pending {
		return
	}
	r.end(Done)
	r.err = r.readResults(req, frame)
	switch {
	case frame == nil:
	case r.IsLate():
		n.cluster.respond(r.sent, nil, Unreachable)
	case r.faults.DropAck:
		n.cluster.emit(nil, nil, trace.AckLost{CorrelationID: r.CorrelationID})
		n.cluster.respond(r.sent, nil, Dropped)
	default:
		r.Response, r.deadline.met = frame, true
		n.cluster.respond(r.sent, nil, Delivered)
		if c := n.cluster.coordinator; r.transactor() != nil {
			c.answered = append(c.answered, r.Batches...)
		}
	}
	if r.faults.CrashAfter == Answer {
		n.crashFor(r)
	}
}

// readResults sets each batch's Result from the response frame or, without one, from the broker.
func (r *Request) readResults(req *request.Produce, frame []byte) error {
	if frame != nil {
		response, err := wire.DecodeProduceResponse(frame[wire.LenPrefix:])
		for i := 0; err == nil && i < len(r.Batches); i++ {
			r.Batches[i].Result = response.Topics[0].Partitions[i]
		}
		return err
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
