package inspect

import (
	"math"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

const replacedBySwap = "replaced by the .swap file when the log is next opened"

// applySwap treats f as the log will once it is opened, which finishes an interrupted compaction
// by this engine.
func (f *File) applySwap(swap segment.Span) {
	switch {
	case f.Base < swap.Base || f.Base >= swap.End:
	case f.isSwapOf(segment.LogSuffix) && f.Base == swap.Base:
		f.Named, f.leftover, f.swapped = true, "", true
	case f.Named && f.format != snapshotSuffix && f.format != txnIndexSuffix:
		f.Named, f.leftover = false, replacedBySwap
	}
}

func (f *File) isSwapOf(suffix string) bool {
	return f.regular && path.Base(f.name) == segment.FileName(f.Base, suffix+swapSuffix)
}

// applyKafkaSwaps treats a directory's files as Kafka does on startup, after a crash interrupted
// its cleaner. A damaged swap is not applied while all the old segments are still there.
//
// Source: LogLoader.load, 4.1.0.
func (t *Target) applyKafkaSwaps(files []*File) error {
	var names []string
	for _, f := range files {
		names = append(names, path.Base(f.name))
	}
	has := func(f *File, suffix string) bool {
		return slices.Contains(names, segment.FileName(f.Base, suffix))
	}
	first, end := int64(math.MaxInt64), int64(0)
	swapped := map[int64]bool{}
	for _, f := range files {
		if !f.isSwapOf(segment.LogSuffix) ||
			kafkafmt.StateOfSwap(segment.FileName(f.Base, ""), names) != kafkafmt.SwapCommitted {
			continue
		}
		next, whole, err := t.scanSwap(*f)
		if err != nil {
			return err
		}
		if f.badSwap = !whole && has(f, segment.LogSuffix); !f.badSwap {
			swapped[f.Base], first, end = true, min(first, f.Base), max(end, next, f.Base+1)
		}
	}
	for _, f := range files {
		switch {
		case f.Named && f.format != snapshotSuffix && f.Base >= first && f.Base < end:
			f.Named, f.leftover = false, replacedBySwap
		case !f.isSwapOf(f.format):
		case f.format == segment.LogSuffix && swapped[f.Base]:
			f.Named, f.leftover, f.swapped, f.kafkaSwap = true, "", true, true
		case slices.Contains(indexSuffixes, f.format) && (swapped[f.Base] ||
			has(f, segment.LogSuffix) && !has(f, segment.LogSuffix+swapSuffix) && !has(f, f.format)):
			f.Named, f.leftover = true, "" // see sibling
		}
	}
	return nil
}

// scanSwap returns the offset after the last intact batch of a .log.swap file, and whether the
// file is undamaged.
func (t *Target) scanSwap(f File) (next int64, whole bool, err error) {
	silent := *t
	silent.Progress, f.Named, f.trustName = nil, true, true
	r, err := silent.openReader(&f, 1, 1)
	if err != nil {
		return 0, false, err
	}
	defer r.log.Close()
	for whole = true; r.next(); {
		whole = whole && r.intact()
	}
	return r.expected, whole, r.err
}
