package layout

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"

	"kaenlog/engine/batch"
)

// Frame reads a Produce frame of version 13, behind a request header of version 1 or 2.
func (w *Walk) Frame(headerVersion int16) {
	w.envelope(headerVersion, func(int) {
		for n := w.Header(); n > 0 && w.Err == nil; n-- {
			w.Record()
		}
	})
	if w.Err == nil && w.Pos != len(w.Bytes) {
		w.Err = fmt.Errorf("%d bytes left over", len(w.Bytes)-w.Pos)
	}
}

// Envelope is Frame for a request whose batches may be damaged. Each is one field, named "batch".
func (w *Walk) Envelope(headerVersion int16) {
	w.envelope(headerVersion, func(size int) {
		from := w.Pos
		w.take(max(size, 0), Payload)
		w.done("batch", from, nil)
	})
}

// FieldAt returns the name of the field that holds a position, or "" if the walk has read none.
func (w *Walk) FieldAt(pos int) string {
	i, _ := slices.BinarySearchFunc(w.Fields, pos, func(f Field, pos int) int {
		return cmp.Compare(f.From+f.Size-1, pos)
	})
	if i == len(w.Fields) {
		return ""
	}
	return w.Fields[i].Name
}

// envelope reads what is around the batches. readBatch gets the size of each, or -1 for null.
func (w *Walk) envelope(headerVersion int16, readBatch func(size int)) {
	w.number("size", 4, Framing)
	w.number("api_key", 2, Framing)
	w.number("api_version", 2, Framing)
	w.number("correlation_id", 4, Framing)
	w.clientID()
	if headerVersion >= 2 {
		w.tags("header_tags")
	}
	w.transactionalID()
	w.number("acks", 2, ByProducer)
	w.number("timeout_ms", 4, ByProducer)
	for topics := w.compact("topics"); topics > 0 && w.Err == nil; topics-- {
		w.hex("topic_id", 16, Framing)
		for partitions := w.compact("partitions"); partitions > 0 && w.Err == nil; partitions-- {
			w.number("index", 4, Framing)
			readBatch(w.compact("records"))
			w.tags("tags")
		}
		w.tags("tags")
	}
	w.tags("tags")
}

// uvarint reads the protocol's unsigned varint.
func (w *Walk) uvarint(g Group) int {
	v, n := batch.Uvarint(w.Bytes[w.Pos:])
	if n == 0 {
		n = -1 // no byte is left
	}
	w.take(n, g)
	return int(v)
}

// compact reads a length or a count, which the protocol writes plus one.
func (w *Walk) compact(name string) int {
	from := w.Pos
	n := w.uvarint(Counted) - 1
	w.done(name, from, int64(n))
	return n
}

// tags reads a list of tagged fields as one field, whose value is their number.
func (w *Walk) tags(name string) {
	from := w.Pos
	count := w.uvarint(Framing)
	for left := count; left > 0 && w.Err == nil; left-- {
		w.uvarint(Framing)
		w.take(w.uvarint(Framing), Framing)
	}
	w.done(name, from, int64(count))
}

func (w *Walk) clientID() {
	from := w.Pos
	length := 0
	if b := w.take(2, Framing); b != nil {
		length = int(int16(binary.BigEndian.Uint16(b)))
	}
	w.nullable("client_id", from, length, ByProducer)
}

func (w *Walk) transactionalID() {
	from := w.Pos
	w.nullable("transactional_id", from, w.uvarint(Framing)-1, ByProducer)
}

// nullable ends a text that began at byte from with its length. A negative length means null.
func (w *Walk) nullable(name string, from, length int, g Group) {
	if length < 0 {
		w.done(name, from, nil)
	} else {
		w.done(name, from, string(w.take(length, g)))
	}
}
