// Package literal writes a key, a value or a name as a scenario spells it. It is apart from package
// syntax so that a view can quote a record without linking the parser and its tables.
package literal

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/text/option"
)

// Quotes are the straight double quote and the curly ones.
const Quotes = `"“”„`

// Quote writes a key or a value so that the parser reads it back, and a terminal shows it as text.
func Quote(data []byte) string {
	if data == nil {
		return "null"
	}
	text := string(data)
	first, _ := utf8.DecodeRuneInString(text)
	looksLikeOption := strings.HasPrefix(option.Fold(text), "--") ||
		first != '-' && option.IsDash(first)
	if text == "" || text == "null" || first == '#' || looksLikeOption || !utf8.ValidString(text) ||
		strings.ContainsFunc(text, NeedsQuotes) {
		return strconv.Quote(text)
	}
	return text
}

// Name returns the word for a name that Quote has written, or for a valid topic. Unlike a key or a
// value, a name also needs quotes if it begins with one hyphen.
func Name(name string) string {
	if strings.HasPrefix(name, "-") {
		return strconv.Quote(name)
	}
	return name
}

// QuoteShort is Quote for a sentence, in which a long key or value is cut off.
func QuoteShort(data []byte) string {
	const maxCharacters = 24
	count := 0
	for i := range string(data) {
		count++
		if count > maxCharacters {
			return Quote(data[:i]) + "…"
		}
	}
	return Quote(data)
}

// NeedsQuotes reports whether a text with this character must be in quotes.
func NeedsQuotes(r rune) bool {
	if r < utf8.RuneSelf {
		return !IsPlain(byte(r))
	}
	return !strconv.IsPrint(r) || strings.ContainsRune(Quotes, r)
}

// IsPlain reports whether a byte is a whole character, and no space, quote or separator.
func IsPlain(c byte) bool { return c > ' ' && c <= '~' && c != '"' && c != '=' && c != ',' }
