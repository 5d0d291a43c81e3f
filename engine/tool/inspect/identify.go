package inspect

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

// identify compares a file's name with its first intact batches.
func (r *reader) identify() {
	f := r.f
	r.kraft = f.format == kraftSuffix ||
		controlType(r.find.Peek(0)) == kafkafmt.SnapshotHeader && r.intactAt(0)
	if f.Named = f.isSegment(); !f.Named {
		f.Base = r.firstOffset()
	} else if r.kraft {
		r.wrongName = ErrNotALog.WithMsg("wrong file name: this is a KRaft snapshot")
		return
	}
	r.base = f.Base
	if h, ok := r.find.Header(0); !f.Named || f.trustName || ok && inSegment(h.First, f.Base) {
		return
	}
	first, ok := r.firstIntact(0)
	if !ok || first.First < 0 || inSegment(first.First, f.Base) {
		return
	}
	second, ok := r.firstIntact(first.End)
	if ok && second.First != first.Last+1 && inSegment(second.First, f.Base) {
		return // the name is right and one base offset is damaged
	}
	r.base = first.First
	r.wrongName = ErrNotALog.WithMsg(fmt.Sprintf(
		"wrong file name: it has base offset %d, but the batches start at %d (%s)",
		f.Base, r.base, segment.FileName(r.base, segment.LogSuffix)))
}

// firstOffset returns the base offset of a file whose name has none.
func (r *reader) firstOffset() int64 {
	first, _ := r.firstIntact(0)
	second, _ := r.find.Header(first.End)
	if h, ok := r.find.Header(0); ok && h.Last+1 == first.First && h.First >= 0 {
		return h.First // a damaged first batch whose offsets are confirmed
	}
	if third, ok := r.find.Header(second.End); ok && second.End > 0 && !second.Old &&
		second.First < first.First && third.First == second.Last+1 {
		return max(second.First-(first.Last-first.First+1), 0) // two batches outvote the first
	}
	return max(first.First, 0)
}

// controlType names the first record of the control batch that b starts with, or returns "".
func controlType(b batch.Batch) string {
	if len(b) < batch.HeaderSize || !b.IsControl() {
		return ""
	}
	if it := b.Records(); it.Next() {
		return kafkafmt.ControlType(it.Record().Key)
	}
	return ""
}

// startsLikeABatch reports whether a write of this segment's first batch could have left the
// file's first bytes, allowing for one damaged field.
func (r *reader) startsLikeABatch() bool {
	const sizeToMagic = 17
	start := r.find.Peek(0)
	start = bytes.Clone(start[:min(len(start), batch.HeaderSize)])
	written := bytes.TrimRight(start, "\x00")
	if bytes.HasPrefix(binary.BigEndian.AppendUint64(nil, uint64(r.base)), written) {
		return true // zeros, or part of the base offset
	}
	if len(start) < 8 {
		return false
	}
	b := batch.Batch(start)
	offsetFits := inSegment(b.BaseOffset(), r.base)
	if len(written) < sizeToMagic {
		return offsetFits
	}
	lengthFits := b.Size() == r.f.Size || b.Size() > 0 && r.intactAt(b.Size())
	if b.Magic() == batch.Magic {
		return offsetFits || lengthFits
	}
	return offsetFits && lengthFits
}
