package cleaner

import (
	"hash/maphash"
	"math/bits"
)

// SlotBytes is the size of one entry of the offset map.
const SlotBytes = 24

// offsetMap maps a key to its last offset, in a table of fixed size. It stores a 128-bit hash in
// place of the key, so two keys are confused with a chance of 2^-128.
//
// Source: SkimpyOffsetMap, 4.1.0.
//
// Differs from Kafka: the hash is seeded, not MD5, whose collisions a producer can construct.
type offsetMap struct {
	seeds      [2]maphash.Seed
	slots      []slot
	keys, room int64
}

type slot struct {
	hash [2]uint64
	end  int64 // the offset + 1; 0 in a free slot
}

// newOffsetMap returns a map of at most maxBytes, or a smaller one that holds this many records.
func newOffsetMap(maxBytes, records int64) *offsetMap {
	slots := maxBytes / SlotBytes
	if records < slots/2 {
		slots = 2*records + 1
	}
	return &offsetMap{seeds: [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()},
		slots: make([]slot, slots), room: slots * 9 / 10} // log.cleaner.io.buffer.load.factor
}

// find returns the slot that has the key, or else a free one.
func (m *offsetMap) find(key []byte) (*slot, [2]uint64) {
	hash := [2]uint64{maphash.Bytes(m.seeds[0], key), maphash.Bytes(m.seeds[1], key)}
	i, _ := bits.Mul64(hash[0], uint64(len(m.slots)))
	for m.slots[i].end != 0 && m.slots[i].hash != hash {
		if i++; i == uint64(len(m.slots)) {
			i = 0
		}
	}
	return &m.slots[i], hash
}

// put reports false if the map is full. As in Kafka, it does so even for a key that the map has.
func (m *offsetMap) put(key []byte, offset int64) bool {
	if m.keys == m.room {
		return false
	}
	s, hash := m.find(key)
	if s.end == 0 {
		m.keys++
	}
	*s = slot{hash, offset + 1}
	return true
}

// last returns the key's last offset, or -1.
func (m *offsetMap) last(key []byte) int64 {
	s, _ := m.find(key)
	return s.end - 1
}
