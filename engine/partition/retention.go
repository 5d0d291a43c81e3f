package partition

import (
	"errors"
	"strconv"

	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// Retention says which segments Retain deletes. A negative limit is off; zero is a limit.
type Retention struct {
	Ms    int64 // retention.ms
	Bytes int64 // retention.bytes
}

// The rules of retention, named as in trace.SegmentDeleted.
const (
	byLogStart = "log-start"
	bySize     = "retention.bytes"
	byTime     = "retention.ms"
)

// AdvanceLogStart hides the records below offset, which may lie inside a segment. The log start
// never moves back. Retain deletes the segments below it.
//
// Errors: segment.ErrOffsetOutOfRange above the high watermark.
// Source: UnifiedLog.maybeIncrementLogStartOffset, 4.1.0.
//
// Differs from Kafka: it saves the offset in log-start-offset-checkpoint. Here the log starts at
// its first segment's base again after reopening.
func (p *Partition) AdvanceLogStart(offset int64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.stopped
	}
	if limit := p.HighWatermark(); offset > limit {
		return segment.ErrOffsetOutOfRange.At(kerr.NoPos, "offset", strconv.FormatInt(offset, 10),
			"at most "+strconv.FormatInt(limit, 10)+", the high watermark")
	}
	p.log.AdvanceStart(offset)
	p.logStartMoved()
	return nil
}

// Retain deletes whole segments, oldest first: those below the log start, then those that exceed
// r.Bytes, then those older than r.Ms. It stops at a segment that ends above the high watermark. If
// the active segment is due, the log rolls first. Producers stay known.
//
// Durability: each deletion is durable before the next, so a crash leaves a suffix of the log.
// Errors: damage in a segment whose age is needed; an I/O error, which stops the partition unless
// it is a full disk or a lack of file descriptors.
// Concurrency: beside producers and readers. A reader that is too late gets OFFSET_OUT_OF_RANGE.
// Source: UnifiedLog.deleteOldSegments, 4.1.0.
//
// Differs from Kafka: it renames the files to .deleted and removes them a minute later. Here they
// are removed when the reads in progress have ended.
func (p *Partition) Retain(r Retention) error {
	p.cleaning.Lock()
	defer p.cleaning.Unlock()
	if err := p.change(func() error { return nil }); err != nil {
		return err
	}
	spans, changed := p.log.Spans(), false
	for _, rule := range []string{byLogStart, bySize, byTime} {
		deleted, err := p.deleteWhile(rule, r, spans)
		if err != nil {
			p.logStartMoved() // it may have, before the error
			return err
		}
		if deleted {
			spans, changed = p.log.Spans(), true
		}
	}
	if !changed {
		return nil
	}
	p.logStartMoved()
	return p.change(p.tidy)
}

// tidy follows the removal of segments in the files beside them. p.mu is held.
func (p *Partition) tidy() error {
	if err := p.tidyAborted(); err != nil {
		return err
	}
	return p.removeStraySnapshots()
}

// deleteWhile deletes the oldest segments for as long as they breach a rule.
func (p *Partition) deleteWhile(rule string, r Retention,
	spans []segment.Span) (deleted bool, _ error) {
	logBytes := sizeOf(spans)
	for i, s := range spans {
		active := i == len(spans)-1
		if s.End > p.HighWatermark() || active && (s.Size == 0 || rule == byLogStart) {
			break
		}
		due, err := p.breaches(rule, r, s, logBytes)
		if err == nil && due && rule == byTime {
			due, err = p.recordsExpired(s, r.Ms)
		}
		if err == nil && due {
			err = p.change(func() error { return p.deleteOldest(s, active, rule) })
		}
		if err != nil || !due {
			return deleted, err
		}
		logBytes, deleted = logBytes-s.Size, true
	}
	return deleted, nil
}

// breaches reports whether a rule deletes s, the oldest segment of a
// log of logBytes.
func (p *Partition) breaches(rule string, r Retention, s segment.Span,
	logBytes int64) (bool, error) {
	switch {
	case rule == byLogStart:
		return s.End <= p.log.Start(), nil
	case rule == bySize && r.Bytes >= 0:
		return logBytes-s.Size >= r.Bytes, nil
	case rule == byTime && r.Ms >= 0:
		now := p.cfg.NowMs()
		newest, err := p.log.LargestTimestamp(s.Base, now)
		return now-newest > r.Ms, err
	}
	return false, nil
}

// deleteOldest deletes s, unless it was active when it was found due and has grown since. p.mu is
// held.
func (p *Partition) deleteOldest(s segment.Span, wasActive bool, rule string) error {
	if wasActive && p.log.Spans()[0] != s {
		return nil
	}
	// Rolling also takes a snapshot, without which a restart would forget the producers of s.
	needsSnapshot := func() bool { return p.takesSnapshots() && p.snapshotted < s.End }
	if active := s.Base == p.log.ActiveBase(); active || needsSnapshot() {
		if err := p.roll(); err != nil && (active || !errors.Is(err, segment.ErrDiskFull)) {
			return err
		}
	}
	if err := p.log.DeleteOldest(rule); err != nil || !needsSnapshot() {
		return err
	}
	return p.roll() // the disk was too full for the snapshot
}
