// Package resync finds the intact batches in a damaged segment file, in linear time.
//
// A batch is intact if its header is consistent and its CRC matches. Messages of magic 0 and 1
// count as batches here. Offsets are outside the CRC, so the caller checks their order.
package resync

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"

	"kaenlog/engine/batch"
)

const (
	windowSize = 16 << 10
	posMagic   = 16
	posOldCRC  = 12
	minOldSize = 26 // magic 0 with a null key and value
)

// Finder searches one file. After a read error its results are meaningless: check Err.
type Finder struct {
	r    io.ReaderAt
	size int64
	err  error

	window []byte
	start  int64 // position of the window

	castagnoli, ieee rangeCRC
	scratch          []byte
	dataEnd          int64 // -1 until known
}

// New returns a Finder for the first size bytes of r.
func New(r io.ReaderAt, size int64) *Finder {
	return &Finder{r: r, size: size, dataEnd: -1,
		window:     make([]byte, 0, min(size, windowSize)),
		castagnoli: rangeCRC{poly: crc32.Castagnoli}, ieee: rangeCRC{poly: crc32.IEEE}}
}

// Err returns the first read error.
func (f *Finder) Err() error { return f.err }

func (f *Finder) read(buf []byte, pos int64) []byte {
	if f.err == nil && len(buf) > 0 {
		if n, err := f.r.ReadAt(buf, pos); n < len(buf) {
			f.err = fmt.Errorf("reading %d bytes at byte %d: %w", len(buf), pos, err)
		}
	}
	return buf
}

// Peek returns the bytes from pos on: at least a batch header, or all that remain. They are
// valid until the next call of any method.
func (f *Finder) Peek(pos int64) []byte {
	if pos >= f.size {
		return nil
	}
	if pos < f.start || min(pos+batch.HeaderSize, f.size) > f.start+int64(len(f.window)) {
		f.start, f.window = pos, f.read(f.window[:min(f.size-pos, windowSize)], pos)
	}
	return f.window[pos-f.start:]
}

// Header is what a batch claims about itself.
type Header struct {
	End         int64 // position after the batch; may be past the end of the file
	First, Last int64 // offsets; an old message states only its last
	Old         bool
}

// Header returns the header at pos, or false if no batch could start with those bytes.
func (f *Finder) Header(pos int64) (Header, bool) {
	b := batch.Batch(f.Peek(pos))
	if !plausible(b) {
		return Header{}, false
	}
	h := Header{pos + b.Size(), b.BaseOffset(), b.BaseOffset(), b.Magic() != batch.Magic}
	if !h.Old {
		h.Last = b.LastOffset()
	}
	return h, true
}

func plausible(b batch.Batch) bool {
	switch {
	case len(b) < minOldSize || b[posMagic] > batch.Magic:
		return false
	case b[posMagic] < batch.Magic: // old attributes use four bits
		return b.Size() >= minOldSize && b[posMagic+1] < 1<<4
	}
	return len(b) >= batch.HeaderSize && b.Size() >= batch.HeaderSize &&
		b.LastOffsetDelta() >= 0 && b.Count() >= 0 && b.Count()-1 <= b.LastOffsetDelta()
}

// Intact is Header for an intact batch. Its amortized cost does not depend on the batch's size.
func (f *Finder) Intact(pos int64) (Header, bool) {
	h, ok := f.Header(pos)
	if !ok || h.End > f.size {
		return h, false
	}
	b := batch.Batch(f.Peek(pos))
	if h.Old {
		return h, f.oldLengthsAgree(b, pos) &&
			binary.BigEndian.Uint32(b[posOldCRC:]) == f.checksum(&f.ieee, pos+posMagic, h.End)
	}
	return h, b.CRC() == f.checksum(&f.castagnoli, pos+batch.PosAttributes, h.End)
}

// oldLengthsAgree reports whether an old message's key and value fill it exactly. Its header has
// little else to check, and binary data often resembles one.
func (f *Finder) oldLengthsAgree(b batch.Batch, pos int64) bool {
	at := posMagic + 2 + 8*int64(b.Magic()) // magic 1 adds a timestamp
	for range 2 {
		if at+4 > b.Size() {
			return false
		}
		length := int32(binary.BigEndian.Uint32(f.bytes(pos+at, pos+at+4)))
		if length < -1 {
			return false
		}
		at += 4 + int64(max(length, 0))
	}
	return at == b.Size()
}

// After returns where to resume after damage at pos, or the file's size if nothing intact
// follows. It passes over batches that are stored inside the damaged batch's records.
func (f *Finder) After(pos int64) int64 {
	recordsEnd := pos
	if damaged, ok := f.Header(pos); ok {
		if next, ok := f.Header(damaged.End); ok && next.First == damaged.Last+1 {
			return damaged.End // the next header confirms the length
		}
		if !damaged.Old {
			recordsEnd = f.recordsEnd(pos, damaged.End)
		}
	}
	for from := pos + 1; ; {
		found := f.search(from)
		// Batches appended after a torn write also start inside a record, but they outrun it.
		for from = found; from < recordsEnd; {
			h, ok := f.Intact(from)
			if !ok {
				break
			}
			from = h.End
		}
		if from >= recordsEnd {
			return found
		}
	}
}

// recordsEnd follows the record lengths of the batch at pos as far as they are believable.
func (f *Finder) recordsEnd(pos, claimedEnd int64) int64 {
	b := batch.Batch(f.Peek(pos))
	if b.Codec() != batch.CodecNone {
		return pos
	}
	pos += batch.HeaderSize
	for range b.Count() {
		length, n := batch.Varint(f.Peek(pos))
		end := pos + int64(n) + int64(length)
		if n <= 0 || length < batch.MinRecordSize-1 || end > claimedEnd {
			break
		}
		pos = end
	}
	return min(pos, f.size)
}

// search returns the position of the first intact batch from pos on, or the file's size.
func (f *Finder) search(pos int64) int64 {
	for end := min(f.DataEnd(), f.size-posMagic); pos < end && f.err == nil; {
		window := f.Peek(pos)
		starts := max(len(window)-batch.HeaderSize, 1)
		for i, magic := range window[posMagic : posMagic+starts] {
			// The top bytes of the offset and of the attributes are never both in use. That rules
			// out nearly all random data before a CRC is needed.
			if magic <= batch.Magic && plausible(window[i:]) &&
				(magic < batch.Magic || window[i] == 0 || window[i+batch.PosAttributes] == 0) {
				if _, ok := f.Intact(pos + int64(i)); ok { // the window stays where it is
					return pos + int64(i)
				}
			}
		}
		pos += int64(starts)
	}
	return f.size
}

// DataEnd returns the position after the last byte that is not zero.
func (f *Finder) DataEnd() int64 {
	if f.dataEnd >= 0 {
		return f.dataEnd
	}
	for f.dataEnd = f.size; f.dataEnd > 0 && f.err == nil; {
		from := max(f.dataEnd-scratchSize, 0)
		chunk := f.bytes(from, f.dataEnd)
		f.dataEnd = from
		if bytes.Count(chunk, []byte{0}) < len(chunk) {
			f.dataEnd += int64(len(bytes.TrimRight(chunk, "\x00")))
			break
		}
	}
	return f.dataEnd
}

// bytes returns a range of at most scratchSize bytes without moving the window.
func (f *Finder) bytes(from, to int64) []byte {
	if from >= f.start && to <= f.start+int64(len(f.window)) {
		return f.window[from-f.start : to-f.start]
	}
	if f.scratch == nil {
		f.scratch = make([]byte, min(f.size, scratchSize))
	}
	return f.read(f.scratch[:to-from], from)
}
