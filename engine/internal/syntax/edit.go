package syntax

import (
	"slices"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/text/narration"
)

// Line is a line of a script that is being edited, and so may not parse.
type Line struct {
	Text    string
	Name    string   // of the command that it begins with, or ""
	Command *Command // nil unless it has a command and parses
	IsBlank bool     // it has at most a comment
}

// Lines splits a script into lines, and parses those that it can, of either mode.
func Lines(script string) []Line { return new(Parser).Lines(script) }

// Lines is the function Lines for the next lines of a script.
func (p *Parser) Lines(script string) (lines []Line) {
	script = normalizeLineEndings(script)
	p.foreseeMode(script)
	for text := range strings.Lines(script) {
		line := Line{Text: strings.TrimLeft(strings.TrimSuffix(text, "\n"), "\ufeff")}
		c, err := p.Line(line.Text)
		if line.Command, line.IsBlank = c, c == nil && err == nil; c != nil {
			line.Name = c.name
		} else if s, _ := line.cutName(); s != nil {
			line.Name = s.name
		}
		lines = append(lines, line)
	}
	return lines
}

// cutName returns the command that the line begins with, or nil, and the text after its name.
func (l Line) cutName() (*spec, string) {
	lexer := NewParser(narration.Language{}).newLexer(l.Text)
	for range 2 {
		lexer.skipSpace()
		w, err := lexer.word()
		if err == nil && !w.is(">") { // which a line from a transcript begins with
			return findSpec(w.text()), l.Text[lexer.pos:]
		}
	}
	return nil, ""
}

// Arguments returns the text after the command's name and one space.
func (l Line) Arguments() string {
	_, rest := l.cutName()
	_, size := utf8.DecodeRuneInString(rest)
	return rest[size:]
}

// Comment returns the text after the # of a line that parses, or "".
func (l Line) Comment() string {
	lexer := NewParser(narration.Language{}).newLexer(l.Text)
	if lexer.words(); lexer.atJSON {
		lexer.jsonRecord(&Command{})
	}
	return strings.TrimSpace(strings.TrimPrefix(l.Text[lexer.pos:], "#"))
}

// Without returns the text of a line that parses, without the words that give a setting, a switch
// such as --idempotent, or an option and its value.
func (l Line) Without(names ...string) string {
	text := []rune(l.Text)
	for _, v := range slices.Backward(l.Command.Values) {
		if slices.Contains(names, v.name) {
			from, to := l.span(v.Column)
			before, _ := l.span(from) // the previous word may be the option's name
			if strings.EqualFold(strings.TrimSpace(string(text[before:from])), v.name) {
				from = before
			}
			text = slices.Delete(text, from, to)
		}
	}
	return string(text)
}

// With returns the text of a line that parses, with a word after the value of a parameter.
func (l Line) With(word, after string) string {
	text := []rune(l.Text)
	_, end := l.span(l.Command.Get(after).Column)
	return string(text[:end]) + " " + word + string(text[end:])
}

// Replacing returns the text of a line that parses, with a word in place of a setting.
func (l Line) Replacing(name, word string) string {
	text := []rune(l.Text)
	for _, v := range slices.Backward(l.Command.Values) {
		if v.name == name {
			from, to := l.span(v.Column)
			text = slices.Replace(text, from, to, []rune(" "+word)...)
		}
	}
	return string(text)
}

// span returns the code points of the word at a column, with the space before it.
func (l Line) span(column int) (from, to int) {
	words, _ := NewParser(narration.Language{}).newLexer(l.Text).words()
	for _, w := range words {
		if w.column() <= column {
			from, to = to, w.column()-1+utf8.RuneCountInString(w.source())
		}
	}
	return from, to
}
