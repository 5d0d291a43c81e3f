// Package transcript writes a scenario's text and steps, from its commands, the events and the
// model. Authors quote the text, so change it only to correct it. README.md has the steps' JSON.
//
// What a command does itself is printed as it happens (observe.go). What it sets off is printed
// afterwards, as one block (effects.go).
package transcript

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/evidence"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// Writer collects the output of one scenario. A nil *Writer builds no text, so that a run can call
// it whether or not anybody watches.
//
// Concurrency: one goroutine at a time.
type Writer struct {
	words    narration.Language
	model    *model.Model
	json     bool  // each step has JSON, with all its fields
	isBrief  bool  // or else each step has JSON with only a few: see ListSteps
	maxBytes int64 // of the text and the JSON together

	// These exist only in Kafka mode, once the cluster is up.
	reporter   *report.Reporter
	clientLogs *evidence.Logs
	logTails   map[string]*evidence.Tail // by the client's name

	step  step
	text  []byte
	steps jsonenc.Array

	isAmendable bool
	before      checkpoint

	eventsJSON, brokersJSON jsonenc.Array // reused for each step
	reported                [syntax.MaxBrokers]reported
	origins                 map[origin]*model.Batch // for orders-0
}

// step is what one command has done so far.
type step struct {
	command *syntax.Command
	targets []*model.Log // what it acts on; nil until Acting

	text      []byte
	events    []event.Event  // those that the JSON lists; without it, see isAppendDetail
	detail    jsonenc.Object // the command's own JSON fields
	completed jsonenc.Array  // the waiting requests that ended
	delivered jsonenc.Array  // the delayed requests that arrived
	groups    []*model.Group // those that the command has concerned

	kafkaNotes jsonenc.List

	deduplicated    []*model.Partition // where a new batch was taken for a retry
	refusedBatches  map[int]string     // of an edited frame: the line of each, by its ID
	isResending     bool               // the JSON leaves out the records
	allTransactions bool               // the JSON lists all transactional ids, changed or not

	printed   int    // the size of text at Acting
	explained int    // the events before this index need no lines from Effects
	request   int    // the first event of the Produce request, or of the start, that is being reported
	then      func() // runs at Acted; may be nil
	otherwise func() // prints a line if there is no other; may be nil
	overflow  bool   // the command stopped early, because its output cannot fit
	foreseen  int    // a lower bound for the size of text: see foresee

	// In Kafka mode.
	printsNews bool // and nothing of step mode's
	news       report.Digest
	traffic    report.Traffic
	written    []*model.Stored // to the replicas of orders-0
}

// New returns a writer whose Observe must get each event after the model.
func New(m *model.Model, words narration.Language, json bool, maxBytes int64) *Writer {
	return &Writer{words: words, model: m, json: json, maxBytes: maxBytes,
		origins: map[origin]*model.Batch{}}
}

// ListSteps makes a writer without JSON keep Steps all the same, with only the fields that every
// page reads: line, command, ok, text, nowMs and kafkaNotes.
func (w *Writer) ListSteps() { w.isBrief = !w.json }

// Begin starts the step of a command. Acting, Acted and Settled follow if it runs, and then End.
func (w *Writer) Begin(c *syntax.Command) {
	if w == nil {
		return
	}
	w.step = step{command: c, events: w.step.events[:0], text: w.step.text[:0]}
	w.write("> ", strings.Join(c.Echo, " "), "\n")
}

// Verdict adds a line that judges the command, such as ERROR or FAILED. text may be empty.
func (w *Writer) Verdict(word, text string) {
	switch {
	case w == nil:
	case text == "":
		w.write("  ", word, "\n")
	default:
		w.print(word, verbatim, text)
	}
}

// End adds the step to the output if keep is set, and reports whether it fits.
func (w *Writer) End(ok, keep bool) (fits bool) {
	if w == nil {
		return true
	}
	w.takeCheckpoint()
	if len(w.text) > 0 {
		w.text = append(w.text, '\n')
	}
	w.text = append(w.text, w.step.text...)
	switch {
	case w.json && !w.overflows(0):
		w.appendStep(ok)
	case w.isBrief:
		w.steps.Add(w.briefStep(ok))
		w.addKafkaNotes()
	}
	fits = !w.step.overflow && int64(len(w.text)+len(w.steps)) <= w.maxBytes
	if !fits || !keep {
		w.text, w.steps = w.text[:w.before.textBytes], w.steps[:w.before.stepsBytes]
	}
	return fits
}

// Overflowed reports whether the step cannot fit, so that its command may as well stop.
func (w *Writer) Overflowed() bool { return w != nil && w.step.overflow }

// Size returns how much of its limit the output has used.
func (w *Writer) Size() int64 {
	if w == nil {
		return 0
	}
	return int64(len(w.text) + len(w.steps) + max(len(w.step.text), w.step.foreseen))
}

// Text returns the transcript. It needs a Writer, as do Steps and LastStep.
func (w *Writer) Text() string { return string(w.text) }

// Steps returns the JSON of the steps.
func (w *Writer) Steps() jsonenc.Array { return w.steps }

// LastStep returns the lines below the last command.
func (w *Writer) LastStep() string {
	_, text, _ := strings.Cut(string(w.step.text), "\n")
	return text
}
