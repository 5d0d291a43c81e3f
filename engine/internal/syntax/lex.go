package syntax

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/internal/text/literal"
)

// piece is the text between two unquoted separators.
type piece struct {
	text      string
	source    string // as typed, with its quotes
	column    int
	quoted    bool // some of it was in quotes
	separator rune // the = or , that ends it; 0 at the end of a word
}

// word is a run of pieces without unquoted white space. It has at least one.
type word []piece

// text returns the word with its separators as plain text.
func (w word) text() string { return w.join(func(p piece) string { return p.text }) }

// source returns the word as it was typed.
func (w word) source() string { return w.join(func(p piece) string { return p.source }) }

func (w word) join(text func(piece) string) string {
	if len(w) == 1 {
		return text(w[0])
	}
	b := make([]byte, 0, 64) // on the stack
	for i, p := range w {
		b = append(b, text(p)...)
		if i < len(w)-1 {
			b = utf8.AppendRune(b, p.separator)
		}
	}
	return string(b)
}

func (w word) column() int { return w[0].column }

// is reports whether the word is exactly this text, without quotes.
func (w word) is(text string) bool { return len(w) == 1 && !w[0].quoted && w[0].text == text }

// data returns a key or a value: nil for a bare null.
func (w word) data() []byte {
	if w.is("null") {
		return nil
	}
	return append([]byte{}, w.text()...)
}

// cut splits the word at the first unquoted separator. after is nil if there is none.
func (w word) cut(separator rune) (before, after word) {
	for i, p := range w[:len(w)-1] {
		if p.separator == separator {
			return w[:i+1], w[i+1:]
		}
	}
	return w, nil
}

// lexer splits one line into words.
type lexer struct {
	*Parser
	line   string
	pos    int
	column int
	atJSON bool // it has stopped after --json

	lastStraight, lastCurly int // where the last possible closing quotes are, or -1
}

func (p *Parser) newLexer(line string) *lexer {
	return &lexer{Parser: p, line: line, column: 1, lastStraight: strings.LastIndexByte(line, '"'),
		lastCurly: strings.LastIndex(line, "”")}
}

// words reads up to the end of the line, a comment, or the JSON of a send.
func (l *lexer) words() (words []word, _ *Error) {
	pasted, takesJSON := false, false
	for l.skipSpace(); l.pos < len(l.line) && l.peek() != '#'; l.skipSpace() {
		if l.atJSON = takesJSON && l.skipJSONOption(); l.atJSON {
			break
		}
		w, err := l.word()
		switch {
		case err != nil:
			return nil, err
		case words == nil && !pasted && w.is(">"): // from a transcript
			pasted = true
			continue
		case words == nil:
			c := findSpec(w.text())
			takesJSON, words = c != nil && c.records, make([]word, 0, 4)
		}
		words = append(words, w)
	}
	return words, nil
}

func (l *lexer) skipSpace() {
	for unicode.IsSpace(l.peek()) {
		l.next()
	}
}

func (l *lexer) peek() rune {
	r, _ := utf8.DecodeRuneInString(l.line[l.pos:])
	return r
}

func (l *lexer) next() rune {
	r, size := utf8.DecodeRuneInString(l.line[l.pos:])
	l.pos += size
	l.column++
	return r
}

func (l *lexer) word() (w word, _ *Error) {
	for {
		p, err := l.piece("=,")
		if w = append(w, p); err != nil || p.separator == 0 {
			return w, err
		}
	}
}

// piece reads up to white space, or past the first unquoted one of the separators.
func (l *lexer) piece(separators string) (p piece, err *Error) {
	start := l.pos
	for p.column = l.column; l.pos < len(l.line) && literal.IsPlain(l.line[l.pos]); l.pos++ {
		l.column++
	}
	p.source = l.line[start:l.pos]
	text := append(make([]byte, 0, 64), p.source...) // on the stack
	for l.pos < len(l.line) && !unicode.IsSpace(l.peek()) {
		r := l.next()
		if strings.ContainsRune(separators, r) {
			p.separator = r
			break
		}
		if !strings.ContainsRune(literal.Quotes, r) {
			text = utf8.AppendRune(text, r)
		} else if text, err = l.quoted(text, r != '"'); err != nil {
			return p, err
		} else {
			p.quoted = true
		}
		p.source = l.line[start:l.pos]
	}
	if p.text = p.source; p.quoted {
		p.text = string(text)
	}
	return p, nil
}

// quoted appends the text up to the closing quote. That is one of the opening quote's kind, so the
// other kind can be part of the text; if the line has none, any quote closes it.
func (l *lexer) quoted(text []byte, curly bool) ([]byte, *Error) {
	opened, closers := l.column-1, literal.Quotes
	if curly && l.lastCurly >= l.pos {
		closers = "”"
	} else if !curly && l.lastStraight >= l.pos {
		closers = `"`
	}
	for l.pos < len(l.line) {
		switch r := l.next(); {
		case strings.ContainsRune(closers, r):
			return text, nil
		case r != '\\':
			text = utf8.AppendRune(text, r)
		case l.pos == len(l.line):
		case strings.ContainsRune(literal.Quotes, l.peek()):
			l.next()
			text = append(text, '"')
		case l.peek() == '\'':
		default:
			rest := l.line[l.pos-1:]
			value, multibyte, tail, err := strconv.UnquoteChar(rest, '"')
			if err != nil {
				return nil, l.fail(l.column-1, errEscape)
			}
			if multibyte {
				text = utf8.AppendRune(text, value)
			} else {
				text = append(text, byte(value))
			}
			n := len(rest) - len(tail) - 1 // an escape is ASCII
			l.pos, l.column = l.pos+n, l.column+n
		}
	}
	return nil, l.fail(opened, errQuote)
}
