package segment

import (
	"errors"
	"fmt"
	"io/fs"
	"math"

	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/trace"
)

const reasonTruncation = "truncation"

var errNameChanged = errors.New("a file was removed or renamed")

// AdvanceStart raises the log start offset, at most to the log end. It removes nothing, and the
// offset is kept in memory only.
func (l *Log) AdvanceStart(offset int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.start = max(l.start, min(offset, l.end))
}

// DeleteOldest removes the oldest segment, unless it is the active one. reason goes into the trace.
//
// Durability: the removal is durable when it returns (D1).
// Errors: as Roll, but the segment may be gone for readers already; Retry then removes its files.
// Concurrency: by the writer, as Append. It waits for the reads in progress.
func (l *Log) DeleteOldest(reason string) error {
	if err := l.Retry(); err != nil || len(l.segs) == 1 {
		return err
	}
	s := l.segs[0]
	l.forgetLost(0, s.next)
	if err := l.unlist(s.base, s.next); err != nil {
		return err
	}
	l.files.Lock()
	l.mu.Lock()
	l.segs[0], l.segs = nil, l.segs[1:]
	l.mu.Unlock()
	l.files.Unlock()
	return l.complete(func() error { return l.remove(s, l.span(s).Size, reason) })
}

// TruncateTo removes the batches that end at or above offset. The log then ends after the last
// batch that is left in the segment covering offset, or at that segment's base.
//
// Durability: the whole log is durable when it returns. A crash leaves a prefix of the log (D2).
// Errors: those of Writable, and damage before the cut in its segment, with nothing changed;
// ErrWrite, after which the log takes no more.
// Concurrency: by the writer, while no sync runs. It waits for the reads in progress.
// Source: LocalLog.truncateTo and LogSegment.truncateTo, 4.1.0.
func (l *Log) TruncateTo(offset int64) error {
	if err := l.Retry(); err != nil || offset >= l.end {
		return err
	}
	l.files.Lock()
	defer l.files.Unlock()
	return l.truncate(offset)
}

// ResetTo empties the log and restarts it at offset, which must not be negative.
//
// Durability: as TruncateTo. A crash leaves a prefix of the old log, or the new one (D3).
// Errors: as TruncateTo.
// Concurrency: as TruncateTo.
// Source: LocalLog.truncateFullyAndStartAt, 4.1.0.
func (l *Log) ResetTo(offset int64) error {
	if err := l.Retry(); err != nil {
		return err
	}
	l.files.Lock()
	defer l.files.Unlock()
	first := l.segs[0]
	size := l.span(first).Size
	if err := l.truncate(first.base); err != nil || offset == first.base {
		return err
	}
	l.forgetLost(0, math.MaxInt64)
	if err := l.unlist(0, math.MaxInt64); err != nil {
		return err
	}
	if err := l.rebase(offset); err != nil {
		return l.breakBy(err)
	}
	l.cfg.emit(trace.SegmentDeleted{File: l.cfg.segmentLabel(first.base), Base: first.base,
		Size: size, Reason: reasonTruncation})
	return nil
}

func (l *Log) truncate(offset int64) error {
	s := l.segs[segmentOf(l.segs, offset)]
	from := l.span(s).Size
	idx, to, err := l.indexBelow(s, offset)
	if err == nil {
		l.forgetLost(offset, math.MaxInt64)
		err = l.unlist(s.base+1, math.MaxInt64)
	}
	if err != nil {
		return err
	}
	for err == nil && l.active() != s {
		last := l.active()
		size := l.span(last).Size
		l.mu.Lock()
		l.segs, l.end = l.segs[:len(l.segs)-1], last.base
		l.mu.Unlock()
		err = l.remove(last, size, reasonTruncation)
	}
	if err == nil {
		err = l.cutActive(idx, from, to)
	}
	if err != nil {
		return l.breakBy(err)
	}
	return nil
}

// indexBelow scans the batches of s that end below offset, and returns their indexes and their end.
func (l *Log) indexBelow(s *segment, offset int64) (*indexes, mark, error) {
	idx, to := newIndexes(s.base, l.limits().IndexIntervalBytes), mark{0, s.base}
	v, err := s.hold()
	if err != nil {
		return nil, to, err
	}
	defer v.release()
	scan := NewScanner(v.log, s.size, s.base)
	for to.end < offset && scan.Next() && scan.Header().LastOffset() < offset {
		idx.note(scan.Header(), scan.Pos())
		to = mark{scan.End(), scan.NextOffset()}
	}
	if err := scan.Err(); err != nil {
		return nil, to, s.at(err, 0)
	}
	return idx, to, nil
}

// cutActive cuts the last segment, which may have been an older one, and opens it for appending.
func (l *Log) cutActive(idx *indexes, from int64, to mark) error {
	s := l.active()
	err := s.sync(mark{from, l.end}) // if the cut's own sync fails, only the cut is in doubt (T3)
	if err == nil && s.older {
		s.log, err = l.fs.OpenAppend(s.name(LogSuffix))
	}
	if err == nil {
		err = s.closeIndexes()
	}
	if err != nil {
		return err
	}
	if l.cfg.RestartAsKafka {
		idx.bytesSinceEntry = 0
	}
	l.mu.Lock()
	s.older, s.left, s.next, s.idx, s.size = false, false, -1, idx, to.size
	s.label = l.cfg.segmentLabel(s.base)
	l.start, l.end = min(l.start, to.end), to.end
	l.mu.Unlock()
	if err := l.truncateFile(s, from, to); err != nil {
		return err
	}
	return s.mendIndexes()
}

// rebase renames the log's only segment, which is empty. One rename is atomic, so the directory is
// never without a segment, and never has two.
func (l *Log) rebase(base int64) error {
	old := l.active()
	s := &segment{fs: l.fs, dir: l.dir, base: base, label: l.cfg.segmentLabel(base), next: -1,
		idx: newIndexes(base, l.limits().IndexIntervalBytes), synced: mark{0, base}}
	err := old.close()
	if err == nil {
		err = l.removeFiles(old.name(IndexSuffix), old.name(TimeIndexSuffix))
	}
	if err == nil {
		err = l.fs.Rename(old.name(LogSuffix), s.name(LogSuffix))
	}
	if err == nil {
		err = l.syncNames()
	}
	if err == nil {
		s.log, err = l.fs.OpenAppend(s.name(LogSuffix))
	}
	if err != nil {
		return err
	}
	l.mu.Lock()
	l.segs, l.start, l.end = []*segment{s}, base, base
	l.mu.Unlock()
	return s.mendIndexes()
}

// remove is removeSegment with an event in the trace.
func (l *Log) remove(s *segment, size int64, reason string) error {
	err := l.removeSegment(s)
	if err == nil {
		l.cfg.emit(trace.SegmentDeleted{File: l.cfg.segmentLabel(s.base), Base: s.base, Size: size,
			Reason: reason})
	}
	return err
}

// removeSegment durably removes the files of a segment that is not in the list.
func (l *Log) removeSegment(s *segment) error {
	err := s.close()
	if err == nil {
		err = l.removeFiles(s.name(IndexSuffix), s.name(TimeIndexSuffix), s.name(LogSuffix))
	}
	if err == nil {
		err = l.syncNames()
	}
	return err
}

// removeFiles removes those of the files that exist.
func (l *Log) removeFiles(names ...string) error {
	for _, name := range names {
		if err := l.fs.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing %s: %w", name, err)
		}
	}
	return nil
}

// syncNames syncs the directory after a removal or a rename, which a failure cannot undo (A7).
func (l *Log) syncNames() error {
	err := l.syncDir()
	if err != nil && !oserr.Transient(err) {
		return takenBack(err, errNameChanged)
	}
	return err
}
