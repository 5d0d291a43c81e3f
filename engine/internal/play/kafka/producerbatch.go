package kafka

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// producerBatch is a batch from its first record until its callbacks.
type producerBatch struct {
	queue     *batchQueue
	createdMs int64
	records   []batch.NewRecord
	ids       []int
	faults    []*sim.Faults // of the sends that have records in it
	size      int64         // when encoded
	memory    int64         // its share of buffer.memory, which is also its largest size
	full      bool          // it takes no more records

	sealed     sim.Outgoing // zero until it is first sent
	number     batch.Producer
	renumbered bool // since it was last sent

	attempts    int64 // that have failed
	splits      int
	leaderEpoch int32 // at the last attempt
	retryAtMs   int64
	done        bool
}

// maxRecordOverhead is the most that a record's length, attributes, timestamp and offset can take.
const maxRecordOverhead = 21

// payloadSize returns the encoded size of a record's key, its value and its empty list of headers.
func payloadSize(r batch.NewRecord) int {
	return batch.VarintSize(int32(len(r.Key))) + len(r.Key) +
		batch.VarintSize(int32(len(r.Value))) + len(r.Value) + 1
}

// worstCaseSize returns what Java reserves for a batch with only this record.
func worstCaseSize(r batch.NewRecord) int64 {
	return int64(batch.HeaderSize + maxRecordOverhead + payloadSize(r))
}

// sizeWith returns the batch's size after one more record.
func (b *producerBatch) sizeWith(r batch.NewRecord) int64 {
	size, delta := int64(batch.HeaderSize), int64(0)
	if len(b.records) > 0 {
		size, delta = b.size, r.Timestamp-b.records[0].Timestamp
	}
	body := 1 + batch.VarlongSize(delta) + batch.VarintSize(int32(len(b.records))) + payloadSize(r)
	return size + int64(batch.VarintSize(int32(body))+body)
}

// add appends a record, and returns by how much the batch has grown.
func (b *producerBatch) add(r *sentRecord) int64 {
	before := b.size
	b.size = b.sizeWith(r.NewRecord)
	b.full = b.size >= b.memory
	b.records, b.ids = append(b.records, r.NewRecord), append(b.ids, r.id)
	if r.faults != nil {
		b.faults = append(b.faults, r.faults)
	}
	return b.size - before
}

// takeFaults moves the faults of the batch's sends to a request, so that each acts only once.
func (b *producerBatch) takeFaults(into *sim.Faults) {
	for _, f := range b.faults {
		into.DropRequest, into.DropAck = into.DropRequest || f.DropRequest, into.DropAck || f.DropAck
		if into.CrashAfter == event.NoStage {
			into.CrashAfter, into.Keep = f.CrashAfter, f.Keep
		}
		*f = sim.Faults{}
	}
	b.faults = nil
}

func (b *producerBatch) isSealed() bool { return b.sealed.ID != 0 }

// nextSequence returns the sequence that follows the batch's last.
func (b *producerBatch) nextSequence() int32 {
	return batch.IncrementSequence(b.number.BaseSequence, int32(len(b.ids)))
}

// batchQueue is one partition's batches.
type batchQueue struct {
	partition      *meta.Partition
	retries, fresh []*producerBatch // they wait in this order; the fresh were never sent
	inFlight       int
	sequenceState
}

// first returns the next batch to send, or nil.
func (q *batchQueue) first() *producerBatch {
	switch {
	case len(q.retries) > 0:
		return q.retries[0]
	case len(q.fresh) > 0:
		return q.fresh[0]
	}
	return nil
}

// open returns the batch that still takes records, or nil.
func (q *batchQueue) open() *producerBatch {
	if n := len(q.fresh); n > 0 && !q.fresh[n-1].full {
		return q.fresh[n-1]
	}
	return nil
}

// remove takes a batch out, if it waits.
func (q *batchQueue) remove(b *producerBatch) {
	if b.isSealed() {
		q.retries = removeBatch(q.retries, b)
	} else {
		q.fresh = removeBatch(q.fresh, b)
	}
}

// requeue puts a batch back behind those with lower sequences. Without idempotence that is the
// front, so batches that fail together are retried in reverse.
func (q *batchQueue) requeue(b *producerBatch) {
	i := 0
	for i < len(q.retries) && q.retries[i].number.BaseSequence < b.number.BaseSequence {
		i++
	}
	q.retries = slices.Insert(q.retries, i, b)
}

// removeBatch takes constant time for the first of a list, which is the usual one.
func removeBatch(list []*producerBatch, b *producerBatch) []*producerBatch {
	i := slices.Index(list, b)
	if i < 0 {
		return list
	}
	copy(list[1:], list[:i])
	return list[1:]
}
