package cleaner

import (
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
)

// Transactions is what a pass knows about the transactions below its end, all of which have ended.
//
// A transaction goes in three passes at the least. One removes its last batch. The next finds the
// marker alone, gives it a delete horizon and drops its index entry. One after the horizon removes
// the marker. So a consumer that has read a part of the transaction has time to read its end.
//
// Source: CleanedTransactionMetadata, 4.1.0.
type Transactions struct {
	// LastEpochs has the epoch of each active producer that has only markers in that epoch.
	LastEpochs map[int64]int16

	// Indexed has the offsets of the ABORT markers that Filter has met, and that still need their
	// index entries.
	Indexed []int64

	aborted    map[int64][]kafkafmt.AbortedTxn // by producer, in order
	hasBatches map[int64]bool                  // since the producer's last marker
}

// NewTransactions takes the aborted transactions, in the order of their markers.
func NewTransactions(aborted []kafkafmt.AbortedTxn) *Transactions {
	t := &Transactions{LastEpochs: map[int64]int16{}, hasBatches: map[int64]bool{},
		aborted: map[int64][]kafkafmt.AbortedTxn{}}
	for _, txn := range aborted {
		t.aborted[txn.ProducerID] = append(t.aborted[txn.ProducerID], txn)
	}
	return t
}

// isAborted reports whether a batch belongs to an aborted transaction. t may be nil.
func (t *Transactions) isAborted(b batch.Batch) bool {
	if t == nil || !b.IsTransactional() {
		return false
	}
	txns := t.aborted[b.ProducerID()]
	i := sort.Search(len(txns), func(i int) bool { return txns[i].LastOffset >= b.BaseOffset() })
	return i < len(txns) && txns[i].FirstOffset <= b.LastOffset()
}

// filterMarker is Filter for a control batch.
func (p *Pass) filterMarker(b batch.Batch) (batch.Batch, error) {
	t, id := p.Transactions, b.ProducerID()
	commit, _, isMarker := kafkafmt.ParseMarker(b)
	switch {
	case t == nil || !isMarker && b.Count() > 0:
		return b, nil
	case isMarker && t.hasBatches[id]:
		delete(t.hasBatches, id)
		if !commit {
			t.Indexed = append(t.Indexed, b.BaseOffset())
		}
		return b, nil
	case isMarker && !b.HasDeleteHorizon():
		p.fates = append(p.fates[:0], make([]Fate, b.Count())...)
		return p.rebuilt(b, b.Records(), true, p.newHorizon())
	case isMarker && p.NowMs < b.BaseTimestamp():
		return b, nil
	case isMarker:
		p.Records[ExpiredMarker]++
	}
	if epoch, ok := t.LastEpochs[id]; ok && epoch == b.ProducerEpoch() || p.keepsEmpty(b) {
		p.EmptyBatches++
		return p.emptied(b), nil
	}
	return nil, nil
}
