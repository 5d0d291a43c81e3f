package program

import (
	"math"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfile"
)

// This file undoes what editors, shells and pasting do to a program's text.

// MaxBytes is the size of the largest program in UTF-8.
const MaxBytes = 16 << 10

// MaxFileBytes allows as many characters in UTF-16, which Windows PowerShell writes for ">".
const MaxFileBytes = 2 + 2*MaxBytes

// tabWidth matches the starting programs, so that a line with tabs fits between theirs.
const tabWidth = 4

// decode returns a source as text without a byte order mark, and with "\n" between its lines.
func decode(source []byte, l narration.Language) (string, *Error) {
	if len(source) > MaxFileBytes || (len(source) > MaxBytes && utf8.Valid(source)) {
		return "", &Error{Message: l.Say("A program may have at most {0} KiB.",
			"โปรแกรมมีขนาดได้ไม่เกิน {0} KiB", MaxBytes>>10)}
	}
	text := string(textfile.Decode(source))
	if !utf8.ValidString(text) || strings.Contains(text, "\x00") {
		return "", &Error{Message: l.Say("Save the program as UTF-8 text.",
			"ให้บันทึกโปรแกรมเป็นข้อความแบบ UTF-8")}
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n"), nil
}

// isSpace includes the no-break and the wide spaces, but not a tab or a line break.
func isSpace(r rune) bool { return unicode.Is(unicode.Zs, r) }

// isZeroWidth is true of the invisible characters that web pages and chat programs add.
func isZeroWidth(r rune) bool { return strings.ContainsRune("\u200B\u200C\u200D\u2060\uFEFF", r) }

// marginOf returns the indentation that all lines of code share.
func marginOf(text string) int {
	margin := math.MaxInt
	for line := range strings.SplitSeq(text, "\n") {
		if hasCode(line) {
			width, _ := splitIndent(line)
			margin = min(margin, width)
		}
	}
	return margin
}

func splitIndent(line string) (width int, rest string) {
	for i, r := range line {
		switch {
		case isSpace(r):
			width++
		case r == '\t':
			width += tabWidth - width%tabWidth
		case !isZeroWidth(r):
			return width, line[i:]
		}
	}
	return width, ""
}

func hasCode(line string) bool {
	_, rest := splitIndent(line)
	return rest != "" && rest[0] != '#'
}
