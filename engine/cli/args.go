package cli

import (
	"errors"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
)

// words is what a command's line says, before any value is looked at.
type words struct {
	given []demo.Set

	paths  []string // the arguments of dump, verify and recover
	format string   // of the output
	json   bool
	help   bool
}

// ParseFlags reads the arguments of an Other command as every command's are read. It returns the
// flags in the order given, for demo.Spec.Read to check their values; help is true for --help.
//
// It also takes what package flag does: t and f for a switch, --help=TEXT, and any word with one
// dash as a flag's value.
func ParseFlags(flags []demo.Flag, args []string) (given []demo.Set, help bool, err error) {
	spec := demo.Spec{Flags: flags}
	w, err := read(spec, args)
	for i, g := range w.given {
		kind, _ := kindOf(spec, g.Name)
		if letter := option.Fold(g.Text); kind == demo.KindBool && (letter == "t" || letter == "f") {
			w.given[i].Text = option.OnOff(letter == "t")
		}
	}
	return w.given, w.help, err
}

// isOther reports whether spec comes from ParseFlags. Such a command has no PATH and no --format.
func isOther(spec demo.Spec) bool { return spec.Name == "" }

// read takes the words after the command apart.
//
// A flag is --name value or --name=value, with one dash or two; the word after a flag that
// needs a value is that value even if it begins with a dash (--acks -1), unless it is a
// flag of the command itself. "--" ends the flags. A --help where a flag may stand wins
// over everything that is wrong elsewhere. A tool's PATH is a word that is no flag, or stands
// behind "--", where it may begin with a dash.
func read(spec demo.Spec, args []string) (words, error) {
	w := words{format: "text"}
	var first error // the first thing that is wrong; later words are read for --help alone
	note := func(what string) {
		if first == nil {
			first = errors.New(what)
		}
	}
	for i := 0; i < len(args); i++ {
		if args[i] == "--" {
			rest := args[i+1:]
			for len(rest) > 0 && w.take(spec, rest[0]) {
				rest = rest[1:]
			}
			if len(rest) > 0 {
				note("unexpected argument " + Quote(rest[0]))
			}
			break
		}
		name, text, valued, ok := splitFlag(args[i])
		if !ok {
			if longDash(args[i]) || !w.take(spec, args[i]) {
				note(unexpected(spec, args[:i+1]))
			}
			continue
		}
		if name == "help" || name == "h" {
			if !valued || isOther(spec) {
				return words{help: true}, nil
			}
			note(Quote(args[i]) + ": --help takes no value")
			continue
		}
		kind, known := kindOf(spec, name)
		if !known {
			note(unknownFlag(spec, name))
			continue
		}
		if !valued {
			if kind == demo.KindBool {
				text = "true"
			} else if i+1 == len(args) {
				note("--" + name + " needs a value: use " + allowed(spec, name))
			} else if isFlag(spec, args[i+1]) {
				note("--" + name + " needs a value, but is followed by the flag " + Quote(args[i+1]))
			} else {
				i++
				text = args[i]
			}
		}
		if kind == demo.KindRange {
			text, i = joinRange(text, args, i)
		}
		if name != "format" || isOther(spec) {
			w.given = append(w.given, demo.Set{Name: name, Text: text})
		} else if _, format, ok := option.Choice(text, formats(spec)); ok {
			w.format, w.json = format, format == "json"
		} else {
			note(option.Invalid("--format", text, allowed(spec, name)))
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
func (w *words) take(spec demo.Spec, word string) bool {
	if isOther(spec) || !isTool(spec) || len(w.paths) > 0 && !takesManyPaths(spec) {
		return false
	}
	w.paths = append(w.paths, word)
	return true
}

// value returns the last value given for a flag.
func (w *words) value(name string) (text string, ok bool) {
	for _, g := range w.given {
		if g.Name == name {
			text, ok = g.Text, true
		}
	}
	return text, ok
}

// on reports whether a boolean flag is set.
func (w *words) on(name string) bool {
	text, _ := w.value(name)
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

// kindOf tells how a flag's value is read; false for a flag that the command doesn't have.
// The table knows flags by their name in JavaScript too, which is no word of this language.
func kindOf(spec demo.Spec, name string) (demo.Kind, bool) {
	if name == "format" && !isOther(spec) {
		return demo.KindPath, true // needs a value
	}
	f, ok := spec.FlagOf(name)
	return f.Kind, ok && f.Name == name
}

// isFlag tells whether a word is one of the command's flags, or ends them.
func isFlag(spec demo.Spec, word string) bool {
	if isOther(spec) && !strings.HasPrefix(word, "--") {
		return false
	}
	name, _, _, ok := splitFlag(word)
	_, known := kindOf(spec, name)
	return word == "--" || ok && (known || name == "help" || name == "h")
}

func allowed(spec demo.Spec, name string) string {
	if f, ok := spec.FlagOf(name); ok {
		return f.Allowed()
	}
	return option.Or(formats(spec), "or")
}

// formats returns the values of a command's --format.
func formats(spec demo.Spec) string {
	if spec.Name == playSpec.Name {
		return "text|json|mermaid"
	}
	return "text|json"
}

// unexpected says what is wrong with the last of the words, which is no flag: most often a
// value after a switch that needs none, or a dash that a text program has made longer.
func unexpected(spec demo.Spec, args []string) string {
	word := args[len(args)-1]
	what := "unexpected argument " + Quote(word)
	if longDash(word) {
		return what + " (start a flag with two hyphens, not a dash)"
	}
	if _, isBool := option.Bool(word); isBool && len(args) > 1 {
		name, _, valued, ok := splitFlag(args[len(args)-2])
		if kind, known := kindOf(spec, name); ok && known && !valued && kind == demo.KindBool {
			return what + " (write --" + name + "=" + word + ")"
		}
	}
	return what
}

func longDash(word string) bool {
	return strings.HasPrefix(word, "–") || strings.HasPrefix(word, "—")
}

func unknownFlag(spec demo.Spec, name string) string {
	what := "unknown flag " + Quote("--"+name)
	if found := option.Near(name, flagWords(spec)); len(found) > 0 {
		for i := range found {
			found[i] = "--" + found[i]
		}
		return what + didYouMean(found)
	}
	for _, other := range commands() {
		if f, ok := other.FlagOf(name); ok && f.Name == name {
			return what + " (it belongs to klog " + other.Commands[0] + ")"
		}
	}
	return what
}

// specOf finds a command by a word of the command line; the demos' table knows them by other
// names too.
func specOf(word string) (demo.Spec, bool) {
	for _, spec := range commands() {
		for _, c := range spec.Commands {
			if c == word {
				return spec, true
			}
		}
	}
	return demo.Spec{}, false
}

// commandWords gives every word that may be a command.
func commandWords() []string {
	var all []string
	for _, s := range commands() {
		all = append(all, s.Commands...)
	}
	return append(all, "help", "version")
}

func flagWords(spec demo.Spec) []string {
	var all []string
	for _, f := range spec.Flags {
		all = append(all, f.Name)
	}
	if !isOther(spec) {
		all = append(all, "format")
	}
	return append(all, "help")
}
