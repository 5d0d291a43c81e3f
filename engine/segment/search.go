package segment

import (
	"encoding/binary"
	"sort"

	"kaenlog/engine/batch"
)

// SearchTime visits the batches from the log start up to limit whose max timestamp is timestampMs
// or later, in order, until visit reports that it is done. A batch is valid during the call only.
//
// Errors: those of Read, and of visit.
// Source: LogSegment.findOffsetByTimestamp, 4.1.0.
func (l *Log) SearchTime(timestampMs, limit int64,
	visit func(batch.Batch) (done bool, err error)) error {
	var buf []byte
	for from := int64(0); ; from = batch.Batch(buf).LastOffset() + 1 {
		var err error
		if buf, err = l.firstStamped(buf[:0], timestampMs, from, limit); err != nil || len(buf) == 0 {
			return err
		}
		// visit runs without the lock: it may wait for a decoder that another reader holds.
		if done, err := visit(buf); done || err != nil {
			return err
		}
	}
}

// firstStamped appends to dst the first batch between from and limit whose max timestamp is
// timestampMs or later, if there is one.
func (l *Log) firstStamped(dst []byte, timestampMs, from, limit int64) ([]byte, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, start, err := l.snapshot()
	from, done := max(from, start), false
	for i := segmentOf(segs, from); i < len(segs) && err == nil && !done; i++ {
		err = l.walkFrom(segs[i], max(from, l.skipEarlier(segs[i], timestampMs)), func(w *walk) error {
			for w.pos < w.size {
				h, err := w.look()
				if err != nil {
					return err
				}
				if done = h.LastOffset() >= limit; done {
					break
				}
				if done = h.MaxTimestamp() >= timestampMs; done {
					dst, err = w.appendBatch(dst, w.pos, h.Size())
					return err
				}
				w.step(h)
			}
			return nil
		})
	}
	return dst, err
}

// skipEarlier returns an offset of s below which all records are stamped before timestampMs. The
// time index is never synced, so an entry counts only if the batch that it names confirms it.
func (l *Log) skipEarlier(s *segment, timestampMs int64) int64 {
	entry, ok := l.timeEntryBefore(s, timestampMs)
	offset := s.base + int64(entry.rel)
	confirmed := false
	if ok {
		_ = l.walkFrom(s, offset, func(w *walk) error { // the search itself reports damage
			h, err := w.look()
			confirmed = err == nil && h.MaxTimestamp() == entry.timestamp
			return nil
		})
	}
	if !confirmed {
		return s.base
	}
	return offset
}

// timeEntryBefore returns the last entry of the time index that is earlier than timestampMs.
func (l *Log) timeEntryBefore(s *segment, timestampMs int64) (timeEntry, bool) {
	var times []timeEntry
	l.mu.RLock()
	active := s.next < 0
	if active {
		times = s.idx.times
	}
	l.mu.RUnlock()
	count, at := len(times), func(i int) timeEntry { return times[i] }
	if !active {
		e, err := l.fs.Stat(s.name(TimeIndexSuffix))
		if err != nil || !e.Regular {
			return timeEntry{}, false
		}
		f, err := l.fs.Open(s.name(TimeIndexSuffix))
		if err != nil {
			return timeEntry{}, false
		}
		defer f.Close()
		count, at = int(e.Size/timeIndexEntrySize), func(i int) timeEntry {
			var b [timeIndexEntrySize]byte
			_, _ = f.ReadAt(b[:], int64(i)*timeIndexEntrySize) // what is not read is not confirmed
			return timeEntry{int64(binary.BigEndian.Uint64(b[:])), int32(binary.BigEndian.Uint32(b[8:]))}
		}
	}
	i := sort.Search(count, func(i int) bool { return at(i).timestamp >= timestampMs })
	if i == 0 {
		return timeEntry{}, false
	}
	return at(i - 1), true
}
