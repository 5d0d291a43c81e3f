package kafka

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// producerBatch is a Sender's batch, from its first record until its callbacks.
type producerBatch struct {
	queue     *batchQueue
	createdMs int64
	records   []batch.NewRecord
	recordIDs []int
	faults    []*sim.Faults // of the sends that have records in it
	size      int64         // in bytes, when it is encoded
	memory    int64         // its share of buffer.memory, which is also its largest size
	isFull    bool          // it takes no more records

	sealed       sim.Outgoing   // the encoded batch; zero until it is first sent
	number       batch.Producer // its producer id, epoch and first sequence
	isRenumbered bool           // its number has changed since it was last sent

	failedAttempts int64
	splits         int64   // see Sender.split
	leaderEpoch    int32   // at the last attempt
	invalidRecords []int32 // according to the last response: see sim.Batch
	retryAtMs      int64
	isDone         bool // its callbacks have run
}

// Sizes in an encoded record.
const (
	attributesSize    = 1
	emptyHeadersSize  = 1
	maxRecordOverhead = 21 // the most that its length, attributes, timestamp and offset can take
)

// sizeWithLength returns the size of some bytes together with the varint that counts them.
func sizeWithLength(size int) int { return batch.VarintSize(int32(size)) + size }

// payloadSize returns the encoded size of a record's key, value and headers.
func payloadSize(r batch.NewRecord) int {
	return sizeWithLength(len(r.Key)) + sizeWithLength(len(r.Value)) + emptyHeadersSize
}

// worstCaseSize returns what Java reserves for a batch with only this record.
func worstCaseSize(r batch.NewRecord) int64 {
	return int64(batch.HeaderSize + maxRecordOverhead + payloadSize(r))
}

// sizeWith returns the size that the batch would have with one more record.
func (b *producerBatch) sizeWith(r batch.NewRecord) int64 {
	size := int64(batch.HeaderSize)
	var timestampDelta int64
	if len(b.records) > 0 {
		size = b.size
		timestampDelta = r.Timestamp - b.records[0].Timestamp
	}
	offsetDelta := int32(len(b.records))
	deltasSize := batch.VarlongSize(timestampDelta) + batch.VarintSize(offsetDelta)
	recordSize := sizeWithLength(attributesSize + deltasSize + payloadSize(r))
	return size + int64(recordSize)
}

// add appends a record, and returns by how many bytes the batch has grown.
func (b *producerBatch) add(r *pendingRecord) int64 {
	oldSize := b.size
	b.size = b.sizeWith(r.NewRecord)
	b.isFull = b.size >= b.memory
	b.records = append(b.records, r.NewRecord)
	b.recordIDs = append(b.recordIDs, r.id)
	if r.faults != nil {
		b.faults = append(b.faults, r.faults)
	}
	return b.size - oldSize
}

// moveFaults moves the faults of the batch's sends to a request, so that each acts only once.
func (b *producerBatch) moveFaults(into *sim.Faults) {
	for _, f := range b.faults {
		into.DropRequest = into.DropRequest || f.DropRequest
		into.DropAck = into.DropAck || f.DropAck
		if into.CrashAfter == event.NoStage {
			into.CrashAfter = f.CrashAfter
			into.Keep = f.Keep
		}
		*f = sim.Faults{} // other batches of the same send share this value
	}
	b.faults = nil
}

func (b *producerBatch) isSealed() bool { return b.sealed.ID != 0 }

// nextSequence returns the sequence that follows the batch's last.
func (b *producerBatch) nextSequence() int32 {
	return batch.IncrementSequence(b.number.BaseSequence, int32(len(b.recordIDs)))
}

// batchQueue holds one partition's batches while they wait to be sent.
type batchQueue struct {
	partition *meta.Partition
	retries   []*producerBatch // these go first
	unsent    []*producerBatch
	inFlight  int // the number of batches that are in requests
	sequenceState
}

// first returns the next batch to send, or nil.
func (q *batchQueue) first() *producerBatch {
	switch {
	case len(q.retries) > 0:
		return q.retries[0]
	case len(q.unsent) > 0:
		return q.unsent[0]
	}
	return nil
}

// openBatch returns the batch that still takes records, or nil.
func (q *batchQueue) openBatch() *producerBatch {
	if len(q.unsent) == 0 {
		return nil
	}
	last := q.unsent[len(q.unsent)-1]
	if last.isFull {
		return nil
	}
	return last
}

// remove takes a batch out of the queue, if it is there.
func (q *batchQueue) remove(b *producerBatch) {
	if b.isSealed() {
		q.retries = removeBatch(q.retries, b)
	} else {
		q.unsent = removeBatch(q.unsent, b)
	}
}

// requeue puts a batch back behind those with lower sequences. Without idempotence that is the
// front, so batches that fail together are retried in reverse order.
func (q *batchQueue) requeue(b *producerBatch) {
	i := 0
	for i < len(q.retries) && q.retries[i].number.BaseSequence < b.number.BaseSequence {
		i++
	}
	q.retries = slices.Insert(q.retries, i, b)
}

// removeBatch removes a batch from a list, if it is there. Unlike slices.Delete, it takes constant
// time for the first batch, which is the usual one.
func removeBatch(list []*producerBatch, b *producerBatch) []*producerBatch {
	i := slices.Index(list, b)
	if i < 0 {
		return list
	}
	copy(list[1:], list[:i])
	return list[1:]
}
