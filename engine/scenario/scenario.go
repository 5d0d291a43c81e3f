// Package scenario plays small text scripts against the engine and describes what happens.
//
//	producer till --idempotent
//	send table3="khao soi" table8=tea --drop ack
//	resend
//	expect verdict=DUPLICATE base-offset=0 log-end=2
//
// Package internal/play/syntax parses a script, and this one runs its commands (run.go) on the
// simulator. The same script always gives the same bytes.
// site/docs/scenario-reference.md describes the language.
package scenario

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/kafkanote"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// The limits of a scenario.
const (
	MaxScriptBytes = syntax.MaxScriptBytes
	MaxCommands    = syntax.MaxCommands
	MaxBytes       = 64 << 20 // of the log, and of the output
)

// workFactor times the size limit bounds the bytes that a scenario sends, reads and copies.
const workFactor = 64

// maxOperations bounds the rest of its time, to a few seconds: see sim.Cluster.Operations.
const maxOperations = 50_000_000

// Options control a run.
type Options struct {
	Thai     bool  // the transcript and errors are in Thai instead of English
	JSON     bool  // collect what Session.JSON needs; that then counts as the output
	MaxBytes int64 // a lower limit for the log and the output; 0 is MaxBytes

	// Story adds messages, state and answers to Session.JSON, and enables Session.Mermaid. It has a
	// limit of MaxBytes to itself. site/docs/step-json.md describes it.
	Story bool

	// Goal is commands that must run without an error after the script. Session.JSON says whether
	// they do; they are no part of the run.
	Goal string
}

// The codes of an Error.
const (
	CodeSyntax     = "syntax"     // the script does not parse
	CodeLimit      = "limit"      // it exceeds a limit
	CodeImpossible = "impossible" // a command cannot run in this state
	CodeExpect     = "expect"     // an expectation does not hold
)

// Error is a problem at one place in a script. An error that the broker returns is not one: it is
// part of the transcript.
type Error struct {
	Line, Column int // from 1; columns count code points
	Code         string
	Message      string
}

// Error implements error.
func (e *Error) Error() string {
	return strconv.Itoa(e.Line) + ":" + strconv.Itoa(e.Column) + ": " + e.Message
}

// Note points out a place that is valid but probably not what was meant, such as an option that is
// written as a record. It is no part of the transcript, and does not change the exit status.
type Note struct {
	Line, Column int // as in Error
	Message      string
}

func syntaxError(e *syntax.Error) *Error {
	err := &Error{Line: e.Line, Column: e.Column, Code: CodeSyntax, Message: e.Message}
	if e.Limit {
		err.Code = CodeLimit
	}
	return err
}

// Session is a scenario in progress.
//
// Concurrency: one goroutine at a time.
type Session struct {
	language
	options Options
	parser  *syntax.Parser

	given   meta.Given // by config
	config  sim.Config
	cluster *sim.Cluster // nil until the first command after config

	producers []*client // in the order in which they first started
	byName    map[string]*client
	current   *client
	sends     []*sent
	waiting   map[*sim.Request]*sent // for replicas, or in the network
	origins   map[origin]int         // the number of the send, for the batches of orders-0
	writes    map[*meta.Partition][]write
	last      results

	consumers []*consumer        // in the order in which they first started
	consumer  *consumer          // the current one
	groups    map[string]*ledger // also of the consumers that are groups of their own
	sms       *list              // the values of all process --sms

	step       step   // the command that is running
	text       []byte // the transcript
	steps      jsonenc.Array
	eventsJSON jsonenc.Array // reused for each step
	reported   [syntax.MaxBrokers]reported
	errors     []*Error
	notes      []Note
	rejected   bool // the script did not parse

	watcher    *kafkanote.Watcher // of cluster
	kafkaNotes []KafkaNote

	teller teller
}

// NewSession returns a session in which nothing has happened yet.
func NewSession(o Options) *Session {
	if o.MaxBytes <= 0 || o.MaxBytes > MaxBytes {
		o.MaxBytes = MaxBytes
	}
	s := &Session{options: o}
	s.Reset()
	return s
}

// Reset undoes everything, and keeps the options.
func (s *Session) Reset() {
	l := language{narration.Language{Thai: s.options.Thai}}
	*s = Session{language: l, options: s.options, parser: syntax.NewParser(l.words),
		config: sim.Config{NowMs: sim.StartMs, Observe: s.observe,
			MaxWork: workFactor * s.options.MaxBytes, MaxOperations: maxOperations,
			Settings: meta.Defaults(meta.Scenario)},
		byName: map[string]*client{}, waiting: map[*sim.Request]*sent{}, origins: map[origin]int{},
		given: meta.Given{}, groups: map[string]*ledger{}, sms: &list{},
		writes: map[*meta.Partition][]write{}}
}

// Play parses a whole script and then runs it. Nothing runs if it does not parse. The run goes on
// after a failed expectation, and stops at any other error.
func Play(script []byte, o Options) *Session {
	s := NewSession(o)
	commands, errs := s.parser.Script(script)
	for _, err := range errs {
		s.errors, s.rejected = append(s.errors, syntaxError(err)), true
	}
	for _, c := range commands {
		if s.run(c) != nil {
			break
		}
	}
	return s
}

// Run runs one more line, as at a prompt, and returns what the transcript says below the command.
//
// Errors: *Error if the line does not parse or cannot run. The broker and the producers are then
// unchanged, unless the code is CodeLimit, after which the session takes no more commands.
func (s *Session) Run(line string) (string, error) {
	if n := len(s.errors); n > 0 && s.errors[n-1].Code == CodeLimit {
		return "", s.errors[n-1]
	}
	c, err := s.parser.Line(line)
	if err != nil {
		return "", syntaxError(err)
	}
	if c == nil {
		return "", nil
	}
	if err := s.run(c); err != nil {
		return "", err
	}
	_, text, _ := strings.Cut(s.step.text.String(), "\n")
	return text, nil
}

// Text returns the transcript.
func (s *Session) Text() string { return string(s.text) }

// Errors returns what went wrong, in order.
func (s *Session) Errors() []*Error { return s.errors }

// Notes returns the notes on the commands that have run, in order.
func (s *Session) Notes() []Note { return s.notes }

// Exit returns the exit status: 0, 1 if something went wrong in the run, or 2 if nothing ran.
func (s *Session) Exit() int {
	if s.rejected {
		return 2
	}
	return min(len(s.errors), 1)
}

// Help describes a command, or lists all commands if there is none of that name.
func (s *Session) Help(name string) string { return syntax.Help(s.words, name) }

// Complete returns the words that could replace the last, unfinished word of a line.
func (s *Session) Complete(line string) []string { return syntax.Names(s.names).Complete(line) }

// knows reports whether --from or --topic names something that exists.
func (s *Session) knows(option, name string) bool {
	if option == "--from" {
		return s.byName[name] != nil
	}
	return option == "--topic" && slices.Contains(s.names("topic"), name)
}

// names implements syntax.Names.
func (s *Session) names(command string) (all []string) {
	switch command {
	case "producer":
		for _, p := range s.producers {
			all = append(all, p.name)
		}
	case "topic":
		if s.cluster == nil {
			return []string{sim.Topic}
		}
		for _, t := range s.cluster.Metadata().Topics() {
			all = append(all, t.Name)
		}
	case "consumer":
		for _, c := range s.consumers {
			all = append(all, c.name)
		}
	case "transactional id":
		if s.cluster != nil {
			for _, t := range s.cluster.Coordinator().Transactions() {
				all = append(all, t.ID)
			}
		}
	case "group":
		if s.cluster != nil && s.cluster.Coordinator() != nil {
			return s.cluster.Coordinator().GroupNames()
		}
	}
	return all
}
