package sim

import (
	"bytes"
	"cmp"
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// This file has the broker's end of a Produce request. Requests and responses are real frames.

// Stream carries the bytes of one connection to one run of a broker.
type Stream struct {
	node      *Node
	broker    *broker.Broker
	toBroker  bytes.Buffer
	requests  *request.Reader
	sentBytes int64
}

// NewStream opens a stream to the node's current broker process.
func (n *Node) NewStream() *Stream {
	s := &Stream{node: n, broker: n.broker}
	s.requests = request.NewReader(&s.toBroker, process{node: n, broker: n.broker})
	return s
}

// Alive reports whether the node still runs the process to which the stream was opened.
func (s *Stream) Alive() bool { return s.broker == s.node.broker }

// Write reports that the client has sent a request's frame, which may never arrive.
func (s *Stream) Write(r *Request) {
	c := s.node.cluster
	size := int64(r.FrameSize)
	c.Emit(nil, trace.FrameSent{CorrelationID: r.CorrelationID, Pos: s.sentBytes, Size: size})
	c.work += size
	s.sentBytes += size
}

// Receive passes a request's frame to the broker, which handles it as far as it can. A request that
// is still Pending then ends in a later Poll, or with the broker.
//
// Errors: why the frame cannot be read, or a failure of the simulation. The broker's own errors are
// in Batch.Result.
func (s *Stream) Receive(r *Request) error {
	n := s.node
	for _, b := range r.Batches {
		if len(b.Records) >= batch.HeaderSize { // the broker validates each record
			n.cluster.operations += int64(b.Records.Count())
		}
	}
	s.toBroker.Write(r.Frame)
	r.State = event.Pending
	n.produces[r] = true
	n.current = r
	defer func() { n.current = nil }()

	req, err := s.requests.Next()
	if err != nil {
		r.end(event.Lost)
		return err
	}
	r.Decoded = req
	req.Version = cmp.Or(r.Version, req.Version)
	for _, b := range r.Batches {
		if b.Refusal != nil {
			req.Entries[b.Entry].Err = b.Refusal
		}
	}
	s.broker.Produce(req, func() { n.respond(r) })

	if r.State == event.Pending {
		r.waits = true
		n.cluster.waitingProduces++
		r.Sent.Park()
		r.Frame = nil // thousands of retries of one large batch may wait
	}
	req.DropRecords()
	return r.err
}

// respond ends a request that the broker has answered, unless the power has failed before.
func (n *Node) respond(r *Request) {
	if r.State != event.Pending {
		return
	}
	outer := n.current
	n.current = r
	frame := r.Decoded.Response() // with acks=0, readResults takes the errors from the entries
	n.current = outer
	if r.State != event.Pending { // Faults.CrashAfter named a stage that the request has skipped
		return
	}
	r.end(event.Done)
	r.err = r.readResults(frame)
	r.OnResponse(frame)
	if r.Faults.CrashAfter == event.Answer {
		n.crashFor(r)
	}
}

// readResults sets each batch's Result from the response frame or, without one, from the broker.
func (r *Request) readResults(frame []byte) error {
	entries := r.Decoded.Entries
	if frame != nil {
		response, err := wire.DecodeProduceResponse(frame[wire.LenPrefix:])
		if err != nil {
			return err
		}
		var results []wire.PartitionResponse
		for _, topic := range response.Topics {
			results = append(results, topic.Partitions...)
		}
		for _, b := range r.Batches {
			b.Result = results[b.Entry]
			if refused, ok := errors.AsType[*batch.RecordsError](entries[b.Entry].Err); ok {
				b.InvalidRecords = refused.Indexes
			}
		}
		return nil
	}
	for _, b := range r.Batches {
		entry := entries[b.Entry]
		if entry.Err == nil {
			b.Result.BaseOffset = entry.Base
			continue
		}
		b.Result.Code = kerr.CodeOf(entry.Err)
		b.Result.ErrorMessage = new(entry.Err.Error())
	}
	return nil
}
