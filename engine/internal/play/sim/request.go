package sim

import (
	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// Stage is a step of the produce path.
type Stage int

// The stages, in the order in which a request passes them.
const (
	NoStage   Stage = iota
	Receive         // the frame was read
	Assign          // offsets were assigned
	PageCache       // the batch was written
	Sync            // fsync returned
	Publish         // the high watermark advanced
	Answer          // the client has the response
)

// StageNames lists the names of Receive to Answer.
const StageNames = "receive|assign|page-cache|sync|publish|answer"

// Faults is what goes wrong with one request.
type Faults struct {
	DropRequest, DropAck bool
	Delay                bool // alone: see Cluster.Deliver; the client gives up at once

	// CrashAfter cuts the power when the first batch has passed a stage. If the request skips it, as
	// a duplicate skips the write, the power fails before the next stage that it reaches.
	CrashAfter Stage
	Keep       int64 // for that crash: see Node.Crash

	// BeforeCrash, if set, sees the disk at that moment, with its unsynced changes.
	BeforeCrash func(*crashfs.FS)
}

// State is how far a request has come.
type State int

// The states of a request.
const (
	Lost    State = iota // it reached no broker, or the broker went down without a result
	Pending              // the broker waits for replicas, or for records
	Done                 // the broker has a result, whether or not the client learns it
)

// Request is one Produce request, as both sides see it.
type Request struct {
	From          string // the client's name
	Node          *Node  // the leader at the time
	CorrelationID int32
	Acks          int16
	Batches       []*Batch
	Frame         []byte // what the client sent; nil once the request waits
	FrameSize     int
	Response      []byte // the frame that it received, or nil
	State         State
	Delayed       bool // it is still in the network, and Lost so far

	// If Faults.CrashAfter took effect: the results of Node.Unsynced at that moment.
	Crashed        bool
	Unsynced, Kept int64

	faults   Faults
	sent     *Message
	deadline *deadline
	waits    bool  // the broker has kept it waiting
	err      error // a failure of the simulation
}

// Batch is the part of a Request for one partition.
type Batch struct {
	*Request
	Outgoing

	Reached Stage                  // the last stage that it passed
	Result  wire.PartitionResponse // once Done; BaseOffset is -1 before

	Judged   trace.Judged   // zero for a batch without a producer id
	Assigned trace.Assigned // zero before Assign
	Written  trace.Written  // zero if nothing was written
	Evicted  string         // the sequences that it pushed out of the window, or ""
}

// end takes a request from its node. Settle reports it if it has waited.
func (r *Request) end(state State) {
	r.State = state
	delete(r.Node.produces, r)
	if c := r.Node.cluster; r.waits {
		c.endedProduces = append(c.endedProduces, r)
		if t := r.transactor(); t != nil {
			t.inFlight--
		}
	}
}

// IsLate reports whether the request was delayed, so that its client waits for no response.
func (r *Request) IsLate() bool { return r.faults.Delay }

// transactor returns the Transactor that waits for the response, or nil.
func (r *Request) transactor() *Transactor {
	if len(r.Batches) == 0 || r.IsLate() {
		return nil
	}
	return r.Batches[0].Transactor
}

// Verdict returns what the broker did with the batch: the name of a producer.Kind, or NONE if it
// did not get that far.
func (b *Batch) Verdict() string {
	appended := producer.Append.String()
	switch {
	case b.Written.Size > 0:
		return appended
	case b.Judged.Verdict == "" || b.Judged.Verdict == appended:
		return "NONE"
	}
	return b.Judged.Verdict
}

// stageEndedBy returns the stage whose end an event of a partition marks, or NoStage.
func (r *Request) stageEndedBy(p *meta.Partition, e trace.Event) Stage {
	switch e.(type) {
	case trace.FrameRead:
		return Receive
	case trace.Assigned:
		return Assign
	case trace.Written:
		return PageCache
	case trace.Synced:
		for _, b := range r.Batches {
			if b.Partition == p && b.Reached != Assign { // before the write, it is the sync of a roll
				return Sync
			}
		}
	case trace.Published:
		return Publish
	case trace.Answered, trace.NoAnswer:
		return Answer
	}
	return NoStage
}

// record notes an event for the batch of partition p or, if that is nil, for all batches.
func (r *Request) record(p *meta.Partition, e trace.Event, reached Stage) {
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
