// Package frameedit changes, inserts and removes the bytes of a frame. It corrects no length and no
// checksum.
package frameedit

import (
	"slices"
)

// Kind says what an Edit does.
type Kind int

// The kinds of edits.
const (
	Set    Kind = iota // overwrites the bytes from Pos on with Data
	Insert             // puts Data before the byte at Pos, or at the end
	Remove             // takes out the bytes from Pos to Last
)

// Edit is one change. Its positions are those of the original frame, whatever other edits do.
type Edit struct {
	Kind      Kind
	Pos, Last int64 // Last is only for Remove
	Data      []byte
}

// Fits reports whether the edit stays within a frame of this size.
func (e Edit) Fits(size int) bool {
	switch e.Kind {
	case Set:
		return e.Pos <= int64(size-len(e.Data))
	case Insert:
		return e.Pos <= int64(size)
	}
	return e.Last < int64(size)
}

// Copy is a frame with its edits.
type Copy struct {
	Bytes []byte

	origins []int32 // for each byte, and for the end
}

// Apply returns a copy of a frame with edits, all of which must fit. Where edits overlap, a later
// Set replaces an earlier one, and Remove wins over both. Inserts at one position keep their order.
func Apply(frame []byte, edits []Edit) Copy {
	frame = slices.Clone(frame)
	inserted := map[int][]byte{}
	removedUpTo := map[int]int{} // by first position; the value is behind the last
	for _, e := range edits {
		switch pos := int(e.Pos); e.Kind {
		case Set:
			copy(frame[pos:], e.Data)
		case Insert:
			inserted[pos] = append(inserted[pos], e.Data...)
		case Remove:
			removedUpTo[pos] = max(removedUpTo[pos], int(e.Last)+1)
		}
	}

	var c Copy
	keptFrom := 0
	for pos, b := range frame {
		c.add(pos, inserted[pos]...)
		keptFrom = max(keptFrom, removedUpTo[pos])
		if pos >= keptFrom {
			c.add(pos, b)
		}
	}
	c.add(len(frame), inserted[len(frame)]...)
	c.origins = append(c.origins, int32(len(frame)))
	return c
}

func (c *Copy) add(origin int, data ...byte) {
	c.Bytes = append(c.Bytes, data...)
	for range data {
		c.origins = append(c.origins, int32(origin))
	}
}

// Origin returns the position in the original frame for one in the copy. An inserted byte has the
// position of its edit, and the copy's end is the original's end.
func (c Copy) Origin(pos int) int { return int(c.origins[min(pos, len(c.Bytes))]) }
