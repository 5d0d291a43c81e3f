package syntax

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/internal/text/option"
)

// piece is the text between two unquoted separators.
type piece struct {
	text      string
	column    int
	quoted    bool // some of it was in quotes
	separator rune // the = or , that ends it; 0 at the end of a word
}

// word is a run of pieces without unquoted white space. It has at least one.
type word []piece

// text returns the word with its separators as plain text.
func (w word) text() string {
	var b strings.Builder
	for i, p := range w {
		b.WriteString(p.text)
		if i < len(w)-1 {
			b.WriteRune(p.separator)
		}
	}
	return b.String()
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

// quotes are the straight double quote and the curly ones.
const quotes = `"“”„`

// lexer splits one line into words.
type lexer struct {
	*Parser
	line   string
	pos    int
	column int

	lastStraight, lastCurly int // where the last possible closing quotes are, or -1
}

func (p *Parser) lex(line string) ([]word, *Error) {
	l := lexer{Parser: p, line: line, column: 1, lastStraight: strings.LastIndexByte(line, '"'),
		lastCurly: strings.LastIndex(line, "”")}
	var words []word
	for l.pos < len(line) && l.peek() != '#' {
		if unicode.IsSpace(l.peek()) {
			l.next()
			continue
		}
		w, err := l.word()
		if err != nil {
			return nil, err
		}
		words = append(words, w)
	}
	return words, nil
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

func (l *lexer) word() (word, *Error) {
	var w word
	var text []byte
	p := piece{column: l.column}
	for l.pos < len(l.line) && !unicode.IsSpace(l.peek()) {
		switch r := l.next(); {
		case r == '=' || r == ',':
			p.text, p.separator = string(text), r
			w, p, text = append(w, p), piece{column: l.column}, text[:0]
		case strings.ContainsRune(quotes, r):
			var err *Error
			if text, err = l.quoted(text, r != '"'); err != nil {
				return nil, err
			}
			p.quoted = true
		default:
			text = utf8.AppendRune(text, r)
		}
	}
	p.text = string(text)
	return append(w, p), nil
}

// quoted appends the text up to the closing quote. That is one of the opening quote's kind, so the
// other kind can be part of the text; if the line has none, any quote closes it.
func (l *lexer) quoted(text []byte, curly bool) ([]byte, *Error) {
	opened, closers := l.column-1, quotes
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
		case strings.ContainsRune(quotes, l.peek()):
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

// Quote writes a key or a value so that the lexer reads it back, and a terminal shows it as text.
func Quote(data []byte) string {
	if data == nil {
		return "null"
	}
	text := string(data)
	first, _ := utf8.DecodeRuneInString(text)
	looksLikeOption := strings.HasPrefix(option.Fold(text), "--") ||
		first != '-' && option.IsDash(first)
	if text == "" || text == "null" || first == '#' || looksLikeOption || !utf8.ValidString(text) ||
		strings.ContainsFunc(text, needsQuotes) {
		return strconv.Quote(text)
	}
	return text
}

func needsQuotes(r rune) bool {
	return r == ' ' || r == '=' || r == ',' || !strconv.IsPrint(r) || strings.ContainsRune(quotes, r)
}
