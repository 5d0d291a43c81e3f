package producer

import (
	"slices"

	"kaenlog/engine/batch"
)

// Kind says what the partition does with a batch that has a producer id.
type Kind uint8

// The verdicts. The partition writes a batch only if its verdict is Append.
const (
	// Append means that the batch is new: it has the producer's next sequence,
	// or its producer is unknown and may start anywhere.
	Append Kind = iota

	// Duplicate means that the batch is in the window, so it was written
	// before. The producer gets a normal ack, with the original offsets.
	Duplicate

	// OutOfOrder means that the batch has any other sequence. The producer
	// gets OUT_OF_ORDER_SEQUENCE_NUMBER (error 45).
	OutOfOrder

	// Fenced means that the batch has an old epoch, and Table.Fencing is on.
	// The producer gets INVALID_PRODUCER_EPOCH (error 47).
	Fenced
)

// String returns the verdict's name, as the lessons print it.
func (k Kind) String() string {
	switch k {
	case Append:
		return "APPEND"
	case Duplicate:
		return "DUPLICATE"
	case Fenced:
		return "INVALID_PRODUCER_EPOCH"
	default:
		return "OUT_OF_ORDER_SEQUENCE_NUMBER"
	}
}

// Verdict is the decision about one batch.
type Verdict struct {
	Kind          Kind
	Expected, Got int32    // the expected and the actual first sequence; for Fenced, the epochs
	Original      Appended // for Duplicate: the batch that was written before
}

// chunkSize is the number of windows that are allocated together. This saves an allocation and a
// pointer for each producer.
const chunkSize = 16

// Table holds the windows of all producers of one partition.
//
// Concurrency: it has no lock of its own. The partition's lock guards it.
type Table struct {
	// Kafka follows both of these rules. Set them before the first use.
	Fencing          bool // refuse an epoch below the producer's current one
	AnyFirstSequence bool // let an unknown producer start anywhere, since it may have expired

	index  map[int64]int32      // the slot of each producer id
	chunks []*[chunkSize]Window // the window in each slot
	ids    []int64              // the producer id in each slot
}

// NewTable returns an empty table.
func NewTable() *Table { return &Table{index: map[int64]int32{}} }

// Len returns the number of known producers.
func (t *Table) Len() int { return len(t.ids) }

// Window returns a copy of a producer's window, or false if the producer is unknown.
func (t *Table) Window(id int64) (Window, bool) {
	w := t.lookup(id)
	if w == nil {
		return Window{}, false
	}
	return *w, true
}

// IDs returns the known producer ids, in the order in which they were first seen.
func (t *Table) IDs() []int64 { return append([]int64(nil), t.ids...) }

// Judge decides what to do with a valid batch, before anything is written. It
// sees only the producer's id and epoch, and the sequences of the first and the
// last record. It never compares the records, and it changes nothing.
//
// Source: ProducerStateEntry.findDuplicateBatch, and checkProducerEpoch and
// checkSequence in ProducerAppendInfo, 4.1.0.
func (t *Table) Judge(id int64, epoch int16, first, last int32) Verdict {
	v := Verdict{Kind: Append, Got: first}
	w := t.lookup(id) // the producer's window, or nil if it is unknown
	switch {
	case w == nil && t.AnyFirstSequence:
		return v // as in Kafka, an unknown producer may start anywhere
	case w == nil || epoch > w.epoch:
		v.Expected = 0 // a new producer or a new epoch counts from 0
	case epoch < w.epoch && t.Fencing: // from an old epoch
		v.Kind, v.Expected, v.Got = Fenced, int32(w.epoch), int32(epoch)
		return v
	default:
		v.Expected = w.Expected()
		original, found := w.find(first, last)
		if found && epoch == w.epoch { // a retry of a batch in the window
			v.Kind, v.Original = Duplicate, original
			return v
		}
	}
	if first != v.Expected { // a gap, or a retry that has left the window
		v.Kind = OutOfOrder
	}
	return v
}

// Update adds a stored batch to its producer's window. A higher epoch starts a new window. If the
// window was full, Update returns the batch that it evicted.
func (t *Table) Update(id int64, epoch int16, a Appended) (out Appended, evicted bool) {
	w := t.lookup(id)
	switch {
	case w == nil:
		w = t.add(id)
		w.epoch = epoch
	case epoch > w.epoch, t.restarted(w, epoch, a):
		*w = Window{epoch: epoch}
	}
	return w.push(a)
}

// restarted reports whether a stored batch was accepted only because the broker had forgotten its
// idle producer: see ExpireIf. The log does not record that. If a rebuilt window kept the earlier
// batches, Judge would take new batches for duplicates.
func (t *Table) restarted(w *Window, epoch int16, a Appended) bool {
	return t.AnyFirstSequence && a.FirstSeq() != w.Expected() || t.Fencing && epoch < w.epoch
}

// ExpireIf forgets the producers for which idle returns true, and returns their ids. idle gets a
// producer's id and the timestamp of its newest batch.
func (t *Table) ExpireIf(idle func(id, newestMs int64) bool) (expired []int64) {
	kept := t.ids[:0]
	for _, id := range t.ids {
		w := *t.lookup(id)
		if idle(id, w.At(w.Len()-1).TimestampMs) {
			delete(t.index, id)
			expired = append(expired, id)
		} else if kept = append(kept, id); expired != nil {
			t.index[id] = int32(len(kept) - 1)
			*t.lookup(id) = w
		}
	}
	t.ids = kept
	t.chunks = slices.Delete(t.chunks, (len(kept)+chunkSize-1)/chunkSize, len(t.chunks))
	return expired
}

// Observe rebuilds a window after a restart. It is given the stored batches,
// oldest first, and adds each to its producer's window as the original write
// did. All that it needs is in the batch's header.
func (t *Table) Observe(b batch.Batch) {
	if b.IsControl() || !b.HasProducerID() || !b.HasSequence() {
		return // the batch is not from an idempotent producer
	}
	t.Update(b.ProducerID(), b.ProducerEpoch(), AppendedOf(b))
}

// AppendedOf reads the window's four numbers from the header of a stored batch.
func AppendedOf(b batch.Batch) Appended {
	return Appended{
		LastSeq:     b.LastSequence(),
		OffsetDelta: b.LastOffsetDelta(),
		LastOffset:  b.LastOffset(),
		TimestampMs: b.MaxTimestamp(),
	}
}

// lookup returns a producer's window, or nil if the producer is unknown.
func (t *Table) lookup(id int64) *Window {
	i, ok := t.index[id]
	if !ok {
		return nil
	}
	return &t.chunks[i/chunkSize][i%chunkSize]
}

// add returns an empty window for a new producer.
func (t *Table) add(id int64) *Window {
	slot := len(t.ids)
	if slot%chunkSize == 0 {
		t.chunks = append(t.chunks, new([chunkSize]Window))
	}
	t.index[id] = int32(slot)
	t.ids = append(t.ids, id)
	w := t.lookup(id)
	*w = Window{} // the slot may have been an expired producer's
	return w
}
