package partition

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/trace"
)

// SetLeaderEpoch changes the epoch that Append stamps on batches.
func (p *Partition) SetLeaderEpoch(epoch int32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cfg.LeaderEpoch = epoch
}

// FetchUncommitted is Fetch for a follower: it reads up to the log end offset. The first batch
// ignores maxBytes.
func (p *Partition) FetchUncommitted(dst []byte, offset int64, maxBytes int) ([]byte, error) {
	return p.log.Fetch(dst, offset, p.log.End(), maxBytes, true)
}

// AppendCopy appends a batch of the leader's log unchanged, and adds it to its producer's window.
// Sequences are not checked: the leader has done so, and compaction leaves gaps in them.
//
// Errors: those of batch.CheckStored and segment.Log.Append.
// Durability: none before Flush.
// Source: UnifiedLog.appendAsFollower, 4.1.0.
func (p *Partition) AppendCopy(b batch.Batch) error {
	if err := batch.CheckStored(b); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.stopped
	}
	if err := p.write(b); err != nil {
		p.stopIfWriteFailed(err)
		return err
	}
	p.table.Observe(b)
	return nil
}

// SetHighWatermark moves the high watermark in either direction, but not outside the log. A
// follower takes it from the leader, and a restarted replica from its checkpoint.
//
// Source: UnifiedLog.updateHighWatermark, 4.1.0.
func (p *Partition) SetHighWatermark(offset int64) {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	offset = min(max(offset, p.log.Start()), p.log.End())
	if offset != p.published {
		p.published = offset
		p.emit(trace.Published{LogEnd: offset, HighWatermark: offset})
	}
	p.settle()
}
