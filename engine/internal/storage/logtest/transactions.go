package logtest

import "kaenlog/engine/batch"

// Transactional returns a transactional batch with one record.
func Transactional(offset, producer int64) []byte {
	b := Batch(offset, batch.NewRecord{Timestamp: Time + offset, Value: []byte("v")})
	return withProducer(b, 0x10, producer)
}

// Marker returns a producer's COMMIT or ABORT marker.
func Marker(offset, producer int64, commit bool) []byte {
	b := Batch(offset, batch.NewRecord{Timestamp: Time + offset, Key: Pack([3]byte{}, commit),
		Value: make([]byte, 6)})
	return withProducer(b, 0x30, producer)
}

func withProducer(b []byte, attributes int16, producer int64) []byte {
	const posProducerID = 43
	b = Overwrite(b, posProducerID, producer, int16(0))
	return Seal(Overwrite(b, batch.PosAttributes, attributes))
}

// Keyed returns a producer's transactional batch with one record, as a client sends it.
func Keyed(from batch.Producer, timestampMs int64, key, value []byte) []byte {
	b := must(batch.Append(nil, from,
		[]batch.NewRecord{{Timestamp: timestampMs, Key: key, Value: value}}))
	return Seal(Overwrite(b, batch.PosAttributes, int16(0x10)))
}

// Abort is an entry in the list of aborted transactions that comes with a fetch.
type Abort struct{ ProducerID, FirstOffset int64 }

// ReadCommitted returns the offsets of the records that a read_committed client takes from a
// fetch's uncompressed batches, and the offset of its next fetch, or -1 without a whole batch.
//
// Source: CompletedFetch.nextFetchedRecord, 4.1.0.
func ReadCommitted(data batch.Batch, aborted []Abort) (offsets []int64, next int64) {
	next, dropping, begun := -1, map[int64]bool{}, make([]bool, len(aborted))
	for ; len(data) >= batch.HeaderSize && int64(len(data)) >= data.Size(); data = data[data.Size():] {
		b, id := data[:data.Size()], data.ProducerID()
		for i, a := range aborted {
			if !begun[i] && a.FirstOffset <= b.LastOffset() {
				begun[i], dropping[a.ProducerID] = true, true
			}
		}
		for it := b.Records(); it.Next(); {
			if b.IsControl() && it.Record().Key[3] == 0 {
				delete(dropping, id)
			} else if !b.IsControl() && !(b.IsTransactional() && dropping[id]) {
				offsets = append(offsets, b.OffsetOf(it.Record()))
			}
		}
		next = b.LastOffset() + 1
	}
	return offsets, next
}
