package syntax

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// List builds a list in the canonical form that expect compares.
type List struct{ strings.Builder }

// Add appends an item, which is never empty, and returns it.
func (l *List) Add(item string) string {
	if l.Len() > 0 {
		l.WriteByte(',')
	}
	l.WriteString(item)
	return item
}

// Result names the result of a request on the broker's side.
func Result(state event.State, code kerr.Code) string {
	switch state {
	case event.Lost:
		return ErrorLost
	case event.Pending:
		return ErrorPending
	}
	return CodeName(code)
}

// ProduceResult is Result for a batch of a Produce request.
func ProduceResult(r event.Produce, code kerr.Code) string {
	if r.Edited.IsClosed {
		return ErrorClosed
	}
	if r.Delayed && r.Acks != partition.AcksNone {
		return kerr.RequestTimedOut.String()
	}
	return Result(r.State, code)
}

// MaxBrief is how many bytes of a value or a list a message repeats.
const MaxBrief = 200

// Brief shortens a text to that.
func Brief(text string) string {
	for i := range text {
		if i >= MaxBrief {
			return text[:i] + "…"
		}
	}
	return text
}
