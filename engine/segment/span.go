package segment

import "kaenlog/engine/batch"

// Span describes a segment: it covers the offsets from Base up to End, in Size bytes.
type Span struct{ Base, End, Size int64 }

// sealed is what is known about an older segment without opening it.
type sealed struct {
	size         int64
	maxTimestamp int64
	scanned      bool // maxTimestamp is known
}

// appendTime is the broker's clock at the first and the last append of a batch without a
// timestamp. It stands in for the file times that Kafka uses, which vfs does not have.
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

// Spans describes the segments, oldest first. The last is the active one.
func (l *Log) Spans() []Span {
	l.mu.RLock()
	defer l.mu.RUnlock()
	spans := make([]Span, len(l.segs))
	for i, s := range l.segs {
		spans[i] = l.span(s)
	}
	return spans
}

// span needs l.mu, or the writer's role.
func (l *Log) span(s *segment) Span {
	if s.next < 0 {
		return Span{s.base, l.end, s.size}
	}
	return Span{s.base, s.next, s.sealed.size}
}

// LargestTimestamp returns the largest timestamp in the segment that covers offset. A segment that
// was already rolled when the log was opened is scanned once, since its .timeindex was never
// synced.
//
// Errors: damage, as for Read.
// Concurrency: beside appends and reads, but not beside a removal or a swap.
// Source: LogSegment.largestTimestamp, 4.1.0.
//
// Differs from Kafka: without timestamps it uses the file's modification time. Here it is the time
// of the last append or, after reopening, nowMs of the first call.
func (l *Log) LargestTimestamp(offset, nowMs int64) (int64, error) {
	l.mu.RLock()
	s := l.segs[segmentOf(l.segs, offset)]
	largest, known := s.sealed.maxTimestamp, s.sealed.scanned
	if s.next < 0 {
		largest, known = s.idx.maxTimestamp, true
	}
	l.mu.RUnlock()
	if !known {
		largest = noTimestamp
		_, err := s.observe(func(b batch.Batch) { largest = max(largest, b.MaxTimestamp()) })
		if err != nil {
			return 0, err
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !known {
		s.sealed.maxTimestamp, s.sealed.scanned = largest, true
	}
	if largest >= 0 {
		return largest, nil
	}
	if !s.clock.known {
		s.clock.note(nowMs)
	}
	return s.clock.lastMs, nil
}
