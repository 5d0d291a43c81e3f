package broker

import (
	"math"
	"sync/atomic"

	"kaenlog/engine/internal/server/meta"
)

// By default a batch is synced before it is acknowledged or read. With flush.messages above 1, or
// flush.ms alone, it is acknowledged and readable once it is written. A producer then syncs when
// flush.messages records are unsynced, and FlushDue when flush.ms has passed since the last sync.

// flushState is what flush.ms needs to know about a partition.
type flushState struct {
	dirty  atomic.Bool  // a batch was acknowledged without a sync since FlushDue last synced
	lastMs atomic.Int64 // when the last sync began, or the log was opened
}

// syncsEachBatch reports whether only durable records are acknowledged and read.
func syncsEachBatch(s *meta.Settings) bool {
	messages, _ := s.FlushLimits()
	return messages == 1 && !s.SkipSync
}

// flushByCount returns when fewer than flush.messages of the offsets below end are unsynced.
//
// Source: UnifiedLog.append, 4.1.0.
func (p *Partition) flushByCount(s *meta.Settings, end int64) error {
	if s.SkipSync {
		return nil
	}
	messages, _ := s.FlushLimits()
	if needed := end - messages + 1; p.Log.FlushedEnd() < needed {
		if err := p.flush(needed); err != nil { // a sync takes all that is written by then
			return err
		}
	}
	if p.Log.FlushedEnd() < end && !p.flushing.dirty.Load() && !p.flushing.dirty.Swap(true) {
		p.broker.flushTimer.wake()
	}
	return nil
}

// flush makes the offsets below end durable.
func (p *Partition) flush(end int64) error {
	p.flushing.lastMs.Store(p.broker.cfg.NowMs())
	err := p.Log.Flush(end)
	if err != nil {
		p.withdrawLost()
	}
	return err
}

// withdrawLost lowers the high watermark to the log end. A failed sync cuts off the unsynced
// batches, which may have been acknowledged.
func (p *Partition) withdrawLost() {
	if p.Settings().SkipSync {
		return
	}
	if published, end := p.Log.HighWatermark(), p.Log.LogEnd(); published > end {
		p.Log.SetHighWatermark(end)
		p.committed()
		p.broker.warn("%s: a failed sync has lost offsets %d..%d, which were acknowledged", p.Name(),
			end, published-1)
	}
}

// FlushDue syncs the partitions that have unsynced records and were last synced flush.ms ago, one
// after the other, and reports each one that fails. That stops the partition. Call it again after
// waitMs, which is math.MaxInt64 if no record waits, or when sooner receives.
//
// Concurrency: one call at a time, beside requests and Close. It holds no lock during a sync.
// Source: LogManager.flushDirtyLogs, 4.1.0.
//
// Differs from Kafka: it checks only every log.flush.scheduler.interval.ms, by default never.
func (b *Broker) FlushDue(failed func(name string, err error)) (waitMs int64,
	sooner <-chan struct{}) {
	waitMs, startMs := math.MaxInt64, b.cfg.NowMs()
	for _, p := range b.Partitions() {
		if !p.flushing.dirty.Load() {
			continue
		}
		if ms := p.untilFlush(startMs); ms > 0 {
			waitMs = min(waitMs, ms)
			continue
		}
		p.flushing.dirty.Store(false) // first, so that a later batch sets it again
		if end := p.Log.LogEnd(); p.Log.FlushedEnd() < end {
			if err := p.flush(end); err != nil && b.Partition(p.ID()) == p { // else it was closed
				failed(p.Name(), err)
			}
		}
	}
	if waitMs < math.MaxInt64 {
		waitMs = max(waitMs-max(b.cfg.NowMs()-startMs, 0), 0)
	}
	return waitMs, b.flushTimer.channel()
}

// untilFlush returns the time until unsynced records are due, or math.MaxInt64.
func (p *Partition) untilFlush(nowMs int64) int64 {
	s := p.Settings()
	_, ms := s.FlushLimits()
	switch {
	case syncsEachBatch(s): // they are from before the topic was altered
		return 0
	case ms == math.MaxInt64:
		return ms
	}
	lastMs := p.flushing.lastMs.Load()
	if lastMs > nowMs { // the clock was set back, or a producer has just synced
		p.flushing.lastMs.CompareAndSwap(lastMs, nowMs)
		return ms
	}
	return ms - (nowMs - lastMs)
}
