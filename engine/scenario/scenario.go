// Package scenario plays small text scripts against the engine and describes what happens.
//
//	producer till --idempotent
//	send table3="khao soi" table8=tea --drop ack
//	resend
//	expect verdict=DUPLICATE base-offset=0 log-end=2
//
// The same script always gives the same bytes. site/docs/scenario-reference.md describes the
// language. This package is the public API, and internal/play/run does the work.
package scenario

import (
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/transcript"
)

// The limits of a scenario.
const (
	MaxScriptBytes = syntax.MaxScriptBytes
	MaxCommands    = syntax.MaxCommands
	MaxBytes       = run.MaxBytes // of the log, and of the output
)

// Options control a run.
type Options struct {
	Thai     bool  // the transcript and errors are in Thai instead of English
	JSON     bool  // collect what Session.JSON needs; that then counts as the output
	MaxBytes int64 // a lower limit for the log and the output; 0 is MaxBytes

	// MaxOperations, if positive, lowers the limit on operations, which bounds the time of a run.
	MaxOperations int64

	// Story adds messages, state and answers to Session.JSON, and enables Session.Mermaid. It has a
	// limit of MaxBytes to itself. site/docs/json.md describes it.
	Story bool

	// Goal is commands that must run without an error after the script. Session.JSON says whether
	// they do; they are no part of the run.
	Goal string

	// Monitor may be nil. It has no effect on the result.
	Monitor Monitor

	// Done may be nil. Closing it ends the run, with an error that has CodeLimit.
	Done <-chan struct{}
}

// Monitor is told how far a long run is. A short run tells it nothing.
type Monitor interface {
	// Progress gets the line that is running, and an estimate from 0 to 1 of how much of the script
	// has run. The warning is "" unless the script will reach a limit at its present rate. Progress
	// is called in the middle of a command, so it must not use the session.
	Progress(line int, done float64, warning string)
}

// The codes of an Error.
const (
	CodeSyntax     = run.CodeSyntax     // the script does not parse
	CodeLimit      = run.CodeLimit      // it exceeds a limit
	CodeImpossible = run.CodeImpossible // a command cannot run in this state
	CodeExpect     = run.CodeExpect     // an expectation does not hold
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

// KafkaNote says what Kafka would have done differently at a command. Unlike a Note, it points at
// no mistake. It is no part of the transcript, and does not change the exit status.
type KafkaNote struct {
	Note
	ID string // of the situation, such as "no-failover"; it stays when the wording changes
}

// File is one of Kafka's files of a partition.
type File struct {
	Name string // with several partitions, it begins with the partition's directory, as in orders-2/
	Data []byte
}

func (o Options) internal() run.Options {
	return run.Options{Thai: o.Thai, JSON: o.JSON, MaxBytes: o.MaxBytes, Story: o.Story, Goal: o.Goal,
		Monitor: o.Monitor, MaxOperations: o.MaxOperations, Done: o.Done}
}

// Session is a scenario in progress.
//
// Concurrency: one goroutine at a time.
type Session struct {
	run *run.Session

	// As far as they have been asked for.
	errors []*Error
	notes  []Note
}

// NewSession returns a session in which nothing has happened yet.
func NewSession(o Options) *Session { return &Session{run: run.New(o.internal())} }

// Reset undoes everything, and keeps the options.
func (s *Session) Reset() { *s = Session{run: run.New(s.run.Options())} }

// Play parses a whole script and then runs it. Nothing runs if it does not parse. The run goes on
// after a failed expectation, and stops at any other error.
func Play(script []byte, o Options) *Session {
	return &Session{run: run.Play(script, o.internal())}
}

// Run runs one more line, as at a prompt, and returns what the transcript says below the command.
//
// Errors: *Error if the line does not parse or cannot run. The broker and the producers are then
// unchanged, unless the code is CodeLimit, after which the session takes no more commands.
func (s *Session) Run(line string) (string, error) {
	text, err := s.run.RunLine(line)
	if err != nil {
		return "", (*Error)(err)
	}
	return text, nil
}

// Text returns the transcript.
func (s *Session) Text() string { return s.run.Text() }

// JSON returns the result on one line. Steps are empty unless Options.JSON was set. A step lists
// only what changed, so the size is linear in the script and its transcript. PlayShape in
// site/embed/klog.d.mts describes the fields.
func (s *Session) JSON() []byte { return s.run.JSON() }

// Mermaid returns the messages and local events as a Mermaid sequence diagram, and whether it has
// all of them: the story has a limit. It returns "" unless Options.Story was set.
func (s *Session) Mermaid() (diagram string, complete bool) { return s.run.Mermaid() }

// Errors returns what went wrong, in order.
func (s *Session) Errors() []*Error {
	s.errors = convert(s.errors, s.run.Errors, func(e *run.Error) *Error { return (*Error)(e) })
	return s.errors
}

// Notes returns the notes on the commands that have run, in order.
func (s *Session) Notes() []Note {
	s.notes = convert(s.notes, s.run.Notes, func(n syntax.Note) Note { return Note(n) })
	return s.notes
}

// KafkaNotes returns those of the commands that have run, in order. An ID occurs only once,
// except that each request command has its own notes.
func (s *Session) KafkaNotes() []KafkaNote {
	return convert(nil, s.run.KafkaNotes,
		func(n run.KafkaNote) KafkaNote { return KafkaNote{Note(n.Note), n.ID} })
}

// Exit returns the exit status: 0, 1 if something went wrong in the run, or 2 if nothing ran.
func (s *Session) Exit() int { return s.run.Exit() }

// Help describes a command, or lists all commands if there is none of that name.
func (s *Session) Help(name string) string {
	return s.run.Parser.Help(name)
}

// Complete returns the words that could replace the last, unfinished word of a line.
func (s *Session) Complete(line string) []string { return s.run.Complete(line) }

// Files ends the session and returns the files of each partition's leader, sorted by name. A
// running broker stops cleanly first; the files of one that crashed are as the crash left them.
func (s *Session) Files() ([]File, error) {
	files, err := s.run.Files()
	return convert(nil, files, func(f run.File) File { return File(f) }), err
}

// AppendBatch appends the JSON that "show batch" has for the bytes at pos of a file. They may be
// damaged, or only the start of a batch: fields are listed as far as they can be read. Compressed
// records are one field, and a message of magic 0 or 1 has only the fields that all formats share.
func AppendBatch(dst []byte, file string, pos int64, b batch.Batch) []byte {
	return transcript.AppendBatch(dst, file, pos, b)
}

// convert appends those of the items to done that it does not have yet.
func convert[From, To any](done []To, all []From, to func(From) To) []To {
	for _, one := range all[len(done):] {
		done = append(done, to(one))
	}
	return done
}
