package segment

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// The names of a swap. The first three are Kafka's. The marker is an empty file, BASE.until-END,
// whose name says which segments the swap replaces.
//
// Differs from Kafka: it takes the end from the swap's last batch, so after a crash it keeps the
// old segments behind that batch. It also syncs the directory only once, at the end.
const (
	cleanedSuffix = LogSuffix + ".cleaned"
	swapSuffix    = LogSuffix + ".swap"
	deletedSuffix = LogSuffix + ".deleted"
	markerInfix   = ".until-"
)

// swap replaces the segments from base up to end with one.
//
// Source: LocalLog.replaceSegments and LogLoader.load, 4.1.0.
type swap struct {
	l         *Log
	base, end int64
	size      int64    // of the new segment
	old       []int64  // the bases of the segments that it replaces
	idx       *indexes // of the new segment

	// How far it has come, since run is repeated after a transient error.
	committed, renamed bool
	installed          *segment
}

func (w *swap) name(suffix string) string { return w.l.nameAt(w.base, suffix) }

func (l *Log) nameAt(base int64, suffix string) string {
	return path.Join(l.dir, FileName(base, suffix))
}

func (w *swap) marker() string { return w.name(markerInfix + strconv.FormatInt(w.end, 10)) }

// run swaps in the .cleaned file. Each step is durable before the next
// begins.
func (w *swap) run() error {
	if err := w.step("cleaned", w.createMarker); err != nil {
		return err
	}
	// From here on, a restart finishes the swap.
	if err := w.step("swap", w.commit); err != nil {
		return err
	}
	// Rename the old segments to .deleted, and the copy to .log.
	if err := w.switchReaders(); err != nil {
		return err
	}
	return w.step("done", w.removeOld)
}

func (w *swap) step(name string, change func() error) error {
	err := change()
	if err == nil {
		err = w.l.syncNames()
	}
	if err == nil {
		w.l.cfg.emit(trace.SwapStep{File: w.l.cfg.segmentLabel(w.base), Step: name})
	}
	return err
}

func (w *swap) createMarker() error {
	if w.committed {
		return nil
	}
	f, err := w.l.fs.Create(w.marker())
	if err != nil {
		return err
	}
	return f.Close()
}

func (w *swap) commit() (err error) {
	if !w.committed {
		err = w.l.fs.Rename(w.name(cleanedSuffix), w.name(swapSuffix))
		w.committed = err == nil
	}
	return err
}

// abandon durably removes the marker of a swap that was not committed. It would give a later swap
// the wrong end.
func (w *swap) abandon() error {
	if err := w.l.removeFiles(w.marker()); err != nil {
		return err
	}
	return w.l.syncNames()
}

// switchReaders replaces the old segments while nobody reads.
func (w *swap) switchReaders() error {
	w.l.files.Lock()
	defer w.l.files.Unlock()
	err := w.step("deleted", w.retireOld)
	if err == nil {
		err = w.rename()
	}
	w.install() // also after an error, since the old files may be gone
	return err
}

// retireOld renames the old logs to .deleted, and removes their indexes.
func (w *swap) retireOld() error {
	if w.renamed { // the new segment has the name of the first old one
		return nil
	}
	for _, base := range w.old {
		err := w.l.fs.Rename(w.l.nameAt(base, LogSuffix), w.l.nameAt(base, deletedSuffix))
		if err == nil || errors.Is(err, fs.ErrNotExist) { // renamed before a crash
			err = w.l.removeFiles(w.l.nameAt(base, IndexSuffix), w.l.nameAt(base, TimeIndexSuffix))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// rename gives the new segment its indexes and its final name.
func (w *swap) rename() error {
	s := &segment{fs: w.l.fs, dir: w.l.dir, base: w.base, idx: w.idx}
	w.idx.noteTime()
	err := s.mendIndexes()
	if err == nil {
		err = s.closeIndexes()
	}
	if err == nil && !w.renamed {
		err = w.l.fs.Rename(w.name(swapSuffix), w.name(LogSuffix))
		w.renamed = err == nil
	}
	if err == nil {
		err = w.l.syncNames()
	}
	if err == nil {
		w.l.cfg.emit(trace.SegmentSwapped{File: w.l.cfg.segmentLabel(w.base), Base: w.base})
	}
	return err
}

// removeOld removes the .deleted files and then the marker, by which Open would find them.
func (w *swap) removeOld() error {
	for _, base := range w.old {
		if err := w.l.removeFiles(w.l.nameAt(base, deletedSuffix)); err != nil {
			return err
		}
	}
	if err := w.l.syncNames(); err != nil {
		return err
	}
	return w.l.removeFiles(w.marker())
}

// parseMarker returns the offsets that a swap's marker names.
func parseMarker(e vfs.Entry) (Span, bool) {
	digits := e.Name[:min(len(e.Name), baseDigits)]
	rest, isMarker := strings.CutPrefix(e.Name[len(digits):], markerInfix)
	if !isMarker || !e.Regular {
		return Span{}, false
	}
	base, ok := ParseFileName(digits, "")
	end, err := strconv.ParseInt(rest, 10, 64)
	ok = ok && err == nil && end > base && rest == strconv.FormatInt(end, 10)
	return Span{Base: base, End: end}, ok
}

// PendingSwap looks in a directory listing for a compaction that a crash interrupted and that Open
// would finish. If there is one, the file BASE.log.swap stands for all segments in its span.
func PendingSwap(entries []vfs.Entry) (Span, bool) {
	for _, e := range entries {
		if span, ok := parseMarker(e); ok {
			name := FileName(span.Base, swapSuffix)
			i := slices.IndexFunc(entries, func(e vfs.Entry) bool { return e.Name == name })
			if i >= 0 && entries[i].Regular {
				span.Size = entries[i].Size
				return span, true
			}
		}
	}
	return Span{}, false
}

// recoverSwaps finishes or discards what a compaction left, and reports whether there was any.
func (l *Log) recoverSwaps(entries []vfs.Entry) (found bool, err error) {
	pending, _ := PendingSwap(entries)
	for _, e := range entries {
		if span, ok := parseMarker(e); ok {
			found = true
			w := &swap{l: l, base: span.Base, end: span.End}
			err = w.recover(entries, span.Base == pending.Base && span.End == pending.End)
		} else if _, ok := ParseFileName(e.Name, cleanedSuffix); ok && e.Regular {
			if err = l.removeFiles(path.Join(l.dir, e.Name)); err == nil {
				l.cfg.emit(trace.SwapDiscarded{File: path.Join(l.cfg.Label, e.Name)})
			}
		}
		if err != nil {
			return found, fmt.Errorf("recovering from an interrupted compaction: %w", err)
		}
	}
	return found, nil
}

func (w *swap) recover(entries []vfs.Entry, committed bool) error {
	followed := false
	for _, e := range entries {
		name, retired := strings.CutSuffix(e.Name, ".deleted")
		if base, ok := ParseFileName(name, LogSuffix); ok && base >= w.end {
			followed = followed || !retired
		} else if ok && base >= w.base {
			w.old = append(w.old, base)
		}
	}
	// A dead process may have left its last step in the page cache only.
	err := w.l.syncDir()
	if err == nil && committed {
		if !followed {
			return fmt.Errorf("%s would replace the active segment", w.name(swapSuffix))
		}
		if err = w.check(); err == nil {
			err = w.retireOld()
		}
		if err == nil {
			err = w.l.syncNames()
		}
		if err == nil {
			err = w.rename()
		}
	}
	if err != nil {
		return err
	}
	return w.removeOld()
}

// check scans the .swap file before the old segments are given up for it, and builds its indexes.
func (w *swap) check() error {
	s := &segment{fs: w.l.fs, dir: w.l.dir, base: w.base, next: w.end, older: true, swapped: true}
	w.idx = newIndexes(w.base, w.l.limits().IndexIntervalBytes)
	return s.scan(w.add)
}
