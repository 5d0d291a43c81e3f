package segment

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/vfs"
)

// rewriteBuffer is how many bytes a rewrite collects for one write.
const rewriteBuffer = 64 << 10

// older returns the segments with a base from base up to end, without the active one.
func (l *Log) older(base, end int64) []*segment {
	l.mu.RLock()
	defer l.mu.RUnlock()
	from, to := segmentOf(l.segs, base), min(segmentOf(l.segs, end-1)+1, len(l.segs)-1)
	return l.segs[from:max(from, to)]
}

// Scan checks and visits every batch of the segments that overlap the offsets from base up to end,
// except the active segment. A batch is valid during the call only.
//
// Errors: damage, and those of visit, with file and position.
// Concurrency: as LargestTimestamp.
func (l *Log) Scan(base, end int64, visit func(batch.Batch) error) error {
	for _, s := range l.older(base, end) {
		if err := s.scan(visit); err != nil {
			return err
		}
	}
	return nil
}

func (s *segment) scan(visit func(batch.Batch) error) error {
	v, err := s.hold()
	if err != nil {
		return err
	}
	defer v.release()
	var large []byte
	scan := NewScanner(v.log, s.size, s.base)
	for scan.Next() {
		if last := scan.Header().LastOffset(); last >= s.next {
			return s.at(ErrOffsetOrder.At(0, "lastOffset", strconv.FormatInt(last, 10),
				"below "+strconv.FormatInt(s.next, 10)), scan.Pos())
		}
		b := scan.Buffered()
		if b == nil {
			if large, err = v.appendBatch(large[:0], scan.Pos(), scan.Header().Size()); err != nil {
				return err
			}
			b = large
		}
		if err := visit(b); err != nil {
			return s.at(err, scan.Pos())
		}
	}
	if err := scan.Err(); err != nil {
		return s.at(err, 0)
	}
	return nil
}

// Rewrite replaces the segments that Scan visits with one, under the first one's base. filter
// returns what to store for a batch, with the same offsets, or nil. Only the final swap needs the
// writer's role: Rewrite passes it to asWriter, which runs it.
//
// Durability: a crash leaves all of the old segments or the new one (C1 to C4).
// Errors: those of Scan, of filter and of writing the new file, with nothing changed; those of
// Writable; ErrWrite, after which the log takes no more, and Open finishes or discards the swap.
// After ErrDiskFull or a lack of file descriptors, Retry must succeed before the next Scan.
// Concurrency: as LargestTimestamp. The swap waits for the reads in progress, and blocks new ones.
// Source: Cleaner.cleanSegments, 4.1.0.
func (l *Log) Rewrite(base, end int64, filter func(batch.Batch) (batch.Batch, error),
	asWriter func(func() error) error) error {
	old := l.older(base, end)
	if err := l.Writable(); err != nil || len(old) == 0 {
		return err
	}
	w := &swap{l: l, base: old[0].base, end: old[len(old)-1].next}
	for _, s := range old {
		w.old = append(w.old, s.base)
	}
	if _, err := l.fs.Stat(w.name(swapSuffix)); err == nil {
		return fmt.Errorf("%s is in the way of compaction: %w", w.name(swapSuffix), vfs.ErrExist)
	}
	err := w.write(filter, old[len(old)-1])
	if err == nil {
		err = asWriter(func() error {
			if err := l.Retry(); err != nil {
				return err
			}
			if len(old) > 1 { // the first one keeps its name
				if err := l.unlist(old[1].base, w.end); err != nil {
					return err
				}
			}
			err := l.complete(w.run)
			if l.unfinished != nil && !w.committed { // the copy may be what fills the disk
				return cmp.Or(l.complete(w.abandon), err)
			}
			return err
		})
	}
	if err != nil {
		_ = l.fs.Remove(w.name(cleanedSuffix)) // or else Open does
	}
	return err
}

// write writes and syncs the .cleaned file, and builds its indexes in memory. last is the newest
// of the segments that it replaces.
func (w *swap) write(filter func(batch.Batch) (batch.Batch, error), last *segment) error {
	name := w.name(cleanedSuffix)
	if err := w.l.removeFiles(name); err != nil {
		return err
	}
	f, err := w.l.fs.CreateLike(name, w.name(LogSuffix))
	if err != nil {
		return err
	}
	w.idx = newIndexes(w.base, w.l.limits().IndexIntervalBytes)
	var buf []byte
	flush := func() error {
		_, err := f.Append(buf)
		if buf = buf[:0]; err != nil {
			return fmt.Errorf("writing %s: %w", name, err)
		}
		return nil
	}
	err = w.l.Scan(w.base, w.end, func(b batch.Batch) error {
		b, err := filter(b)
		if err != nil || b == nil {
			return err
		}
		if err := w.add(b); err != nil {
			return err
		}
		if len(buf) > 0 && len(buf)+len(b) > rewriteBuffer {
			err = flush()
		}
		buf = append(buf, b...)
		return err
	})
	if err == nil && len(buf) > 0 {
		err = flush()
	}
	w.l.inheritAge(name, last)
	if err == nil && w.l.fs.Durable() {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// add counts a batch of the new segment.
func (w *swap) add(b batch.Batch) error {
	if w.size > math.MaxInt32 {
		return ErrTooLarge.WithMsg("the compacted segment is too large for its index")
	}
	w.idx.note(b, w.size)
	w.size += b.Size()
	return nil
}

// install puts the new segment into the list, in place of the old ones. Nobody is reading.
func (w *swap) install() {
	if w.installed != nil {
		w.installed.swapped = !w.renamed
		return
	}
	s := &segment{fs: w.l.fs, dir: w.l.dir, base: w.base, next: w.end, older: true, left: true,
		sealed: sealed{w.size, w.idx.maxTimestamp, true}, swapped: !w.renamed}
	w.installed = s
	w.l.mu.Lock()
	defer w.l.mu.Unlock()
	from := segmentOf(w.l.segs, w.base)
	to := from + len(w.old)
	s.clock = w.l.segs[to-1].clock
	w.l.segs = slices.Replace(w.l.segs, from, to, s)
}
