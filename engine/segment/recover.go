package segment

import (
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/trace"
)

// Report is what TruncateTail found and did.
type Report struct {
	Batches    int   // the number of valid batches
	LastOffset int64 // the last offset of the last valid batch; see HasLast
	HasLast    bool  // false if there is no valid batch
	Kept       int64 // bytes
	Dropped    int64 // bytes
	Gaps       []Gap // missing offsets, which are not damage: compaction leaves them
	Reason     error // what is wrong with the first dropped bytes; nil if none were dropped
}

// Gap is a range of offsets that a segment does not have.
type Gap struct {
	Pos         int64 // of the batch after the gap
	First, Last int64 // the missing offsets
}

// TruncateTail recovers the log. It checks each batch of the last segment, cuts the file at the
// first one that is incomplete or invalid, and rebuilds the indexes. The log end offset then
// follows the last valid batch. It does not change a valid log, so a second call has no effect.
//
// If intact batches follow the damage, it cuts only with Config.CutIntactBatches: see CheckCut.
//
// Durability: the cut is durable when it returns (doc.go has the argument, in steps T1 to T3).
// Errors: ErrIntactBatches, ErrBroken, ErrClosed and ErrOldFormat leave the log unchanged. ErrWrite
// means that the cut failed. The log then refuses writes until it is opened and recovered again.
// Source: LogSegment.recover, 4.1.0.
//
// Differs from Kafka: Kafka checks every segment from its recovery point on. It notices an offset
// that is too low only if it is below the segment's base offset, or puts an index entry out of
// order. It reads valid messages of magic 0 or 1, where this returns ErrOldFormat.
func (l *Log) TruncateTail() (Report, error) {
	if err := l.Writable(); err != nil && !errors.Is(err, ErrTornTail) {
		return Report{}, err
	}
	s := l.active()
	fileSize, err := s.log.Size()
	if err != nil {
		return Report{}, fmt.Errorf("reading %s: %w", s.name(LogSuffix), err)
	}
	return l.recoverSegment(s, fileSize)
}

// recoverSegment finds the last valid batch in the last segment's file, and
// truncates the file after that batch.
func (l *Log) recoverSegment(s *segment, fileSize int64) (Report, error) {
	var r Report
	idx := newIndexes(s.base, l.limits().IndexIntervalBytes)
	scan := NewScanner(s.log, fileSize, s.base)
	for scan.Next() { // until a batch has a wrong length, CRC or offset
		idx.note(scan.Header(), scan.Pos())
		l.reportValid(&r, s, scan)
	}
	if err := l.reportDamage(&r, s, scan); err != nil {
		return r, err
	}
	kept := mark{size: scan.End(), end: scan.NextOffset()}
	r.Kept, r.Dropped = kept.size, fileSize-kept.size

	// If intact batches follow the damage, they may have been acknowledged.
	// By default, nothing is cut then.
	if err := l.checkSafeToCut(r, s, scan); err != nil {
		return r, err
	}
	l.recovered(idx)
	if r.Dropped > 0 {
		// Cut off the invalid batch and all that follows it, and sync.
		if err := l.truncateFile(s, fileSize, kept); err != nil {
			return r, l.breakBy(err)
		}
	}
	return r, l.resumeAt(kept, s, idx)
}

// reportValid adds the scanner's current batch to the report and to the trace.
func (l *Log) reportValid(r *Report, s *segment, scan *Scanner) {
	h := scan.Header()
	r.Batches++
	r.LastOffset, r.HasLast = h.LastOffset(), true
	if n := scan.Gap(); n > 0 {
		r.Gaps = append(r.Gaps, Gap{scan.Pos(), h.BaseOffset() - n, h.BaseOffset() - 1})
	}
	if l.cfg.Trace != nil {
		l.cfg.emit(trace.BatchChecked{File: s.label, Pos: scan.Pos(), OK: true})
	}
}

// reportDamage adds the batch that stopped the scan, if any, to the report and to the trace. It
// returns an error if the scan stopped because the file could not be read.
func (l *Log) reportDamage(r *Report, s *segment, scan *Scanner) error {
	err := scan.Err()
	if err == nil {
		return nil
	}
	if !isDamage(err) {
		return fmt.Errorf("reading %s: %w", s.name(LogSuffix), err)
	}
	r.Reason = s.at(err, 0)
	l.cfg.emit(trace.BatchChecked{File: s.label, Pos: scan.Pos(), Reason: err.Error()})
	return nil
}

// checkSafeToCut reads on past the damage. It returns an error if it finds valid messages of an old
// format, or intact batches while Config.CutIntactBatches is off.
func (l *Log) checkSafeToCut(r Report, s *segment, scan *Scanner) error {
	damagePos := r.damagePos(scan.Failed())
	old, _, err := scan.OldBehind()
	if err != nil {
		return fmt.Errorf("reading %s: %w", s.name(LogSuffix), err)
	}
	if old != nil {
		return s.at(old, 0)
	}
	if r.Dropped == 0 || l.cfg.CutIntactBatches {
		return nil
	}
	err = CheckCut(s.log, r.Kept+r.Dropped, damagePos)
	if errors.Is(err, ErrIntactBatches) {
		return fmt.Errorf("%w; to keep them, salvage the log with klog recover --salvage; if "+
			"the power failed while they were being written, open it with Config.CutIntactBatches",
			s.at(err, 0))
	}
	if err != nil {
		return fmt.Errorf("reading %s: %w", s.name(LogSuffix), err)
	}
	return nil
}

// resumeAt makes the log accept appends after the kept batches, and rewrites the index files.
func (l *Log) resumeAt(kept mark, s *segment, idx *indexes) error {
	s.mu.Lock() // readers hold it while they check that the segment is open
	l.mu.Lock()
	s.idx, s.size, l.torn, l.end = idx, kept.size, 0, kept.end
	l.mu.Unlock()
	s.mu.Unlock()
	if err := s.closeIndexes(); err != nil {
		return l.breakBy(err)
	}
	if err := s.mendIndexes(); err != nil {
		return l.breakBy(err)
	}
	return nil
}

// damagePos returns where the damage begins, given the header at which the scan stopped, or nil.
//
// That is usually the batch that failed. But no CRC covers a base offset. If damage has raised one,
// that batch passes, and only leaves a gap before it. The batch after it then fails, because its
// offsets now seem too low. In that case the damage is in the earlier batch.
func (r Report) damagePos(stoppedAt batch.Batch) int64 {
	if len(r.Gaps) > 0 && errors.Is(r.Reason, ErrOffsetOrder) && stoppedAt != nil {
		if gap := r.Gaps[len(r.Gaps)-1]; stoppedAt.BaseOffset() > gap.First {
			return gap.Pos
		}
	}
	return r.Kept
}

// truncateFile shortens a segment's file, which has the size from, and syncs it.
func (l *Log) truncateFile(s *segment, from int64, to mark) error {
	if err := s.log.Truncate(to.size); err != nil {
		return fmt.Errorf("truncating %s: %w", s.name(LogSuffix), err)
	}
	l.cfg.emit(trace.Truncated{File: s.label, From: from, To: to.size})
	s.cutTo(to)
	err := l.syncLog(s, to)
	if err != nil {
		// Restore the size, or the next recovery would find nothing to cut or to sync (T3 in doc.go).
		err = takenBack(err, s.log.Truncate(from))
	}
	return err
}
