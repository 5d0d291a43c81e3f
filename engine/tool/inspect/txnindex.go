package inspect

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// txnIndexCheck compares a segment's transaction index with its markers, reading both once. The
// right index is the first keep bytes of the file, followed by rest.
type txnIndexCheck struct {
	txns    *transactions
	log, f  *File
	file    vfs.File
	entries *kafkafmt.TxnIndex // nil if the file cannot be opened
	entry   kafkafmt.AbortedTxn
	ok      bool  // false after the last entry
	err     error // of opening or reading; fs.ErrNotExist for a missing index

	unindexed bool // the segment has no .index, so Kafka rebuilds all three
	damaged   bool // the log has damage that stays, so entries may rightly lack their markers
	lost      bool // batches were dropped since the last one that was kept
	collect   bool // fill rest

	// restore, if set, is offered each lost ABORT marker that has an entry. It reports whether it
	// has put the marker back into the log.
	restore func(marker batch.Batch) bool

	wrong     string // the first difference
	unwritten bool   // the only one: the last batch is a marker without its entry
	keep      int64
	rest      []byte
}

// openTxnIndex follows opening the log, because a running broker appends to that first.
func (t *Target) openTxnIndex(log *File, txns *transactions, collect bool) *txnIndexCheck {
	c := &txnIndexCheck{txns: txns, log: log, collect: collect, unindexed: true, err: fs.ErrNotExist}
	if c.f = log; !log.Named {
		return c
	}
	_, err := t.sibling(log, segment.IndexSuffix)
	c.unindexed = err != nil
	if c.f, c.err = t.sibling(log, txnIndexSuffix); c.err == nil && !c.f.regular {
		c.err = segment.ErrNotAFile
	}
	if c.err == nil {
		c.file, c.err = t.FS.Open(c.f.name)
	}
	if c.err == nil {
		c.entries = kafkafmt.NewTxnIndex(io.NewSectionReader(c.file, 0, c.f.Size), log.Base)
		c.advance()
	}
	return c
}

func (c *txnIndexCheck) close() {
	if c.file != nil {
		c.file.Close()
	}
}

func (c *txnIndexCheck) missing() bool { return errors.Is(c.err, fs.ErrNotExist) }

func (c *txnIndexCheck) advance() {
	c.entry, c.ok = c.entries.Next()
	c.err = c.entries.Err()
}

func (c *txnIndexCheck) reject(format string, args ...any) {
	if c.unwritten = false; c.wrong == "" {
		c.wrong = fmt.Sprintf(format, args...)
	}
}

func (c *txnIndexCheck) emit(entry kafkafmt.AbortedTxn) {
	if c.wrong == "" {
		c.keep += kafkafmt.AbortedTxnSize
	} else if c.collect {
		c.rest = entry.Append(c.rest)
	}
}

// compare settles the entries up to the reader's extent, which stays in the log.
func (c *txnIndexCheck) compare(r *reader) {
	if r.kind != goodBatch {
		c.damaged = c.damaged || r.fault != nil
		return
	}
	t, head := c.txns, r.head
	if head.BaseOffset() > t.next {
		t.gapAt = t.next
	}
	c.dropEntriesBelow(head.BaseOffset())
	t.next, t.epoch, c.unwritten = head.LastOffset()+1, head.LeaderEpoch(), false
	if !head.IsTransactional() || head.ProducerID() < 0 {
		return
	} else if !head.IsControl() {
		t.add(head)
		return
	}
	producer, marker := head.ProducerID(), head.BaseOffset()
	switch controlType(r.scan.Buffered()) {
	case kafkafmt.Commit:
		t.end(producer, fateCommitted, false)
	case kafkafmt.Abort:
		t.end(producer, fateAborted, c.compareAbort(producer, marker))
	default:
		return
	}
	t.lastMarker[producer] = marker
}

// compareAbort reports whether an ABORT marker has an entry. It needs none if no records precede
// it, as after compaction.
func (c *txnIndexCheck) compareAbort(producer, marker int64) (indexed bool) {
	t, txn := c.txns, c.txns.open[producer]
	if indexed = c.ok && c.entry.LastOffset == marker && c.entry.ProducerID == producer; indexed {
		entry := c.entry
		t.markAborted(entry)
		if c.advance(); t.agreesWith(entry) {
			c.emit(entry)
			return true
		}
		c.reject("the entry for the ABORT marker at offset %d does not match the log", marker)
	} else if txn != nil && txn.visible >= 0 {
		first := c.wrong == "" && !c.ok
		c.reject("no entry for the ABORT marker at offset %d, so Kafka shows the aborted records of "+
			"producer %d from offset %d on", marker, producer, txn.visible)
		c.unwritten = first
	}
	if txn != nil && c.wrong != "" {
		c.emit(t.entryFor(txn, marker))
	}
	return indexed
}

// restoreMarker tries to put back the marker of the current entry, and then moves to the next one.
func (c *txnIndexCheck) restoreMarker() bool {
	if c.restore == nil {
		return false
	}
	t, marker := c.txns, c.txns.markerFor(c.entry)
	if marker == nil || !c.restore(marker) {
		return false
	}
	producer, offset := marker.ProducerID(), marker.BaseOffset()
	t.lose(c.log.Label) // other batches may be lost with it
	t.next = offset + 1
	t.end(producer, fateAborted, c.compareAbort(producer, offset))
	t.lastMarker[producer] = offset
	t.restored = append(t.restored, restoredMarker{c.log.Label, producer, offset})
	return true
}

// dropEntriesBelow passes the entries whose markers should have come by now, unless it can restore
// those. A consumer that got such an entry would skip the producer's records until its next ABORT
// marker.
func (c *txnIndexCheck) dropEntriesBelow(offset int64) {
	for t := c.txns; c.ok && c.entry.LastOffset < offset; {
		if c.restoreMarker() {
			continue
		}
		c.reject("the entry for offset %d has no ABORT marker in the log, so Kafka hides later records "+
			"of producer %d", c.entry.LastOffset, c.entry.ProducerID)
		if !c.damaged && c.entry.LastOffset >= t.next && t.markAborted(c.entry) {
			t.lose(c.log.Label)
		}
		c.advance()
	}
	if c.lost && (c.unindexed || c.err != nil && !c.missing()) {
		c.txns.blindAt = c.txns.lossAt
	}
	c.lost = false
}

// drop records that the reader's extent is left out of the log. Its bytes may still show a marker.
func (c *txnIndexCheck) drop(r *reader) {
	c.lose()
	head := r.find.Peek(r.pos)
	if len(head) < batch.HeaderSize || !batch.Batch(head).IsControl() {
		return
	}
	txn := c.txns.open[batch.Batch(head).ProducerID()]
	if txn == nil || txn.endedRuns == len(txn.runs) {
		return
	}
	txn.endedRuns = len(txn.runs)
	if kafkafmt.LooksLikeAbort(head) { // in case the index lost its entry too
		txn.doubtfulRuns = len(txn.runs)
	}
}

// lose records that batches are lost after the last one that was kept.
func (c *txnIndexCheck) lose() {
	c.txns.lose(c.log.Label)
	c.lost = true
}

// finish settles the remaining entries after the last extent.
func (c *txnIndexCheck) finish() {
	c.dropEntriesBelow(math.MaxInt64)
	if c.err != nil && !c.missing() {
		c.reject("%v", c.err)
	}
}

// harmless reports whether Kafka repairs the difference by itself: it rebuilds the indexes of a
// segment that has no .index, and those of the last segment after a kill.
func (c *txnIndexCheck) harmless(closed bool) bool {
	return c.missing() && c.unindexed || c.unwritten && !closed
}

// readError returns why the file could not be read, unless it is missing, damaged or no file.
func (c *txnIndexCheck) readError() error {
	if c.err == nil || c.missing() || !c.f.regular || errors.Is(c.err, kafkafmt.ErrDamaged) {
		return nil
	}
	return doing("reading ", c.f, c.err)
}

// rewrite makes the file right, and saves the part that it replaces. The caller syncs the
// directory.
func (c *txnIndexCheck) rewrite(t *Target) error {
	if c.f.regular && c.keep < c.f.Size {
		wrongPart := cut{f: c.f, pos: c.keep, dataEnd: c.f.Size, save: true}
		if _, err := t.truncate(wrongPart, never); err != nil {
			return err
		}
	}
	file, err := t.truncateIndex(c.log, txnIndexSuffix, c.keep)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := file.Append(c.rest); err != nil {
		return err
	}
	return file.Sync()
}

// txnIndex reports on the segment's transaction index.
func (s *segmentWalk) txnIndex(c *txnIndexCheck, closed bool) {
	size, err := s.r.log.Size()
	if grew := err == nil && size > s.r.f.Size; !grew { // else the markers were not read yet
		c.finish()
		if c.f.limit = s.r.f.limit; c.f.limit == math.MaxInt64 && !s.damaged && s.single == nil {
			c.f.limit = s.sum.NextOffset
		}
	}
	s.reportTxnIndex(c, closed)
}

func (w *walker) reportTxnIndex(c *txnIndexCheck, closed bool) {
	switch {
	case !c.missing() && !w.sidecar(c.f), c.wrong == "", c.damaged:
	case !c.harmless(closed):
		reason := c.wrong + "; " + indexRepair
		if c.missing() {
			reason = "missing: " + reason
		}
		w.fault(faultOf(batch.ErrCorrupt.WithMsg(reason).In("", c.keep), c.f.Label, c.keep, 0))
	case w.single != nil:
	case c.unwritten && !c.unindexed:
		w.note(c.f.Label, "no entry yet for the last ABORT marker; Kafka adds it during recovery")
	default:
		w.note(c.f.Label, "missing, although the log has ABORT markers; "+
			"Kafka rebuilds it only if the .index is missing too, or during recovery")
	}
}
