package partition

import (
	"fmt"
	"io"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
)

// The kinds of errors that are answered for a place this broker does not have, and the one
// that ends a connection on which nobody listens.
var (
	ErrUnknownTopic     = kerr.New(kerr.UnknownTopicID, "unknown topic id")
	ErrUnknownPartition = kerr.New(kerr.UnknownTopicOrPartition, "unknown partition")
	ErrTwice            = request.ErrTwice
	ErrUnheard          = request.ErrUnheard
)

// ReplicaGate is frozen: it keeps working, but new code should not use it. It says whether replicas
// have everything up to an offset, for acks -1.
//
// Concurrency: called from many goroutines, outside every lock.
//
// Deprecated: only Serve asks a gate. For real replicas, use package scenario.
type ReplicaGate interface {
	Replicated(lastOffset int64) bool
}

// NoReplicas is the gate of a broker that stands alone: it always says no.
//
// Deprecated: see ReplicaGate.
type NoReplicas struct{}

// Replicated implements ReplicaGate.
func (NoReplicas) Replicated(int64) bool { return false }

// Serve is frozen: it keeps working, but new code should not use it. It answers the requests on one
// connection until it ends: see Conn.Serve.
//
// Deprecated: use kafkaapi.Broker.Handle, which answers real clients.
func (p *Partition) Serve(conn io.ReadWriter) error { return p.Attach(conn).Serve() }

// Conn is one client's connection.
//
// Concurrency: one goroutine at a time; many connections may be served at once.
//
// Deprecated: use kafkaapi.Broker.Handle, which answers real clients.
type Conn struct {
	p   *Partition
	out io.Writer
	in  *request.Reader
}

// Attach begins a connection.
//
// Deprecated: use kafkaapi.Broker.Handle, which answers real clients.
func (p *Partition) Attach(conn io.ReadWriter) *Conn {
	return &Conn{p: p, out: conn, in: request.NewReader(conn, p.cfg.Trace)}
}

// Serve answers the requests in their order, one at a time, until the stream ends between
// two frames; then it gives nil, and goes on where it was when it is called again.
//
// Errors: everything after which nobody knows where the next frame begins, or whom to
// answer (a length out of bounds, a frame cut short, a request that can't be read, a
// refused batch with acks 0). The connection is unusable then and is to be closed; no
// answer to the last request was written.
// Source: SocketServer (one request at a time) and KafkaApis.handleProduceRequest, 4.1.0.
func (c *Conn) Serve() error {
	for {
		req, err := c.in.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		for i := range req.Entries {
			c.p.produceEntry(&req.Entries[i], req.Acks)
		}
		response, err := req.Response()
		if err != nil {
			return c.in.Locate(err)
		}
		if response == nil {
			continue
		}
		if _, err := c.out.Write(response); err != nil {
			return fmt.Errorf("writing the response: %w", err)
		}
	}
}

// produceEntry handles one entry of a request and sets its outcome.
func (p *Partition) produceEntry(e *request.Entry, acks int16) {
	var r Result
	switch {
	case e.Topic != p.cfg.TopicID:
		r = p.refuse(ErrUnknownTopic)
	case e.Index != p.cfg.Index:
		r = p.refuse(ErrUnknownPartition)
	case e.Repeated:
		r = p.refuse(ErrTwice)
	default:
		r = p.Produce(e.Records, acks)
	}
	if r.Err == nil && acks == AcksAll && (p.cfg.Gate == nil || !p.cfg.Gate.Replicated(r.Last)) {
		r.Err = ErrNotEnough // the batch was appended all the same
	}
	e.Err, e.Base, e.Last, e.LogStart = r.Err, r.Base, r.Last, p.Start()
}
