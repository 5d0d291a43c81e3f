// Package layout names the fields of a frame or a batch, for views that show their bytes.
package layout

import (
	"fmt"

	"kaenlog/engine/batch"
)

// Group says who writes a byte.
type Group int

// The groups, in the order of their legend.
const (
	Framing Group = iota
	Stamped
	ByProducer
	Checksum
	Timed
	Counted
	Payload
)

// Field is one field of a frame or a batch.
type Field struct {
	Name       string
	From, Size int
	Value      any // int64, string, or nil for a null text
}

// Walk reads consecutive fields, and stops at its first error.
type Walk struct {
	Bytes  []byte
	Pos    int
	Owner  []Group // of each byte
	Fields []Field
	Err    error
}

// take gives the next n bytes as a field's.
func (w *Walk) take(n int, g Group) []byte {
	if w.Err == nil && (n < 0 || n > len(w.Bytes)-w.Pos) {
		w.Err = fmt.Errorf("%d bytes at byte %d, of %d", n, w.Pos, len(w.Bytes))
	}
	if w.Err != nil {
		return nil
	}
	for range n {
		w.Owner = append(w.Owner, g)
	}
	w.Pos += n
	return w.Bytes[w.Pos-n : w.Pos]
}

// done ends the field that began at byte from.
func (w *Walk) done(name string, from int, value any) {
	if w.Err == nil {
		w.Fields = append(w.Fields, Field{name, from, w.Pos - from, value})
	}
}

// number reads a big-endian signed number of n bytes.
func (w *Walk) number(name string, n int, g Group) int64 {
	from := w.Pos
	var v int64
	for i, b := range w.take(n, g) {
		if v = v<<8 | int64(b); i == 0 {
			v = int64(int8(b))
		}
	}
	w.done(name, from, v)
	return v
}

// hex reads n bytes that are no number to anybody.
func (w *Walk) hex(name string, n int, g Group) {
	from := w.Pos
	w.done(name, from, fmt.Sprintf("%x", w.take(n, g)))
}

// zigzag reads a record's varint of any of its sizes.
func (w *Walk) zigzag(g Group) int64 {
	v, n := batch.Varlong(w.Bytes[w.Pos:])
	if n == 0 {
		n = -1 // no byte is left
	}
	w.take(n, g)
	return v
}

func (w *Walk) varint(name string, g Group) int64 {
	from := w.Pos
	v := w.zigzag(g)
	w.done(name, from, v)
	return v
}

// text reads a key or a value: a varint of its length, and its bytes.
func (w *Walk) text(name string) {
	from := w.Pos
	if n := w.zigzag(Counted); n == -1 {
		w.done(name, from, nil)
	} else {
		w.done(name, from, string(w.take(int(n), Payload)))
	}
}

// Header reads a batch's header and gives how many records it counts.
func (w *Walk) Header() int64 {
	w.number("baseOffset", 8, Stamped)
	w.number("length", 4, Framing)
	w.number("partitionLeaderEpoch", 4, Stamped)
	w.number("magic", 1, Framing)
	w.hex("crc", 4, Checksum)
	w.number("attributes", 2, ByProducer)
	w.number("lastOffsetDelta", 4, Counted)
	w.number("baseTimestamp", 8, Timed)
	w.number("maxTimestamp", 8, Timed)
	w.number("producerId", 8, ByProducer)
	w.number("producerEpoch", 2, ByProducer)
	w.number("baseSequence", 4, ByProducer)
	return w.number("recordsCount", 4, Counted)
}

// Record reads one record.
func (w *Walk) Record() {
	w.varint("recordLength", Counted)
	w.number("recordAttributes", 1, ByProducer)
	w.varint("timestampDelta", Timed)
	w.varint("offsetDelta", Counted)
	w.text("key")
	w.text("value")
	n := w.varint("headersCount", Counted)
	if w.Err == nil && n < 0 {
		w.Err = fmt.Errorf("a record with %d headers", n)
	}
	for ; n > 0 && w.Err == nil; n-- {
		w.text("headerKey")
		w.text("headerValue")
	}
}
