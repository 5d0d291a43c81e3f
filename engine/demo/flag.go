package demo

import (
	"math"
	"strconv"

	"kaenlog/engine/internal/text/option"
)

// Kind says how a flag's text is read.
type Kind int

// The kinds of flags.
const (
	KindInt    Kind = iota // a decimal number from Min to Max
	KindRange              // A..B or A-B with Min ≤ A ≤ B ≤ Max
	KindBool               // present or not; true, yes, on, 1 or their opposites as a value
	KindPath               // a directory, not empty
	KindText               // any text, including none
	KindChoice             // one of Choices
)

// Flag is one option of a demo, an experiment or a command.
type Flag struct {
	Name     string // on the command line without dashes and in queries: "now-ms"
	JSON     string // in the run's shape and in JavaScript: "nowMs"
	Kind     Kind
	Default  string // text of the value when the flag is absent; "" for an absent path
	Golden   string // text of the value that the golden file was made with; "" if any will do
	Min, Max int64  // for KindInt and KindRange
	Help     string
	Choices  string // for KindChoice: "th|en"
	Acks     bool   // for KindInt: "all" stands for -1
	Use      string // replaces the generated text of Allowed
}

// acksFlag returns the flag for required acks. It accepts any int16, since the refusal of other
// values is the broker's to show.
func acksFlag(help string) Flag {
	return Flag{Name: "acks", JSON: "acks", Default: "1", Golden: "1", Acks: true,
		Min: math.MinInt16, Max: math.MaxInt16, Use: "0, 1 or all", Help: help}
}

// FlagError says which flag is wrong, what stood there, and what may stand there.
type FlagError struct {
	Field   string // the flag's Name
	JSON    string // the flag's JSON name; "" when the flag does not exist
	Found   string
	Allowed string // "" when no such flag exists
}

// Error implements error.
func (e *FlagError) Error() string {
	if e.Allowed == "" {
		return "unknown flag --" + e.Field
	}
	return option.Invalid("--"+e.Field, e.Found, e.Allowed)
}

// Allowed says in words what the flag takes.
func (f Flag) Allowed() string {
	switch {
	case f.Use != "":
		return f.Use
	case f.Kind == KindBool:
		return "true or false"
	case f.Kind == KindInt: // with its Max even if that is the largest int64
		return "a whole number from " + decimal(f.Min) + " to " + decimal(f.Max)
	}
	return f.spec().Usage(false)
}

func (f Flag) spec() option.Spec {
	s := option.Spec{Kind: option.KindPath, Min: f.Min, Max: f.Max, Choices: f.Choices}
	kinds := [...]option.Kind{KindInt: option.KindInt, KindRange: option.KindRange,
		KindBool: option.KindSwitch, KindPath: option.KindPath, KindText: option.KindText,
		KindChoice: option.KindChoice}
	if f.Kind == KindInt && f.Acks {
		s.Kind = option.KindAcks
	} else if uint(f.Kind) < uint(len(kinds)) {
		s.Kind = kinds[f.Kind]
	}
	return s
}

// canonical returns a value as Values spells it.
func (f Flag) canonical(v option.Value) string {
	switch f.Kind {
	case KindInt:
		return decimal(v.N)
	case KindBool:
		return strconv.FormatBool(v.N == 1)
	}
	return v.Text
}

// Set is the text given for one flag, by Name or JSON name.
type Set struct{ Name, Text string }

// Values maps the Name of each flag that was given, or has a default, to its canonical text:
// "-1" for "all", "7..9" for "7-9", "false" for "off".
type Values map[string]string

// Int returns the value of a KindInt flag, or 0 if it has none.
func (v Values) Int(name string) int64 {
	n, _ := option.Int(v[name])
	return n
}

// Bool returns the value of a KindBool flag.
func (v Values) Bool(name string) bool { return v[name] == "true" }

// Read checks the given flags and fills in the defaults of the others. If a flag is given twice,
// the last value counts.
//
// Errors: *FlagError for an unknown flag or a value that it does not take.
func (s Spec) Read(given []Set) (Values, error) {
	values := Values{}
	for _, f := range s.Flags {
		if f.Default != "" {
			values[f.Name] = f.Default
		}
	}
	for _, g := range given {
		f, v, err := s.check(g)
		if err != nil {
			return nil, err
		}
		values[f.Name] = f.canonical(v)
	}
	return values, nil
}

// check returns the flag that was given, and its value.
func (s Spec) check(g Set) (Flag, option.Value, error) {
	f, ok := s.FlagOf(g.Name)
	if !ok {
		return f, option.Value{}, &FlagError{Field: g.Name, Found: g.Text}
	}
	v, ok := f.spec().Read(g.Text)
	if !ok {
		return f, v, &FlagError{Field: f.Name, JSON: f.JSON, Found: g.Text, Allowed: f.Allowed()}
	}
	return f, v, nil
}

// Int reads a decimal integer as every option does: Thai digits and an editor's dash are accepted,
// a plus sign and leading zeros are not.
func Int(text string) (int64, bool) { return option.Int(text) }
