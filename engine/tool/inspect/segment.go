package inspect

import (
	"fmt"
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/kerr"
)

// Run summarizes intact batches that follow damage.
type Run struct {
	Pos                     int64 // of the first
	Batches                 int64
	FirstOffset, LastOffset int64
}

func (run *Run) add(e *extent) {
	if run.Batches++; run.Batches == 1 {
		run.Pos, run.FirstOffset = e.pos, e.head.BaseOffset()
	}
	run.LastOffset, _ = kafkafmt.Span(e.head)
}

// segmentWalk reports the extents of one file.
type segmentWalk struct {
	*walker
	r *reader

	damaged   bool // a bad extent or batch was reported
	run       Run  // intact batches since then
	unordered bool // unordered record offsets were noted
	footer    bool // the last batch was a KRaft snapshot's footer
}

// segment checks a file of batches and its indexes. The caller reports the End.
func (w *walker) segment(f *File, number, files int) (*Sum, error) {
	indexes := w.t.openIndexes(f) // first: a running broker appends to the log before them
	defer indexes.close()
	r, err := w.t.openReader(f, number, files)
	if err != nil {
		return nil, err
	}
	defer r.log.Close()
	txnIndex := w.t.openTxnIndex(f, w.txns, false)
	defer txnIndex.close()
	w.v.Begin(f)
	w.sum = &Sum{File: f, NextOffset: r.base}
	s := segmentWalk{walker: w, r: r}
	if r.wrongName != nil {
		s.fault(faultOf(r.wrongName, f.Label, 0, 0))
	}
	if f.kafkaSwap {
		w.note(f.Label, "from an unfinished compaction: read as the segment it becomes on startup")
	}
	for !w.v.Stop() && r.next() {
		indexes.compare(&r.extent)
		txnIndex.compare(r)
		s.visit()
	}
	if r.err != nil || w.v.Stop() {
		return s.sum, r.err
	}
	s.finish()
	closed := f.isSegment() && w.t.isClosed(f, s.sum.NextOffset)
	if indexes.finish(); closed && r.wrongName == nil {
		w.t.requireComplete(indexes)
	}
	for _, index := range indexes {
		w.reportIndex(index)
	}
	if f.Named {
		s.txnIndex(txnIndex, closed)
		if f.limit == math.MaxInt64 {
			w.logEnd = s.sum.NextOffset
		}
	}
	return s.sum, nil
}

func (s *segmentWalk) visit() {
	r := s.r
	switch r.kind {
	case goodBatch:
		s.batch()
	case oldMessage:
		s.sum.Old++
		s.sum.NextOffset = r.expected
		s.v.Old(r.pos, r.head)
		s.run.add(&r.extent)
	case zeroTail:
		if r.f.limit < math.MaxInt64 && s.sum.NextOffset < r.f.limit && !s.damaged {
			s.bad(batch.ErrCorrupt.WithMsg(fmt.Sprintf("all zeros where offsets %d..%d should be",
				s.sum.NextOffset, r.f.limit-1)).In("", r.pos))
			return
		}
		s.sum.PreallocatedBytes = r.end - r.pos
		s.routine(r.f.Label, "%s", preallocated(&r.extent))
	default:
		s.endRun()
		if r.head != nil && r.head.Magic() == batch.Magic {
			s.v.Batch(r.pos, r.head, r.fault)
		}
		s.bad(r.fault)
	}
}

func preallocated(e *extent) string {
	return fmt.Sprintf("at byte %d: the last %s are all zeros: preallocated space", e.pos,
		bytesText(e.end-e.pos))
}

func (s *segmentWalk) batch() {
	r, label := s.r, s.r.f.Label
	if first := r.head.BaseOffset(); r.gap > 0 {
		s.v.Gap(label, r.pos, first-r.gap, first-1)
	}
	s.sum.Batches++
	s.sum.Records += int64(r.head.Count())
	s.sum.NextOffset = r.expected
	s.v.Batch(r.pos, r.head, nil)
	var listener Visitor
	if s.records {
		listener = s.v
	}
	switch d := r.decode(s.t.Decoder, listener); {
	case d.fault != nil:
		s.bad(d.fault)
		return
	case d.skipped != "":
		if s.records || s.sum.UndecodedRecords == 0 {
			s.note(label, "at byte %d: valid CRC, records not decoded: %s", r.pos, d.skipped)
		}
		s.sum.UndecodedRecords += int64(r.head.Count())
	case d.unordered && !s.unordered:
		s.unordered = true
		s.note(label, "at byte %d: record offsets are out of order or outside their batch", r.pos)
	}
	s.run.add(&r.extent)
	if r.kraft {
		kind := controlType(r.scan.Buffered())
		s.footer = kind == kafkafmt.SnapshotFooter
		if r.pos == 0 && kind != kafkafmt.SnapshotHeader {
			s.fault(faultOf(batch.ErrCorrupt.WithMsg("the KRaft snapshot has no header"), label, 0, 0))
		}
	}
}

// bad reports the current extent as unreadable.
func (s *segmentWalk) bad(reason *kerr.Error) {
	s.endRun()
	s.damaged = true
	s.fault(s.r.faultHere(reason))
}

func (r *reader) faultHere(reason *kerr.Error) *Fault {
	fault := faultOf(reason, r.f.Label, r.pos, r.end-r.pos)
	if r.head == nil || r.head.Size() != fault.Size {
		fault.Unread = fault.Size
	}
	return fault
}

func (s *segmentWalk) endRun() {
	if run := s.run; s.damaged && run.Batches > 0 {
		s.detail("intact", s.r.f.Label, Field{"pos", run.Pos}, Field{"batches", run.Batches},
			Field{"firstOffset", run.FirstOffset}, Field{"lastOffset", run.LastOffset})
	}
	s.run = Run{}
}

func (s *segmentWalk) finish() {
	s.endRun()
	f := s.r.f
	if s.sum.Old > 0 {
		s.note(f.Label, "old-format messages (magic 0 or 1): valid CRC, not decoded")
	}
	if s.r.kraft && !s.footer {
		s.fault(faultOf(batch.ErrTorn.WithMsg("the KRaft snapshot has no footer"), f.Label, f.Size, 0))
	} else if s.r.kraft && s.sum.Faults == 0 {
		s.routine(f.Label, "KRaft snapshot with header and footer")
	}
}
