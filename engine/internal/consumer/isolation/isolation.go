// Package isolation tells which batches of a log belong to aborted or open transactions: as a
// consumer learns it from a response, and as an observer of the whole log sees it.
package isolation

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/partition"
)

// Dropped returns, for each batch of a read_committed response, whether the consumer drops it. A
// producer's batches are aborted from an entry of the response's list to its next abort marker.
//
// Source: CompletedFetch.nextFetchedRecord, 4.1.0.
func Dropped(batches []batch.Batch, list []partition.AbortedTransaction) []bool {
	list = slices.Clone(list)
	slices.SortFunc(list, func(a, b partition.AbortedTransaction) int {
		return cmp.Compare(a.FirstOffset, b.FirstOffset)
	})
	dropped, aborted := make([]bool, len(batches)), map[int64]bool{}
	for i, b := range batches {
		for ; len(list) > 0 && list[0].FirstOffset <= b.LastOffset(); list = list[1:] {
			aborted[list[0].ProducerID] = true
		}
		if OfMarker(b) == Aborted {
			delete(aborted, b.ProducerID())
		}
		dropped[i] = b.IsTransactional() && !b.IsControl() && aborted[b.ProducerID()]
	}
	return dropped
}

// Outcome is what has become of a batch's transaction.
type Outcome string

// The outcomes.
const (
	None      Outcome = "" // the batch is in no transaction, or is a marker
	Open      Outcome = "open"
	Committed Outcome = "committed"
	Aborted   Outcome = "aborted"
)

// OfMarker returns the decision in a marker. It is None for any other batch, and for a marker that
// compaction has emptied.
func OfMarker(b batch.Batch) Outcome {
	switch commit, _, ok := kafkafmt.ParseMarker(b); {
	case !ok:
		return None
	case commit:
		return Committed
	}
	return Aborted
}

// Outcomes returns the outcome of each batch of a log, by the next marker of its producer.
func Outcomes(log []batch.Batch) []Outcome {
	outcomes, next := make([]Outcome, len(log)), map[int64]Outcome{}
	for i, b := range slices.Backward(log) {
		if b.IsControl() {
			next[b.ProducerID()] = cmp.Or(OfMarker(b), Committed) // no aborted record outlives its marker
		} else if b.IsTransactional() {
			outcomes[i] = cmp.Or(next[b.ProducerID()], Open)
		}
	}
	return outcomes
}

// LastStable returns the last stable offset of a log that no broker has open.
func LastStable(log []batch.Batch, start, highWatermark int64) int64 {
	n := len(log)
	for n > 0 && log[n-1].BaseOffset() >= highWatermark {
		n--
	}
	if i := slices.Index(Outcomes(log[:n]), Open); i >= 0 {
		return max(log[i].BaseOffset(), start)
	}
	return highWatermark
}
