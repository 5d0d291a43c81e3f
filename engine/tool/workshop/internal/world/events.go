package world

import (
	"fmt"
	"strings"

	"go.starlark.net/starlark"

	"kaenlog/engine/tool/workshop/internal/program"
)

// EventKind is the "kind" of a row in a history's JSON.
type EventKind string

// The kinds of events.
const (
	CallEvent  EventKind = "call"
	FaultEvent EventKind = "fault"
	PrintEvent EventKind = "print"
	ErrorEvent EventKind = "error"
	NoteEvent  EventKind = "note"
)

// Event is one row of a history.
type Event struct {
	Kind         EventKind
	Line         int    // 0 if it belongs to no line
	Call         string // such as "db.get", or ""
	Result       string // as Starlark writes it; "" unless the call has returned
	Text         string
	Fault        FaultKind // of a FaultEvent
	IsSecondCopy bool

	// Subject is what the event has acted on: an Order, a Batch, a Commit, or a key of the database
	// that is a string. It is nil for an event that only reads.
	Subject any

	// IsRoutine says that the event may be one of hundreds that differ only in a counter. It is in a
	// long outage, or is a print while the run waits for its goal.
	IsRoutine bool
}

// maxRemarks bounds the rows that MaxCalls does not: prints, and the results of helpers.
const maxRemarks = 200

// Describe is Say for arguments of any type. It shortens each, since it may come from the program.
func (r *Run) Describe(en, th string, args ...any) string {
	texts := make([]any, len(args))
	for i, arg := range args {
		if value, ok := arg.(starlark.Value); ok {
			texts[i] = program.Show(value)
		} else {
			texts[i] = program.Printable(fmt.Sprint(arg))
		}
	}
	return r.Say(en, th, texts...)
}

// tell adds what the current call does to the history.
func (r *Run) tell(en, th string, args ...any) { r.tellAs(CallEvent, en, th, args...) }

// note adds a consequence that belongs to no line of the program.
func (r *Run) note(en, th string, args ...any) { r.tellAs(NoteEvent, en, th, args...) }

func (r *Run) tellAs(kind EventKind, en, th string, args ...any) {
	if !r.isNarrated {
		return
	}
	e := Event{Kind: kind, Text: r.Describe(en, th, args...), IsSecondCopy: r.process.isSecondCopy}
	if kind != NoteEvent {
		e.Call, e.Line = r.process.call, r.process.line
	}
	if kind == FaultEvent {
		e.Fault = r.Faults[len(r.Faults)-1].Kind
	}
	e.IsRoutine = (r.outage.isLong && r.IsInOutage()) || (kind == PrintEvent && r.isWaiting())
	r.Events = append(r.Events, e)
	r.takeSnapshot()
}

// about gives the event that was just told its subject.
func (r *Run) about(subject any) {
	if r.isNarrated {
		r.Events[len(r.Events)-1].Subject = subject
	}
}

// remark is tellAs for the first maxRemarks times.
func (r *Run) remark(kind EventKind, en, th string, args ...any) {
	r.remarks++
	switch {
	case r.remarks <= maxRemarks:
		r.tellAs(kind, en, th, args...)
	case r.remarks == maxRemarks+1:
		r.note("Further output is left out.", "output หลังจากนี้ไม่ได้แสดง")
	}
}

func (r *Run) print(thread *starlark.Thread, text string) {
	r.process.begin("print", program.CurrentLine(thread))
	r.remark(PrintEvent, "{0}", "{0}", text)
}

// List is some values that print with commas between them.
type List[T any] []T

func (l List[T]) String() string {
	const maxItems = 12
	if len(l) == 0 {
		return "–"
	}
	var texts []string
	for _, item := range l[:min(len(l), maxItems)] {
		texts = append(texts, fmt.Sprint(item))
	}
	if len(l) > maxItems {
		texts = append(texts, "…")
	}
	return strings.Join(texts, ", ")
}
