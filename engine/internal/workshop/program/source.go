package program

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"kaenlog/engine/internal/text/narration"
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
	order := utf16Order(source)
	if len(source) > MaxFileBytes || (order == nil && len(source) > MaxBytes) {
		return "", &Error{Message: l.Say("A program may have at most {0} KiB.",
			"โปรแกรมมีขนาดได้ไม่เกิน {0} KiB", MaxBytes>>10)}
	}
	text := string(source)
	if order != nil && len(source)%2 == 0 {
		var units []uint16
		for pair := range slices.Chunk(source, 2) {
			units = append(units, order.Uint16(pair))
		}
		text = string(utf16.Decode(units))
	}
	if !utf8.ValidString(text) || strings.Contains(text, "\x00") {
		return "", &Error{Message: l.Say("Save the program as UTF-8 text.",
			"ให้บันทึกโปรแกรมเป็นข้อความแบบ UTF-8")}
	}
	text = strings.TrimPrefix(text, "\uFEFF")
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n"), nil
}

// utf16Order returns nil unless the source begins with UTF-16's byte order mark.
func utf16Order(source []byte) binary.ByteOrder {
	switch {
	case bytes.HasPrefix(source, []byte{0xFF, 0xFE}):
		return binary.LittleEndian
	case bytes.HasPrefix(source, []byte{0xFE, 0xFF}):
		return binary.BigEndian
	}
	return nil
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
