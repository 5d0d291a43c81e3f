package story

import (
	"bytes"
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/segment"
)

// No event says what damage or compaction leaves of a segment, so its file is read again.

// scan returns the batches that recovery would accept in a segment's file, by position.
func (s *Story) scan(l *log, seg sim.Segment) (found []int64, data []byte) {
	s.cluster.Unmetered(func() { data, _ = l.ReadFile(seg.Name()) }) // it has just been listed
	scanner := segment.NewScanner(bytes.NewReader(data), int64(len(data)), seg.Base)
	for scanner.Next() {
		found = append(found, scanner.Pos())
	}
	return found, data
}

func batchAt(data []byte, pos int64) batch.Batch {
	return data[pos : pos+batch.Batch(data[pos:]).Size()]
}

// rescan finds out what damage has done to the active segment. No CRC covers a batch's base offset
// and epoch, so those may simply have changed.
func (s *Story) rescan(e *event, l *log) {
	found, data := s.scan(l, *l.active())
	for i, b := range l.takeFrom(0) {
		switch {
		case i < len(found):
			s.move(e, l, b, found[i], batchAt(data, found[i]))
			s.restand(e, l, b, synced)
			l.batches = append(l.batches, b)
			continue
		case b.pos+b.size > int64(len(data)):
			s.restand(e, l, b, torn)
		case i == len(found):
			s.restand(e, l, b, corrupt)
		default:
			s.restand(e, l, b, stranded)
		}
		l.tail = append(l.tail, b)
	}
}

// move reports a batch's header and position, if they have changed.
func (s *Story) move(e *event, l *log, b *stored, pos int64, now batch.Batch) {
	shift := now.BaseOffset() - b.base
	if shift == 0 && b.pos == pos && b.size == now.Size() && b.epoch == now.LeaderEpoch() {
		return
	}
	b.pos, b.size, b.epoch = pos, now.Size(), now.LeaderEpoch()
	b.base, b.last = now.BaseOffset(), now.LastOffset()
	s.set(e, b.row(), l.fieldsOf(b)...)
	for i := 0; shift != 0 && i < len(b.copies); i++ {
		b.copies[i].offset += shift
		s.set(e, b.copies[i].row(), "offset", b.copies[i].offset)
	}
}

// applySwaps reads the segments that compaction has replaced, and reports what they lack.
func (s *Story) applySwaps(e *event, l *log) {
	now := l.Segments()
	var batches []*stored
	var segments []sim.Segment
	for _, base := range l.swapped {
		i, _ := slices.BinarySearchFunc(now, base,
			func(seg sim.Segment, base int64) int { return cmp.Compare(seg.Base, base) })
		end := now[i+1].Base // the active segment is never swapped
		for ; l.segments[0].Base < end; l.segments = l.segments[1:] {
			if seg := &l.segments[0]; seg.Base > base {
				s.remove(e, row{"segments", l.segmentID(seg.Base)})
				continue
			} else if seg.Base == base {
				s.resize(e, l, seg, now[i].Size, now[i].Synced)
			}
			segments = append(segments, l.segments[0])
		}
		found, data := s.scan(l, now[i])
		for ; len(l.batches) > 0 && l.batches[0].segment < end; l.batches = l.batches[1:] {
			switch b := l.batches[0]; {
			case b.segment < base:
				batches = append(batches, b)
			case len(found) > 0 && batchAt(data, found[0]).BaseOffset() == b.base:
				s.thin(e, l, b, base, found[0], batchAt(data, found[0]))
				batches, found = append(batches, b), found[1:]
			default:
				s.restand(e, l, b, compacted)
			}
		}
	}
	l.batches, l.segments = append(batches, l.batches...), append(segments, l.segments...)
	l.swapped = nil
}

// thin reports what compaction has left of a batch, and where.
func (s *Story) thin(e *event, l *log, b *stored, segment, pos int64, now batch.Batch) {
	if b.segment != segment {
		b.segment, b.pos = segment, -1
	}
	s.move(e, l, b, pos, now)
	it := now.Records()
	more := it.Next()
	b.copies = slices.DeleteFunc(b.copies, func(c *recordCopy) bool {
		if more && now.OffsetOf(it.Record()) == c.offset {
			more = it.Next()
			return false
		}
		s.update(e, l, c, compacted)
		e.records = append(e.records, c.record)
		return true
	})
}
