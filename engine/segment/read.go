package segment

import (
	"errors"
	"fmt"
	"sort"
	"strconv"

	"kaenlog/engine/kerr"
)

// Read gives whole batches from the one that holds offset on, or the next one where offset
// is in a hole: as many as fit into maxBytes, the first in any case, all of them ending
// below limit. It gives none when offset is limit, or nothing stands between them.
//
// The CRC of every batch is checked. Bytes belong to the caller.
//
// Errors: ErrOffsetOutOfRange below the log's start or above limit; ErrClosed, whatever the
// offset; the kinds of package batch and ErrOffsetOrder for damage, with file, position and
// reason.
// Concurrency: beside appends and other reads.
// Source: LogSegment.read, 4.1.0.
func (l *Log) Read(offset, limit int64, maxBytes int) ([]byte, error) {
	return l.read(&reading{limit: limit, room: int64(maxBytes), minOne: true}, offset, false)
}

// Fetch is Read for a broker. It appends to dst and continues across segments, and its first batch
// may exceed maxBytes only with minOne. After an error it returns dst unchanged.
func (l *Log) Fetch(dst []byte, offset, limit int64, maxBytes int, minOne bool) ([]byte, error) {
	r := &reading{out: dst, limit: limit, room: int64(maxBytes), minOne: minOne}
	return l.read(r, offset, true)
}

// reading is a read in progress.
type reading struct {
	out    []byte
	limit  int64
	room   int64 // bytes that may still be added
	minOne bool  // the next batch is added even without room
	done   bool  // a batch was left out
}

func (l *Log) read(r *reading, offset int64, acrossSegments bool) ([]byte, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, err := l.segmentsFrom(offset, r.limit)
	before := len(r.out)
	for i := 0; i < len(segs) && err == nil && !r.done; i++ {
		err = l.walkFrom(segs[i], offset, r.take)
		r.done = r.done || !acrossSegments && len(r.out) > before
	}
	if len(r.out) > before { // damage is reported to the read that begins at it
		err = nil
	}
	return r.out, err
}

// take adds the batches from the walk's position on. It fails only if the first is damaged.
func (r *reading) take(w *walk) error {
	for first := true; w.pos < w.size; first = false {
		h, err := w.look()
		if err == nil && (h.LastOffset() >= r.limit || h.Size() > r.room && !r.minOne) {
			r.done = true
			break
		}
		if err == nil {
			r.out, err = w.appendBatch(r.out, w.pos, h.Size())
		}
		if err != nil && first {
			return err
		}
		if r.done = err != nil; r.done {
			break
		}
		r.room, r.minOne = r.room-h.Size(), false
		w.step(h)
		if first && h.Size() <= smallBatch && w.pos < w.size {
			ahead := newReadAhead(w.log, w.pos+min(w.size-w.pos, r.room))
			defer ahead.release()
			w.log = ahead
		}
	}
	return nil
}

// Available returns the size of the batches from offset up to limit, or maxBytes if that is less.
// It reads only a few headers.
//
// Errors: as Read.
// Source: DelayedFetch.tryComplete, 4.1.0.
func (l *Log) Available(offset, limit, maxBytes int64) (int64, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, err := l.segmentsFrom(offset, limit)
	var size int64
	for i := 0; i < len(segs) && err == nil && size < maxBytes && segs[i].base < limit; i++ {
		err = errors.Join(
			l.walkFrom(segs[i], limit, func(w *walk) error { size += w.pos; return nil }),
			l.walkFrom(segs[i], offset, func(w *walk) error { size -= w.pos; return nil }))
	}
	return min(size, maxBytes), err
}

// segmentsFrom returns the segments that a read from offset up to limit may need.
func (l *Log) segmentsFrom(offset, limit int64) ([]*segment, error) {
	segs, start, err := l.snapshot()
	switch {
	case err != nil:
		return nil, err
	case offset < start || offset > limit:
		return nil, ErrOffsetOutOfRange.At(kerr.NoPos, "offset", strconv.FormatInt(offset, 10),
			fmt.Sprintf("%d to %d", start, limit))
	case offset == limit: // a reader that waits at the end
		return nil, nil
	}
	return segs[segmentOf(segs, offset):], nil
}

// segmentOf returns the index of the last segment that starts at or below offset, or else 0.
func segmentOf(segs []*segment, offset int64) int {
	return max(sort.Search(len(segs), func(i int) bool { return segs[i].base > offset })-1, 0)
}

func (l *Log) snapshot() (segs []*segment, start int64, err error) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if errors.Is(l.broken, ErrClosed) {
		err = ErrClosed
	}
	return l.segs[:len(l.segs):len(l.segs)], max(l.start, l.segs[0].base), err
}

// walkFrom calls use with a walk at the first batch of s that ends at or above offset, or at the
// end of s. If that fails after a jump through the index, it tries once more without the index.
func (l *Log) walkFrom(s *segment, offset int64, use func(*walk) error) error {
	v, err := s.hold()
	if err != nil {
		return err
	}
	defer v.release()
	var hint offsetEntry
	hinted := false
	l.mu.RLock()
	w := walk{view: v, size: s.size, end: s.next, expected: s.base}
	if w.end < 0 {
		w.end = l.end
	}
	if s.idx != nil {
		hint, hinted = s.idx.floor(offset)
	}
	l.mu.RUnlock()
	if !hinted && v.hints != nil {
		hint, hinted = searchIndex(v.hints, v.hintCount, s.base, offset)
	}
	var firstSize int64 // 0 if unknown
	if hinted {
		firstSize = w.follow(hint)
	}
	if firstSize <= smallBatch && !s.isProbe {
		ahead := newReadAhead(w.log, min(w.size, w.pos+usualWalk))
		defer ahead.release()
		w.log = ahead
	}
	for {
		from := w.pos
		if err = w.find(offset); err == nil {
			err = use(&w)
		}
		if err == nil || from == 0 {
			return err
		}
		w.pos, w.expected, w.length = 0, s.base, 0 // perhaps no batch begins where the index says
	}
}
