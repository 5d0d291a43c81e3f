package inspect

import (
	"fmt"
	"math"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

// Walk checks a file, or every file of a partition directory, and writes and locks nothing. It
// always decodes the records, and reports them if records is set. A segment's indexes are
// reported before its End, and the directory's other files before the last End.
//
// Errors: ErrNoSegment, ErrNotAFile, the file system's. Damage is reported to v and is no error.
func Walk(t *Target, records bool, v Visitor) error {
	l, err := t.list()
	if err != nil {
		return err
	}
	w := &walker{t: t, v: v, records: records, listing: l, logEnd: math.MaxInt64,
		txns: t.newTransactions(l.dir)}
	if l.single == nil && !t.Quiet && t.isBeingDeleted() {
		w.note(t.Label, deletionNote)
		if !t.Entries { // a dump still lists what is left
			return nil
		}
	}
	if l.single != nil && !l.single.holdsBatches() {
		return w.singleFile(l.single)
	}
	files := w.batchFiles()
	if len(files) == 0 {
		w.otherFiles()
		if !l.hasSegments() {
			return t.errNoSegment()
		}
	}
	for i, f := range files {
		sum, err := w.segment(f, i+1, len(files))
		if err != nil {
			return err
		}
		if i == len(files)-1 && !v.Stop() {
			w.otherFiles()
		}
		if v.End(sum); v.Stop() {
			break
		}
		if f.limit < math.MaxInt64 && sum.NextOffset < f.limit && sum.Faults == 0 && sum.Old == 0 {
			v.Gap(f.beside(segment.FileName(f.limit, f.format)).Label, 0, sum.NextOffset, f.limit-1)
		}
	}
	return nil
}

type walker struct {
	listing
	t       *Target
	v       Visitor
	records bool
	txns    *transactions
	sum     *Sum  // of the current segment, if any
	logEnd  int64 // math.MaxInt64 until the last segment was read
}

// batchFiles returns the KRaft snapshots and the selected segments.
func (w *walker) batchFiles() (files []*File) {
	for _, f := range w.others {
		if f.isSegment() {
			w.fault(faultOf(segment.ErrNotAFile, f.Label, 0, 0))
		} else if f.regular && f.format == kraftSuffix && f.leftover == "" {
			files = append(files, f)
		}
	}
	skipped := 0
	for _, f := range w.segments {
		if w.single == nil && w.t.SkipSegment != nil && w.t.SkipSegment(f.Base, f.limit-1) {
			skipped++
		} else {
			files = append(files, f)
		}
	}
	if skipped > 0 {
		w.note(w.t.Label, "segments outside the offset range, not checked: %d", skipped)
	}
	return files
}

// otherFiles checks or mentions whatever was not read together with a segment.
func (w *walker) otherFiles() {
	w.checkTopicID()
	for _, f := range w.others {
		isIndex := slices.Contains(indexSuffixes, f.format)
		switch {
		case f.badSwap:
			w.fault(faultOf(kafkafmt.ErrDamaged.WithMsg("damaged, and Kafka would replace the old "+
				"segments with it; use klog recover --salvage to keep them"), f.Label, 0, 0))
		case f.leftover != "":
			w.note(f.Label, "leftover file, not checked: %s", f.leftover)
		case f.isSegment(), f.regular && f.format == kraftSuffix, w.indexesASegment(f):
		case isIndex && f.Base >= w.logEnd:
			w.note(f.Label, "orphaned index, not checked: the log may have lost its last segment")
		case isIndex:
			w.note(f.Label, "orphaned index, not checked: it has no segment")
		case f.holdsBatches() && !w.hasSegments(): // some other directory: do not list it all
		case f.holdsBatches():
			w.note(f.Label, "unknown file, not checked")
		default:
			w.sidecar(f)
		}
	}
}

// singleFile checks a file without batches that was named directly, an index against its log.
func (w *walker) singleFile(f *File) error {
	log, _ := w.t.sibling(f, segment.LogSuffix)
	switch {
	case f.Named && log.regular && slices.Contains(indexSuffixes, f.format):
		return w.singleIndex(f, log)
	case f.format == segment.IndexSuffix || f.format == segment.TimeIndexSuffix:
		index := w.t.openIndex(f)
		defer index.close()
		index.noLog = true
		w.note(f.Label, "orphaned index: there is no segment to compare it with")
		index.finish()
		w.reportIndex(index)
	default:
		w.sidecar(f)
	}
	return nil
}

func (w *walker) singleIndex(f, log *File) error {
	c, err := w.t.checkIndexes(log, w.txns, 1, 1)
	if err != nil {
		return err
	}
	defer c.close()
	if f.format == txnIndexSuffix {
		w.reportTxnIndex(c.txnIndex, c.closed)
	}
	for _, index := range c.indexes {
		if index.f.format == f.format {
			w.reportIndex(index)
		}
	}
	return nil
}

func (w *walker) fault(f *Fault) {
	if w.sum != nil {
		w.sum.Faults++
		w.sum.UnreadableBytes += f.Size
	}
	w.v.Fault(f)
}

func (w *walker) note(file, format string, args ...any) {
	w.v.Note(file, fmt.Sprintf(format, args...))
}

// routine is note for a file in a normal state.
func (w *walker) routine(file, format string, args ...any) {
	if !w.t.Quiet {
		w.note(file, format, args...)
	}
}

func (w *walker) detail(kind, file string, fields ...Field) {
	if v, ok := w.v.(DetailVisitor); ok {
		v.Detail(kind, file, fields...)
	}
}
