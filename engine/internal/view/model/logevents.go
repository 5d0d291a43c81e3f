package model

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// apply follows an event of the log.
func (l *Log) apply(what any) {
	switch e := what.(type) {
	case replica.Truncated:
		l.truncated(e)
	case event.Damaged:
		if e.IsShortened {
			l.endWith(e.Segment)
		} else {
			l.damage(e.SegmentContents)
		}
	}
	if len(l.Segments) == 0 { // it is being created
		return
	}
	switch now := l.Offsets; e := what.(type) {
	case trace.Judged:
		l.judged = batch.Producer{ID: e.Producer, Epoch: e.Epoch, BaseSequence: e.FirstSeq}
	case trace.Assigned:
		l.next = replica.Copying{Base: e.Base, Last: e.Last, LeaderEpoch: l.view().Epoch}
		l.copying = false
	case replica.Copying:
		l.next, l.copying = e, true
	case trace.Written:
		l.write(e)
	case trace.Synced:
		if !l.starting {
			l.sync(e.UpTo)
		}
	case trace.Published:
		if now.HighWatermark = e.HighWatermark; !l.starting { // an opening log publishes its end
			l.setOffsets(now, l.LastStable)
		}
	case trace.Rolled:
		l.addSegment(event.Segment{Base: e.Base})
	case trace.SegmentDeleted:
		if e.Reason == "truncation" {
			l.dropLastSegment()
		} else {
			l.dropFirstSegment()
		}
	case trace.Truncated:
		l.cut(e.To)
	case trace.ProducerExpired:
		l.setWindow(event.Window{ProducerID: e.Producer, Forgotten: true})
	case event.Rewritten:
		l.rewrite(e.Segments)
	}
}

// applyLog takes one of an event's Logs.
func (m *Model) applyLog(s event.LogState) {
	l := m.Log(s.Broker, s.Partition)
	if s.Segments != nil {
		l.endWith(s.Segments[len(s.Segments)-1])
		l.listed, l.Listings = s.Segments, l.Listings+1
	}
	if l.Unreadable = s.Unreadable; l.Unreadable != "" {
		s.Offsets = event.Offsets{Start: l.Start, End: l.Start, HighWatermark: l.Start}
	}
	if l.setOffsets(s.Offsets, l.LastStable); l.outcomesStale {
		l.recomputeOutcomes()
	}
	if l.setOffsets(s.Offsets, s.LastStable); s.AllWindows {
		l.forgetProducers()
	}
	l.midSwap, l.afterSwap = s.MidSwap, nil
	for _, kept := range s.AfterSwap {
		b := *l.From(kept.Last)[0]
		b.Records = b.Batch.pick(kept.Kept)
		l.afterSwap = append(l.afterSwap, &b)
	}
	for _, w := range s.Windows {
		l.setWindow(w)
	}
}

func (l *Log) setOffsets(now event.Offsets, stable int64) {
	was, wasStable := l.Offsets, l.LastStable
	if l.Offsets, l.LastStable = now, now.HighWatermark; l.model.HasTransactions {
		l.LastStable = min(max(stable, now.Start), now.HighWatermark)
	}
	if now != was || l.LastStable != wasStable {
		l.model.observer.OffsetsMoved(l, was, wasStable)
	}
}

func (l *Log) active() *event.Segment { return &l.Segments[len(l.Segments)-1] }

func (l *Log) addSegment(s event.Segment) {
	l.Segments, l.size = append(l.Segments, s), l.size+s.Size
	l.model.observer.SegmentAdded(l, s)
}

func (l *Log) resize(s *event.Segment, size, synced int64) {
	if s.Size != size || s.Synced != synced {
		l.size += size - s.Size
		s.Size, s.Synced = size, synced
		l.model.observer.SegmentResized(l, *s)
	}
}

func (l *Log) segmentRemoved(s event.Segment) {
	l.size -= s.Size
	l.model.observer.SegmentRemoved(l, s)
}

// write appends the batch that a leader has been sent, or that a follower has fetched.
func (l *Log) write(w trace.Written) {
	b := &Stored{Log: l, Segment: l.Active().Base, Pos: w.Pos, Size: w.Size, Base: l.next.Base,
		Last: l.next.Last, Epoch: l.next.LeaderEpoch, Standing: Cached, Copied: l.copying}
	if b.Copied {
		sent := l.fetched()
		b.Batch, b.Records, b.duplicates = sent.Batch, sent.Records, sent.duplicates
		b.Producer, b.original = sent.Producer, sent.original
		b.original.copied = append(b.original.copied, b)
	} else {
		b.Batch, b.Records, b.duplicates = l.Incoming, l.Incoming.Records, l.Incoming.recordsIn(l)
		b.Producer, b.original = b.Batch.Producer, b
		if b.Producer.ID != batch.NoProducerID && b.Marker() == "" {
			b.Producer = l.judged
		}
		l.Partition.noteAppend(b)
		l.model.noteReusedOffsets(b)
	}
	b.link()
	b.count()
	l.Batches, l.size = append(l.Batches, b), l.size+b.Pos+b.Size-l.Active().Size
	l.active().Size = b.Pos + b.Size
	l.model.observer.Written(b)
	if l.trackTransaction(b); b.Batch.Transactional && b.Marker() == "" {
		b.setOutcome(nil)
	}
	l.setOffsets(event.Offsets{Start: l.Start, End: b.Last + 1, HighWatermark: l.HighWatermark},
		l.LastStable)
}

func (b *Stored) setStanding(now Standing) {
	was := b.Standing
	if b.Standing = now; now == Deleted || now == Compacted {
		for _, r := range b.Records {
			r.cleaned = now
		}
		b.noteCleaned()
	} else if b.Batch.Transactional && now.IsIntact() != was.IsIntact() {
		b.Log.outcomesStale = true
	}
	if now.IsGone() {
		b.unlink()
	}
	if was.IsIntact() && !now.IsIntact() {
		b.Batch.copies[b.Log.ID].end = b.Log.model.copyEnd
	}
	b.count()
	b.Log.model.observer.StandingSet(b, was)
}

// sync makes the active segment durable up to a position.
func (l *Log) sync(upTo int64) {
	if upTo <= l.Active().Synced {
		return
	}
	l.resize(l.active(), l.Active().Size, upTo)
	first := len(l.Batches)
	for first > 0 && l.Batches[first-1].Standing == Cached {
		first--
	}
	for _, b := range l.Batches[first:] {
		if b.Pos+b.Size <= upTo {
			b.setStanding(Synced)
		}
	}
}

func (l *Log) setWindow(w event.Window) {
	switch _, isKnown := l.Windows[w.ProducerID]; {
	case w.Forgotten && isKnown:
		delete(l.Windows, w.ProducerID)
		i := slices.Index(l.ProducerIDs, w.ProducerID)
		l.ProducerIDs = slices.Delete(l.ProducerIDs, i, i+1)
	case !w.Forgotten:
		if l.Windows[w.ProducerID] = w; !isKnown {
			l.ProducerIDs = append(l.ProducerIDs, w.ProducerID)
		}
	}
}

func (l *Log) forgetProducers() {
	clear(l.Windows)
	l.ProducerIDs = nil
}
