package segment

import (
	"strconv"

	"kaenlog/engine/batch"
)

// walk goes over a segment's batches by their headers.
type walk struct {
	view
	size, end int64 // of the segment: bytes, and the offset that ends it

	pos      int64 // where the walk is
	expected int64 // lowest base offset that the batch there may have
	before   int64 // where the batch walked over last begins
	length   int64 // its size; 0 for none
	head     [batch.HeaderSize]byte
}

// follow begins the walk at a batch that an index names. The index is a hint: an entry that
// does not point to that batch is not followed, and the walk begins at the segment's start. What
// can't be told from it is a batch inside a record's value, with the very offset of the entry.
// It returns the size of the batch that it begins at, or 0 if it does not follow the entry.
func (w *walk) follow(hint offsetEntry) int64 {
	pos := int64(hint.pos)
	if pos < 0 || pos >= w.size {
		return 0
	}
	h, err := w.headAt(w.head[:], pos, w.size)
	if err != nil || h.LastOffset() != w.s.base+int64(hint.rel) {
		return 0
	}
	w.pos = pos
	return h.Size()
}

// find moves to the first batch that ends at or above offset, or to the end of
// the segment. It checks no CRC on the way, with one exception. If offset seems
// to be in a gap, the batch before the gap must be valid, or damage could make
// offsets vanish.
func (w *walk) find(offset int64) error {
	for w.pos < w.size {
		h, err := w.look()
		if err != nil {
			return err
		}
		if h.LastOffset() >= offset {
			if h.BaseOffset() > offset {
				return w.checkBefore()
			}
			return nil
		}
		w.step(h)
	}
	return w.checkBefore()
}

// look reads the header at the walk's place and checks that its offsets stand in order. A batch
// that ends where the segment's offsets end must be the last: a reader goes on behind it, and
// would never see what stands between.
func (w *walk) look() (batch.Batch, error) {
	h, err := w.header()
	if err == nil && h.LastOffset() == w.end-1 && w.pos+h.Size() < w.size {
		behind := *w
		behind.step(h)
		if err = behind.checkBefore(); err == nil { // else its length is what is wrong
			_, err = behind.header() // fails: no offset is left for it
		}
	}
	return h, err
}

func (w *walk) header() (batch.Batch, error) {
	h, err := w.headAt(w.head[:], w.pos, w.size)
	if err != nil {
		return nil, err
	}
	wrong := offsetFault(h, w.expected, w.s.base)
	if last := h.LastOffset(); wrong == nil && last >= w.end {
		wrong = ErrOffsetOrder.At(0, "lastOffset", strconv.FormatInt(last, 10),
			"below "+strconv.FormatInt(w.end, 10))
	}
	if wrong == nil {
		return h, nil
	}
	// Of two batches that contradict each other the damaged one is to be named.
	if err := w.checkBefore(); err != nil {
		return nil, err
	}
	if _, err := w.appendBatch(nil, w.pos, h.Size()); err != nil {
		return nil, err
	}
	return nil, w.s.at(wrong, w.pos)
}

func (w *walk) step(h batch.Batch) {
	w.before, w.length = w.pos, h.Size()
	w.expected = h.LastOffset() + 1
	w.pos += h.Size()
}

func (w *walk) checkBefore() error {
	if w.length == 0 {
		return nil
	}
	_, err := w.appendBatch(nil, w.before, w.length)
	return err
}
