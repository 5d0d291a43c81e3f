package syntax

import (
	"encoding/hex"
	"strings"

	"kaenlog/engine/internal/format/frameedit"
	"kaenlog/engine/internal/text/option"
)

// This file has the options of request, each of which edits a frame.

var (
	setOption    = param{name: "--set", kind: kindBytesAt, hint: "POS=HEX"}
	insertOption = param{name: "--insert", kind: kindBytesAt, hint: "POS=HEX"}
	removeOption = param{name: "--remove", kind: kindPositions, hint: "POS[..LAST]"}

	useBytesAt = message{"a position, = and two hex digits for each byte, such as 29=0002",
		"ตำแหน่ง ตามด้วย = และเลขฐานสิบหก byte ละสองหลัก เช่น 29=0002"}
	usePositions = message{"a position or a range, such as 27 or 100..127",
		"ตำแหน่งหรือช่วง เช่น 27 หรือ 100..127"}
)

// Edit returns the change to a frame that an option of request asks for.
func (v Value) Edit() frameedit.Edit {
	e := frameedit.Edit{Kind: frameedit.Remove, Pos: v.N, Last: v.last, Data: v.Data}
	switch v.name {
	case setOption.name:
		e.Kind = frameedit.Set
	case insertOption.name:
		e.Kind = frameedit.Insert
	}
	return e
}

// readBytesAt reads POS=HEX. The digits may follow 0x and, in quotes, have spaces between them, as
// show frame prints them.
func (v *Value) readBytesAt(text string) bool {
	posText, digits, _ := strings.Cut(option.Fold(text), "=")
	pos, ok := option.Int(posText)
	data, err := hex.DecodeString(strings.TrimPrefix(strings.Join(strings.Fields(digits), ""), "0x"))
	v.N, v.Data, v.Text = pos, data, itoa(pos)+"="+hex.EncodeToString(data)
	return ok && pos >= 0 && err == nil && len(data) > 0
}

// readPositions reads POS or POS..LAST.
func (v *Value) readPositions(text string) bool {
	if pos, ok := option.Int(text); ok {
		v.N, v.last, v.Text = pos, pos, itoa(pos)
		return pos >= 0
	}
	read, ok := option.Spec{Kind: option.KindRange, Max: option.NoLimit}.Read(text)
	v.N, v.last, v.Text = read.N, read.Last, read.Text
	return ok
}
