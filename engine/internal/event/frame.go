package event

import "kaenlog/engine/kerr"

// FrameRefused is a broker that does not take an edited frame, or one partition's part of it.
type FrameRefused struct {
	Outcome FrameOutcome
	Why     FrameFault
	Batch   int // the ID of the batch; 0 if the bytes are no valid batch for a partition

	// Where the fault is in the unedited frame, and the name of that field in package layout. Behind
	// the last byte, Field is "".
	Pos   int
	Field string
}

// FrameFault is the kerr.Error of the frame's reader, the decoder or the log, without its position.
type FrameFault struct {
	Code                       kerr.Code
	Msg, Field, Found, Allowed string
}

// FrameFaultOf returns the facts of an error.
func FrameFaultOf(e *kerr.Error) FrameFault {
	return FrameFault{Code: e.Code, Msg: e.Msg, Field: e.Field, Found: e.Found, Allowed: e.Allowed}
}

// FrameOutcome is what a broker does about a frame that it does not take.
type FrameOutcome int

// The outcomes of a refusal.
const (
	FrameAnswered FrameOutcome = iota // the request is readable, and the partition gets Why.Code
	FrameClosed                       // it cannot read the request, and closes the connection
	FrameAwaited                      // it waits for bytes that the frame's size has announced
)

// Edited is what a Produce request has in addition, if a script has chosen the bytes of its frame.
// Its Batches are then only the valid ones, for partitions that exist.
type Edited struct {
	IsEdited bool
	Behind   int       // the bytes that follow the frame on its connection
	Err      kerr.Code // of the first partition that has no such batch, once the broker has read it
	IsClosed bool      // the broker has closed the connection
}
