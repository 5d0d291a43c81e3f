// Package errtext words the engine's errors for the tools' reports and for klog serve.
//
// The Error method of a kerr.Error cannot change its wording, because released scenarios have it in
// their JSON.
package errtext

import (
	"errors"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// Plain returns err's message, with each kerr.Error in it reworded.
func Plain(err error) string {
	e, ok := errors.AsType[*kerr.Error](err)
	if !ok {
		return err.Error()
	}
	return strings.Replace(err.Error(), e.Error(), reword(e), 1)
}

func reword(e *kerr.Error) string {
	plain := kerr.Error{File: e.File, Pos: e.Pos, Msg: e.Msg, Field: e.Field, Found: e.Found}
	expected := e.Allowed
	switch e.Msg {
	case batch.ErrTorn.Msg:
		plain.Msg = "incomplete batch"
	case batch.ErrOldMagic.Msg:
		plain.Msg = "old message format"
	case batch.ErrSegmentTooSmall.Msg:
		plain.Msg = "the batch is larger than segment.bytes"
	case batch.ErrTooLarge.Msg:
		plain.Msg = "the batch is larger than max.message.bytes"
	case batch.ErrCRC.Msg:
		computed, _, _ := strings.Cut(expected, ", ") // an explanation follows
		plain.Msg = "CRC mismatch: stored " + e.Found + ", computed " + computed
		plain.Field, expected = "", ""
	}
	text := plain.Error()
	if expected != "" {
		text += ", expected " + expected
	}
	if cause := e.Unwrap(); cause != nil {
		text += ": " + Plain(cause)
	}
	return text
}
