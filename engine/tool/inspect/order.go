package inspect

import (
	"fmt"
	"math"
	"strconv"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/resync"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// maxSuspectBytes is how far after a gap the reader looks for offsets that contradict it.
const maxSuspectBytes = 4 << 20

// checkOffsets compares the base offset, which no CRC covers, with what follows the batch.
// Believing one that is too high would put all later batches out of order.
func (r *reader) checkOffsets() *kerr.Error {
	first := r.head.BaseOffset()
	last, _ := kafkafmt.Span(r.head)
	if first < r.expected || !inSegment(last, r.base) { // the scanner checks this only for batches
		return segment.ErrOffsetOrder.At(r.pos, "offset", strconv.FormatInt(first, 10), "")
	}
	if last >= r.f.limit {
		return segment.ErrOffsetOrder.At(r.pos, "lastOffset", strconv.FormatInt(last, 10),
			"below "+strconv.FormatInt(r.f.limit, 10))
	}
	if first == r.expected {
		return nil
	}
	if r.pos >= r.judged {
		run := r.extend(resync.Header{End: r.end, First: first, Last: last}, r.pos+maxSuspectBytes)
		r.judged, r.resumesAt = run.End, r.contradiction(run)
	}
	if r.resumesAt == 0 {
		return nil
	}
	return segment.ErrOffsetOrder.WithMsg(fmt.Sprintf(
		"suspect base offset %d: the log was at offset %d, and continues at %d",
		first, r.expected, r.resumesAt)).In("", r.pos)
}

// extend adds the intact batches that continue a run's offsets, until it passes limit.
func (r *reader) extend(run resync.Header, limit int64) resync.Header {
	for run.End <= limit {
		next, ok := r.find.Header(run.End)
		if !ok || next.First != run.Last+1 || !r.intactAt(run.End) {
			break
		}
		run.End, run.Last = next.End, next.Last
	}
	return run
}

// contradiction returns the lower offset at which the log continues after the run that starts
// here, or 0 if the run is the more believable of the two.
func (r *reader) contradiction(run resync.Header) int64 {
	if next, ok := r.find.Header(run.End); ok && !next.Old && next.First > run.Last+1 {
		return 0 // the usual case in a compacted log
	}
	next, ok := r.firstIntact(run.End)
	if !ok || next.First > run.Last || next.First <= r.expected {
		return 0
	}
	if run.End > r.end { // several batches, such as a block of another file: the longer run wins
		outweighs := next.End + run.End - r.pos
		if next.First >= run.First || r.extend(next, outweighs).End < outweighs {
			return 0
		}
		return next.First
	}
	earliest := r.expected + (run.Last - run.First) + 1 // for next, if this batch fills the gap
	if isCopy := next.First == run.First && run.First != earliest; isCopy || next.First < earliest {
		return 0
	}
	if third, ok := r.find.Header(next.End); ok && third.First == run.Last+(next.Last-next.First)+2 {
		return 0 // a third batch agrees with this one
	}
	return next.First
}

// firstIntact returns the header of the first intact batch from pos on.
func (r *reader) firstIntact(pos int64) (resync.Header, bool) {
	for ; pos < r.f.Size && r.find.Err() == nil; pos = r.find.After(pos) {
		if h, ok := r.find.Intact(pos); ok {
			return h, true
		}
	}
	return resync.Header{}, false
}

// inSegment reports whether a segment that starts at base can hold offset.
func inSegment(offset, base int64) bool { return offset >= base && offset-base <= math.MaxInt32 }
