package inspect

import (
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// reason describes damage in the file named label, for a report.
//
// It does not use e.Error(), whose wording for a damaged batch cannot change: released scenarios
// have it in their JSON.
func reason(e *kerr.Error, label string) string {
	e = labelled(e, label)
	plain := kerr.Error{File: e.File, Pos: e.Pos, Msg: e.Msg, Field: e.Field, Found: e.Found}
	expected, _, _ := strings.Cut(e.Allowed, ", ") // a CRC is followed by an explanation
	switch e.Msg {
	case batch.ErrTorn.Msg:
		plain.Msg = "incomplete batch"
	case batch.ErrOldMagic.Msg:
		plain.Msg = "old message format"
	case batch.ErrCRC.Msg:
		plain.Msg = "CRC mismatch: stored " + e.Found + ", computed " + expected
		plain.Field, expected = "", ""
	}
	text := plain.Error()
	if expected != "" {
		text += ", expected " + expected
	}
	if cause, ok := e.Unwrap().(*kerr.Error); ok {
		text += ": " + reason(cause, cause.File)
	} else if cause := e.Unwrap(); cause != nil {
		text += ": " + cause.Error()
	}
	return text
}
