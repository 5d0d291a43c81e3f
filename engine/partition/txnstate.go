package partition

import (
	"math"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/txnindex"
)

// noOffset is above every offset, so that it never wins a comparison for the lowest.
const noOffset = math.MaxInt64

// txnProducer is what a partition knows about a transactional producer, besides its window. A
// marker can raise the epoch above the window's, which then counts as empty.
//
// Source: ProducerStateEntry, 4.1.0.
type txnProducer struct {
	epoch            int16
	coordinatorEpoch int32 // of its last marker, or -1
	timestampMs      int64 // of its last batch or marker
	first            int64 // the first offset of its open transaction, or -1
	marker           int64 // the offset of its last marker, or -1 if that is below the snapshot
}

// endedTxn is a transaction's first offset, and the offset of its marker.
type endedTxn struct{ first, marker int64 }

// transactions is the part of the producer state that follows from transactional batches and
// markers. Appending and replaying both change it through observe. It belongs to p.mu.
//
// Source: ProducerStateManager, 4.1.0.
type transactions struct {
	used      bool // the log has had a transactional batch or a marker
	producers map[int64]*txnProducer
	open      []int64    // the first offsets of the open transactions, ascending
	ended     []endedTxn // since the last publishTransactions
	aborted   *txnindex.Index

	attempts map[int64]attempt // by producer
}

func (t *transactions) add(id int64) *txnProducer {
	if t.producers == nil {
		t.producers = map[int64]*txnProducer{}
	}
	s := &txnProducer{coordinatorEpoch: -1, first: -1, marker: -1}
	t.producers[id], t.used = s, true
	return s
}

// concerns reports whether observe would change anything.
func (t *transactions) concerns(b batch.Batch) bool {
	return (b.IsTransactional() || t.used && t.producers[b.ProducerID()] != nil) && b.HasProducerID()
}

func (t *transactions) isOpen(id int64) bool {
	s := t.producers[id]
	return s != nil && s.first >= 0
}

func (t *transactions) firstOpen() int64 {
	if len(t.open) == 0 {
		return noOffset
	}
	return t.open[0]
}

func (t *transactions) begin(s *txnProducer, offset int64) {
	i, _ := slices.BinarySearch(t.open, offset)
	s.first, t.open = offset, slices.Insert(t.open, i, offset)
}

// observe follows a stored batch, of which it needs only the header unless it is a marker. It
// reports whether that has added an entry to the index.
//
// Source: ProducerAppendInfo.append and ProducerStateManager.completeTxn, 4.1.0.
func (t *transactions) observe(b batch.Batch) (aborted bool) {
	id, offset := b.ProducerID(), b.BaseOffset()
	s := t.producers[id]
	if s == nil {
		s = t.add(id)
	}
	s.epoch, s.timestampMs = b.ProducerEpoch(), b.MaxTimestamp()
	delete(t.attempts, id)
	if !b.IsControl() && b.IsTransactional() && s.first < 0 {
		t.begin(s, offset)
	}
	commit, coordinatorEpoch, isMarker := kafkafmt.ParseMarker(b)
	if !isMarker {
		return false
	}
	first := s.first
	s.coordinatorEpoch, s.first, s.marker = coordinatorEpoch, -1, offset
	if first < 0 { // a repeated marker, or a partition that was added and never written
		return false
	}
	i, _ := slices.BinarySearch(t.open, first)
	t.open, t.ended = slices.Delete(t.open, i, i+1), append(t.ended, endedTxn{first, offset})
	if !commit {
		t.aborted.Add(txnindex.Entry{ProducerID: id, FirstOffset: first, LastOffset: offset,
			LastStableOffset: min(t.firstOpen(), offset+1)})
	}
	return !commit
}

// load applies an entry of a snapshot, unless its producer shows no sign of a transaction.
func (t *transactions) load(e kafkafmt.Producer) {
	if e.CoordinatorEpoch < 0 && e.TxnFirstOffset < 0 && (e.LastOffset >= 0 || e.Epoch < 0) {
		return
	}
	s := t.producers[e.ID]
	if s == nil {
		s = t.add(e.ID)
	}
	s.epoch, s.coordinatorEpoch, s.timestampMs = int16(e.Epoch), int32(e.CoordinatorEpoch), e.Timestamp
	if e.TxnFirstOffset >= 0 && s.first < 0 {
		t.begin(s, e.TxnFirstOffset)
	}
}

// isIdle reports whether a producer may expire: never while its transaction is open.
func (s *txnProducer) isIdle(cutoffMs int64) bool {
	return s.first < 0 && s.timestampMs <= cutoffMs
}
