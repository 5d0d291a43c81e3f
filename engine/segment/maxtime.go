package segment

// MaxTimestamp returns the largest timestamp of any batch in the segments, which may lie below the
// log start. It is negative if there is none. A segment that was already rolled when the log was
// opened is scanned once.
//
// Errors: those of Read.
func (l *Log) MaxTimestamp() (int64, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, _, err := l.snapshot()
	largest := int64(noTimestamp)
	for i := 0; i < len(segs) && err == nil; i++ {
		var ms int64
		ms, err = l.maxTimestamp(segs[i])
		largest = max(largest, ms)
	}
	return largest, err
}
