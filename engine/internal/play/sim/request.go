package sim

import (
	"errors"
	"slices"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// Faults is what goes wrong with one request.
type Faults struct {
	DropRequest, DropAck bool
	Delay                bool // alone: see Cluster.Deliver; the client gives up at once

	// CrashAfter cuts the power when the first batch has passed a stage. If the request skips it, as
	// a duplicate skips the write, the power fails before the next stage that it reaches.
	CrashAfter event.Stage
	Keep       int64 // for that crash: see Node.Crash

	// BeforeCrash, if set, sees the disk at that moment, with its unsynced changes.
	BeforeCrash func(*crashfs.FS)
}

// Request is one Produce request, as both sides see it.
type Request struct {
	From          string // the client's name
	Node          *Node  // the leader at the time
	CorrelationID int32
	Acks          int16
	Batches       []*Batch
	Frame         []byte // what the client sent; nil once the request waits
	FrameSize     int
	Response      []byte // the frame that it received in step mode, or nil
	State         event.State
	Crashed       bool  // Faults.CrashAfter has taken effect
	Call          *Call // nil in step mode

	faults  Faults
	sent    Sent
	timeout *Timer // nil if the client waits for no response
	waits   bool   // the broker has kept it waiting
	err     error  // a failure of the simulation
}

// Batch is the part of a Request for one partition.
type Batch struct {
	*Request
	Outgoing
	event.Progress
	Result wire.PartitionResponse // once Done; BaseOffset is -1 before
	Hint   Leader                 // in Kafka mode: see Node.LeaderHint
}

// Body returns the request as it is now.
func (r *Request) Body() event.Produce {
	body := event.Produce{From: r.From, Broker: r.Node.Name, CorrelationID: r.CorrelationID,
		Acks: r.Acks, FrameSize: r.FrameSize, State: r.State, Late: r.IsLate(),
		Delayed: r.sent.Fate == event.Delayed, Responded: r.Response != nil, Crashed: r.Crashed}
	for _, b := range r.Batches {
		body.Batches = append(body.Batches, event.ProducedBatch{ID: b.ID, Progress: b.Progress,
			Err: b.Result.Code, BaseOffset: b.Result.BaseOffset})
	}
	return body
}

// end takes a request from its node. If it has waited, Settle or a timer reports it.
func (r *Request) end(state event.State) {
	r.State = state
	delete(r.Node.produces, r)
	if c := r.Node.cluster; r.waits {
		if c.endedProduces = append(c.endedProduces, r); r.Call != nil {
			c.After(0, c.reportEndedProduces)
		}
		if t := r.transactor(); t != nil {
			t.InFlight--
		}
	}
}

// reportEndedProduces reports the requests that wait no longer, oldest first.
func (c *Cluster) reportEndedProduces() (err error) {
	slices.SortFunc(c.endedProduces, func(a, b *Request) int { return a.sent.ID - b.sent.ID })
	for _, r := range c.endedProduces {
		err = errors.Join(err, r.err)
		c.emit(r.Node, nil, event.ProduceEnded{Produce: r.Body()})
	}
	c.waitingProduces -= int64(len(c.endedProduces))
	c.endedProduces = nil
	return err
}

// IsLate reports whether the request was delayed, so that its client waits for no response.
func (r *Request) IsLate() bool { return r.faults.Delay }

// transactor returns the transactional producer that waits for the response, or nil.
func (r *Request) transactor() *Transactional {
	if len(r.Batches) == 0 || r.IsLate() {
		return nil
	}
	return r.Batches[0].Txn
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
