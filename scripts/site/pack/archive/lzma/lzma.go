// Package lzma writes the .lzma format, which `xz -d --format=lzma` and site/runtime/lzma.js read.
//
// It exists because github.com/ulikunitz/xz, the Go library for LZMA, leaves a wasm module two
// fifths larger. This encoder finds matches in a binary tree (matches.go) and picks the cheapest
// sequence of them (parse.go) under the format's model (model.go).
//
// Source: the LZMA specification (lzma-specification.txt in the LZMA SDK).
package lzma

import (
	"encoding/binary"
	"math/bits"
)

// Effort is how hard the encoder looks for matches.
type Effort struct {
	depth      int   // earlier positions that are compared with each position
	longEnough int32 // a match of this length is taken without looking for a better one; 4 or more
}

// Best is several times slower than Quick, and leaves a wasm module about a sixth smaller. Fastest
// takes nearly the first match that it finds.
var (
	Fastest = Effort{depth: 1, longEnough: 4}
	Quick   = Effort{depth: 2, longEnough: 16}
	Best    = Effort{depth: 32, longEnough: 128}
)

// Compress returns data, which must be shorter than 2 GiB, as a .lzma file that states its length.
// The same input always gives the same bytes.
func Compress(data []byte, effort Effort) []byte {
	header := []byte{(positionBits*5+0)*9 + contextBits}
	dictionary := uint32(1) << max(12, bits.Len(uint(len(data)))) // a match may reach any byte
	header = binary.LittleEndian.AppendUint32(header, dictionary)
	header = binary.LittleEndian.AppendUint64(header, uint64(len(data)))

	m := &model{data: data, coder: newCoder(header)}
	p := newParser(m, newMatcher(data, effort))
	at := history{distances: [4]int32{1, 1, 1, 1}}
	for pos := 0; pos < len(data); {
		for _, next := range p.parse(pos, at) {
			m.packet(pos, at, next)
			pos, at = pos+int(next.length), at.after(next)
		}
	}
	return m.finish()
}
