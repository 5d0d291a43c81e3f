package control

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// An empty record field takes these in turn.
var (
	dishes = []string{"tea", "rice", "soup", "mango", "noodles", "coffee"}
	tables = []string{"table1", "table2", "table3"}
)

// record writes the reader's text as one record: KEY=VALUE, or a value. A value gets the key of the
// menu, if there is one.
func (p press) record() string {
	chosen := ""
	if key := p.fields["key"]; key != "" {
		chosen = quote(key) + "="
	}
	if text := p.fields["record"]; strings.TrimSpace(text) != "" {
		if key, value, ok := strings.Cut(text, "="); ok && key != "" && isPlain(key) {
			return quote(key) + "=" + quote(value)
		}
		return chosen + quote(text)
	}
	if chosen != "" {
		return chosen + p.NextValue()
	}
	return p.NextRecord()
}

// NextValue picks a dish.
func (s *State) NextValue() string { return dishes[s.sends%len(dishes)] }

// NextRecord picks a dish, and one of a few keys if the script has keys or compacts.
func (s *State) NextRecord() string {
	dish := s.NextValue()
	if len(s.keys) == 0 && !s.Compacts {
		return dish
	}
	keys := slices.Clone(s.keys)
	for _, key := range tables {
		if !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys[s.sends%len(tables)] + "=" + dish
}

// key returns the key in the record field or the menu, or else the last one that was sent.
func (p press) key() string {
	key, _, hasValue := strings.Cut(p.fields["record"], "=")
	if !hasValue {
		key = cmp.Or(p.fields["key"], key)
	}
	return cmp.Or(key, p.lastKey)
}

// isPlain reports whether text has only letters, marks, digits, dots, underscores and hyphens.
func isPlain(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.N) && !strings.ContainsRune("._-", r)
	})
}

func isBare(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.In(first, unicode.L, unicode.N) && isPlain(word) && !strings.EqualFold(word, "null")
}

// quote puts all but simple words in quotes. It is stricter than literal.Quote, because a word in
// quotes never gets a note about a probable slip.
func quote(word string) string {
	if isBare(word) {
		return word
	}
	text := []byte{'"'}
	for _, r := range word {
		if i := strings.IndexRune("\"\\\b\f\n\r\t", r); i >= 0 {
			text = append(text, '\\', `"\bfnrt`[i])
		} else if r < ' ' || r >= '“' && r <= '‟' { // the lexer takes curly quotes for quotes
			text = fmt.Appendf(text, `\u%04x`, r)
		} else {
			text = utf8.AppendRune(text, r)
		}
	}
	return string(text) + `"`
}
