package lzma

import (
	"math/bits"
	"slices"
)

const (
	contextBits  = 3 // "lc": so many bits of the byte before choose a literal's probabilities
	positionBits = 2 // "pb": so many bits of the position choose those of a packet's kind
	phases       = 1 << positionBits

	minLength = 2
	maxLength = 273

	states       = 12
	literalBelow = 7  // states below this follow a literal
	modelledSlot = 14 // from this slot on, only a distance's last four bits have probabilities
)

// packet is a copy of length bytes from distance bytes back. A literal has no distance, and a
// length of 1. A copy of one byte must repeat the last distance.
type packet struct{ length, distance int32 }

var literal = packet{1, 0}

// history is what the coding of a packet depends on: the kinds of the packets before it, and the
// last four distances.
type history struct {
	state     uint8
	distances [4]int32
}

func (h history) after(p packet) history {
	if p == literal {
		h.state = [states]uint8{0, 0, 0, 0, 1, 2, 3, 4, 5, 6, 4, 5}[h.state]
		return h
	}
	recent := slices.Index(h.distances[:], p.distance)
	next := [2]uint8{8, 11} // after a literal, after a copy
	if recent < 0 {
		next, recent = [2]uint8{7, 10}, 3
	} else if p.length == 1 {
		next[0] = 9
	}
	h.state = next[flag(h.state >= literalBelow)]
	for ; recent > 0; recent-- {
		h.distances[recent] = h.distances[recent-1]
	}
	h.distances[0] = p.distance
	return h
}

// model has the format's probabilities, and codes packets with them.
type model struct {
	coder
	data []byte

	isCopy, isLong              [states][phases]prob
	isRecent, isOlder           [states]prob
	isThirdOrFourth, isFourth   [states]prob
	literals                    [1 << contextBits][0x300]prob
	newLengths, repeatedLengths lengthModel
	slots                       [4][64]prob
	nearBits                    [modelledSlot][32]prob
	alignBits                   [16]prob
}

type lengthModel struct {
	isOver9, isOver17 prob
	short, medium     [phases][8]prob
	long              [256]prob
}

func (m *model) packet(pos int, h history, p packet) {
	if p == literal {
		m.literal(pos, h)
		return
	}
	recent := slices.Index(h.distances[:], p.distance)
	m.copyKind(pos, h.state, recent, p.length > 1)
	if recent < 0 {
		m.length(&m.newLengths, pos, p.length)
		m.distance(p)
	} else if p.length > 1 {
		m.length(&m.repeatedLengths, pos, p.length)
	}
}

// literal codes the byte at pos. After a copy, the byte that would have been copied next is the
// context for as long as its bits agree.
func (m *model) literal(pos int, h history) {
	m.bit(&m.isCopy[h.state][pos%phases], 0)
	probs := &m.literals[0]
	if pos > 0 {
		probs = &m.literals[m.data[pos-1]>>(8-contextBits)]
	}
	var predicted uint32
	agrees := h.state >= literalBelow
	if agrees {
		predicted = uint32(m.data[pos-int(h.distances[0])])
	}
	for i, node := 7, uint32(1); i >= 0; i-- {
		bit, context := uint32(m.data[pos])>>i&1, node
		if agrees {
			context += (1 + predicted>>i&1) << 8
			agrees = bit == predicted>>i&1
		}
		m.bit(&probs[context], bit)
		node = node<<1 | bit
	}
}

// copyKind codes that a copy follows, and which recent distance it has; -1 for a new one.
func (m *model) copyKind(pos int, state uint8, recent int, isLong bool) {
	m.bit(&m.isCopy[state][pos%phases], 1)
	m.bit(&m.isRecent[state], flag(recent >= 0))
	if recent >= 0 {
		m.bit(&m.isOlder[state], flag(recent > 0))
	}
	if recent == 0 {
		m.bit(&m.isLong[state][pos%phases], flag(isLong))
	}
	if recent > 0 {
		m.bit(&m.isThirdOrFourth[state], flag(recent > 1))
	}
	if recent > 1 {
		m.bit(&m.isFourth[state], flag(recent > 2))
	}
}

func (m *model) length(l *lengthModel, pos int, length int32) {
	n := uint32(length - minLength)
	m.bit(&l.isOver9, flag(n >= 8))
	if n < 8 {
		m.tree(l.short[pos%phases][:], 3, n)
		return
	}
	m.bit(&l.isOver17, flag(n >= 16))
	if n < 16 {
		m.tree(l.medium[pos%phases][:], 3, n-8)
	} else {
		m.tree(l.long[:], 8, n-16)
	}
}

// distance codes a new distance: its slot, which gives its top two bits, and then the rest.
func (m *model) distance(p packet) {
	d := uint32(p.distance - 1)
	slot, rest := d, bits.Len32(d)-2
	if rest > 0 {
		slot = uint32(2*rest) + d>>rest
	}
	m.tree(m.slots[min(p.length-minLength, 3)][:], 6, slot)
	if slot >= modelledSlot {
		m.direct(rest-4, d>>4)
		m.reversedTree(m.alignBits[:], 4, d)
	} else if rest > 0 {
		m.reversedTree(m.nearBits[slot][:], rest, d)
	}
}

func flag(b bool) uint32 {
	if b {
		return 1
	}
	return 0
}
