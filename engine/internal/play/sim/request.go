package sim

import (
	"errors"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// Faults is what goes wrong with one Produce request.
type Faults struct {
	// The code that carries the request applies these. Delay excludes the other two.
	DropRequest, DropAck, Delay bool

	// CrashAfter cuts the power when the first batch has passed a stage. If the request skips it, as
	// a duplicate skips the write, the power fails before the next stage that it reaches.
	CrashAfter event.Stage
	Keep       int64 // for that crash: see Node.Crash
}

// Request is one Produce request, as both sides see it.
type Request struct {
	// The client sets these.
	From          string // the client's name
	Node          *Node  // the leader at the time
	CorrelationID int32
	Acks          int16
	Batches       []*Batch
	Frame         []byte // nil once the request waits
	FrameSize     int
	Version       int16 // unless it is 0, the broker takes this API version instead of the frame's
	Faults        Faults
	Edited        event.Edited

	// The code that carries the request sets these.
	Sent       Sent               // the request's message, once it has been reported
	OnResponse func(frame []byte) // called when the broker answers; with acks=0 the frame is nil
	OnWaitEnd  func()             // called when a request that has waited is Done or Lost
	Response   []byte             // the frame, if it has been handed to the client

	// The broker's node sets these.
	State   event.State
	Decoded *request.Produce // with each entry's outcome; nil unless the broker has read the frame
	Crashed bool             // Faults.CrashAfter has taken effect
	waits   bool             // the broker has kept it waiting
	err     error            // a failure of the simulation
}

// Outgoing is a batch that a producer is going to send.
type Outgoing struct {
	ID        int // of its event.BatchCreated
	Partition *meta.Partition
	Records   batch.Batch
}

// Batch is the part of a Request for one partition.
type Batch struct {
	*Request
	Outgoing
	event.Progress
	Entry   int                    // its index among the entries of the frame
	Refusal error                  // if set, the broker answers with this error instead of appending
	Result  wire.PartitionResponse // once Done; BaseOffset is -1 before

	// InvalidRecords has the ascending indexes of the records for which the broker has refused the
	// batch. It stands for the response's record_errors, which package wire does not encode.
	InvalidRecords []int32
}

// Body returns the request as it is now.
func (r *Request) Body() event.Produce {
	body := event.Produce{From: r.From, Broker: r.Node.Name, CorrelationID: r.CorrelationID,
		Acks: r.Acks, FrameSize: r.FrameSize, State: r.State, Late: r.Faults.Delay,
		Delayed: r.Sent.Fate == event.Delayed, Responded: r.Response != nil, Crashed: r.Crashed,
		Edited: r.Edited}
	for _, b := range r.Batches {
		body.Batches = append(body.Batches, event.ProducedBatch{ID: b.ID, Progress: b.Progress,
			Err: b.Result.Code, BaseOffset: b.Result.BaseOffset})
	}
	return body
}

// ReportHandled reports how far the request has got, after it has arrived or has been lost.
func (r *Request) ReportHandled() {
	r.Node.Emit(event.ProduceHandled{Produce: r.Body(), Fate: r.Sent.Fate})
}

// end removes a request from its node. If it has waited, ReportEndedProduces reports it later.
func (r *Request) end(state event.State) {
	r.State = state
	delete(r.Node.produces, r)
	if r.waits {
		c := r.Node.cluster
		c.endedProduces = append(c.endedProduces, r)
		r.OnWaitEnd()
	}
}

// ReportEndedProduces reports the requests that wait no longer, oldest first. Poll calls it too.
//
// Errors: only failures of the simulation.
func (c *Cluster) ReportEndedProduces() (err error) {
	slices.SortFunc(c.endedProduces, func(a, b *Request) int { return a.Sent.ID - b.Sent.ID })
	for _, r := range c.endedProduces {
		err = errors.Join(err, r.err)
		c.emit(r.Node, nil, event.ProduceEnded{Produce: r.Body()})
	}
	c.waitingProduces -= int64(len(c.endedProduces))
	c.endedProduces = nil
	return err
}

// stageEndedBy returns the stage whose end an event of a partition marks, or NoStage.
func (r *Request) stageEndedBy(p *meta.Partition, e trace.Event) event.Stage {
	switch e.(type) {
	case trace.FrameRead:
		return event.Receive
	case trace.Assigned:
		return event.Assign
	case trace.Written:
		return event.PageCache
	case trace.Synced:
		for _, b := range r.Batches {
			if b.Partition == p && b.Reached != event.Assign { // before the write, it is the sync of a roll
				return event.Sync
			}
		}
	case trace.Published:
		return event.Publish
	case trace.Answered, trace.NoAnswer:
		return event.Answer
	}
	return event.NoStage
}

// record notes an event for the batch of partition p or, if that is nil, for all batches.
func (r *Request) record(p *meta.Partition, e trace.Event, reached event.Stage) {
	for _, b := range r.Batches {
		if p != nil && p != b.Partition {
			continue
		}
		b.Reached = max(b.Reached, reached)
		switch e := e.(type) {
		case trace.Judged:
			b.Judged = e
		case trace.Assigned:
			b.Assigned = e
		case trace.Written:
			b.Written = e
		case trace.Evicted:
			b.Evicted = e.Batch
		}
	}
}
