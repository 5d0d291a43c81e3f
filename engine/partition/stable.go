package partition

import (
	"slices"

	"kaenlog/engine/internal/storage/txnindex"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// stability is what readers need to know about transactions. It belongs to p.pubMu, so that a
// reader does not wait for an append.
type stability struct {
	used      bool
	firstOpen int64      // the first offset of the oldest open transaction, or noOffset
	ended     []endedTxn // those whose markers the high watermark may not have passed
	aborted   *txnindex.Index

	firstUnstable int64 // the lowest first offset of them all, or noOffset
	traced        int64 // the last stable offset as the trace knows it
}

// LastStableOffset returns the offset below which every transaction has ended, and its marker is
// below the high watermark. It lies between the log start and the high watermark, and is where a
// read_committed reader stops.
//
// Source: UnifiedLog.lastStableOffset, 4.1.0.
func (p *Partition) LastStableOffset() int64 {
	p.pubMu.RLock()
	defer p.pubMu.RUnlock()
	return p.lastStable()
}

// lastStable needs p.pubMu.
func (p *Partition) lastStable() int64 {
	// The first offset of the oldest transaction that is still open,
	// or whose marker is not replicated yet.
	first := p.stable.firstUnstable
	if first >= p.published { // the high watermark
		return p.published
	}
	// Retention may have deleted the start of that transaction.
	return min(max(first, p.log.Start()), p.published)
}

// holdBack keeps the last stable offset at or below a transactional batch that is about to be
// written. Another goroutine can advance the high watermark as soon as the batch is in the log.
func (p *Partition) holdBack(offset int64) {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	p.stable.firstOpen = min(p.stable.firstOpen, offset)
	p.stable.firstUnstable = min(p.stable.firstUnstable, offset)
}

// publishTransactions lets readers see what an append has changed. p.mu is held.
func (p *Partition) publishTransactions() {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	s, t := &p.stable, &p.txns
	if !s.used {
		s.traced = p.published
	}
	s.used, s.firstOpen = t.used, t.firstOpen()
	s.ended, t.ended = append(s.ended, t.ended...), t.ended[:0]
	p.settle()
}

// republishTransactions lets readers see a state that was rebuilt. It keeps the transactions that
// have ended below the high watermark, because a replica's checkpoint may yet lower that.
func (p *Partition) republishTransactions() {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	s, t, end := &p.stable, &p.txns, p.log.End()
	// After a truncation, the replay has not met the markers below its snapshot.
	s.ended = slices.DeleteFunc(s.ended, func(e endedTxn) bool { return e.marker >= end })
	s.ended, t.ended = append(s.ended, t.ended...), nil
	s.used, s.firstOpen, s.aborted = s.used || t.used, t.firstOpen(), t.aborted
	p.findUnstable()
}

// settle follows a change of the high watermark, the log start or the transactions. p.pubMu is
// held.
//
// Source: ProducerStateManager.onHighWatermarkUpdated, 4.1.0.
func (p *Partition) settle() {
	if s := &p.stable; s.used {
		s.ended = slices.DeleteFunc(s.ended, func(e endedTxn) bool { return e.marker < p.published })
		p.findUnstable()
	} else {
		s.firstUnstable = s.firstOpen
	}
}

// findUnstable sets firstUnstable, and traces the last stable offset if that has moved.
//
// Source: ProducerStateManager.firstUnstableOffset, 4.1.0.
func (p *Partition) findUnstable() {
	s := &p.stable
	s.firstUnstable = s.firstOpen
	for _, e := range s.ended {
		if e.marker >= p.published {
			s.firstUnstable = min(s.firstUnstable, e.first)
		}
	}
	if s.used && p.cfg.Trace != nil && s.traced != p.lastStable() {
		s.traced = p.lastStable()
		p.emit(trace.LastStableMoved{LastStable: s.traced, HighWatermark: p.published})
	}
}

// logStartMoved is settle for a caller that does not hold p.pubMu.
func (p *Partition) logStartMoved() {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	p.settle()
}

// AbortedTransaction tells a read_committed client to drop a producer's batches, from FirstOffset
// up to its next ABORT marker.
type AbortedTransaction struct{ ProducerID, FirstOffset int64 }

// Aborted returns the aborted transactions that have a part between two offsets, in the order of
// their markers. Call it after reading that range. It needs no I/O, and its time does not depend on
// how many were aborted earlier.
//
// Errors: segment.ErrOffsetOutOfRange if retention has deleted from in the meantime.
// Source: LocalLog.addAbortedTransactions, 4.1.0.
func (p *Partition) Aborted(from, to int64) (found []AbortedTransaction, _ error) {
	p.pubMu.RLock()
	index := p.stable.aborted
	p.pubMu.RUnlock()
	for _, e := range index.Overlapping(from, to) {
		found = append(found, AbortedTransaction{e.ProducerID, e.FirstOffset})
	}
	if from < p.log.Start() { // afterwards: a segment goes before its entries
		return nil, segment.ErrOffsetOutOfRange
	}
	return found, nil
}

// View is a partition as one reader sees it at one moment.
type View struct {
	End int64 // the high watermark, or the last stable offset
	log *segment.Log
}

// View returns the log below the high watermark or, with readCommitted, the last stable offset.
// Both include aborted records and markers: see Aborted.
func (p *Partition) View(readCommitted bool) View {
	if readCommitted {
		return View{p.LastStableOffset(), p.log}
	}
	return View{p.HighWatermark(), p.log}
}

// Fetch is Partition.Fetch up to v.End.
func (v View) Fetch(dst []byte, offset int64, maxBytes int, minOne bool) ([]byte, error) {
	return v.log.Fetch(dst, offset, v.End, maxBytes, minOne)
}

// Slice is Partition.Slice up to v.End.
func (v View) Slice(offset int64, maxBytes int, minOne bool) (segment.Slice, error) {
	return v.log.Slice(offset, v.End, maxBytes, minOne)
}

// Available is Partition.Available up to v.End.
func (v View) Available(offset, maxBytes int64) (int64, error) {
	return v.log.Available(offset, v.End, maxBytes)
}
