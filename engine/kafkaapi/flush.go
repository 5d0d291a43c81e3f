package kafkaapi

// FlushDue syncs the partitions whose flush.ms has passed. Call it again after waitMs, or when
// sooner receives. While no record waits for a timed sync, waitMs is math.MaxInt64. Without these
// calls, flush.ms is not honoured; a broker that syncs each batch does not need them.
//
// A failed sync stops its partition, and is reported through Config.Warn.
//
// Concurrency: one call at a time, beside Handle, Clean and Close.
func (b *Broker) FlushDue() (waitMs int64, sooner <-chan struct{}) {
	defer b.poll()
	return b.core.FlushDue(func(name string, err error) { b.report(name, err) })
}
