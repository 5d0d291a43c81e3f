// Package textfile decodes the files that users write: scenarios, settings and programs.
package textfile

import (
	"bytes"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// replacement is what the library puts in place of damaged UTF-16, without an error.
const replacement = "\ufffd"

// Decode removes a byte order mark, and converts the UTF-16 that follows one to UTF-8. All else
// is returned unchanged, damaged UTF-16 too. So the caller must look for invalid UTF-8, and for
// the zero bytes of UTF-16 without a mark.
func Decode(data []byte) []byte {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil || countReplacements(text) > countReplacements(data) {
		return data
	}
	return text
}

func countReplacements(data []byte) int { return bytes.Count(data, []byte(replacement)) }
