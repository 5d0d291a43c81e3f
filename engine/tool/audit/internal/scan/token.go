package scan

import (
	"slices"
	"strings"
)

// A tokenizer that fits the C family, Python, Ruby, JSON and HCL well enough to find settings.

type token struct {
	text       string
	line       int
	hasSpace   bool // before it
	startsLine bool
	fragment   int // the index of its own, or else of the last one before it
}

func (t token) is(texts ...string) bool { return slices.Contains(texts, t.text) }

func (t token) isWord() bool { return t.text != "" && isWordByte(t.text[0]) }

func (t token) isString() bool {
	last := len(t.text) - 1
	return last > 0 && isQuote(t.text[0]) && t.text[last] == t.text[0]
}

func isQuote(c byte) bool { return c == '"' || c == '\'' || c == '`' }

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

func isWordByte(c byte) bool {
	return c == '_' || c == '$' || isDigit(c) || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}

var (
	operators = []string{"...", "**", "->", "=>", "==", "!=", "<=", ">=", ":="}

	// selectors join two names as a dot does, and become one in a word.
	selectors       = []string{"->", "::", "?.", "!.", ".#", "."}
	selectorsAsDots = strings.NewReplacer("->", ".", "::", ".", "?.", ".", "!.", ".", ".#", ".")
)

// tokenize also returns the text without its comments, with the same line numbers.
func tokenize(text string, line int) (tokens []token, withoutComments string) {
	var kept strings.Builder
	var last token
	comments := commentFinder{text: text, isUnclosed: map[string]bool{}}
	for at, end := 0, -1; at < len(text); {
		if n := comments.lengthAt(at, last, line); n > 0 {
			breaks := strings.Count(text[at:at+n], "\n")
			kept.WriteString(strings.Repeat("\n", breaks))
			line += breaks
			at += n
			continue
		}
		next := text[at : at+tokenLength(text[at:])]
		kept.WriteString(next)
		if next == "\n" {
			line++
		} else if next != " " && next != "\t" {
			last = token{text: next, line: line, hasSpace: at > end, startsLine: line > last.line}
			if last.isWord() {
				last.text = selectorsAsDots.Replace(next)
			}
			tokens = append(tokens, last)
			end = at + len(next)
		}
		at += len(next)
	}
	return tokens, kept.String()
}

// commentFinder is strict, because text that is mistaken for a comment could hide a setting.
type commentFinder struct {
	text       string
	isUnclosed map[string]bool // by closing mark, so that the rest is searched only once
}

// lengthAt returns the length of the comment or docstring that starts at a position, or 0.
func (c commentFinder) lengthAt(at int, last token, line int) int {
	if at > 0 && !strings.Contains(" \t\n;,(){}>", c.text[at-1:at]) {
		return 0 // part of a URL or a glob
	}
	rest := c.text[at:]
	canBeDocstring := last.is("", ":") && line > last.line
	switch {
	case strings.HasPrefix(rest, "#define"):
	case rest[0] == '#', strings.HasPrefix(rest, "//"):
		comment, _, _ := strings.Cut(rest, "\n")
		return len(comment)
	case strings.HasPrefix(rest, "/*"):
		return c.lengthThrough(rest, "*/")
	case strings.HasPrefix(rest, "<!--"):
		return c.lengthThrough(rest, "-->")
	case canBeDocstring && (strings.HasPrefix(rest, `"""`) || strings.HasPrefix(rest, "'''")):
		return c.lengthThrough(rest, rest[:3])
	}
	return 0
}

func (c commentFinder) lengthThrough(rest, mark string) int {
	if c.isUnclosed[mark] {
		return 0
	}
	end := strings.Index(rest[len(mark):], mark)
	if end < 0 {
		c.isUnclosed[mark] = true
		return 0
	}
	return end + 2*len(mark)
}

func tokenLength(text string) int {
	switch {
	case isQuote(text[0]):
		return stringLength(text)
	case isWordByte(text[0]), text[0] == '-' && len(text) > 1 && isDigit(text[1]):
		return wordLength(text)
	}
	return max(prefixLength(text, operators), 1)
}

// stringLength ends an unclosed string with its line.
func stringLength(text string) int {
	isEscaped := false
	for n := 1; n < len(text); n++ {
		if text[n] == '\n' {
			return n
		} else if text[n] == text[0] && !isEscaped {
			return n + 1
		}
		isEscaped = !isEscaped && text[n] == '\\'
	}
	return len(text)
}

func wordLength(text string) int {
	n := 1
	for n < len(text) {
		next := n
		if !isWordByte(text[n]) {
			next += prefixLength(text[n:], selectors)
		}
		if next == len(text) || !isWordByte(text[next]) {
			break
		}
		n = next + 1
	}
	return n
}

func prefixLength(text string, prefixes []string) int {
	for _, prefix := range prefixes {
		if strings.HasPrefix(text, prefix) {
			return len(prefix)
		}
	}
	return 0
}
