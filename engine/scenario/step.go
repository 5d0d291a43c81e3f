package scenario

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/trace"
)

// step is what one command has done so far.
type step struct {
	text   strings.Builder
	events []sim.Event
	detail jsonenc.Object // the command's own JSON fields

	completed jsonenc.Array // the waiting requests that ended

	missed miss // the first expectation that failed

	groups []string // those that the command has concerned

	allTransactions bool // the JSON lists all transactional ids, changed or not

	targets   []*sim.Replica // what the command acts on; none for config
	explained int            // the events before this index need no lines from printEffects
	request   int            // the first event of the Produce request that is being reported
	otherwise func()         // prints a line if there is no other; may be nil
	overflow  bool           // the command stopped early, because its output cannot fit
	foreseen  int            // a lower bound for the size of text: see foresee
}

// observe leaves out the batches that recovery finds intact: an event for each would make every
// restart as large as the log. A follower's fetch replaces an idle one before it, which is never
// reported, and of which a wait can have a million.
func (st *step) observe(e sim.Event) {
	if _, ok := e.Event.(*sim.Fetched); ok && len(st.events) > st.explained {
		last := len(st.events) - 1
		if before, ok := st.events[last].Event.(*sim.Fetched); ok && !before.IsNews() {
			st.events = st.events[:last]
		}
	}
	if checked, ok := e.Event.(trace.BatchChecked); !e.Extra && (!ok || !checked.OK) {
		st.events = append(st.events, e)
	}
}

// emit records something that the command does to a broker. p may be nil.
func (s *Session) emit(n *sim.Node, p *meta.Partition, e event) {
	s.step.observe(sim.Event{Event: e, Node: n, Partition: p})
}

// eventsAt yields the step's events of a replica's partition, from index from on.
func (s *Session) eventsAt(r *sim.Replica, from int) iter.Seq[trace.Event] {
	return func(yield func(trace.Event) bool) {
		for _, e := range s.step.events[from:] {
			if (e.Partition == nil || e.Partition == r.Partition) && !yield(e.Event) {
				return
			}
		}
	}
}

// event is something that the scenario does to the engine: its type, then names and values in turn.
type event []any

// Type implements trace.Event.
func (e event) Type() string { return e[0].(string) }

// Fields implements trace.Event.
func (e event) Fields() []trace.Field { return sim.Fields(e[1:]...) }

// run runs a command and adds it to the output. It returns the error that ends a script, if any;
// a failed expectation does not.
func (s *Session) run(c *command) *Error {
	s.step = step{events: s.step.events[:0]}
	s.step.text.WriteString("> " + strings.Join(c.Echo, " ") + "\n")
	for _, note := range s.parser.Notes(c, s.knows) {
		s.notes = append(s.notes, Note(note))
	}
	errorsBefore := len(s.errors)
	err := s.execute(c)
	if err != nil {
		s.errors = append(s.errors, err)
		s.print("ERROR", verbatim, err.Message)
	}
	textBefore, stepsBefore := len(s.text), len(s.steps)
	if textBefore > 0 {
		s.text = append(s.text, '\n')
	}
	s.text = append(s.text, s.step.text.String()...)
	if s.options.JSON && !s.overflows(0) {
		s.appendStep(c, len(s.errors) == errorsBefore)
	}
	if exceeded := s.checkLimits(c); exceeded != nil {
		s.text, s.steps = s.text[:textBefore], s.steps[:stepsBefore]
		err, exceeded.Code = exceeded, CodeLimit
		s.errors = append(s.errors, err)
	}
	s.tellStep(c, err)
	return err
}

func (s *Session) checkLimits(c *command) *Error {
	most := s.options.MaxBytes
	switch {
	case s.step.overflow || int64(len(s.text)+len(s.steps)) > most:
		return s.impossible(c, errOutputSize, syntax.SizeText(most))
	case s.cluster == nil:
	case slices.ContainsFunc(s.cluster.Nodes(), func(n *sim.Node) bool { return logBytes(n) > most }):
		return s.impossible(c, errLogSize, syntax.SizeText(most))
	case s.cluster.Work() > s.config.MaxWork:
		return s.impossible(c, errWork, syntax.SizeText(s.config.MaxWork))
	case s.cluster.Operations() > s.config.MaxOperations:
		return s.impossible(c, errOperations, s.config.MaxOperations/1e6)
	}
	return nil
}

func logBytes(n *sim.Node) (size int64) {
	for _, r := range n.Replicas() {
		size += r.LogBytes()
	}
	return size
}

func (s *Session) impossible(c *command, m message, args ...any) *Error {
	return &Error{Line: c.Line, Column: c.Column, Code: CodeImpossible, Message: s.say(m, args...)}
}

// impossibleAt is impossible for a reason that lies in one partition.
func (s *Session) impossibleAt(c *command, r *sim.Replica, m message, args ...any) *Error {
	return s.impossible(c, verbatim, s.tag(r.Partition)+s.say(m, args...))
}

// failure turns a failure of the simulation into the command's error, and nil into nil.
func (s *Session) failure(c *command, err error) *Error {
	if err == nil {
		return nil
	}
	return s.impossible(c, verbatim, err.Error())
}

// print adds a line to the transcript: who acts, and what happens.
func (s *Session) print(who string, m message, args ...any) {
	const column = "          "
	s.step.text.WriteString("  " + who + column[len(who):] + s.say(m, args...) + "\n")
}

// printOn is print for a line about a broker. Among several, its parts carry its name.
func (s *Session) printOn(n *sim.Node, who string, m message, args ...any) {
	switch who {
	case "broker", "disk", "cache", "power", "cleaner":
		who += s.brokerWord(n)
	}
	s.print(who, m, args...)
}

// printAt is printOn for a line about one partition.
func (s *Session) printAt(r *sim.Replica, who string, m message, args ...any) {
	s.printOn(r.Node, who, verbatim, s.tag(r.Partition)+s.say(m, args...))
}

// tag returns what begins a line about a partition: nothing if there is only one.
func (s *Session) tag(p *meta.Partition) string {
	if s.isPartitioned() {
		return "[" + p.Name() + "] "
	}
	return ""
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

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
