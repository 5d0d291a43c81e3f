package program

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/internal/text/narration"
)

// token is a piece of a program, cut only as finely as translate needs. The scanner has already
// tidied its spaces, and translated it if it is an f-string.
type token struct {
	kind tokenKind
	text string // of a group, its opening bracket

	// Only in a group. closer is "" if the program ends first.
	inner  []token
	closer string
}

type tokenKind int

const (
	blank   tokenKind = iota // spaces, a line break or a comment
	word                     // a name, a keyword or a number
	literal                  // a string
	group                    // all that is in a pair of brackets
	mark                     // any other character, or a comparison
)

// maxBrackets bounds how deeply brackets and f-strings nest, and so the scanner's own recursion.
const maxBrackets = 50

// scanner keeps its first error, and reads nothing after that. It leaves any mistake that Starlark
// would find to Starlark.
type scanner struct {
	narration.Language
	source string
	rest   string // of source
	margin int
	depth  int
	err    *Error
}

func scan(source string, l narration.Language) ([]token, *Error) {
	s := scanner{Language: l, source: source, rest: source, margin: marginOf(source)}
	tokens := []token{{kind: blank, text: s.indentation()}}
	for s.rest != "" {
		tokens = append(tokens, s.next())
	}
	return tokens, s.err
}

func (s *scanner) take(size int) string {
	size = min(size, len(s.rest))
	taken := s.rest[:size]
	s.rest = s.rest[size:]
	return taken
}

func (s *scanner) takeWhile(belongs func(rune) bool) string {
	return s.take(len(s.rest) - len(strings.TrimLeftFunc(s.rest, belongs)))
}

// skip takes a text if it comes next.
func (s *scanner) skip(text string) (isThere bool) {
	s.rest, isThere = strings.CutPrefix(s.rest, text)
	return isThere
}

// isAt reports whether the next character is one of some ASCII ones.
func (s *scanner) isAt(characters string) bool {
	return s.rest != "" && strings.IndexByte(characters, s.rest[0]) >= 0
}

// fail reports a mistake at the place where the rest of the source was at.
func (s *scanner) fail(at string, message narration.Message) {
	if s.err == nil {
		line := 1 + strings.Count(s.source[:len(s.source)-len(at)], "\n")
		s.err = &Error{Line: line, Message: s.Format(message)}
	}
	s.rest = ""
}

// nest precedes a bracket or an f-string's field. The caller calls leave after it.
func (s *scanner) nest() (leave func()) {
	s.depth++
	if s.depth > maxBrackets {
		s.fail(s.rest, nestedTooDeeply)
	}
	return func() { s.depth-- }
}

func (s *scanner) next() token {
	r, size := utf8.DecodeRuneInString(s.rest)
	switch {
	case r == '\n':
		return token{kind: blank, text: s.take(1) + s.indentation()}
	case r == '#':
		return token{kind: blank, text: s.takeWhile(func(r rune) bool { return r != '\n' })}
	case r == '\t' || r == '\\':
		return token{kind: blank, text: s.take(1)}
	case isSpace(r):
		s.take(size)
		return token{kind: blank, text: " "}
	case isWordRune(r):
		return s.wordOrLiteral()
	case s.isAt(`"'`):
		return token{kind: literal, text: s.plainString()}
	case s.isAt("([{"):
		return s.group()
	case s.isAt("=!<>") && strings.HasPrefix(s.rest[1:], "="):
		size = 2
	}
	return token{kind: mark, text: s.take(size)}
}

// indentation takes that of a line, and returns it in plain spaces and without the margin.
func (s *scanner) indentation() string {
	width, rest := splitIndent(s.rest)
	s.rest = rest
	return strings.Repeat(" ", max(width-s.margin, 0))
}

func isWordRune(r rune) bool {
	return r == '_' || isZeroWidth(r) || unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark)
}

func (s *scanner) wordOrLiteral() token {
	text := strings.Join(strings.FieldsFunc(s.takeWhile(isWordRune), isZeroWidth), "")
	if text == "" {
		return token{kind: blank}
	}
	if s.isAt(`"'`) {
		switch strings.ToLower(text) {
		case "f":
			return token{kind: literal, text: s.fString(false)}
		case "rf", "fr":
			return token{kind: literal, text: s.fString(true)}
		}
	}
	return token{kind: word, text: text}
}

func (s *scanner) group() token {
	defer s.nest()()
	t := token{kind: group, text: s.take(1)}
	for s.rest != "" && !s.isAt(")]}") {
		t.inner = append(t.inner, s.next())
	}
	t.closer = s.take(1)
	return t
}

// openingQuote takes one quotation mark, or three.
func (s *scanner) openingQuote() string {
	if triple := strings.Repeat(s.rest[:1], 3); s.skip(triple) {
		return triple
	}
	return s.take(1)
}

// isStringCutOff reports whether a string cannot go on, although its closing quote has not come.
func (s *scanner) isStringCutOff(quote string) bool {
	return s.rest == "" || (len(quote) == 1 && s.isAt("\n"))
}

// plainString takes a string, and returns it unchanged.
func (s *scanner) plainString() string {
	start := s.rest
	quote := s.openingQuote()
	for !s.skip(quote) && !s.isStringCutOff(quote) {
		s.skip(`\`)
		s.take(1)
	}
	return start[:len(start)-len(s.rest)]
}
