package files

import (
	"errors"
	"maps"

	"kaenlog/scripts/check/referee/realkafka"
)

// kafkaLog is the subject that runs in Kafka's classes.
type kafkaLog struct {
	driver  *realkafka.LogDriver
	dir     *directory
	options realkafka.LogOptions
	log     *realkafka.Log
	cached  *realkafka.LogState // saves round trips, which take most of the suite's time
}

func newKafkaLog(driver *realkafka.LogDriver, dir *directory, s settings) *kafkaLog {
	topic := maps.Clone(s)
	topic["internal.segment.bytes"] = s["segment.bytes"] // which may be below 1 MiB
	for _, name := range []string{"segment.bytes", expirationMs, mapBytes, restartAsKafka} {
		delete(topic, name)
	}
	return &kafkaLog{driver: driver, dir: dir, options: realkafka.LogOptions{Settings: topic,
		ProducerIDExpirationMs: int32(s.int(expirationMs)), MapBytes: int32(s.int(mapBytes))}}
}

func refusalCode(err error) int16 {
	if refusal, ok := errors.AsType[*realkafka.Refusal](err); ok {
		return refusal.Code
	}
	check(err)
	return 0
}

func (k *kafkaLog) state() *realkafka.LogState {
	if k.cached == nil {
		k.cached = new(must(k.log.State()))
	}
	return k.cached
}

// changed returns the log for a call that may change its state.
func (k *kafkaLog) changed() *realkafka.Log {
	k.cached = nil
	return k.log
}

func (k *kafkaLog) open(clean bool) {
	k.options.Clean, k.options.LogStart, k.cached = clean, k.dir.logStart, nil
	k.log = must(k.driver.Open(k.dir.path, k.options))
}

func (k *kafkaLog) stop(clean bool) {
	state := k.state() // as if the checkpoint was written just now
	if k.options.RecoveryPoint = state.RecoveryPoint; clean {
		k.options.RecoveryPoint = state.LogEnd
		check(k.log.Close())
	} else {
		check(k.log.Kill())
	}
}

func (k *kafkaLog) setTime(ms int64) {
	if k.options.NowMs = ms; k.log != nil {
		check(k.log.SetTime(ms))
	}
}

func (k *kafkaLog) append(batch []byte) string {
	return kafkaResult(k.changed().Append(batch, 0))
}

func (k *kafkaLog) appendTransactional(batch []byte, version int) string {
	return kafkaResult(k.changed().AppendTransactional(batch, version))
}

func (k *kafkaLog) appendMarker(m realkafka.Marker) string {
	return kafkaResult(k.changed().AppendMarker(m))
}

func kafkaResult(a realkafka.Appended, err error) string {
	return describeAppend(a.BaseOffset, a.LastOffset, a.Duplicate, refusalCode(err))
}

func (k *kafkaLog) setHighWatermark(offset int64) { check(k.changed().SetHighWatermark(offset)) }
func (k *kafkaLog) truncate(offset int64)         { check(k.changed().TruncateTo(offset)) }
func (k *kafkaLog) deleteRecords(offset int64)    { check(k.changed().DeleteRecords(offset)) }
func (k *kafkaLog) lastStable() int64             { return k.state().LastStable }
func (k *kafkaLog) roll()                         { check(k.changed().Roll()) }
func (k *kafkaLog) retain()                       { must(k.changed().Retain()) }
func (k *kafkaLog) compact(force bool) bool       { return must(k.changed().Compact(force)).Ran }
func (k *kafkaLog) expire()                       { check(k.changed().ExpireProducers()) }

func (k *kafkaLog) read(offset int64) ([]byte, int16) {
	data, err := k.log.Read(offset, 1, false)
	return data, refusalCode(err)
}

func (k *kafkaLog) readCommitted(offset int64, maxBytes int) (realkafka.Fetched, int16) {
	f, err := k.log.ReadCommitted(offset, int32(maxBytes))
	return f, refusalCode(err)
}

// search hides an offset at or above the high watermark, as Kafka's Partition does.
func (k *kafkaLog) search(ms int64) (offset, foundMs int64) {
	offset, foundMs, err := k.log.OffsetForTime(ms)
	if check(err); offset >= k.state().HighWatermark {
		return -1, -1
	}
	return offset, foundMs
}

func (k *kafkaLog) offsets() (start, highWatermark, end int64) {
	s := k.state()
	return s.LogStart, s.HighWatermark, s.LogEnd
}

func (k *kafkaLog) producers() (all []producerEntry) {
	for _, p := range k.state().Producers {
		e := producerEntry{p.ID, p.Epoch, -1, -1, p.LastTimestamp, p.CoordinatorEpoch,
			p.TransactionStart}
		if n := len(p.Batches); n > 0 {
			e.lastSequence, e.lastOffset = p.Batches[n-1].LastSequence, p.Batches[n-1].LastOffset
		}
		all = append(all, e)
	}
	return all
}
