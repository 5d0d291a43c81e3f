package broker

import (
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// ErrTimedOut is the outcome of an acks=all entry that was not replicated in time. The batch stays
// in the log.
var ErrTimedOut = kerr.New(kerr.RequestTimedOut, "appended, but not replicated in time")

// waiting is a request with acks=all that the high watermark has not passed yet.
//
// Source: DelayedProduce, 4.1.0.
type waiting struct {
	req        *request.Produce
	partitions []*hosted // by entry; nil once the entry has its outcome
	deadlineMs int64
	done       func()
}

// Produce appends the request's batches and calls done once every entry has its outcome: before it
// returns, or from a later Poll if the request has to wait for replicas. It skips an entry
// that has an error already.
func (b *Broker) Produce(req *request.Produce, done func()) {
	w := &waiting{req: req, partitions: make([]*hosted, len(req.Entries)), done: done,
		deadlineMs: b.cfg.NowMs() + int64(req.TimeoutMs)}
	for i := range req.Entries {
		e := &req.Entries[i]
		if e.LogStart = -1; e.Err == nil {
			w.partitions[i], e.Err = b.append(e, req.Acks)
		}
	}
	// Only now, so that a journalling file system can commit all the partitions at once.
	for i, h := range w.partitions {
		e := &req.Entries[i]
		if h != nil {
			if e.Err = b.commit(h, e.Last+1); e.Err != nil {
				e.LogStart = -1
			}
		}
		if e.Err != nil || req.Acks != partition.AcksAll {
			w.partitions[i] = nil
		}
	}
	b.mu.Lock()
	complete := w.tryComplete(b.cfg.NowMs())
	if !complete {
		b.waiting = append(b.waiting, w)
	}
	b.mu.Unlock()
	if complete {
		done()
	}
}

// append writes one entry, and returns its partition unless it was refused.
func (b *Broker) append(e *request.Entry, acks int16) (*hosted, error) {
	h, err := b.find(e.Partition)
	if err == nil && e.Repeated {
		err = request.ErrTwice
	}
	if err == nil {
		err = h.checkProduce(acks)
	}
	if err != nil {
		return nil, request.Refuse(b.cfg.Trace, err)
	}
	r := h.AppendWith(b.cfg.Rules, e.Records, acks)
	if e.Verdict = r.Verdict; reportsLogStart(r.Err) {
		e.LogStart = h.Start()
	}
	if r.Err != nil {
		return nil, r.Err
	}
	e.Base, e.Last = r.Base, r.Last
	return h, nil
}

// reportsLogStart reports whether the answer to an append includes the log start offset. After an
// error, it lets a producer tell that retention has deleted its last batch.
//
// Source: ReplicaManager.appendToLocalLog, 4.1.0.
func reportsLogStart(err error) bool {
	switch kerr.CodeOf(err) {
	case kerr.None, kerr.OutOfOrderSequenceNumber, kerr.InvalidProducerEpoch, kerr.InvalidRecord,
		kerr.InvalidTimestamp:
		return true
	}
	return false
}

// commit flushes the offsets below end, and advances the high watermark.
func (b *Broker) commit(h *hosted, end int64) error {
	if !b.cfg.SkipSync && h.FlushedEnd() < end {
		if err := h.Flush(end); err != nil {
			return err
		}
	}
	b.advance(h)
	return nil
}

// advance raises the high watermark to what the leader and all in-sync followers have.
func (b *Broker) advance(h *hosted) {
	end := h.FlushedEnd()
	if b.cfg.SkipSync {
		end = h.LogEnd()
	}
	if h.replicas != nil {
		end = min(end, h.replicas.End())
	}
	if end > h.HighWatermark() {
		h.AdvanceHighWatermark(end)
		b.wake(h)
	}
}

// tryComplete sets the outcomes that are known by now, and reports whether all are.
func (w *waiting) tryComplete(nowMs int64) bool {
	complete := true
	for i, h := range w.partitions {
		e := &w.req.Entries[i]
		switch {
		case h == nil:
		case h.checkProduce(partition.AcksLeader) != nil: // another broker leads now
			e.Err = h.checkProduce(partition.AcksLeader)
		case h.HighWatermark() > e.Last:
			if h.replicas != nil && !h.replicas.Enough() {
				e.Err = partition.ErrNotEnough
			}
		case nowMs >= w.deadlineMs:
			e.Err = ErrTimedOut
		default:
			complete = false
			continue
		}
		w.partitions[i] = nil
	}
	return complete
}

// Poll advances the high watermarks, and completes the waiting requests that have been replicated
// or have timed out, oldest first.
func (b *Broker) Poll() {
	b.mu.Lock()
	for _, h := range b.opened {
		b.advance(h)
	}
	var complete []*waiting
	rest := b.waiting[:0]
	for _, w := range b.waiting {
		if w.tryComplete(b.cfg.NowMs()) {
			complete = append(complete, w)
		} else {
			rest = append(rest, w)
		}
	}
	clear(b.waiting[len(rest):])
	b.waiting = rest
	b.mu.Unlock()
	for _, w := range complete {
		w.done()
	}
}

// NextDeadline returns the earliest time at which a waiting request times out.
func (b *Broker) NextDeadline() (ms int64, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, w := range b.waiting {
		if !ok || w.deadlineMs < ms {
			ms, ok = w.deadlineMs, true
		}
	}
	return ms, ok
}
