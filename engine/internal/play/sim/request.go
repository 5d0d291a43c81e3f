package sim

import (
	"kaenlog/engine/crashfs"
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

	// CrashAfter cuts the power after a stage. If the request skips it, as a duplicate skips the
	// write, the power fails before the next stage that it reaches.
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
	Node          *Node // the leader at the time
	CorrelationID int32
	Acks          int16
	Frame         []byte // what the client sent
	Response      []byte // the frame that it received, or nil

	State   State
	Reached Stage                  // the last stage that it passed
	Result  wire.PartitionResponse // once Done; BaseOffset is -1 before

	Judged   trace.Judged   // zero for a batch without a producer id
	Assigned trace.Assigned // zero before Assign
	Written  trace.Written  // zero if nothing was written
	Evicted  string         // the sequences that it pushed out of the window, or ""

	Crashed  bool  // Faults.CrashAfter took effect
	Unsynced int64 // the bytes of the log that were only in the page cache then

	faults Faults
	err    error // a failure of the simulation
}

// Keep returns Faults.Keep.
func (r *Request) Keep() int64 { return r.faults.Keep }

// Verdict returns what the broker did with the batch: the name of a producer.Kind, or NONE if it
// did not get that far.
func (r *Request) Verdict() string {
	appended := producer.Append.String()
	switch {
	case r.Written.Size > 0:
		return appended
	case r.Judged.Verdict == "" || r.Judged.Verdict == appended:
		return "NONE"
	}
	return r.Judged.Verdict
}

// stageEndedBy returns the stage whose end an event marks, or NoStage.
func (r *Request) stageEndedBy(e trace.Event) Stage {
	switch e.(type) {
	case trace.FrameRead:
		return Receive
	case trace.Assigned:
		return Assign
	case trace.Written:
		return PageCache
	case trace.Synced:
		if r.Reached != Assign { // before the write, it is the sync of a roll
			return Sync
		}
	case trace.Published:
		return Publish
	case trace.Answered, trace.NoAnswer:
		return Answer
	}
	return NoStage
}

func (r *Request) record(e trace.Event, reached Stage) {
	r.Reached = max(r.Reached, reached)
	switch e := e.(type) {
	case trace.Judged:
		r.Judged = e
	case trace.Assigned:
		r.Assigned = e
	case trace.Written:
		r.Written = e
	case trace.Evicted:
		r.Evicted = e.Batch
	}
}
