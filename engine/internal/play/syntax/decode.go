package syntax

import (
	"bytes"
	"strings"
	"unicode/utf16"
)

func normalizeLineEndings(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

// decode converts UTF-16 with a byte order mark to UTF-8, and line endings to \n. It returns false
// for malformed UTF-16. Whether the result is valid UTF-8 is checked line by line.
func decode(script []byte) (string, bool) {
	low := 0
	switch {
	case bytes.HasPrefix(script, []byte{0xfe, 0xff}):
		low = 1
	case !bytes.HasPrefix(script, []byte{0xff, 0xfe}):
		return normalizeLineEndings(string(script)), true
	}
	units := make([]uint16, len(script)/2)
	for i := range units {
		units[i] = uint16(script[2*i+low]) | uint16(script[2*i+1-low])<<8
	}
	runes := utf16.Decode(units)
	for i, unit := range utf16.Encode(runes) {
		if unit != units[i] { // half of a surrogate pair
			return "", false
		}
	}
	return normalizeLineEndings(string(runes)), len(script)%2 == 0
}
