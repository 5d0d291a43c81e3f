package scenario

import (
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

	node      *sim.Replica // the broker and the partition that the command acts on
	explained int          // the events before this index need no lines from printEffects
	otherwise func()       // prints a line if there is no other; may be nil
	overflow  bool         // the command stopped early, because its output cannot fit
}

// observe leaves out the batches that recovery finds intact: an event for each would make every
// restart as large as the log.
func (st *step) observe(e sim.Event) {
	if checked, ok := e.Event.(trace.BatchChecked); !e.Extra && (!ok || !checked.OK) {
		st.events = append(st.events, e)
	}
}

// emit records something that the command does to its broker.
func (s *Session) emit(e event) { s.step.observe(sim.Event{Event: e, Node: s.node().Node}) }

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
	for _, note := range s.parser.Notes(c, s.names) {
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
	if s.options.JSON {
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

// execute runs a command on the broker that it names, and lets the cluster react.
func (s *Session) execute(c *command) *Error {
	if c.Name() == "config" {
		return runners[c.Name()](s, c)
	}
	if s.cluster == nil {
		if err := s.start(); err != nil {
			return s.failure(c, err)
		}
	}
	s.step.node, s.step.explained = s.cluster.Leader(), len(s.step.events)
	if named := c.Broker(); named.N >= int64(len(s.cluster.Nodes())) {
		return s.impossible(c, errNoBroker, named.Text, named.N+1)
	} else if named.Given() {
		s.step.node = s.cluster.Nodes()[named.N].Replica(s.node().Partition)
	}
	printed := s.step.text.Len()
	if err := runners[c.Name()](s, c); err != nil {
		return err
	}
	err := s.cluster.Settle()
	if s.printEffects(); s.step.text.Len() == printed && s.step.otherwise != nil {
		s.step.otherwise()
	}
	return s.failure(c, err)
}

// start creates the cluster, once config can no longer change it.
func (s *Session) start() error {
	s.cluster = sim.New(s.config)
	if brokers := len(s.cluster.Nodes()); s.config.Settings.MinISR > int64(brokers) {
		s.print("note", noteMinISR, brokers)
	}
	defer s.tellSetup()
	return s.cluster.Start()
}

// node returns the broker that the running command names, or else the leader at its start.
func (s *Session) node() *sim.Replica { return s.step.node }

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

// failure turns an error of the simulator into the command's error, and nil into nil.
func (s *Session) failure(c *command, err error) *Error {
	named := ""
	if s.isReplicated() && s.node() != nil {
		named = " " + s.node().Name
	}
	switch err {
	case nil:
		return nil
	case sim.ErrDown:
		return s.impossible(c, errDown, c.Name(), named)
	case sim.ErrUp:
		return s.impossible(c, errUp, c.Name(), named)
	case sim.ErrIsLeader:
		return s.impossible(c, errIsLeader, s.node().Name)
	case meta.ErrOutOfSync:
		return s.impossible(c, errOutOfSync, s.node().Name, s.node().Partition.ISR.String())
	}
	return s.impossible(c, verbatim, err.Error())
}

// print adds a line to the transcript: who acts, and what happens.
func (s *Session) print(who string, m message, args ...any) {
	var n *sim.Node
	if s.node() != nil {
		n = s.node().Node
	}
	s.printOn(n, who, m, args...)
}

// printOn is print for a line about broker n. Among several, its parts carry its name.
func (s *Session) printOn(n *sim.Node, who string, m message, args ...any) {
	const column = "          "
	switch who {
	case "broker", "disk", "cache", "power", "cleaner":
		if n != nil && s.isReplicated() {
			who += " " + n.Name
		}
	}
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

// describe sets a field of the step's JSON. build runs only if JSON is wanted.
func (s *Session) describe(name string, build func() jsonenc.Object) {
	if !s.options.JSON {
		return
	}
	for i := 0; i < len(s.step.detail); i += 2 {
		if s.step.detail[i] == name {
			s.step.detail[i+1] = build()
			return
		}
	}
	s.step.detail = append(s.step.detail, name, build())
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
