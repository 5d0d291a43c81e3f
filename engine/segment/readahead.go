package segment

import (
	"sync"

	"kaenlog/engine/vfs"
)

// smallBatch is the size up to which the calls to read a batch cost more than its bytes.
const smallBatch = 2 << 10

// usualWalk covers the small batches between two index entries, at the default interval.
const usualWalk = 4<<10 + smallBatch

// readAhead is a log file that serves consecutive small reads from one large read.
type readAhead struct {
	vfs.File
	end      int64 // it reads ahead no further than this
	from, to int64 // the part of the file that buf holds
	buf      [32 << 10]byte
}

var readAheads = sync.Pool{New: func() any { return new(readAhead) }}

func newReadAhead(f vfs.File, end int64) *readAhead {
	r := readAheads.Get().(*readAhead)
	r.File, r.end, r.from, r.to = f, end, 0, 0
	return r
}

func (r *readAhead) release() {
	r.File = nil
	readAheads.Put(r)
}

// ReadAt implements vfs.File. An error further ahead is left to the read that gets there.
func (r *readAhead) ReadAt(p []byte, pos int64) (int, error) {
	end := pos + int64(len(p))
	if end > r.to && end <= r.end && len(p) <= smallBatch {
		n, _ := r.File.ReadAt(r.buf[:min(r.end-pos, int64(len(r.buf)))], pos)
		r.from, r.to = pos, pos+int64(n)
	}
	if pos < r.from || end > r.to {
		return r.File.ReadAt(p, pos)
	}
	return copy(p, r.buf[pos-r.from:]), nil
}
