package segment

import "kaenlog/engine/batch"

// appendTime is the broker's clock at a segment's first and last append since the log was opened.
// Compaction passes it on to the segment's replacement.
type appendTime struct {
	firstMs, lastMs int64
	known           bool
}

func (t *appendTime) note(nowMs int64) {
	if !t.known {
		t.firstMs, t.known = nowMs, true
	}
	t.lastMs = nowMs
}

// fileTimes is a file system with modification times, such as those of vfs.FromHackpad.
type fileTimes interface {
	ModifiedMs(name string) (int64, error)
	SetModifiedMs(name string, ms int64) error
}

// LargestTimestamp returns the largest timestamp in the segment that covers offset. A segment that
// was already rolled when the log was opened is scanned once, since its .timeindex was never
// synced.
//
// For a segment without timestamps, such as one that compaction has emptied, it returns the time of
// the last append. After reopening, with Config.RestartAsKafka, that is the modification time.
//
// Errors: damage, as for Read.
// Concurrency: beside appends and reads, but not beside a removal or a swap.
// Source: LogSegment.largestTimestamp, 4.1.0.
//
// Differs from Kafka: where that time is not known, an empty segment is as old as the next one, and
// any other ages from nowMs of the first call.
func (l *Log) LargestTimestamp(offset, nowMs int64) (int64, error) {
	for {
		l.mu.RLock()
		s := l.segs[segmentOf(l.segs, offset)]
		next, empty := s.next, l.span(s).Size == 0
		l.mu.RUnlock()
		if largest, err := l.maxTimestamp(s); largest >= 0 || err != nil {
			return largest, err
		}
		if ms, ok := l.lastAppend(s); ok {
			return ms, nil
		}
		switch {
		case !empty:
			l.mu.Lock()
			s.clock.note(nowMs)
			l.mu.Unlock()
		case next >= 0:
			offset = next
		default:
			return nowMs, nil
		}
	}
}

// maxTimestamp returns the largest timestamp of the batches of s, or noTimestamp.
func (l *Log) maxTimestamp(s *segment) (int64, error) {
	l.mu.RLock()
	largest, known := s.sealed.maxTimestamp, s.sealed.scanned
	if s.next < 0 {
		largest, known = s.idx.maxTimestamp, true
	}
	l.mu.RUnlock()
	if known {
		return largest, nil
	}
	largest = noTimestamp
	_, err := s.observe(func(b batch.Batch) { largest = max(largest, b.MaxTimestamp()) })
	if err != nil {
		return 0, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	s.sealed.maxTimestamp, s.sealed.scanned = largest, true
	return largest, nil
}

// lastAppend returns when s was last appended to, if that is known.
func (l *Log) lastAppend(s *segment) (ms int64, ok bool) {
	l.mu.RLock()
	clock := s.clock
	l.mu.RUnlock()
	times, hasTimes := l.fs.(fileTimes)
	if clock.known || !hasTimes || !l.cfg.RestartAsKafka {
		return clock.lastMs, clock.known
	}
	ms, err := times.ModifiedMs(s.name(LogSuffix))
	return ms, err == nil && ms > 0 // a file system without a clock reports 1970
}

// inheritAge gives a cleaned file the modification time of the last segment that it replaces. If
// that fails the file looks younger, which only delays its deletion.
func (l *Log) inheritAge(name string, last *segment) {
	if times, ok := l.fs.(fileTimes); ok && l.cfg.RestartAsKafka {
		if ms, known := l.lastAppend(last); known {
			_ = times.SetModifiedMs(name, ms)
		}
	}
}
