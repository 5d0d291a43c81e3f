// Package scan finds names and values in pasted text: properties, environment variables, YAML, the
// output of Kafka's tools and clients, and source code. One text may mix them. Package settings
// decides what the names mean.
//
// All text but comments also comes back as fragments, so that package settings can find a setting
// that is written in a way which no reader here knows.
package scan

import (
	"errors"
	"strings"
)

// The limits for all files together.
const (
	MaxBytes = 1 << 20

	// For YAML, with its aliases expanded.
	MaxNodes         = 200_000
	MaxExpandedBytes = 16 << 20
	MaxDepth         = 64
)

// MaxKeyLength is that of the longest name or value that can be a setting.
const MaxKeyLength = 200

// unknownValue is a placeholder that nothing resolves.
const unknownValue = "$_"

// The errors of Read, besides ZeroByteError.
var (
	ErrTooLarge = errors.New("input is too large")
	ErrExpands  = errors.New("YAML expands too far")
)

// File is a text and its name, which is "" for a paste.
type File struct {
	Name string
	Data []byte
}

// Stdin is the name of standard input.
const Stdin = "<stdin>"

// Position is a line of a file, counted from 1.
type Position struct {
	File string
	Line int
}

// Form is how an entry was written.
type Form int

// The forms.
const (
	Property Form = iota
	YAML
	Variable   // of the environment
	Logged     // by a client or a broker
	Tool       // in the arguments or the output of one of Kafka's
	Literal    // in code, with a string or one of Java's constants as its name
	Identifier // in code, with a field or a keyword argument as its name
	Call       // in code, a function and its first argument
)

// IsCode reports whether the form is one of those in code.
func (f Form) IsCode() bool { return f >= Literal }

// Side is what a setting configures. It is "" where the text does not say.
type Side string

// The sides.
const (
	Producer Side = "producer"
	Consumer Side = "consumer"
	Broker   Side = "broker"
	Topic    Side = "topic"
	Other    Side = "other"
)

// Entry is a name with a value. Either may be a secret.
type Entry struct {
	Position
	Key, Value     string // nested keys are joined by dots
	IsComputed     bool   // so Value is at most an expression
	IsConditional  bool   // it applies only if a branch is taken
	IsItem         bool   // of a YAML list
	IsOfLibrdkafka bool   // in a log, which lists only what differs from the defaults
	Form           Form
	Side           Side
	Topic          string
	Service        string // of a Compose file
	Document       int    // the same for all entries of one
	Block          int

	FirstFragment, LastFragment int // those that it was read from
}

// Fragment is a piece of a text. It may be a secret.
type Fragment struct {
	Position
	Document int
	Text     string
}

// Result is what some files hold.
type Result struct {
	Entries    []Entry
	Blocks     []Block
	Fragments  []Fragment
	Unreadable []Position // of invalid YAML, whose document has given no entries
	Code       []Fragment // for each file, the lines in no other format, without comments

	Lines Lines
}

// Lines has those of each file, by its name. They may hold secrets.
type Lines map[string][]string

// At returns a line, or "" if there is none or it is too long to be about one setting.
func (l Lines) At(at Position) string {
	lines := l[at.File]
	if at.Line < 1 || at.Line > len(lines) || len(lines[at.Line-1]) > 2*MaxKeyLength {
		return ""
	}
	return lines[at.Line-1]
}

// Read scans files in order.
func Read(files []File) (Result, error) {
	size := 0
	for _, f := range files {
		size += len(f.Data)
	}
	if size > MaxBytes {
		return Result{}, ErrTooLarge
	}
	s := scanner{Blocks: []Block{{}}, Lines: Lines{}}
	for _, f := range files {
		s.file = f.Name
		text, err := decode(f)
		if err != nil {
			return Result{}, err
		}
		s.Lines[f.Name] = strings.Split(text, "\n")
		s.hasClientLog, s.librdkafka = clientLogHeading().MatchString(text), newLibrdkafkaLog()
		s.scan(text, 1)
	}
	return s.Result, s.err
}

type scanner struct {
	Result
	err error

	file                string
	document, documents int
	block               int
	service             string
	hasServers          bool // the document has bootstrap.servers
	isConditional       bool
	topic               string // the last that a tool has named
	hasClientLog        bool   // the file lists the settings of a running client
	librdkafka          librdkafkaLog

	nodes, bytes, depth int // of expanded YAML
}

// A reader gets the remaining lines and the number of the first. It returns how many it has read,
// or 0 if they do not start in its format.
type reader func(lines []string, number int) int

func (s *scanner) scan(text string, first int) {
	s.nextDocument()
	lines := strings.Split(text, "\n")
	code := make([]string, len(lines)) // the others stay blank, which keeps the line numbers
	readers := []reader{s.readGap, s.readLog, s.readLibrdkafkaLog, s.skipLogMessage,
		s.readDescription, s.readYAML, s.readCommand, s.readVariable, s.readProperty}
	for i, n := 0, 0; i < len(lines) && s.err == nil; i += n {
		for _, read := range readers {
			if n = read(lines[i:], first+i); n > 0 {
				break
			}
		}
		if n == 0 {
			n = statementLength(lines[i:])
			copy(code[i:], lines[i:i+n])
		}
	}
	s.nextDocument()
	s.readCode(strings.Join(code, "\n"), first)
}

func (s *scanner) nextDocument() {
	s.documents++
	s.document = s.documents
	s.hasServers = false
}

func (s *scanner) add(e Entry, line int) {
	e.Position, e.Document = Position{s.file, line}, s.document
	e.Block, e.Service, e.IsConditional = s.block, s.service, s.isConditional
	e.FirstFragment, e.LastFragment = len(s.Fragments), len(s.Fragments)
	s.Entries = append(s.Entries, e)
	s.addFragment(e.Key+"="+e.Value, line)
}

func (s *scanner) addFragment(text string, line int) {
	s.Fragments = append(s.Fragments, Fragment{Position{s.file, line}, s.document, text})
}

// enterBlock starts a block for the next entries, and returns the function that ends it.
func (s *scanner) enterBlock(line int) (leave func()) {
	outer := s.block
	s.block = s.newBlock(Block{Outer: outer}, line)
	return func() { s.block = outer }
}

// separator is that of YAML, of Spring's properties, or a Markdown fence.
var separator = Pattern("^([#!]---|---(\\s+#.*)?|\\.\\.\\.|```\\w*)$")

// section matches the heading of one in an INI or TOML file.
var section = Pattern(`^\[\[?[\w. "-]+\]\]?$`)

func (s *scanner) readGap(lines []string, _ int) int {
	switch line := strings.TrimSpace(lines[0]); {
	case separator().MatchString(line):
		s.nextDocument()
	case section().MatchString(line):
		s.nextDocument()
		return 0
	case !isBlankOrComment(line) && line[0] != '!':
		return 0
	}
	return 1
}

func isBlankOrComment(line string) bool {
	line = strings.TrimSpace(line)
	return line == "" || line[0] == '#'
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
