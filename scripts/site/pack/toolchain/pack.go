package toolchain

import (
	"encoding/binary"
	"fmt"
	"slices"
)

// Go's linker leaves out every run of eight zeros from a program's data and begins a new
// segment behind it: tens of thousands of segments, each with a header of its own. That is
// right for the file's length and wrong for a file that is sent compressed, where zeros cost
// next to nothing and headers do not: gzip gets a ninth smaller without them, and the browser
// has a handful of segments to copy.

// gapMax is how many zeros between two segments are written out to make them one.
const gapMax = 256

// segment is a run of bytes that is copied to memory at start.
type segment struct {
	offset int64
	data   []byte
}

func (s segment) end() int64 { return s.offset + int64(len(s.data)) }

// maxMemory is the most memory that a program may fill at its start: many times what one of ours
// does.
const maxMemory = 1 << 28

// packData joins the data segments of a program. Memory is all zeros before they are copied,
// so the zeros between two may as well be copied too: the program is the same.
//
// Errors: anything but a module whose data segments are active, at constant offsets, and do
// not overlap.
func packData(wasm []byte) ([]byte, error) {
	return rewriteSection(wasm, dataSection, func(body []byte) ([]byte, error) {
		memory, err := readMemory(body)
		return appendSegments(nil, cutMemory(memory)), err
	})
}

// readMemory gives the memory that a data section fills, from its first byte to the last that
// is filled.
func readMemory(body []byte) ([]byte, error) {
	segments, err := readSegments(body)
	if err != nil || len(segments) == 0 {
		return nil, err
	}
	size := segments[len(segments)-1].end()
	if size > maxMemory {
		return nil, fmt.Errorf("%w: memory too large (%d bytes)", errWasm, size)
	}
	memory := make([]byte, size)
	for _, s := range segments {
		copy(memory[s.offset:], s.data)
	}
	return memory, nil
}

// readSegments reads a data section, sorted by offset.
func readSegments(body []byte) ([]segment, error) {
	r := wasmReader{b: body}
	n := r.uleb()
	var segments []segment
	for ; n > 0 && r.err == nil; n-- {
		const active, i32const, end = 0, 0x41, 0x0b
		if r.byte() != active || r.byte() != i32const {
			return nil, fmt.Errorf("%w: data segment offset is not a constant", errWasm)
		}
		offset := r.sleb()
		if r.byte() != end || offset < 0 {
			return nil, fmt.Errorf("%w: invalid data segment offset", errWasm)
		}
		segments = append(segments, segment{offset, r.take(int64(r.uleb()))})
	}
	if r.err == nil && len(r.b) > 0 {
		r.err = fmt.Errorf("%w: %d extra bytes after the data segments", errWasm, len(r.b))
	}
	slices.SortStableFunc(segments, func(a, b segment) int { return int(a.offset - b.offset) })
	for i := 1; i < len(segments) && r.err == nil; i++ {
		if segments[i].offset < segments[i-1].end() {
			r.err = fmt.Errorf("%w: data segments overlap at %d", errWasm, segments[i].offset)
		}
	}
	return segments, r.err
}

// cutMemory makes segments of memory: one ends where more than gapMax zeros follow.
func cutMemory(memory []byte) []segment {
	var segments []segment
	end := -1 // behind the last byte that is no zero
	for i, b := range memory {
		if b == 0 {
			continue
		}
		if end < 0 || i-end > gapMax {
			segments = append(segments, segment{offset: int64(i)})
		}
		end = i + 1
		last := &segments[len(segments)-1]
		last.data = memory[last.offset:end]
	}
	return segments
}

func appendSegments(dst []byte, segments []segment) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(segments)))
	for _, s := range segments {
		dst = append(dst, 0, 0x41)
		dst = appendSleb(dst, s.offset)
		dst = append(dst, 0x0b)
		dst = binary.AppendUvarint(dst, uint64(len(s.data)))
		dst = append(dst, s.data...)
	}
	return dst
}

// appendSleb appends n, which is not negative, as a signed LEB128: the last byte's sign bit
// must be clear.
func appendSleb(dst []byte, n int64) []byte {
	for {
		b := byte(n & 0x7f)
		n >>= 7
		if n == 0 && b&0x40 == 0 {
			return append(dst, b)
		}
		dst = append(dst, b|0x80)
	}
}
