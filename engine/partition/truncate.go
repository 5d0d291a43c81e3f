package partition

import (
	"strconv"

	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// TruncateTo removes the batches that end at or above offset, and rebuilds the producers' windows
// from what is left. The high watermark and the flushed end are at most the new log end. At or
// below the log start, it empties the log and restarts it at offset.
//
// Durability: the whole log is durable when it returns. A crash leaves a prefix of the log.
// Errors: see segment.Log.TruncateTo. An error after the log has changed stops the partition.
// Concurrency: beside readers, but not beside Produce or Flush: only a follower truncates.
// Source: UnifiedLog.truncateTo, 4.1.0.
//
// Differs from Kafka: if offset lies inside a batch or a gap, the log end is the end of what is
// left. Kafka sets it to offset.
func (p *Partition) TruncateTo(offset int64) error {
	p.cleaning.Lock()
	defer p.cleaning.Unlock()
	return p.change(func() error {
		if offset >= p.log.End() {
			return nil
		}
		if offset <= p.log.Start() && offset != p.log.Segments()[0] {
			return p.reset(offset)
		}
		err := p.log.TruncateTo(offset)
		p.rewind(min(p.HighWatermark(), p.log.End()))
		if err != nil {
			return err
		}
		p.sync.reset(p.log.End())
		return p.replayProducers()
	})
}

// ResetTo empties the log and restarts it at offset, above or below the old one, without producers
// or snapshots. The high watermark is offset.
//
// Durability: durable when it returns. A crash leaves a prefix of the old log, or the new one.
// Errors: segment.ErrOffsetOutOfRange for a negative offset; see segment.Log.ResetTo.
// Concurrency: as TruncateTo.
// Source: UnifiedLog.truncateFullyAndStartAt, 4.1.0.
func (p *Partition) ResetTo(offset int64) error {
	p.cleaning.Lock()
	defer p.cleaning.Unlock()
	return p.change(func() error { return p.reset(offset) })
}

func (p *Partition) reset(offset int64) error {
	if offset < 0 {
		return segment.ErrOffsetOutOfRange.At(kerr.NoPos, "offset", strconv.FormatInt(offset, 10),
			"0 or more")
	}
	// The snapshots go first: one that survived a crash would bring its producers into the new log.
	if err := p.removeSnapshots(func(int64) bool { return true }); err != nil {
		return err
	}
	if err := p.log.ResetTo(offset); err != nil {
		p.rewind(min(p.HighWatermark(), p.log.End()))
		return err
	}
	p.forgetProducers()
	p.snapshotted, p.cleaned = offset, offset
	p.sync.reset(offset)
	p.rewind(offset)
	p.txns.aborted.Cut(0)
	p.republishTransactions()
	return p.tidyAborted()
}

// change runs a change to the segments under the append's lock, if the log can be written. An I/O
// error stops the partition.
func (p *Partition) change(apply func() error) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.stopped
	}
	err := p.log.Retry()
	if err == nil {
		err = apply()
	}
	p.stopIfWriteFailed(err)
	return err
}

// rewind adjusts the offsets that depend on the log end, after that has been cut.
func (p *Partition) rewind(highWatermark int64) {
	p.cleaned = min(p.cleaned, p.log.End())
	p.sync.reset(min(p.FlushedEnd(), p.log.End()))
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	if highWatermark != p.published {
		p.published = highWatermark
		p.emit(trace.Published{LogEnd: highWatermark, HighWatermark: highWatermark})
	}
	p.settle()
}

// replayProducers rebuilds the windows from the newest snapshot, or else from the whole log.
func (p *Partition) replayProducers() (err error) {
	p.forgetProducers()
	if !p.cfg.NoSnapshots || p.cfg.Transactions {
		err = p.restoreProducers(false, activeProducers{})
	} else {
		err = p.log.Replay(p.log.Segments()[0], p.table.Observe)
	}
	if err != nil { // without its windows the partition would accept duplicates
		return segment.ErrWrite.WithCause(err)
	}
	p.expireProducers()
	p.traceWindows()
	p.republishTransactions()
	return nil
}
