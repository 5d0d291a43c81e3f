package narration

import (
	"unicode"
	"unicode/utf8"
)

// Message is a template in English and in Thai.
type Message [2]string

// Format is Say for a Message.
func (l Language) Format(m Message, args ...any) string { return l.Say(m[0], m[1], args...) }

// Clause makes text follow a Thai word: with a space, unless it begins with a Thai word too.
func (l Language) Clause(text string) string {
	if r, _ := utf8.DecodeRuneInString(text); l.Thai && !unicode.Is(unicode.Thai, r) {
		return " " + text
	}
	return text
}
