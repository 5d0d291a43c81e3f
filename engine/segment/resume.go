package segment

import (
	"encoding/binary"

	"kaenlog/engine/batch"
	"kaenlog/engine/vfs"
)

// The active segment's indexes across a restart, with Config.RestartAsKafka. A stop adds a time
// entry and restarts the count towards the next offset entry, so the indexes depend on where the
// stops were, and a scan of the log cannot reproduce them.

// completeIndexes gives the active segment's time index its largest timestamp, which Kafka reads
// from the last entry. Closing the segment writes what is still buffered. l.mu is held.
//
// Source: LogSegment.close, 4.1.0.
func (l *Log) completeIndexes() error {
	if !l.ownsIndexes() {
		return nil
	}
	s := l.active()
	s.idx.noteTime()
	return s.mendIndexes()
}

func (l *Log) ownsIndexes() bool {
	return l.cfg.RestartAsKafka && !l.readOnly && l.broken == nil && l.torn == 0
}

// saveRecovered writes the indexes that Open has rebuilt. A failure does not stop the log from
// being read: the first append tries again.
func (l *Log) saveRecovered() {
	if s := l.active(); l.ownsIndexes() && s.mendIndexes() == nil {
		_ = s.closeIndexes()
	}
}

// recovered adjusts indexes that a scan has just rebuilt.
//
// Source: LogSegment.recover, 4.1.0.
func (l *Log) recovered(x *indexes) {
	if l.cfg.RestartAsKafka {
		x.noteTime()
		x.bytesSinceEntry = 0
	}
}

// resume loads the active segment after a clean stop. It takes the indexes from their files, and
// scans the log only from the last offset entry on. If the log is torn or contradicts the indexes,
// it changes nothing and returns false.
//
// Source: LogLoader.recoverLog and LogSegment.readNextOffset, 4.1.0.
func (l *Log) resume(s *segment, fileSize int64) bool {
	x := newIndexes(s.base, l.limits().IndexIntervalBytes)
	if !x.load(s, fileSize) {
		return false
	}
	first, err := view{s: s, log: s.log}.headAt(make([]byte, batch.HeaderSize), 0, fileSize)
	if err != nil {
		return false
	}
	x.any, x.firstTimestamp = true, first.MaxTimestamp()
	scan := NewScanner(s.log, fileSize, s.base)
	if n := len(x.offsets); n > 0 {
		last := x.offsets[n-1]
		scan.Resume(int64(last.pos), s.base)
		if !scan.Next() || scan.Header().LastOffset() != s.base+int64(last.rel) ||
			scan.Header().MaxTimestamp() > x.maxTimestamp {
			return false
		}
	}
	for scan.Next() {
		if scan.Header().MaxTimestamp() > x.maxTimestamp {
			return false
		}
	}
	if scan.Err() != nil || s.base+int64(x.maxTimestampRel) >= scan.NextOffset() {
		return false
	}
	s.idx, s.size, l.end = x, fileSize, scan.NextOffset()
	return true
}

// load reads the index files of s, and reports whether they hold whole entries in ascending order.
func (x *indexes) load(s *segment, logSize int64) bool {
	be := binary.BigEndian
	offsets, ok := readEntries(s.fs, s.name(IndexSuffix), indexEntrySize, logSize)
	for last := (offsetEntry{}); ok && len(offsets) > 0; offsets = offsets[indexEntrySize:] {
		e := offsetEntry{int32(be.Uint32(offsets)), int32(be.Uint32(offsets[4:]))}
		ok = e.rel > last.rel && e.pos > last.pos
		x.offsets, last = append(x.offsets, e), e
	}
	if !ok {
		return false
	}
	times, ok := readEntries(s.fs, s.name(TimeIndexSuffix), timeIndexEntrySize, logSize)
	for ; ok && len(times) > 0; times = times[timeIndexEntrySize:] {
		e := timeEntry{int64(be.Uint64(times)), int32(be.Uint32(times[8:]))}
		ok = e.timestamp > x.maxTimestamp && e.rel >= x.maxTimestampRel
		x.times, x.maxTimestamp, x.maxTimestampRel = append(x.times, e), e.timestamp, e.rel
	}
	return ok
}

// readEntries reads an index file, unless it ends inside an entry or has more entries than its log
// can have batches.
func readEntries(fsys vfs.FS, name string, entrySize, logSize int64) ([]byte, bool) {
	e, err := fsys.Stat(name)
	if err != nil || e.Size%entrySize != 0 || e.Size/entrySize > logSize/batch.HeaderSize {
		return nil, false
	}
	data, err := vfs.ReadFile(fsys, name)
	return data, err == nil && int64(len(data)) == e.Size
}
