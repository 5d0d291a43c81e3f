package segment

import (
	"errors"
	"io"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/vfs"
)

// WriteIndexes scans an undamaged segment and appends its index entries, at Kafka's default
// interval, to two empty files. It uses constant memory and syncs nothing.
//
// Errors: the Scanner's, except ErrOldFormat; the files'.
// Source: LogSegment.recover, 4.1.0.
func WriteIndexes(index, timeIndex vfs.File, log io.ReaderAt, size, base int64) error {
	const flushEntries = 4096
	x := newIndexes(base, DefaultIndexIntervalBytes)
	timesWritten := 0
	flush := func() error {
		if _, err := index.Append(x.appendOffsets(nil, 0)); err != nil {
			return err
		}
		_, err := timeIndex.Append(x.appendTimes(nil, timesWritten))
		timesWritten = min(len(x.times), 1) // noteTime compares with the last entry
		x.offsets, x.times = x.offsets[:0], x.times[len(x.times)-timesWritten:]
		return err
	}
	for scan := NewScanner(log, size, base); scan.End() < size; {
		if scan.Next() {
			x.note(scan.Header(), scan.Pos())
		} else if old := scan.Failed(); old != nil && errors.Is(scan.Err(), ErrOldFormat) {
			last, timestamp := kafkafmt.Span(old)
			x.add(last, timestamp, scan.Pos(), old.Size())
			scan.Resume(scan.Pos()+old.Size(), scan.NextOffset())
		} else {
			return scan.Err()
		}
		if len(x.offsets) == flushEntries {
			if err := flush(); err != nil {
				return err
			}
		}
	}
	x.noteTime() // Kafka reads a segment's largest timestamp from the last entry
	return flush()
}
