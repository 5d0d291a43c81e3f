// Package syntax is the scenario language: it turns text into commands, and runs nothing.
//
// A script is split into words (lex.go), and checked against the command table (commands.go,
// parse.go), from which help and completion also come (help.go).
// site/docs/scenario-reference.md describes the language.
package syntax

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/text/option"
	"slices"
)

// The limits of a script.
const (
	MaxScriptBytes = 1 << 20
	MaxCommands    = 10_000
	MaxBrokers     = 5
)

// BrokerNames are the names of the brokers, separated by bars.
const BrokerNames = "A|B|C|D|E"

// What some commands take instead of a broker's name.
const Coordinator, Controller = "coordinator", "controller"

// Error is a line that does not parse.
type Error struct {
	Line, Column int  // from 1; columns count code points
	Limit        bool // the script exceeds a limit
	OtherMode    bool // the line has something that only the other mode takes
	Message      string
}

// Command is one parsed line.
type Command struct {
	*spec
	Line, Column int
	Echo         []string // its words in canonical form, which the transcript repeats
	Values       []Value
	Batch        []batch.NewRecord

	recordWords  []word
	singleQuoted singleQuoted
}

// Name returns the command's name, such as "send".
func (c *Command) Name() string { return c.name }

// Derived returns another command in the same place, without arguments.
func (c *Command) Derived(name string) *Command {
	return &Command{spec: findSpec(name), Line: c.Line, Column: c.Column}
}

// Get returns the last value of an argument, an option or a setting.
func (c *Command) Get(name string) Value {
	for _, v := range slices.Backward(c.Values) {
		if v.name == name {
			return v
		}
	}
	return Value{}
}

// Has reports whether the line gives a value for a parameter.
func (c *Command) Has(name string) bool { return c.Get(name).Given() }

// Number returns a parameter's number, or preset if the command has none.
func (c *Command) Number(name string, preset int64) int64 {
	if c.Has(name) {
		return c.Get(name).N
	}
	return preset
}

// Broker returns the broker that the command names, if any.
func (c *Command) Broker() Value {
	if c.Has(onOption.name) {
		return c.Get(onOption.name)
	}
	return c.Get(brokerArg.name)
}

// Value is a parameter's value in a command. The zero Value is one that was not given.
type Value struct {
	*param
	Column int
	N      int64  // a number, a duration in ms, the index of a choice, or 1 for on
	Text   string // the canonical spelling
	Data   []byte // of a record's key or value, or of an edit

	last int64 // of a range of positions that begins at N
}

// Given reports whether the line has this value.
func (v Value) Given() bool { return v.param != nil }

// Name returns the name of the parameter.
func (v Value) Name() string { return v.name }

// IsRecords reports whether the value lists the keys or the values of records.
func (v Value) IsRecords() bool { return v.kind == kindValues }

// IsTime reports whether the value is a number of milliseconds.
func (v Value) IsTime() bool {
	kind := v.spec().Kind
	return kind == option.KindTime || kind == option.KindDuration
}

// SizeText writes a limit in bytes.
func SizeText(bytes int64) string {
	if bytes%(1<<20) == 0 {
		return itoa(bytes>>20) + " MiB"
	}
	return itoa(bytes) + " B"
}
