package segment

import (
	"math"
	"path"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// adoptKafkaSwap handles a .swap file that has no marker, because Kafka's cleaner left it. It is
// deleted if a .cleaned file shows that it was not committed. Otherwise it gets a marker, so that
// recoverSwaps finishes it. A stray file is left alone: one that is not a whole, older segment, or
// that stands beside its old segment without an index of its own.
//
// Source: LogLoader.load and removeTempFilesAndCollectSwapFiles, 4.1.0.
func (l *Log) adoptKafkaSwap(entries []vfs.Entry) (changed bool, err error) {
	if _, pending := PendingSwap(entries); pending {
		return false, nil
	}
	var names []string
	for _, e := range entries {
		base, ok := ParseFileName(e.Name, swapSuffix)
		if !ok || !e.Regular {
			continue
		}
		for _, e := range entries[len(names):] {
			names = append(names, e.Name)
		}
		state := kafkafmt.StateOfSwap(FileName(base, ""), names)
		if state == kafkafmt.SwapStray {
			continue
		}
		w := &swap{l: l, base: base}
		if w.end = w.inferEnd(entries); w.end < 0 {
			continue
		}
		if state == kafkafmt.SwapCommitted {
			err = w.createMarker()
		} else if err = l.removeFiles(w.name(swapSuffix)); err == nil {
			l.cfg.emit(trace.SwapDiscarded{File: path.Join(l.cfg.Label, e.Name)})
		}
		if err == nil {
			err = l.syncNames()
		}
		if err == nil {
			err = l.removeFiles(w.name(IndexSuffix+".swap"), w.name(TimeIndexSuffix+".swap"))
		}
		return true, err
	}
	return false, nil
}

// inferEnd returns the base of the first segment after the swap's last batch, or -1.
func (w *swap) inferEnd(entries []vfs.Entry) int64 {
	last := int64(-1)
	s := &segment{fs: w.l.fs, dir: w.l.dir, base: w.base, next: math.MaxInt64, older: true,
		swapped: true}
	if s.scan(func(b batch.Batch) error { last = b.LastOffset(); return nil }) != nil || last < 0 {
		return -1
	}
	for _, e := range entries {
		if base, ok := ParseFileName(e.Name, LogSuffix); ok && base > last {
			return base
		}
	}
	return -1
}
