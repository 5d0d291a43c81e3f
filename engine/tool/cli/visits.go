package cli

import (
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/tool/inspect"
)

// A report is an inspect.Visitor: these are the items of a walk.

// Stop implements inspect.Visitor: nobody wants what can't be written.
func (r *report) Stop() bool { return r.err != nil }

// Begin implements inspect.Visitor.
func (r *report) Begin(f *inspect.File) {
	if r.filter.matches = 0; r.brief() {
		return
	}
	r.told(&fileShape, f.Label, f.Base, f.Size)
	if !f.Named {
		r.field("baseFrom", "; base offset from ", "its first batch, else 0")
	}
	r.shut()
}

// Batch implements inspect.Visitor.
func (r *report) Batch(pos int64, h batch.Batch, fault error) {
	r.filter.heldPos = -1
	switch {
	case !r.batches || r.brief() || !r.filter.hasBatch(h.BaseOffset(), h.LastOffset(), h.ProducerID()):
	case r.filter.keys != nil:
		r.filter.heldPos = pos
	default:
		r.batch(pos, h, fault)
	}
}

func (r *report) batch(pos int64, h batch.Batch, fault error) {
	crc := "ok"
	if errors.Is(fault, batch.ErrCRC) {
		crc = "differs"
	}
	r.told(&batchShape, "", pos, h.Size(), h.BaseOffset(), h.LastOffset(),
		int64(h.LeaderEpoch()), h.ProducerID(), int64(h.ProducerEpoch()),
		int64(h.BaseSequence()), int64(h.LastSequence()), int64(h.Count()),
		h.BaseTimestamp(), h.MaxTimestamp())
	r.field("codec", "  codec ", h.Codec().String())
	r.field("crc", "  crc ", crc)
	r.mark("transactional", h.IsTransactional())
	r.mark("control", h.IsControl())
	r.mark("logAppendTime", h.LogAppendTime())
	r.mark("deleteHorizon", h.HasDeleteHorizon())
	r.shut()
}

// Old implements inspect.Visitor.
func (r *report) Old(pos int64, h batch.Batch) {
	if offset := h.BaseOffset(); r.batches && !r.brief() && r.filter.keys == nil &&
		r.filter.hasBatch(offset, offset, batch.NoProducerID) {
		r.told(&oldShape, "", pos, h.Size(), h.BaseOffset(), int64(h.Magic()))
		r.shut()
	}
}

// Gap implements inspect.Visitor.
func (r *report) Gap(file string, pos, first, last int64) {
	if r.summary != nil {
		r.summary.gaps++
	}
	if r.brief() || r.filter.keys != nil || !r.filter.hasOffsets(first, last) {
		return
	}
	r.told(&gapShape, file, pos, first, last)
	r.shut()
}

// Fault implements inspect.Visitor.
func (r *report) Fault(f *inspect.Fault) {
	if r.faults == 0 {
		r.firstFault = f.Reason
	}
	if r.faults++; r.summary != nil {
		r.summary.faults++
		r.summary.unreadable += f.Size
	}
	if r.json {
		r.told(&faultShape, f.File, f.Pos, f.Unread)
	} else {
		r.told(&faultShape, "")
	}
	r.field("reason", faultShape.lead, f.Reason)
	r.number("size", "", f.Size)
	r.shut()
}

// Note implements inspect.Visitor.
func (r *report) Note(file, text string) {
	r.told(&noteShape, file)
	r.field("text", ": ", text)
	r.shut()
}

// End implements inspect.Visitor.
func (r *report) End(s *inspect.Sum) {
	if r.summary != nil {
		r.summary.add(s, r.filter.matches)
	}
	if r.brief() {
		return
	}
	r.told(&endShape, s.File.Label, s.Batches, s.Records, s.NextOffset, s.Old, s.Faults,
		s.UnreadableBytes, s.UndecodedRecords, s.PreallocatedBytes)
	r.matching(r.filter.matches)
	r.shut()
}

func (r *report) matching(count int64) {
	if r.filter.active {
		r.number("matchingRecords", ", matching records ", count)
	}
}

// Detail implements inspect.DetailVisitor.
func (r *report) Detail(kind, file string, fields ...inspect.Field) {
	if kind != "intact" && !r.filter.hasEntry(fields) {
		return
	}
	r.told(&shape{kind: kind, lead: spaced(kind) + ": "}, file)
	separator := ": "
	for _, f := range fields {
		switch text := separator + spaced(f.Name) + " "; value := f.Value.(type) {
		case int64:
			r.number(f.Name, text, value)
		case string:
			r.field(f.Name, text, value)
		}
		separator = ", "
	}
	if kind == "lost" && len(fields) == 1 && !r.json {
		r.say(", last offset unknown")
	}
	r.shut()
}

// spaced turns "lastOffset" into "last offset".
func spaced(name string) string {
	var text []byte
	for _, c := range []byte(name) {
		if 'A' <= c && c <= 'Z' {
			text, c = append(text, ' '), c+'a'-'A'
		}
		text = append(text, c)
	}
	return string(text)
}
