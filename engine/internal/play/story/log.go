package story

import (
	"math"
	"slices"
	"sort"

	"kaenlog/engine/internal/play/sim"
)

// The standings of a copy.
const (
	cached   = "cached" // only in the page cache
	synced   = "synced"
	torn     = "torn"     // the file ends inside its batch
	corrupt  = "corrupt"  // its batch fails a check
	stranded = "stranded" // its batch comes after a corrupt one

	// The file no longer has it.
	lost      = "lost"
	compacted = "compacted"
	deleted   = "deleted"
)

// log is what has been reported about one replica. It follows the broker's events, because a
// broker cannot be asked anything while it emits one.
type log struct {
	*sim.Replica
	id        string
	broker    *actor
	partition *partition

	offsets   sim.Offsets
	segments  []sim.Segment
	batches   []*stored // the log, in order
	tail      []*stored // after those in the last segment: from the first damaged one on
	lost      map[place]*recordCopy
	windows   map[int64]window // by producer id
	hadWindow bool
	stale     []*record // see record.touch
	fetches   []*parked
	asked     int64 // the offset of a follower's last fetch
	stability

	next     stored  // the offsets and the epoch of the batch that is about to be written
	swapStep string  // of a segment swap that has not finished
	resumed  bool    // the swap is being finished by a restart
	swapped  []int64 // the bases of the segments that compaction has replaced

	// The events that get the changes which settle finds; nil if there is nothing to look for.
	latest, compaction, allWindows *event
	appends                        []windowChange

	cutting *event // the truncation that is under way
	rolling *event // the last roll that no batch has caused
}

// stored is a batch in a segment.
type stored struct {
	id                 string
	segment, pos, size int64
	base, last         int64
	epoch              int32
	producerID, timeMs int64
	standing           string
	copies             []*recordCopy // without the compacted ones

	isTransactional bool
	outcome         string    // of a transaction's records
	endedAt         int64     // the offset of their marker
	ends            []*stored // of a marker: the batches that it follows
}

// recordCopy is a record at an offset of one replica.
type recordCopy struct {
	id string
	place
	duplicate bool
	log       *log
	batch     *stored

	standing  string
	committed bool
	holding   holding
}

type place struct {
	record *record
	offset int64
}

func (l *log) row() row                    { return row{"replicas", l.id} }
func (l *log) segmentID(base int64) string { return l.id + "/" + itoa(base) }
func (l *log) active() *sim.Segment        { return &l.segments[len(l.segments)-1] }
func (b *stored) row() row                 { return row{"batches", b.id} }
func (c *recordCopy) row() row             { return row{"copies", c.id} }

func (l *log) hasUnsynced() bool { return l.active().Synced < l.active().Size }

// tornBytes returns the size of what follows the last good batch in the file.
func (l *log) tornBytes() int64 {
	if len(l.segments) == 0 {
		return 0
	}
	if n := len(l.batches); n > 0 && l.batches[n-1].segment == l.active().Base {
		return l.active().Size - l.batches[n-1].pos - l.batches[n-1].size
	}
	return l.active().Size
}

// from returns the batches that end at or after an offset.
func (l *log) from(offset int64) []*stored {
	return l.batches[sort.Search(len(l.batches), func(i int) bool {
		return l.batches[i].last >= offset
	}):]
}

// copiesIn returns at most limit copies from offset first up to end.
func (l *log) copiesIn(first, end int64, limit int) (all []*recordCopy) {
	for _, b := range l.from(first) {
		if b.base >= end {
			break
		}
		i := sort.Search(len(b.copies), func(i int) bool { return b.copies[i].offset >= first })
		for _, c := range b.copies[i:] {
			if c.offset >= end || len(all) == limit {
				return all
			}
			all = append(all, c)
		}
	}
	return all
}

func (l *log) recordsIn(first, end int64) []*record {
	return recordsOf(l.copiesIn(first, end, math.MaxInt))
}

func recordsOf(copies []*recordCopy) (all []*record) {
	for _, c := range copies {
		all = append(all, c.record)
	}
	return all
}

func (s *Story) addSegment(e *event, l *log, seg sim.Segment) {
	l.segments = append(l.segments, seg)
	s.add(e, row{"segments", l.segmentID(seg.Base)}, "replica", l.id, "file", seg.Name(),
		"baseOffset", seg.Base, "size", seg.Size, "synced", seg.Synced)
}

func (s *Story) resize(e *event, l *log, seg *sim.Segment, size, synced int64) {
	if seg.Size != size || seg.Synced != synced {
		seg.Size, seg.Synced = size, synced
		s.set(e, row{"segments", l.segmentID(seg.Base)}, "size", size, "synced", synced)
	}
}

// write adds a batch to the end of the log. Its copies have only their place and duplicate set.
func (s *Story) write(e *event, l *log, b *stored) {
	b.id, b.segment, b.standing = s.newID("b"), l.active().Base, cached
	l.batches = append(l.batches, b)
	s.add(e, b.row(), append([]any{"replica", l.id}, l.fieldsOf(b)...)...)
	s.resize(e, l, l.active(), b.pos+b.size, l.active().Synced)
	for _, c := range b.copies {
		if old := l.lost[c.place]; old != nil { // it is back
			s.remove(e, old.row())
			delete(l.lost, c.place)
		}
		c.id, c.standing, c.record.unwritten = s.newID("c"), cached, ""
		c.log, c.batch, c.record.copies = l, b, append(c.record.copies, c)
		s.add(e, c.row(), "record", c.record.id, "replica", l.id, "batch", b.id, "offset", c.offset,
			"standing", cached, "committed", false, "duplicate", c.duplicate)
		s.update(e, l, c, cached)
		e.records = append(e.records, c.record)
	}
	if s.track(e, l, b); b.isTransactional && b.marker() == "" {
		s.setOutcome(e, b, nil)
	}
	s.setOffsets(e, l, sim.Offsets{Start: l.offsets.Start, End: b.last + 1,
		HighWatermark: l.offsets.HighWatermark})
}

func (l *log) fieldsOf(b *stored) []any {
	return []any{"segment", l.segmentID(b.segment), "pos", b.pos, "size", b.size,
		"baseOffset", b.base, "lastOffset", b.last, "epoch", int64(b.epoch)}
}

// update gives a copy its standing, and reports what follows from that and the log's offsets.
func (s *Story) update(e *event, l *log, c *recordCopy, standing string) {
	var fields []any
	if standing != c.standing {
		c.standing, fields = standing, append(fields, "standing", standing)
	}
	now := heldDamaged
	switch standing {
	case cached, synced:
		if committed := c.offset < l.offsets.HighWatermark; committed != c.committed {
			c.committed, fields = committed, append(fields, "committed", committed)
		}
		if now = heldUncommitted; c.offset < l.offsets.Start {
			now = heldBelowStart
		} else if c.committed {
			now = heldReadable
		}
	case lost:
		now, fields = notHeld, append(fields, "batch", nil)
		l.lost[c.place] = c
	case compacted, deleted:
		now, fields = notHeld, append(fields, "batch", nil)
		c.record.cleaned = standing
	}
	if fields != nil {
		s.set(e, c.row(), fields...)
	}
	if now != c.holding {
		held := &c.record.held[l.ID]
		held[c.holding]--
		held[now]++
		c.holding = now
		c.record.touch()
	}
}

func isIntact(standing string) bool { return standing == cached || standing == synced }

// restand gives all of a batch's copies a new standing, and adds their records to the event.
func (s *Story) restand(e *event, l *log, b *stored, standing string) {
	changed := b.standing != standing
	if b.isTransactional && isIntact(standing) != isIntact(b.standing) && standing != deleted &&
		standing != compacted {
		l.isShaken = true
	}
	b.standing = standing
	for _, c := range b.copies {
		if standing == lost && c.record.cleaned == deleted { // as the leader has done already
			s.update(e, l, c, deleted)
		} else {
			s.update(e, l, c, standing)
		}
		if changed {
			e.records = append(e.records, c.record)
		}
	}
	if standing == lost || standing == compacted || standing == deleted {
		s.remove(e, b.row())
	}
}

// setOffsets moves a log's bounds, and returns the records that the high watermark passes.
func (s *Story) setOffsets(e *event, l *log, now sim.Offsets) (passed []*record) {
	old := l.offsets
	if l.offsets = now; now == old {
		return nil
	}
	s.set(e, l.row(), "logStart", now.Start, "logEnd", now.End, "highWatermark", now.HighWatermark)
	if s.showGroups(e); s.hasTransactions { // settle finds out the rest
		s.setLastStable(e, l, min(max(l.lastStable, now.Start), now.HighWatermark))
	}
	between := func(x, y int64) []*recordCopy {
		copies := l.copiesIn(min(x, y), max(x, y), math.MaxInt)
		for _, c := range copies {
			s.update(e, l, c, c.standing)
			for _, ended := range c.batch.ends {
				for _, each := range ended.copies {
					each.record.touch()
				}
			}
		}
		return copies
	}
	between(old.Start, now.Start)
	return recordsOf(between(old.HighWatermark, now.HighWatermark))
}

// sync makes the active segment durable up to a position.
func (s *Story) sync(e *event, l *log, upTo int64) {
	s.resize(e, l, l.active(), l.active().Size, upTo)
	first := len(l.batches)
	for first > 0 && l.batches[first-1].standing == cached {
		first--
	}
	for _, b := range l.batches[first:] {
		if b.pos+b.size <= upTo {
			s.restand(e, l, b, synced)
		}
	}
}

// takeFrom takes the batches of the active segment that end after a position out of the log.
func (l *log) takeFrom(pos int64) []*stored {
	keep := len(l.batches)
	for ; keep > 0; keep-- {
		if b := l.batches[keep-1]; b.segment != l.active().Base || b.pos+b.size <= pos {
			break
		}
	}
	taken := slices.Concat(l.batches[keep:], l.tail)
	l.batches, l.tail = l.batches[:keep], nil
	return taken
}

// cut shortens the active segment.
func (s *Story) cut(e *event, l *log, size int64) {
	for _, b := range l.takeFrom(size) {
		switch {
		case b.pos >= size:
			s.restand(e, l, b, lost)
			continue
		case b.pos+b.size > size:
			s.restand(e, l, b, torn)
		}
		l.tail = append(l.tail, b)
	}
	s.resize(e, l, l.active(), size, min(l.active().Synced, size))
}

func (s *Story) dropLastSegment(e *event, l *log) {
	s.cut(e, l, 0)
	s.remove(e, row{"segments", l.segmentID(l.active().Base)})
	l.segments = l.segments[:len(l.segments)-1]
}

func (s *Story) dropFirstSegment(e *event, l *log) {
	base := l.segments[0].Base
	for ; len(l.batches) > 0 && l.batches[0].segment == base; l.batches = l.batches[1:] {
		s.restand(e, l, l.batches[0], deleted)
	}
	s.remove(e, row{"segments", l.segmentID(base)})
	l.segments = l.segments[1:]
}
