package sim

import (
	"bytes"
	"errors"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// ClientID is the client id in every request.
const ClientID = "kaen-producer"

// Client is a producer: it numbers batches and sends them to the leader.
type Client struct {
	// Producer identifies the next batch. It is batch.NoProducer unless the client is idempotent.
	Producer batch.Producer

	NextCorrelationID int32

	cluster *Cluster
	conn    *connection // nil until the next request
}

// connection is one connection to one run of a broker.
type connection struct {
	broker   *broker.Broker
	toBroker bytes.Buffer
	requests *request.Reader
	sent     int64
}

func (n *Node) connect() *connection {
	c := &connection{broker: n.broker}
	c.requests = request.NewReader(&c.toBroker, &process{n, n.broker})
	return c
}

// NewClient returns a producer. An idempotent one gets the next producer id.
func (c *Cluster) NewClient(idempotent bool) *Client {
	client := &Client{Producer: batch.NoProducer, NextCorrelationID: 1, cluster: c}
	if idempotent {
		client.Producer = batch.Producer{ID: c.nextProducerID}
		c.nextProducerID++
	}
	return client
}

// Idempotent reports whether the client has a producer id.
func (c *Client) Idempotent() bool { return c.Producer.ID != batch.NoProducerID }

// NextBatch encodes records, and uses up their sequences whatever becomes of the batch.
//
// Errors: those of batch.Append.
func (c *Client) NextBatch(records []batch.NewRecord) (batch.Batch, error) {
	b, err := batch.Append(nil, c.Producer, records)
	if err == nil && c.Idempotent() {
		c.Producer.BaseSequence = batch.IncrementSequence(c.Producer.BaseSequence,
			int32(len(records)))
	}
	return b, err
}

// Send sends one batch to the leader and lets the broker work on it as far as it can. If the
// request is still Pending, Cluster.Settle updates it later.
//
// Errors: only failures of the simulation. A broker's error is in Request.Result.
func (c *Client) Send(records []byte, acks int16, faults Faults) (*Request, error) {
	n := c.cluster.Leader()
	if faults.CrashAfter != NoStage && n.disk == nil {
		return nil, errors.ErrUnsupported
	}
	r := &Request{Node: n, CorrelationID: c.NextCorrelationID, Acks: acks, faults: faults}
	r.Result.BaseOffset = -1
	c.NextCorrelationID++
	r.Frame = (&wire.BatchRequest{CorrelationID: r.CorrelationID, ClientID: ClientID, Acks: acks,
		TopicID: c.cluster.cfg.Partition.TopicID, Records: records}).Frame()
	if c.conn == nil || c.conn.broker != n.broker {
		c.conn = n.connect()
	}
	conn, size := c.conn, int64(len(r.Frame))
	c.cluster.emit(nil, trace.FrameSent{CorrelationID: r.CorrelationID, Pos: conn.sent, Size: size})
	c.cluster.work += size
	conn.sent += size
	if faults.DropRequest || !n.Up() {
		c.conn = nil // a client gives up a connection that loses bytes
		return r, nil
	}
	conn.toBroker.Write(r.Frame)
	return r, n.receive(conn, r)
}

// SendBytes writes raw bytes to a new connection and closes it. It returns why the broker could
// not read a request from them, or nil.
func (c *Cluster) SendBytes(data []byte) error {
	if !c.leader.Up() {
		return ErrDown
	}
	conn := c.leader.connect()
	conn.toBroker.Write(data)
	return c.leader.receive(conn, &Request{})
}

// receive has the broker read the next frame and handle it.
func (n *Node) receive(conn *connection, r *Request) error {
	r.State = Pending
	n.inFlight = append(n.inFlight, r)
	n.current = r
	defer func() { n.current = nil }()
	req, err := conn.requests.Next()
	if err != nil {
		r.State = Lost
		return err
	}
	conn.broker.Produce(req, func() { n.respond(r, req) })
	if r.State == Pending {
		n.cluster.produces = append(n.cluster.produces, r)
	}
	return r.err
}

// respond carries the response to the client, unless the broker is gone or the ack is dropped.
func (n *Node) respond(r *Request, req *request.Produce) {
	if r.State != Pending {
		return
	}
	if n.replica != nil { // the power may fail before Settle saves the high watermark
		if r.err = n.replica.Save(); r.err != nil {
			return
		}
	}
	outer := n.current
	n.current = r
	frame, refused := req.Response()
	n.current = outer
	if r.State != Pending {
		return
	}
	r.State = Done
	n.inFlight = slices.DeleteFunc(n.inFlight, func(other *Request) bool { return other == r })
	switch {
	case frame != nil:
		r.Result, r.err = wire.ReadBatchResponse(bytes.NewReader(frame), r.CorrelationID)
	case refused != nil: // with acks=0, so there is no frame to read the error from
		message := req.Entries[0].Err.Error()
		r.Result.Code, r.Result.ErrorMessage = kerr.CodeOf(req.Entries[0].Err), &message
	default:
		r.Result.BaseOffset = req.Entries[0].Base
	}
	if !r.faults.DropAck {
		r.Response = frame
	} else if frame != nil {
		n.cluster.emit(nil, trace.AckLost{CorrelationID: r.CorrelationID})
	}
	if r.faults.CrashAfter == Answer {
		n.crashFor(r)
	}
}

func (n *Node) crashFor(r *Request) {
	if r.faults.BeforeCrash != nil {
		r.faults.BeforeCrash(n.disk)
	}
	r.Crashed, r.Unsynced = true, n.Active().Unsynced()
	r.err = errors.Join(r.err, n.Crash(r.faults.Keep))
}
