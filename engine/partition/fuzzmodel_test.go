package partition_test

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// book is a partition once more, as lists that only grow: slow, and easy to believe. It leaves
// the validation of a batch to package batch, which has a fuzz target of its own.
type book struct {
	maxMessage, segmentBytes int64

	log     []entry
	end     int64
	bases   []int64 // of the segments
	size    int64   // of the last one
	first   int64   // max timestamp of the last one's first batch
	writers map[int64]*writer
}

// entry is one batch as it is stored.
type entry struct {
	batch.Batch
	segment int
}

// writer is what is known of one producer.
type writer struct {
	epoch   int16
	batches []batch.Batch
}

func (w *writer) expected() int32 {
	newest := w.batches[len(w.batches)-1]
	return int32((int64(newest.BaseSequence()) + int64(newest.LastOffsetDelta()) + 1) % (1 << 31))
}

func newBook(maxMessage, segmentBytes int64) *book {
	return &book{maxMessage: maxMessage, segmentBytes: segmentBytes,
		bases: []int64{0}, writers: map[int64]*writer{}}
}

// produce returns the code and the base offset that a batch must get.
func (l *book) produce(records []byte, acks int16) (kerr.Code, int64) {
	b, err := batch.ParseProduced(records)
	if err != nil {
		return kerr.CodeOf(err), -1
	}
	if acks < -1 || acks > 1 {
		return kerr.InvalidRequiredAcks, -1
	}
	rules := batch.Rules{MaxMessageBytes: l.maxMessage, SegmentBytes: l.segmentBytes}
	if _, _, err := rules.Validate(b); err != nil {
		return kerr.CodeOf(err), -1
	}
	base := l.end
	if b.ProducerID() < 0 {
		l.store(b)
	} else if original, ok := l.written(b); ok {
		base = original
	} else if b.BaseSequence() != l.next(b.ProducerID(), b.ProducerEpoch()) {
		return kerr.OutOfOrderSequenceNumber, -1
	} else {
		l.store(b)
	}
	return kerr.None, base
}

// written looks for the batch among the producer's last five.
func (l *book) written(b batch.Batch) (base int64, ok bool) {
	w := l.writers[b.ProducerID()]
	if w == nil || w.epoch != b.ProducerEpoch() {
		return 0, false
	}
	for _, old := range w.batches[max(0, len(w.batches)-5):] {
		if old.BaseSequence() == b.BaseSequence() && old.Count() == b.Count() {
			return old.BaseOffset(), true
		}
	}
	return 0, false
}

func (l *book) next(id int64, epoch int16) int32 {
	w := l.writers[id]
	if w == nil || epoch > w.epoch {
		return 0
	}
	return w.expected()
}

// store appends a batch, in a new segment where it must be.
func (l *book) store(sent batch.Batch) {
	b := slices.Clone(sent)
	b.Stamp(l.end, 0)
	const week = 7 * 24 * 60 * 60 * 1000
	aged := l.first >= 0 && l.first < now-week // a time below 0 is none
	if l.size > 0 && (l.size+b.Size() > l.segmentBytes || aged) {
		l.bases = append(l.bases, l.end)
		l.size = 0
	}
	if l.size == 0 {
		l.first = b.MaxTimestamp()
	}
	l.size += b.Size()
	l.end += int64(b.Count())
	l.log = append(l.log, entry{b, len(l.bases) - 1})
	l.remember(b)
}

func (l *book) remember(b batch.Batch) {
	if b.ProducerID() < 0 {
		return
	}
	w := l.writers[b.ProducerID()]
	if w == nil || b.ProducerEpoch() > w.epoch {
		w = &writer{epoch: b.ProducerEpoch()}
		l.writers[b.ProducerID()] = w
	}
	w.batches = append(w.batches, b)
}

// restart forgets the producers, apart from what the last segment with a batch tells.
func (l *book) restart() {
	l.writers = map[int64]*writer{}
	for _, e := range l.log {
		if e.segment == l.log[len(l.log)-1].segment {
			l.remember(e.Batch)
		}
	}
}
