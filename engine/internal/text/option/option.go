// Package option reads values as people type them. Flags, JavaScript options, query parameters,
// attributes, settings and scenario files all go through it: each describes what it takes with a
// Spec.
//
// Every function ignores surrounding space and letter case, and accepts Thai digits and the dashes
// that editors put in place of a hyphen.
package option

import (
	"strconv"
	"strings"
	"unicode"
)

// IsDash reports whether r is a hyphen or something that an editor makes of one.
func IsDash(r rune) bool {
	return r == '-' || r >= '\u2010' && r <= '\u2015' || r == '\u2212'
}

// Fold returns a name or a number in its plain form: trimmed, in lower case, with ASCII digits
// and hyphens.
func Fold(text string) string {
	if isFolded(text) {
		return text
	}
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'A' && r <= 'Z':
			return r - 'A' + 'a'
		case r >= '๐' && r <= '๙':
			return r - '๐' + '0'
		case IsDash(r):
			return '-'
		case r == '\u200b': // a zero-width space, common in pasted Thai
			return -1
		}
		return r
	}, strings.TrimFunc(text, unicode.IsSpace))
}

// isFolded reports whether text is printable ASCII without spaces or capitals, as most words are.
func isFolded(text string) bool {
	for _, c := range []byte(text) {
		if c <= ' ' || c > '~' || c >= 'A' && c <= 'Z' {
			return false
		}
	}
	return true
}

// Int reads a decimal integer. It refuses a leading zero, which could be meant as octal.
func Int(text string) (int64, bool) {
	text = Fold(text)
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil && strconv.FormatInt(n, 10) == text
}

// Bool reads true, yes, on or 1, and false, no, off or 0.
func Bool(text string) (value, ok bool) {
	switch Fold(text) {
	case "true", "yes", "on", "1":
		return true, true
	case "false", "no", "off", "0":
		return false, true
	}
	return false, false
}

// Range reads "7..9" or "7-9", with or without spaces.
func Range(text string) (first, last int64, ok bool) {
	text = Fold(text)
	a, b, found := strings.Cut(text, "..")
	if !found {
		a, b, _ = strings.Cut(text, "-")
	}
	first, okFirst := Int(a)
	last, okLast := Int(b)
	return first, last, okFirst && okLast
}

// Choice returns the index of text in a list such as "text|json", and its spelling there.
func Choice(text, choices string) (index int, name string, ok bool) {
	text = Fold(text)
	for more := true; more; index++ {
		if name, choices, more = strings.Cut(choices, "|"); Fold(name) == text {
			return index, name, true
		}
	}
	return 0, "", false
}

// Or writes a list such as "a|b|c" as "a, b or c", with the given word for "or".
func Or(choices, or string) string {
	last := strings.LastIndexByte(choices, '|')
	if last < 0 {
		return choices
	}
	return strings.ReplaceAll(choices[:last], "|", ", ") + " " + or + " " + choices[last+1:]
}
