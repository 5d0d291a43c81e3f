package scan

import (
	"bytes"
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

var (
	colourCode = Pattern("\x1b\\[[0-9;]*m")
	quoteMarks = Pattern(`(?m)^ {0,3}(> ?)+`)
	plainText  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\ufeff", "", "\u200b", "", "\x1a", "",
		"\u00a0", " ", "\u0085", " ", "\u2028", " ", "\u2029", " ")
)

// decode undoes what editors, terminals, web pages and quoted messages do to a text.
func decode(data []byte) string {
	text := string(data)
	if order := utf16Order(data); order != nil {
		units := make([]uint16, len(data)/2)
		for i := range units {
			units[i] = order.Uint16(data[2*i:])
		}
		text = string(utf16.Decode(units))
	}
	text = plainText.Replace(colourCode().ReplaceAllString(strings.ToValidUTF8(text, "?"), ""))
	return quoteMarks().ReplaceAllString(text, "")
}

// utf16Order goes by the byte order mark, or else by a first character in ASCII.
func utf16Order(data []byte) binary.ByteOrder {
	switch {
	case len(data) < 2:
	case bytes.HasPrefix(data, []byte{0xff, 0xfe}), data[1] == 0:
		return binary.LittleEndian
	case bytes.HasPrefix(data, []byte{0xfe, 0xff}), data[0] == 0:
		return binary.BigEndian
	}
	return nil
}
