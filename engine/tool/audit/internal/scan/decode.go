package scan

import (
	"strings"

	"kaenlog/engine/internal/text/textfile"
)

var (
	colourCode = Pattern("\x1b\\[[0-9;]*m")
	quoteMarks = Pattern(`(?m)^ {0,3}(> ?)+`)
	plainText  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "", "\x1a", "",
		"\u00a0", " ", "\u0085", " ", "\u2028", " ", "\u2029", " ")
)

// ZeroByteError is the error for a file with a zero byte, such as UTF-16 without a byte order
// mark. Its settings would go unnoticed.
type ZeroByteError struct{ File string }

func (e ZeroByteError) Error() string { return e.File + " has a zero byte" }

// decode undoes what editors, terminals, web pages and quoted messages do to a text.
func decode(f File) (string, error) {
	text := string(textfile.Decode(f.Data))
	if strings.Contains(text, "\x00") {
		return "", ZeroByteError{f.Name}
	}
	text = plainText.Replace(colourCode().ReplaceAllString(strings.ToValidUTF8(text, "?"), ""))
	return quoteMarks().ReplaceAllString(text, ""), nil
}
