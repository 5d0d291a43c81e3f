package syntax

import (
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/text/option"
)

// Single quotes are ordinary characters, so that it's is a valid record. People who know a shell or
// Python use them to group words all the same.

// singleQuotes are the straight one, the curly ones and the backtick.
const singleQuotes = "'‘’‚`"

var (
	noteSingleQuotes = message{"single quotes are part of the text, and do not group words; " +
		"write {0}", "เครื่องหมาย ' จะกลายเป็นส่วนหนึ่งของข้อความ และไม่ได้รวมคำเข้าด้วยกัน ให้เขียน {0}"}
	errSingleQuotes = message{"only double quotes group text: write {0}",
		"ต้องครอบข้อความด้วยเครื่องหมายคำพูดคู่เท่านั้น ให้เขียน {0}"}
)

// singleQuoted is text between single quotes.
type singleQuoted struct {
	column, endColumn int    // of the two quotes; 0 if there is no such text
	corrected         string // the text in double quotes
}

// findSingleQuoted returns the first text that begins a word, a value or a list item with a single
// quote, and ends one with another. JSON has its own advice.
func findSingleQuoted(line string, words []word) singleQuoted {
	if !strings.ContainsAny(line, singleQuotes) {
		return singleQuoted{}
	}
	column := 0
	for _, w := range words {
		for _, p := range w {
			inner := strings.TrimLeft(p.source, singleQuotes)
			if column == 0 && inner != p.source && !startsJSON(inner) {
				column = p.column
			}
			end := p.column + utf8.RuneCountInString(p.source) - 1
			if column > 0 && end > column && strings.TrimRight(p.source, singleQuotes) != p.source {
				text := string([]rune(line)[column : end-1])
				return singleQuoted{column, end, option.Quote(text)}
			}
		}
	}
	return singleQuoted{}
}

// blame replaces the message of an error within the text, since the quotes caused it.
func (q singleQuoted) blame(p *Parser, err *Error) *Error {
	if q.column <= err.Column && err.Column <= q.endColumn {
		return p.fail(q.column, errSingleQuotes, q.corrected)
	}
	return err
}
