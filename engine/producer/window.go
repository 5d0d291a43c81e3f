// Package producer remembers the latest batches of each idempotent producer, and decides for every
// new batch whether it is written.
//
// It does no I/O. Package partition calls it while holding the partition's lock, and passes it the
// headers of the stored batches when a log is opened. Each producer id has a window of its last
// five batches. Sequences count one producer's records in one partition. They run from 0 to
// 2147483647, and then start again at 0.
package producer

import (
	"strconv"

	"kaenlog/engine/batch"
)

// WindowSize is the number of batches, not records, that are remembered for each producer.
//
// Source: ProducerStateEntry.NUM_BATCHES_TO_RETAIN, 4.1.0. An idempotent client has at most this
// many requests in flight (max.in.flight.requests.per.connection).
const WindowSize = 5

// Appended is what the window remembers about one batch: four numbers, and none
// of its records. Subtracting OffsetDelta from the last sequence and the last
// offset gives the first sequence and the first offset.
type Appended struct {
	LastSeq     int32 // the sequence of the last record
	OffsetDelta int32 // the last offset minus the first
	LastOffset  int64 // the offset of the last record
	TimestampMs int64 // the latest timestamp of any record
}

// FirstSeq returns the sequence of the batch's first record.
func (a Appended) FirstSeq() int32 { return batch.DecrementSequence(a.LastSeq, a.OffsetDelta) }

// FirstOffset returns the offset of the batch's first record.
func (a Appended) FirstOffset() int64 { return a.LastOffset - int64(a.OffsetDelta) }

// Range returns the batch's sequences as "first..last".
func (a Appended) Range() string { return Range(a.FirstSeq(), a.LastSeq) }

// Range formats two sequences as "first..last".
func Range(first, last int32) string {
	return strconv.Itoa(int(first)) + ".." + strconv.Itoa(int(last))
}

// Window holds the last five batches of one producer in one partition. It has
// a fixed size and no pointers. The zero Window is empty.
type Window struct {
	batches [WindowSize]Appended // a ring buffer
	start   uint8                // the index of the oldest batch
	n       uint8                // the number of batches, at most WindowSize
	epoch   int16                // the producer's epoch
}

// Len returns the number of batches in the window, from 0 to WindowSize.
func (w *Window) Len() int { return int(w.n) }

// Epoch returns the producer epoch that the window belongs to.
func (w *Window) Epoch() int16 { return w.epoch }

// At returns batch i, where 0 is the oldest. i must be less than Len.
func (w *Window) At(i int) Appended {
	if i < 0 || i >= int(w.n) {
		panic("producer: window index out of range")
	}
	return w.batches[(int(w.start)+i)%WindowSize]
}

// Expected returns the sequence that follows the newest batch, or 0 if the window is empty.
func (w *Window) Expected() int32 {
	if w.n == 0 {
		return 0
	}
	return batch.IncrementSequence(w.At(int(w.n)-1).LastSeq, 1)
}

// Ranges returns each batch's sequences as text, oldest first: "0..1", "2..3".
func (w *Window) Ranges() []string {
	rs := make([]string, 0, WindowSize)
	for i := 0; i < w.Len(); i++ {
		rs = append(rs, w.At(i).Range())
	}
	return rs
}

// push adds a batch to the window, which is a ring buffer of WindowSize (five)
// batches. If the window is full, push evicts the oldest batch and returns it.
// The broker no longer recognises a retry of that batch.
func (w *Window) push(a Appended) (out Appended, evicted bool) {
	if w.n == WindowSize {
		out, evicted = w.batches[w.start], true
		w.start = (w.start + 1) % WindowSize
		w.n--
	}
	w.batches[(int(w.start)+int(w.n))%WindowSize] = a
	w.n++
	return out, evicted
}

// find returns the batch that has exactly this first and last sequence. A batch
// that only overlaps one in the window is not found, and neither is a merged or
// a split batch.
func (w *Window) find(first, last int32) (Appended, bool) {
	for i := 0; i < w.Len(); i++ {
		if a := w.At(i); a.FirstSeq() == first && a.LastSeq == last {
			return a, true
		}
	}
	return Appended{}, false
}
