package cli

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/internal/cliargs"
)

// Quote shows a word that somebody typed: on one line whatever is in it, and not all of a
// very long one.
func Quote(word string) string { return option.Quote(word) }

// flagMessage says what stood for a flag and what may stand there.
func flagMessage(name string, e *demo.FlagError) string {
	return option.Invalid(name, e.Found, e.Allowed)
}

// OptionMessage says what is wrong with a demo's option, by its name in JavaScript.
func OptionMessage(spec demo.Spec, e *demo.FlagError) string {
	if e.Allowed != "" {
		return flagMessage(e.JSON, e)
	}
	var names []string
	for _, f := range spec.Flags {
		names = append(names, f.JSON)
	}
	what := "unknown option " + Quote(e.Field)
	if found := option.Near(e.Field, names); len(found) > 0 {
		return what + cliargs.DidYouMean(found)
	}
	if len(names) == 0 {
		return what
	}
	return what + ": use " + strings.Join(names, ", ")
}

// maxLine is how many characters of an error's text are told; of a longer one the middle is
// left out, since what failed stands at its beginning and why at its end. A text that suggests a
// command in backquotes stays whole, because a part of a command could do harm.
const (
	maxLine  = 1200
	lineHead = 800
	lineTail = 300
)

// OneLine makes one line of an error's text, safe for a terminal: control characters become
// spaces, and others that are not seen (those that turn the direction of writing, say) are
// written as Go's escapes.
func OneLine(text string) string {
	if len(text) <= maxLine && strings.IndexFunc(text, notPlain) < 0 {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		switch {
		case unicode.IsControl(r) || r == '\u2028' || r == '\u2029':
			b.WriteByte(' ')
		case r != ' ' && !strconv.IsPrint(r):
			escaped := strconv.QuoteRune(r)
			b.WriteString(escaped[1 : len(escaped)-1])
		default:
			b.WriteRune(r)
		}
	}
	line := b.String()
	all := utf8.RuneCountInString(line)
	if all <= maxLine || strings.Contains(line, "`") {
		return line
	}
	head, tail, n := 0, 0, 0
	for i := range line {
		switch n {
		case lineHead:
			head = i
		case all - lineTail:
			tail = i
		}
		n++
	}
	return line[:head] + " … " + line[tail:]
}

// notPlain tells what OneLine may have to change.
func notPlain(r rune) bool { return r < ' ' || r > '~' }

// DidYouMean names those of the words that somebody may have meant, as a question; "" for none.
func DidYouMean(typed string, words []string) string {
	return cliargs.DidYouMean(option.Near(typed, words))
}
