// Package cliargs reads a command's arguments, and writes its usage line and help. It is apart from
// package cli so that package democli can use it without linking klog's other commands.
package cliargs

import (
	"errors"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
)

// Command is the syntax of one command.
type Command struct {
	demo.Spec

	// Formats are the values of --format, such as "text|json". It is empty for a command that uses
	// cli.ParseFlags, which follows the rules of package flag more closely.
	Formats string

	Operands string // in the usage line, such as "PATH..."
	MaxPaths int

	// Siblings are the program's commands. The error for an unknown flag names the one that has it.
	Siblings []demo.Spec
}

// Demo returns the syntax of a demo's command.
func Demo(spec demo.Spec, siblings []demo.Spec) Command {
	return Command{Spec: spec, Formats: "text|json", Siblings: siblings}
}

func (c Command) followsPackageFlag() bool { return c.Formats == "" }

// Args are a command's arguments. The values of the flags have not been checked yet.
type Args struct {
	Given  []demo.Set
	Paths  []string // the arguments that are not flags
	Format string   // of the output
	JSON   bool
	Help   bool
}

// Read parses the arguments after the command's name.
//
// A flag is --name value or --name=value, with one dash or two; the word after a flag that
// needs a value is that value even if it begins with a dash (--acks -1), unless it is a
// flag of the command itself. "--" ends the flags. A --help where a flag may stand wins
// over everything that is wrong elsewhere. A tool's PATH is a word that is no flag, or stands
// behind "--", where it may begin with a dash.
func Read(c Command, args []string) (Args, error) {
	w := Args{Format: "text"}
	var first error // the first thing that is wrong; later words are read for --help alone
	note := func(what string) {
		if first == nil {
			first = errors.New(what)
		}
	}
	for i := 0; i < len(args); i++ {
		if args[i] == "--" {
			rest := args[i+1:]
			for len(rest) > 0 && w.take(c, rest[0]) {
				rest = rest[1:]
			}
			if len(rest) > 0 {
				note("unexpected argument " + option.Quote(rest[0]))
			}
			break
		}
		name, text, valued, ok := splitFlag(args[i])
		if !ok {
			if longDash(args[i]) || !w.take(c, args[i]) {
				note(unexpected(c, args[:i+1]))
			}
			continue
		}
		if name == "help" || name == "h" {
			if !valued || c.followsPackageFlag() {
				return Args{Help: true}, nil
			}
			note(option.Quote(args[i]) + ": --help takes no value")
			continue
		}
		kind, known := KindOf(c, name)
		if !known {
			note(unknownFlag(c, name))
			continue
		}
		if !valued {
			if kind == demo.KindBool {
				text = "true"
			} else if i+1 == len(args) {
				note("--" + name + " needs a value: use " + allowed(c, name))
			} else if isFlag(c, args[i+1]) {
				note("--" + name + " needs a value, but is followed by the flag " + option.Quote(args[i+1]))
			} else {
				i++
				text = args[i]
			}
		}
		if kind == demo.KindRange {
			text, i = joinRange(text, args, i)
		}
		if name != "format" || c.followsPackageFlag() {
			w.Given = append(w.Given, demo.Set{Name: name, Text: text})
		} else if _, format, ok := option.Choice(text, c.Formats); ok {
			w.Format, w.JSON = format, format == "json"
		} else {
			note(option.Invalid("--format", text, allowed(c, name)))
		}
	}
	return w, first
}

// joinRange puts an unquoted "7 .. 9" together again. text is args[i], or its value. It returns the
// range and the index of its last word.
func joinRange(text string, args []string, i int) (string, int) {
	for n := 0; n <= 2 && i+n < len(args); n++ {
		joined := strings.Join(append([]string{text}, args[i+1:i+1+n]...), " ")
		if _, _, ok := option.Range(joined); ok {
			return joined, i + n
		}
	}
	return text, i
}

// take adds a path; false if the command accepts no more.
func (w *Args) take(c Command, word string) bool {
	if len(w.Paths) == c.MaxPaths {
		return false
	}
	w.Paths = append(w.Paths, word)
	return true
}

// Value returns the last value given for a flag.
func (w *Args) Value(name string) (text string, ok bool) {
	for _, g := range w.Given {
		if g.Name == name {
			text, ok = g.Text, true
		}
	}
	return text, ok
}

// On reports whether a boolean flag is set.
func (w *Args) On(name string) bool {
	text, _ := w.Value(name)
	on, _ := option.Bool(text)
	return on
}

// splitFlag takes -name, --name, -name=text and --name=text apart.
func splitFlag(word string) (name, text string, valued, ok bool) {
	name, ok = strings.CutPrefix(word, "-")
	if !ok || name == "" {
		return "", "", false, false
	}
	name = strings.TrimPrefix(name, "-")
	name, text, valued = strings.Cut(name, "=")
	return name, text, valued, true
}

// KindOf reports how a flag's value is read; false for a flag that the command doesn't have.
// The table knows flags by their name in JavaScript too, which is no word of this language.
func KindOf(c Command, name string) (demo.Kind, bool) {
	if name == "format" && !c.followsPackageFlag() {
		return demo.KindPath, true // needs a value
	}
	f, ok := c.FlagOf(name)
	return f.Kind, ok && f.Name == name
}

// isFlag tells whether a word is one of the command's flags, or ends them.
func isFlag(c Command, word string) bool {
	if c.followsPackageFlag() && !strings.HasPrefix(word, "--") {
		return false
	}
	name, _, _, ok := splitFlag(word)
	_, known := KindOf(c, name)
	return word == "--" || ok && (known || name == "help" || name == "h")
}

func allowed(c Command, name string) string {
	if f, ok := c.FlagOf(name); ok {
		return f.Allowed()
	}
	return option.Or(c.Formats, "or")
}

// unexpected says what is wrong with the last of the words, which is no flag: most often a
// value after a switch that needs none, or a dash that a text program has made longer.
func unexpected(c Command, args []string) string {
	word := args[len(args)-1]
	what := "unexpected argument " + option.Quote(word)
	if longDash(word) {
		return what + " (start a flag with two hyphens, not a dash)"
	}
	if _, isBool := option.Bool(word); isBool && len(args) > 1 {
		name, _, valued, ok := splitFlag(args[len(args)-2])
		if kind, known := KindOf(c, name); ok && known && !valued && kind == demo.KindBool {
			return what + " (write --" + name + "=" + word + ")"
		}
	}
	return what
}

func longDash(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return first != '-' && option.IsDash(first)
}

func unknownFlag(c Command, name string) string {
	what := "unknown flag " + option.Quote("--"+name)
	if found := option.Near(name, flagWords(c)); len(found) > 0 {
		for i := range found {
			found[i] = "--" + found[i]
		}
		return what + DidYouMean(found)
	}
	for _, other := range c.Siblings {
		if f, ok := other.FlagOf(name); ok && f.Name == name {
			return what + " (it belongs to klog " + other.Commands[0] + ")"
		}
	}
	return what
}

func flagWords(c Command) []string {
	var all []string
	for _, f := range c.Flags {
		all = append(all, f.Name)
	}
	if !c.followsPackageFlag() {
		all = append(all, "format")
	}
	return append(all, "help")
}

// DidYouMean returns a question that suggests some words, or "" if there are none.
func DidYouMean(words []string) string {
	if len(words) == 0 {
		return ""
	}
	return ", did you mean " + strings.Join(words, " or ") + "?"
}
