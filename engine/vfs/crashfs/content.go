package crashfs

import (
	"runtime"
	"slices"
	"sort"
	"unique"
)

// content is a file's bytes, as the writes that they came from. Neither an extent nor its bytes
// ever change, so the page cache, the disk and the results of crashes share one copy.
type content struct {
	extents []extent // ascending, without overlap; what they leave out reads as zeros
	size    int64
}

type extent struct {
	pos      int64
	data     string
	interned unique.Handle[string] // keeps a large write available to equal ones
}

// internBytes is the size from which equal writes share their bytes, on any FS. That keeps the
// replicas of a large log from each taking its memory again.
const internBytes = 2 << 10

func newExtent(pos int64, p []byte) extent {
	if len(p) < internBytes || runtime.GOARCH == "wasm" { // it would add 29 kB to the download
		return extent{pos: pos, data: string(p)}
	}
	h := unique.Make(string(p))
	return extent{pos, h.Value(), h}
}

func (e extent) end() int64 { return e.pos + int64(len(e.data)) }

// part returns the bytes of e between two indexes.
func (e extent) part(from, to int) extent {
	return extent{e.pos + int64(from), e.data[from:to], e.interned}
}

// share returns a copy that can be changed independently.
func (c content) share() content { return content{slices.Clip(c.extents), c.size} }

// from returns the extents that end after pos.
func (c content) from(pos int64) []extent {
	i := sort.Search(len(c.extents), func(i int) bool { return c.extents[i].end() > pos })
	return c.extents[i:]
}

// readAt fills p from pos on, and returns how many bytes the file had there.
func (c content) readAt(p []byte, pos int64) int {
	if pos >= c.size {
		return 0
	}
	p = p[:min(int64(len(p)), c.size-pos)]
	n := 0
	for _, e := range c.from(pos) {
		if e.pos >= pos+int64(len(p)) {
			break
		}
		at := int(max(e.pos-pos, 0))
		clear(p[n:at])
		n = at + copy(p[at:], e.data[max(pos-e.pos, 0):])
	}
	clear(p[n:])
	return len(p)
}

// resize cuts the file, or adds zeros.
func (c *content) resize(size int64) {
	if size < c.size {
		cut := c.from(size)
		c.extents = slices.Clip(c.extents[:len(c.extents)-len(cut)])
		if len(cut) > 0 && cut[0].pos < size {
			c.extents = append(c.extents, cut[0].part(0, int(size-cut[0].pos)))
		}
	}
	c.size = size
}

// write puts e in place of the bytes that it covers.
func (c *content) write(e extent) {
	if e.pos >= c.size {
		c.extents, c.size = append(c.extents, e), e.end()
		return
	}
	rest, size := c.from(e.end()), max(c.size, e.end())
	c.resize(e.pos)
	c.extents, c.size = append(c.extents, e), size
	for _, r := range rest {
		c.extents = append(c.extents, r.part(int(max(e.end()-r.pos, 0)), len(r.data)))
	}
}
