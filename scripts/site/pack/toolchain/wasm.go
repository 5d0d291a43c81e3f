package toolchain

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// Section ids of WebAssembly's binary format.
const (
	codeSection = 10
	dataSection = 11
)

var errWasm = errors.New("not a wasm module from Go's linker")

// rewriteSection returns a copy of a module, with the content of one section replaced.
func rewriteSection(wasm []byte, id byte, rewrite func([]byte) ([]byte, error)) ([]byte, error) {
	const header = 8
	if len(wasm) < header || string(wasm[:4]) != "\x00asm" {
		return nil, errWasm
	}
	out := slices.Clone(wasm[:header])
	r := wasmReader{b: wasm[header:]}
	for len(r.b) > 0 && r.err == nil {
		section := r.byte()
		body := r.take(int64(r.uleb()))
		if section == id && r.err == nil {
			body, r.err = rewrite(body)
		}
		out = appendSized(append(out, section), body)
	}
	return out, r.err
}

// appendSized appends data after its length.
func appendSized(dst, data []byte) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(data))), data...)
}

// wasmReader takes what it is asked for from the front of b; after the first error it gives
// zeros.
type wasmReader struct {
	b   []byte
	err error
}

func (r *wasmReader) take(n int64) []byte {
	if r.err != nil || n > int64(len(r.b)) {
		r.fail()
		return nil
	}
	part := r.b[:n]
	r.b = r.b[n:]
	return part
}

func (r *wasmReader) byte() byte {
	if part := r.take(1); part != nil {
		return part[0]
	}
	return 0
}

func (r *wasmReader) uleb() uint32 {
	n, size := binary.Uvarint(r.b)
	if size <= 0 || n > 1<<32-1 {
		r.fail()
		return 0
	}
	r.b = r.b[size:]
	return uint32(n)
}

// sleb reads a signed LEB128 of at most 32 bits.
func (r *wasmReader) sleb() int64 {
	var n int64
	for shift := 0; shift < 35; shift += 7 {
		b := r.byte()
		n |= int64(b&0x7f) << shift
		if b&0x80 == 0 {
			if b&0x40 != 0 {
				n -= 1 << (shift + 7)
			}
			return n
		}
	}
	r.fail()
	return 0
}

func (r *wasmReader) fail() {
	r.b = nil
	if r.err == nil {
		r.err = fmt.Errorf("%w: unexpected end of file", errWasm)
	}
}
