package partition

// OffsetOfMaxTime returns the offset and the timestamp of the first record with the highest
// timestamp between the log start and the high watermark. Both are -1 if no record there has one.
//
// Errors: those of OffsetForTime.
// Source: UnifiedLog.fetchOffsetByTimestamp, 4.1.0.
//
// Differs from Kafka: Kafka can answer with a record that lies below the log start.
func (p *Partition) OffsetOfMaxTime() (offset, timestampMs int64, err error) {
	offset, timestampMs = -1, -1
	high, err := p.log.MaxTimestamp()
	// The first probe finds it, unless that record is deleted or not yet committed. Then bisect.
	for probe := high; timestampMs < high && err == nil; probe = high - (high-timestampMs-1)/2 {
		var at, ms int64
		if at, ms, err = p.OffsetForTime(probe); at < 0 {
			high = probe - 1
		} else {
			offset, timestampMs = at, ms
		}
	}
	if err != nil {
		return -1, -1, err
	}
	return offset, timestampMs, nil
}
