// Package shell splits a command line into words, as a shell would.
package shell

import (
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Split returns the words of a command line, without the "$" of a prompt before them.
//
//	white space   ends a word; so does a backslash at the end of a line
//	'…'           everything between the quotes is taken as it is
//	"…"           the same, but \" and \\ stand for " and \
//
// Errors: an unclosed quote, and an operator that would need a real shell, such as | or >.
func Split(line string) ([]string, error) {
	s := splitter{rest: line}
	for s.rest != "" {
		before := line[:len(line)-len(s.rest)]
		if problem := s.step(); problem != "" {
			column := strconv.Itoa(utf8.RuneCountInString(before) + 1)
			return nil, errors.New("at character " + column + ": " + problem)
		}
	}
	s.end()
	if len(s.words) > 0 && s.words[0] == "$" {
		return s.words[1:], nil
	}
	return s.words, nil
}

type splitter struct {
	rest  string
	words []string
	word  strings.Builder
	open  bool // a word has begun, though it may be empty: ''
}

func (s *splitter) end() {
	if s.open {
		s.words = append(s.words, s.word.String())
	}
	s.word.Reset()
	s.open = false
}

// step takes one sign, or one quotation; it gives what is wrong with it, "" for nothing.
func (s *splitter) step() (wrong string) {
	c := s.rest[0]
	switch {
	case c == ' ' || c == '\t' || c == '\n' || c == '\r':
		s.end()
	case strings.HasPrefix(s.rest, "\\\n") || strings.HasPrefix(s.rest, "\\\r\n"):
		s.end()
	case c == '\'' || c == '"':
		s.open = true
		return s.quotation(c)
	case strings.IndexByte("|<>&;`", c) >= 0:
		return "shell operator " + string(c) + " is not supported: quote it to pass it as text"
	default:
		s.open = true
		s.word.WriteByte(c)
	}
	s.rest = s.rest[1:]
	return ""
}

// quotation takes everything up to the closing quote.
func (s *splitter) quotation(quote byte) (wrong string) {
	for i := 1; i < len(s.rest); i++ {
		c := s.rest[i]
		if c == quote {
			s.rest = s.rest[i+1:]
			return ""
		}
		if quote == '"' && c == '\\' && i+1 < len(s.rest) {
			if next := s.rest[i+1]; next == '"' || next == '\\' {
				c = next
				i++
			}
		}
		s.word.WriteByte(c)
	}
	return "missing closing quote " + string(quote)
}
