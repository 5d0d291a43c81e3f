package segment

// Span describes a segment: it covers the offsets from Base up to End, in Size bytes.
type Span struct{ Base, End, Size int64 }

// sealed is what is known about an older segment without opening it.
type sealed struct {
	size         int64
	maxTimestamp int64
	scanned      bool // maxTimestamp is known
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

// IndexSizes returns the sizes of the two index files of the rolled segment with this base offset.
// A file that is missing counts as empty.
func (l *Log) IndexSizes(base int64) (index, timeIndex int64) {
	offsets, _ := l.fs.Stat(l.nameAt(base, IndexSuffix))
	times, _ := l.fs.Stat(l.nameAt(base, TimeIndexSuffix))
	return offsets.Size, times.Size
}
