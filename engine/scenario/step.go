package scenario

import (
	"strings"

	"kaenlog/engine/internal/jsonenc"
	"kaenlog/engine/internal/sim"
	"kaenlog/engine/internal/textfmt"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

// step is what one command has done so far.
type step struct {
	text   strings.Builder
	events []trace.Event
	detail jsonenc.Object // the command's own JSON fields

	overflow bool // the command stopped early, because its output cannot fit

	// Before the command.
	segments int
	active   sim.Segment
}

// Emit implements trace.Sink. It leaves out the batches that recovery finds intact: an event for
// each would make every restart as large as the log.
func (st *step) Emit(e trace.Event) {
	if checked, ok := e.(trace.BatchChecked); !ok || !checked.OK {
		st.events = append(st.events, e)
	}
}

// event is something that the scenario does to the engine: its type, then names and values in turn.
type event []any

// Type implements trace.Event.
func (e event) Type() string { return e[0].(string) }

// Fields implements trace.Event.
func (e event) Fields() (fields []trace.Field) {
	for i := 1; i < len(e); i += 2 {
		fields = append(fields, trace.Field{Name: e[i].(string), Value: e[i+1]})
	}
	return fields
}

// run runs a command and adds it to the output. It returns the error that ends a script, if any;
// a failed expectation does not.
func (s *Session) run(c *command) *Error {
	s.step = step{events: s.step.events[:0]}
	s.step.text.WriteString("> " + strings.Join(c.echo, " ") + "\n")
	errorsBefore := len(s.errors)
	var err *Error
	if s.cluster != nil {
		s.step.segments, s.step.active = len(s.node().Segments()), s.node().Active()
	} else if c.name != "config" {
		err = s.failure(c, s.start())
	}
	if err == nil {
		err = c.run(s, c)
	}
	if err != nil {
		s.errors = append(s.errors, err)
		s.print("ERROR", verbatim, err.Message)
	}
	textBefore, stepsBefore := len(s.text), len(s.steps)
	if textBefore > 0 {
		s.text = append(s.text, '\n')
	}
	s.text = append(s.text, s.step.text.String()...)
	if s.options.JSON {
		s.appendStep(c, len(s.errors) == errorsBefore)
	}
	if exceeded := s.checkLimits(c); exceeded != nil {
		s.text, s.steps = s.text[:textBefore], s.steps[:stepsBefore]
		err = limit(exceeded)
		s.errors = append(s.errors, err)
	}
	return err
}

// start creates the cluster, once config can no longer change it.
func (s *Session) start() error {
	if p := &s.config.Partition; p.Snapshots && p.ProducerIDExpirationMs == 0 {
		p.ProducerIDExpirationMs = partition.DefaultProducerIDExpirationMs // or they grow for ever
	}
	s.cluster = sim.New(s.config)
	return s.node().Start()
}

func (s *Session) node() *sim.Node { return s.cluster.Leader() }

func (s *Session) checkLimits(c *command) *Error {
	most := s.options.MaxBytes
	switch {
	case s.step.overflow || int64(len(s.text)+len(s.steps)) > most:
		return s.impossible(c, errOutputSize, sizeText(most))
	case s.cluster == nil:
	case s.node().LogBytes() > most:
		return s.impossible(c, errLogSize, sizeText(most))
	case s.cluster.Work() > workFactor*most:
		return s.impossible(c, errWork, sizeText(workFactor*most))
	}
	return nil
}

func sizeText(bytes int64) string {
	if bytes%(1<<20) == 0 {
		return itoa(bytes>>20) + " MiB"
	}
	return itoa(bytes) + " B"
}

func (s *Session) impossible(c *command, m message, args ...any) *Error {
	return &Error{Line: c.line, Column: c.column, Code: CodeImpossible, Message: s.say(m, args...)}
}

// failure turns an error of the simulator into the command's error, and nil into nil.
func (s *Session) failure(c *command, err error) *Error {
	switch err {
	case nil:
		return nil
	case sim.ErrDown:
		return s.impossible(c, errDown, c.name)
	case sim.ErrUp:
		return s.impossible(c, errUp, c.name)
	}
	return s.impossible(c, verbatim, err.Error())
}

// print adds a line to the transcript: who acts, and what happens.
func (s *Session) print(who string, m message, args ...any) {
	const column = "          "
	s.step.text.WriteString("  " + who + column[len(who):] + s.say(m, args...) + "\n")
}

// overflows reports whether this many more bytes would exceed the output limit. A command that
// can print a whole log stops early then.
func (s *Session) overflows(more int) bool {
	if int64(len(s.text)+len(s.steps)+s.step.text.Len()+more) > s.options.MaxBytes {
		s.step.overflow = true
	}
	return s.step.overflow
}

func newTable(align string, heads ...string) *textfmt.Table {
	t := &textfmt.Table{Align: align}
	t.Add(heads...)
	return t
}

// printTable adds a table to the transcript.
func (s *Session) printTable(t *textfmt.Table) {
	for line := range t.Lines() {
		if s.overflows(0) {
			return
		}
		s.step.text.WriteString("  " + line + "\n")
	}
}

// describe adds a field to the step's JSON. build runs only if JSON is wanted.
func (s *Session) describe(name string, build func() jsonenc.Object) {
	if s.options.JSON {
		s.step.detail = append(s.step.detail, name, build())
	}
}
