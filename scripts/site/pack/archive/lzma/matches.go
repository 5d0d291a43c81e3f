package lzma

import (
	"encoding/binary"
	"math/bits"
)

const hashBits = 20

// matcher finds earlier occurrences of the bytes at each position. Positions that begin with the
// same four bytes form a binary search tree, with the newest at its root. It stores them plus one,
// so that zero is none.
type matcher struct {
	Effort
	data     []byte
	roots    []int32
	children [][2]int32 // for each position: the subtree that sorts before it, and after it
	pairs    []int32    // the last position of each two bytes
	found    []packet
}

func newMatcher(data []byte, effort Effort) *matcher {
	return &matcher{Effort: effort, data: data, roots: make([]int32, 1<<hashBits),
		children: make([][2]int32, len(data)), pairs: make([]int32, 1<<16)}
}

// at returns the matches at pos, each longer than the one before. They are valid until the next
// call, which must be for a later position. A position that is skipped is never found.
func (m *matcher) at(pos int) []packet {
	m.found = m.found[:0]
	if pos+4 <= len(m.data) {
		m.add(pos)
	}
	return m.found
}

// add makes pos the root of its tree, and notes the matches that it meets on the way down.
func (m *matcher) add(pos int) {
	here := m.data[pos:min(pos+int(m.longEnough), len(m.data))]
	longest := minLength - 1
	note := func(from, length int) {
		if length > longest {
			longest = length
			m.found = append(m.found, packet{int32(length), int32(pos - from)})
		}
	}
	first := binary.LittleEndian.Uint32(here)
	pair, root := &m.pairs[uint16(first)], &m.roots[first*2654435761>>(32-hashBits)]
	if from := int(*pair) - 1; from >= 0 {
		note(from, commonPrefix(here, m.data[from:]))
	}
	from := int(*root) - 1
	*pair, *root = int32(pos+1), int32(pos+1)

	// The old tree is split into what sorts before and after pos. All that is left to visit lies
	// between the last node of each side, so it shares the shorter of their prefixes.
	open := [2]*int32{&m.children[pos][0], &m.children[pos][1]}
	var shared [2]int
	for left := m.depth; from >= 0 && left > 0; left-- {
		n := min(shared[0], shared[1])
		n += commonPrefix(here[n:], m.data[from+n:])
		note(from, n)
		if n == len(here) { // pos replaces this node
			*open[0], *open[1] = m.children[from][0], m.children[from][1]
			return
		}
		side := flag(m.data[from+n] > here[n])
		*open[side] = int32(from + 1)
		open[side], shared[side] = &m.children[from][1-side], n
		from = int(*open[side]) - 1
	}
	*open[0], *open[1] = 0, 0
}

// commonPrefix counts the bytes at the start of a that b, which is no shorter, has too.
func commonPrefix(a, b []byte) int {
	n := 0
	for ; n+8 <= len(a); n += 8 {
		if x := binary.LittleEndian.Uint64(a[n:]) ^ binary.LittleEndian.Uint64(b[n:]); x != 0 {
			return n + bits.TrailingZeros64(x)/8
		}
	}
	for n < len(a) && a[n] == b[n] {
		n++
	}
	return n
}
