package partition

// OffsetOfMaxTime returns the offset and the timestamp of the first record with the highest
// timestamp between the log start and the high watermark. Both are -1 if there is none.
//
// Errors: those of OffsetForTime.
// Source: UnifiedLog.fetchOffsetByTimestamp, 4.1.0.
//
// Differs from Kafka: Kafka can answer with a record that lies below the log start.
func (p *Partition) OffsetOfMaxTime() (offset, timestampMs int64, err error) {
	offset, timestampMs = -1, -1
	high, err := p.log.MaxTimestamp()
	// The first probe finds it, unless that record is deleted or not yet committed. Then bisect.
	// found is the highest timestamp so far, and starts below the -1 that stands for none.
	for found, probe := int64(-2), high; found < high && err == nil; {
		var at, ms int64
		if at, ms, err = p.OffsetForTime(probe); at < 0 {
			high = probe - 1
		} else {
			offset, timestampMs, found = at, ms, ms
		}
		probe = high - int64(uint64(high-found-1)/2)
	}
	return offset, timestampMs, err
}
