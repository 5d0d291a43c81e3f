package segment

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/vfs"
)

// Slice is a range of one segment's bytes that starts with a batch, and may end inside one. It
// holds no file and no lock, so it can be read as slowly as a client receives it. A copy reads the
// same bytes again. The zero value is empty.
//
// Source: FileRecords.slice, 4.1.0.
type Slice struct {
	log   *Log
	walk  walk  // at the next batch, without its files
	end   int64 // position
	limit int64 // offset
}

// Slice returns up to maxBytes of one segment, from the first batch that ends at or above offset.
// All of it lies below the offset limit. If that first batch exceeds maxBytes, the slice is that
// batch with minOne, and empty without. Only headers are read.
//
// Errors: as Read.
// Source: LocalLog.read and LogSegment.read, 4.1.0.
func (l *Log) Slice(offset, limit int64, maxBytes int, minOne bool) (Slice, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, err := l.segmentsFrom(offset, limit)
	s, found := Slice{log: l, limit: limit}, false
	start := func(w *walk) error {
		if w.pos == w.size {
			return nil
		}
		h, err := w.look()
		if found = err == nil; found && h.LastOffset() < limit &&
			(minOne || h.Size() <= int64(maxBytes)) {
			s.walk, s.end = *w, w.pos+min(max(int64(maxBytes), h.Size()), w.size-w.pos)
			s.walk.view = view{s: w.s}
		}
		return err
	}
	for i := 0; i < len(segs) && err == nil && !found; i++ {
		err = l.walkFrom(segs[i], offset, start)
	}
	if s.Len() > 0 && limit < s.walk.end {
		// If damage hides the position of the limit, Append stops at one or the other.
		_ = l.walkFrom(s.walk.s, limit, func(w *walk) error { s.end = min(s.end, w.pos); return nil })
	}
	return s, err
}

// Len returns the number of bytes that have not been read.
func (s *Slice) Len() int { return int(max(s.end-s.walk.pos, 0)) }

// OffsetBound returns an offset above all of the slice's, without reading it: that of the first
// index entry at or after its end, or else the end of its segment. The slice must not be empty.
//
// Source: LogSegment.fetchUpperBoundOffset, 4.1.0.
func (s *Slice) OffsetBound() int64 {
	w := s.walk
	if s.end >= w.size {
		return w.end
	}
	s.log.files.RLock()
	defer s.log.files.RUnlock()
	v, err := s.hold()
	if err != nil {
		return w.end
	}
	defer v.release()
	s.log.mu.RLock()
	var inMemory []offsetEntry
	if w.s.idx != nil {
		inMemory = w.s.idx.offsets
	}
	s.log.mu.RUnlock()
	w.view, w.pos = v, -1
	e, ok := v.entryFrom(inMemory, s.end)
	if ok {
		w.follow(e) // an entry is only a hint
	}
	if w.pos < s.end {
		return w.end
	}
	return w.s.base + int64(e.rel)
}

// entryFrom returns the first index entry at or after a position: of those in memory if there are
// any, or else of the file.
func (v view) entryFrom(inMemory []offsetEntry, pos int64) (offsetEntry, bool) {
	count, at := len(inMemory), func(i int) offsetEntry { return inMemory[i] }
	if count == 0 && v.hints != nil {
		var b [indexEntrySize]byte
		count, at = int(v.hintCount), func(i int) offsetEntry {
			_, _ = v.hints.ReadAt(b[:], int64(i)*indexEntrySize) // a wrong entry is not followed
			be := binary.BigEndian
			return offsetEntry{int32(be.Uint32(b[:])), int32(be.Uint32(b[4:]))}
		}
	}
	if i := sort.Search(count, func(i int) bool { return int64(at(i).pos) >= pos }); i < count {
		return at(i), true
	}
	return offsetEntry{}, false
}

// Append reads the next size bytes, and on to the end of a batch or of the slice, and appends them
// to dst. Every batch is checked in full, also one of which the slice has only the beginning.
//
// Errors: damage, as in Read; ErrClosed if the log was closed or the segment removed. The result
// has the batches before the error, and Len the bytes from there on.
// Concurrency: beside appends, cleaning and other reads.
func (s *Slice) Append(dst []byte, size int) ([]byte, error) {
	if s.Len() == 0 {
		return dst, nil
	}
	s.log.files.RLock()
	defer s.log.files.RUnlock()
	v, err := s.hold()
	if err != nil {
		return dst, err
	}
	defer v.release()
	w, stop := s.walk, s.walk.pos+int64(min(max(size, 1), s.Len()))
	in := &window{File: v.log, origin: w.pos - int64(len(dst)), from: w.pos, buf: dst}
	w.view = v
	w.log = in
	_ = in.extend(stop) // an error is left to the batch that needs those bytes
	for err == nil && w.pos < stop {
		err = s.check(&w, in)
	}
	w.view = s.walk.view
	s.walk = w
	return in.buf[:min(w.pos, s.end)-in.origin], err
}

// hold opens the slice's segment, if that is still a part of the log.
func (s *Slice) hold() (view, error) {
	segs, _, err := s.log.snapshot()
	if err != nil || segs[segmentOf(segs, s.walk.s.base)] != s.walk.s {
		return view{}, ErrClosed
	}
	return s.walk.s.hold()
}

// check reads the rest of the batch at the walk's position, and steps over it if it is intact.
func (s *Slice) check(w *walk, in *window) error {
	h, err := w.look()
	if err != nil {
		return err
	}
	if h.LastOffset() >= s.limit {
		return w.s.at(ErrOffsetOrder, w.pos)
	}
	if err := in.extend(w.pos + h.Size()); err != nil {
		return fmt.Errorf("reading %s: %w", w.s.name(LogSuffix), err)
	}
	if err := batch.CheckStored(in.buf[w.pos-in.origin:][:h.Size()]); err != nil {
		return w.s.at(err, w.pos)
	}
	w.step(h)
	return nil
}

// window is a log file of which one part is in a buffer, so that a walk over that part makes no
// further system calls.
type window struct {
	vfs.File
	buf    []byte
	origin int64 // the position that buf[0] stands for
	from   int64 // what buf has before this position is not from the file
}

// extend reads on until the buffer reaches the position end.
func (w *window) extend(end int64) error {
	have, want := len(w.buf), int(end-w.origin)
	if want <= have {
		return nil
	}
	w.buf = slices.Grow(w.buf, want-have)
	n, err := w.File.ReadAt(w.buf[have:want], w.origin+int64(have))
	w.buf = w.buf[:have+n]
	return err
}

// ReadAt implements vfs.File.
func (w *window) ReadAt(p []byte, pos int64) (int, error) {
	if pos < w.from || pos+int64(len(p)) > w.origin+int64(len(w.buf)) {
		return w.File.ReadAt(p, pos)
	}
	return copy(p, w.buf[pos-w.origin:]), nil
}
