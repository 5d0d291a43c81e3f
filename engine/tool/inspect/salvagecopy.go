package inspect

import (
	"bytes"
	"cmp"
	"io"
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

// segmentCopy writes the intact batches of one source. Neighbouring batches share a write.
type segmentCopy struct {
	*salvage
	src  *source
	log  io.ReaderAt
	base int64 // of the copy

	from, to int64  // a range of the log that is yet to be written
	markers  []byte // restored markers, which come after that range
}

// add appends a range of the log to the copy.
func (c *segmentCopy) add(from, to int64) error {
	if from != c.to || len(c.markers) > 0 {
		if err := c.flush(); err != nil {
			return err
		}
		c.from = from
	}
	c.to = to
	return nil
}

func (c *segmentCopy) isEmpty() bool { return c.to == 0 && len(c.markers) == 0 }

func (c *segmentCopy) flush() (err error) {
	if c.src.copy == nil {
		c.Segments++
		c.src.copy, err = c.out.create(segment.FileName(c.base, segment.LogSuffix), c.src.File)
	}
	if err == nil {
		err = c.out.copy(c.log, c.from, c.to)
	}
	if err == nil {
		err = c.out.copy(bytes.NewReader(c.markers), 0, int64(len(c.markers)))
	}
	c.from, c.markers = c.to, nil
	return err
}

// restore appends an ABORT marker that the log has lost, if its offset lies between the last
// copied batch and limit.
func (c *segmentCopy) restore(marker batch.Batch, limit int64) bool {
	offset := marker.BaseOffset()
	if offset < c.NextOffset || offset >= limit || !inSegment(offset, c.base) {
		return false
	}
	damagedIn := c.damagedIn
	c.count(offset, offset)
	if c.tornLast != offset { // the damage may have held more than the marker
		c.damagedIn = damagedIn
	}
	c.markers = append(c.markers, marker...)
	return true
}

func (s *salvage) copySegment(i int, src *source) error {
	r, err := s.t.openReader(src.File, i+1, len(s.sources))
	if err != nil {
		return err
	}
	defer r.log.Close()
	indexes := s.t.openIndexes(src.File)
	defer indexes.close()
	if r.wrongName != nil {
		s.note(src.Label, "%v", r.wrongName)
	}
	txnIndex := s.t.openTxnIndex(src.File, s.txns, true)
	defer txnIndex.close()
	s.skipTo(src)
	c := &segmentCopy{salvage: s, src: src, log: r.log, base: s.NextOffset}
	limit := int64(math.MaxInt64)
	if i+1 < len(s.sources) {
		limit = s.sources[i+1].first
	}
	txnIndex.restore = func(marker batch.Batch) bool { return c.restore(marker, limit) }
	for r.expected = c.base; r.next(); {
		if s.out.interrupted() {
			return ErrInterrupted
		}
		indexes.compare(&r.extent)
		if !s.keep(r, limit) {
			r.expected = s.NextOffset
			txnIndex.drop(r)
			continue
		}
		txnIndex.compare(r) // first, because it restores the markers before this batch
		last, _ := kafkafmt.Span(r.head)
		s.count(r.head.BaseOffset(), last)
		if err := c.add(r.pos, r.end); err != nil {
			return err
		}
	}
	if last := indexes.finish(); last > 0 && r.err == nil {
		s.note(src.Label, lostTailNote, last)
		txnIndex.lose()
		s.shortened = s.shortened || limit == math.MaxInt64
	}
	txnIndex.finish()
	if err := cmp.Or(r.err, txnIndex.readError()); err != nil {
		return err
	}
	if c.isEmpty() && limit < math.MaxInt64 { // an empty last segment marks the log end
		return nil
	}
	if err := c.flush(); err != nil {
		return err
	}
	return s.writeTxnIndex(txnIndex, c.base)
}

// count accounts for a batch of the copy, and for the offsets that are lost before it.
func (s *salvage) count(first, last int64) {
	s.lose(first)
	s.Batches, s.NextOffset = s.Batches+1, last+1
}

// keep reports whether to copy the current extent, and accounts for one that is left out. The next
// source starts at limit.
func (s *salvage) keep(r *reader, limit int64) bool {
	if r.kind == zeroTail {
		if limit < math.MaxInt64 && s.NextOffset < limit {
			s.damagedIn, s.tornLast = r.f.Label, -1
		}
		return false
	}
	fault := r.fault
	if r.intact() {
		first := r.head.BaseOffset()
		last, _ := kafkafmt.Span(r.head)
		if !s.fits(r, first, last, limit) {
			fault = segment.ErrOffsetOrder.In("", r.pos)
		} else if r.kind == goodBatch {
			fault = r.decode(s.t.Decoder, nil).fault
		}
		if fault == nil {
			return true
		}
	}
	s.v.Fault(r.faultHere(fault))
	s.SkippedBytes += r.end - r.pos
	// The header may be the damaged part, so its count must confirm its last offset.
	h, ok := r.find.Header(r.pos)
	if s.tornLast = -1; ok && !h.Old && s.damagedIn == "" && h.First == s.NextOffset &&
		h.End >= r.end && int64(batch.Batch(r.find.Peek(r.pos)).Count()) == h.Last-h.First+1 {
		s.tornLast = h.Last
	}
	s.damagedIn = r.f.Label
	return false
}

// fits reports whether an intact extent's offsets continue the new log. After a gap, only a
// following batch can justify offsets that belong to the next source.
func (s *salvage) fits(r *reader, first, last, limit int64) bool {
	if first == s.NextOffset || last < limit {
		return true
	}
	next, ok := r.find.Header(r.end)
	return ok && next.First > last
}

// writeTxnIndex gives the segment that was just copied its transaction index, if it needs one.
func (s *salvage) writeTxnIndex(c *txnIndexCheck, base int64) error {
	if c.missing() && len(c.rest) == 0 {
		return nil
	}
	if _, err := s.out.create(segment.FileName(base, txnIndexSuffix), c.log); err != nil {
		return err
	}
	if err := s.out.copy(c.file, 0, c.keep); err != nil {
		return err
	}
	return s.out.copy(bytes.NewReader(c.rest), 0, int64(len(c.rest)))
}
