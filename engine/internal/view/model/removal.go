package model

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
)

// How a log loses records: by a crash, damage, truncation, retention and compaction.

// takeFrom takes the batches of the active segment that end after a position out of the log.
func (l *Log) takeFrom(pos int64) []*Stored {
	keep := len(l.Batches)
	for ; keep > 0; keep-- {
		if b := l.Batches[keep-1]; b.Segment != l.Active().Base || b.Pos+b.Size <= pos {
			break
		}
	}
	taken := slices.Concat(l.Batches[keep:], l.Tail)
	l.Batches, l.Tail = l.Batches[:keep], nil
	return taken
}

// cut shortens the active segment.
func (l *Log) cut(size int64) {
	for _, b := range l.takeFrom(size) {
		switch {
		case b.Pos >= size:
			b.setStanding(Lost)
			continue
		case b.Pos+b.Size > size:
			b.setStanding(Torn)
		}
		l.Tail = append(l.Tail, b)
	}
	l.resize(l.active(), size, min(l.Active().Synced, size))
}

func (l *Log) dropLastSegment() {
	l.cut(0)
	l.segmentRemoved(l.Active())
	l.Segments = l.Segments[:len(l.Segments)-1]
}

func (l *Log) wipe() {
	for len(l.Segments) > 0 {
		l.dropLastSegment()
	}
	l.Unreadable, l.midSwap, l.Listings = "", false, l.Listings+1
	l.setOffsets(event.Offsets{}, 0)
}

func (l *Log) dropFirstSegment() {
	for ; len(l.Batches) > 0 && l.Batches[0].Segment == l.Segments[0].Base; l.Batches = l.Batches[1:] {
		l.Batches[0].setStanding(Deleted)
	}
	l.segmentRemoved(l.Segments[0])
	l.Segments = l.Segments[1:]
	now := l.Offsets
	now.Start = max(now.Start, l.Segments[0].Base)
	l.setOffsets(now, l.LastStable)
}

// truncated ends a replica's truncation, whose earlier events have cut the files.
func (l *Log) truncated(t replica.Truncated) {
	if len(l.Segments) == 0 {
		l.addSegment(event.Segment{Base: t.To})
	}
	l.setOffsets(event.Offsets{Start: max(min(l.Start, t.To), l.Segments[0].Base), End: t.To,
		HighWatermark: min(l.HighWatermark, t.To)}, l.LastStable)
}

// endWith makes a segment the log's last. A crash or damage changes nothing before it.
func (l *Log) endWith(last event.Segment) {
	for len(l.Segments) > 0 && l.Active().Base > last.Base {
		l.dropLastSegment()
	}
	if len(l.Segments) == 0 || l.Active().Base < last.Base {
		l.addSegment(last)
	}
	if last.Size < l.Active().Size {
		l.cut(last.Size)
	}
	l.resize(l.active(), last.Size, l.Active().Synced)
	l.sync(last.Synced)
}

// damage takes what is left of the active segment. No CRC covers a batch's base offset and epoch,
// so those may simply have changed.
func (l *Log) damage(now event.SegmentContents) {
	l.endWith(now.Segment)
	for i, b := range l.takeFrom(0) {
		switch {
		case i < len(now.Batches):
			b.move(now.Base, now.Batches[i])
			b.setStanding(Synced)
			l.Batches = append(l.Batches, b)
			continue
		case b.Pos+b.Size > now.Size:
			b.setStanding(Torn)
		case i == len(now.Batches):
			b.setStanding(Corrupt)
		default:
			b.setStanding(Stranded)
		}
		l.Tail = append(l.Tail, b)
	}
}

func (b *Stored) move(segment int64, now event.StoredBatch) {
	shift := now.Base - b.Base
	if shift == 0 && b.Segment == segment && b.Pos == now.Pos && b.Size == now.Size &&
		b.Epoch == now.Epoch {
		return
	}
	b.Segment, b.Pos, b.Size, b.Epoch = segment, now.Pos, now.Size, now.Epoch
	b.Base, b.Last = now.Base, now.Last
	b.index()
	b.Log.model.observer.Moved(b, shift)
}

// rewrite takes the segments that compaction has swapped in, each in place of one or more.
func (l *Log) rewrite(swapped []event.SegmentContents) {
	var batches []*Stored
	var segments []event.Segment
	for _, now := range swapped {
		for ; l.Segments[0].Base < now.End; l.Segments = l.Segments[1:] {
			if s := &l.Segments[0]; s.Base > now.Base {
				l.segmentRemoved(*s)
				continue
			} else if s.Base == now.Base {
				l.resize(s, now.Size, now.Synced)
			}
			segments = append(segments, l.Segments[0])
		}
		found := now.Batches
		for ; len(l.Batches) > 0 && l.Batches[0].Segment < now.End; l.Batches = l.Batches[1:] {
			switch b := l.Batches[0]; {
			case b.Segment < now.Base:
				batches = append(batches, b)
			case len(found) > 0 && found[0].Base == b.Base:
				b.move(now.Base, found[0])
				b.keepOnly(found[0].Kept)
				batches, found = append(batches, b), found[1:]
			default:
				b.setStanding(Compacted)
			}
		}
	}
	l.Batches, l.Segments = append(batches, l.Batches...), append(segments, l.Segments...)
}

// keepOnly compacts away all records but those with these indexes.
func (b *Stored) keepOnly(kept []int32) {
	old := b.Records
	if len(kept) == len(old) {
		return
	}
	b.Records = b.Batch.pick(kept)
	for _, r := range old {
		if !contains(b.Records, r) {
			r.cleaned = Compacted
			b.Log.model.observer.Compacted(Copy{b, r})
		}
	}
}

func (b *Batch) pick(indexes []int32) []*Record {
	picked := make([]*Record, len(indexes))
	for i, index := range indexes {
		picked[i] = b.Records[index]
	}
	return picked
}

// IdleCause is why a pass of retention or compaction has removed nothing.
type IdleCause int

// The causes.
const (
	WithinLimits IdleCause = iota // of retention
	NoDeletePolicy
	NotCommitted // the high watermark has not passed the first segment
	OnlyActiveSegment
	OpenTransaction // in the first segment
	PartlyCommitted // the high watermark is inside that segment
	TooYoung
)

// WhyRetained returns why retention has just deleted nothing.
func (l *Log) WhyRetained() IdleCause {
	end := l.End
	if len(l.Segments) > 1 {
		end = l.Segments[1].Base
	}
	switch {
	case !l.Partition.Topic.Settings.Deletes:
		return NoDeletePolicy
	case l.HighWatermark < end:
		return NotCommitted
	}
	return WithinLimits
}

// WhyNotCompacted returns why the cleaner has just skipped the log.
func (l *Log) WhyNotCompacted() IdleCause {
	switch {
	case len(l.Segments) == 1:
		return OnlyActiveSegment
	case l.LastStable < min(l.HighWatermark, l.Segments[1].Base):
		return OpenTransaction
	case l.HighWatermark <= l.Segments[0].Base:
		return NotCommitted
	case l.HighWatermark < l.Segments[1].Base:
		return PartlyCommitted
	}
	return TooYoung
}
