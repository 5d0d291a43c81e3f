// Package run plays a scenario: its commands (commands.go), its expectations (query.go), and a
// lesson's goal and rules. Package scenario is its public API.
//
// A Session chooses its mode once (mode.go). The files whose names begin with step or kafka turn
// that mode's commands into calls of package step or kafka. The session applies each event of the
// cluster to the model, and passes it to the views (Session.observe).
package run

import (
	"runtime"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfile"
	"kaenlog/engine/internal/view/kafkanote"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/story"
	"kaenlog/engine/internal/view/transcript"
)

// MaxBytes limits the log, and the output.
const MaxBytes = 64 << 20

// workFactor times the size limit bounds the bytes that a scenario sends, reads and copies.
const workFactor = 64

// maxOperations bounds the rest of its time, to a few seconds: see sim.Cluster.Operations.
const maxOperations = 50_000_000

// yieldEvery is the number of events between two yields to the scheduler in wasm, which has no
// preemption. Without them a garbage collection can stall until the script ends, while the heap
// grows past any limit.
const yieldEvery = 16

// Options control a run. See scenario.Options for the first eight.
type Options struct {
	Thai, JSON, Story bool
	MaxBytes          int64
	MaxOperations     int64
	Goal              string
	Monitor           Monitor
	Done              <-chan struct{}

	// Evidence adds the clients' logs, the tools' tables and the metrics to a story in Kafka mode.
	Evidence bool

	// Unwatched builds no transcript and no notes, for a caller that wants only Errors and Model.
	Unwatched bool

	// CallerYields is for a caller that plays many short scenarios, and yields to the scheduler
	// between them: see yieldEvery. Each yield unwinds the whole stack in wasm.
	CallerYields bool

	// Playground adds feedback and the check's story to the goal's JSON, and leaves out the commands
	// that a story offers. It allows Tick and Amend. Without JSON, its steps are brief: see
	// transcript.Writer.ListSteps.
	Playground bool

	// ForOperator limits a story in Kafka mode to what an operator could see.
	ForOperator bool
}

// KafkaNote is a note on Kafka, at a command.
type KafkaNote struct {
	syntax.Note
	ID string
}

// Session is a scenario in progress.
//
// Concurrency: one goroutine at a time.
type Session struct {
	runner
	Parser *syntax.Parser

	Errors     []*Error
	Notes      []syntax.Note
	KafkaNotes []KafkaNote

	options  Options
	commands []*command // that have run, for replay
	rejected bool       // nothing has run, because of Errors
	exceeded *Error     // the limit that has ended the session

	progress    progress
	beforeLast  senders // before the last command
	hasRunLimit bool    // see WithinRunLimit

	// earlierKafkaNotes counts those before the last step, which keeps its own when it is amended.
	earlierKafkaNotes int
}

// New returns a session in which nothing has happened yet.
func New(o Options) *Session {
	if o.MaxBytes <= 0 || o.MaxBytes > MaxBytes {
		o.MaxBytes = MaxBytes
	}
	words := narration.Language{Thai: o.Thai}
	s := &Session{options: o, Parser: syntax.NewParser(words)}
	s.runner = runner{
		language:         language{words},
		model:            model.New(),
		given:            meta.Given{},
		maxBytes:         o.MaxBytes,
		callerOperations: o.MaxOperations,
		onLongWait:       s.reportProgress,
		config: sim.Config{
			NowMs:    sim.StartMs,
			Observe:  s.observe,
			Settings: meta.Defaults(meta.Scenario),
			MaxWork:  workFactor * o.MaxBytes,
			Done:     o.Done,
		},
	}
	s.config.MaxOperations = s.limitOperations(maxOperations)
	s.model.Apply(event.Event{TimeMs: sim.StartMs, What: event.Paused{}}, nil) // sets its clock
	if !o.Unwatched {
		s.out = transcript.New(s.model, words, o.JSON, o.MaxBytes)
		s.watcher = kafkanote.New(s.model, words)
		if o.Playground {
			s.out.AllowAmending()
			s.out.ListSteps()
		}
	}
	if o.Story {
		s.story = story.New(words, o.MaxBytes)
		s.story.HasEvidence = o.Evidence
		s.story.ForOperator = o.ForOperator
		s.config.CountsFetches = o.Evidence || o.ForOperator
	}
	return s
}

// Play parses a whole script and then runs it: see scenario.Play.
func Play(script []byte, o Options) *Session {
	s := New(o)
	s.RunScript(script)
	return s
}

// AddObserver passes each event of the cluster to a function, before the model applies it. Tests
// use it to see what a script cannot expect. Call it before the first command.
func (s *Session) AddObserver(observe func(event.Event)) {
	next := s.config.Observe
	s.config.Observe = func(e event.Event) {
		observe(e)
		next(e)
	}
}

// RunScript does the work of Play, in a session that has run nothing yet.
func (s *Session) RunScript(script []byte) {
	if len(script) <= syntax.MaxScriptBytes { // a larger one is refused, even if it would shrink
		script = textfile.Decode(script)
	}
	commands, errs := s.Parser.Script(script)
	for _, err := range errs {
		s.Reject(syntaxError(err))
	}
	s.Foresee(commands)
	for i, c := range commands {
		commands[i] = nil // its records can be collected once it has run
		if s.Run(c) != nil {
			break
		}
	}
}

// Reject gives the reasons why nothing will run.
func (s *Session) Reject(errs ...*Error) {
	s.Errors, s.rejected = append(s.Errors, errs...), true
	if last := errs[len(errs)-1]; last.Code == CodeLimit {
		s.exceeded = last
	}
}

// RunLine runs one more line: see scenario.Session.Run.
func (s *Session) RunLine(line string) (string, *Error) {
	if s.exceeded != nil {
		return "", s.exceeded
	}
	c, err := s.Parser.Line(line)
	if err != nil {
		return "", syntaxError(err)
	} else if c == nil {
		return "", nil
	}
	if err := s.Run(c); err != nil || s.out == nil {
		return "", err
	}
	return s.out.LastStep(), nil
}

// Wait has the effect of a wait command on an Unwatched session in Kafka mode that has started. It
// saves a caller that polls the model the cost of a command, and reports an exceeded limit only
// with the next one.
//
// Errors: only failures of the simulation.
func (s *Session) Wait(ms int64) error { return s.mode.advance(ms) }

// Run runs a command and adds it to the output. It returns the error that ends a script, if any;
// a failed expectation does not.
func (s *Session) Run(c *command) *Error {
	s.begin(c)
	return s.finish(c, story.Part{})
}

func (s *Session) begin(c *command) {
	s.beforeLast = s.countSenders()
	s.earlierKafkaNotes = len(s.KafkaNotes)
	s.ahead.read(c)
	if s.options.Story || s.options.Goal != "" {
		s.commands = append(s.commands, c)
	}
	s.out.Begin(c)
	if s.out != nil {
		s.Notes = append(s.Notes, s.Parser.Notes(c, s.knows)...)
	}
}

// finish runs a command whose step has begun.
func (s *Session) finish(c *command, part story.Part) *Error {
	s.misses = nil
	s.beginProgress(c)
	err := s.execute(c)
	for _, m := range s.misses {
		s.Errors = append(s.Errors,
			&Error{Line: c.Line, Column: m.want.Column, Code: CodeExpect, Message: m.text})
	}
	if err != nil {
		s.Errors = append(s.Errors, err)
		s.out.Verdict("ERROR", err.Message)
	}
	exceeded := s.checkLimits(c)
	if !s.out.End(err == nil && s.misses == nil, exceeded == nil) {
		exceeded = s.impossible(c, errOutputSize, syntax.SizeText(s.options.MaxBytes))
	}
	if exceeded != nil { // the command has no step
		exceeded.Code, s.exceeded, s.Errors = CodeLimit, exceeded, append(s.Errors, exceeded)
		return exceeded
	}
	s.story.EndPart(part)
	s.reportProgress()
	return err
}

func (s *Session) execute(c *command) *Error {
	if c.Name() == "config" {
		return s.configure(c)
	}
	if c.Name() == "demo" {
		if err := s.configureForDemo(c); err != nil {
			return err
		}
	}
	if err := s.start(); err != nil {
		return s.failure(c, err)
	}
	if err := s.whyNot(c); err != nil {
		noteRefusal := s.table[c.Name()].noteRefusal
		if noteRefusal != nil && s.watcher != nil {
			noteRefusal()
			s.addKafkaNotes(c)
		}
		return err
	}
	err := s.perform(c)
	if err == nil && s.watcher != nil {
		s.addKafkaNotes(c)
	}
	return err
}

// start creates the cluster unless it exists, after which config can no longer change it.
func (s *Session) start() error {
	if s.cluster != nil {
		return nil
	}
	s.chooseMode()
	err := s.mode.start()
	s.cluster.Pause()
	s.story.Begin(s.model)
	return err
}

// observe applies an event of the cluster to the model, and passes it to the views.
func (s *Session) observe(e event.Event) {
	if _, ok := e.What.(event.FollowerFetched); ok { // no limit may depend on who is watching
		s.story.CountFetch(e)
		return
	}
	s.events++
	if runtime.GOARCH == "wasm" && !s.options.CallerYields && s.events%yieldEvery == 0 {
		runtime.Gosched()
	}
	if s.hasTooManyEvents() || s.hasRunLimit && s.isTooBusyToRun() {
		s.cluster.Abandon()
	}
	if s.events%eventsPerCheck == 0 {
		s.reportProgress()
	}
	s.story.Before(e)
	s.model.Apply(e, s.story.LogObserver())
	s.story.After(e)
	if member, ok := e.What.(event.MemberEvent); ok && member.Kind == event.Revoked {
		s.revoked = append(s.revoked, member)
	}
	if s.out == nil {
		return
	}
	s.watcher.Observe(e)
	s.out.Observe(e)
	if s.out.Overflowed() && s.cluster != nil {
		s.cluster.Abandon()
	}
}

func (s *runner) hasTooManyEvents() bool {
	return s.eventLimit > 0 && int64(s.events) > s.eventLimit
}

// checkLimits returns an error if the command has taken the session past a limit.
func (s *Session) checkLimits(c *command) *Error {
	if s.cluster == nil {
		return nil
	}
	if s.cluster.Cancelled() {
		return s.impossible(c, errCancelled)
	}
	isFull := func(b *model.Broker) bool { return b.LogBytes() > s.maxBytes }
	if slices.ContainsFunc(s.model.Brokers, isFull) {
		return s.impossible(c, errLogSize, syntax.SizeText(s.maxBytes))
	}
	return s.mode.exceededLimit(c)
}

// addKafkaNotes gives the step those that its command has led to.
func (s *Session) addKafkaNotes(c *command) {
	for _, n := range s.watcher.EndStep() {
		s.KafkaNotes = append(s.KafkaNotes,
			KafkaNote{syntax.Note{Line: c.Line, Column: c.Column, Message: n.Message}, n.ID})
	}
	var all jsonenc.List
	for _, n := range s.KafkaNotes[s.earlierKafkaNotes:] {
		all = append(all, jsonenc.Object{"id", n.ID, "message", n.Message})
	}
	s.out.SetKafkaNotes(all)
}
