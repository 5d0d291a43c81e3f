package inspect

import (
	"cmp"
	"errors"
	"io"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/resync"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

type extentKind int

const (
	goodBatch  extentKind = iota
	oldMessage            // magic 0 or 1 with a valid CRC
	misplaced             // a valid CRC, but offsets that do not fit here
	damage
	zeroTail
)

// extent is a range of a segment file. Consecutive extents cover the whole file.
type extent struct {
	kind     extentKind
	pos, end int64
	head     batch.Batch // nil if unreadable; valid until the next extent
	gap      int64       // offsets missing since the previous extent, if both are good batches
	fault    *kerr.Error // of misplaced and damage
}

func (e *extent) intact() bool { return e.kind == goodBatch || e.kind == oldMessage }

// reader splits a file of batches into extents. Walk, Repair and Salvage all use it, so they
// agree on what is intact.
type reader struct {
	extent // the current one
	err    error

	f      *File
	log    vfs.File
	data   io.ReaderAt // log, with progress reports
	scan   *segment.Scanner
	find   *resync.Finder
	buf    []byte // for a batch that is larger than the scanner's buffer
	record batch.Record

	base      int64       // the name's base offset, unless the contents contradict it
	wrongName *kerr.Error // set if the name and the contents differ
	kraft     bool        // the file is a KRaft snapshot
	expected  int64       // lowest base offset of the next batch
	judged    int64       // end of the last run of batches that followed a gap
	resumesAt int64       // if that run is suspect, the offset that follows it; else 0
	summed    int64       // end of the furthest bad batch whose CRC the scanner computed
}

// openReader opens a file and sets its size, and its base offset if the name has none. The caller
// closes the log. Number and files are for progress reports.
func (t *Target) openReader(f *File, number, files int) (*reader, error) {
	log, err := t.FS.Open(f.name)
	if err != nil {
		return nil, err
	}
	r := &reader{f: f, log: log}
	if f.Size, err = log.Size(); err == nil {
		r.data = t.watch(log, 0, Progress{File: f.Label, Size: f.Size, Number: number, Files: files})
		r.find = resync.New(log, f.Size)
		r.identify()
		err = r.find.Err()
	}
	if err != nil {
		log.Close()
		return nil, doing("reading ", f, err)
	}
	r.scan, r.expected = segment.NewScanner(r.data, f.Size, r.base), r.base
	return r, nil
}

// next moves to the next extent. It returns false at the end of the file and sets err if the
// file cannot be read.
func (r *reader) next() bool {
	pos, afterGood := r.end, r.kind == goodBatch
	if pos >= r.f.Size || r.err != nil {
		return false
	}
	r.extent = extent{pos: pos}
	r.scan.Resume(pos, r.expected)
	var err error
	switch {
	case pos < r.summed && !r.intactAt(pos):
		// Overlapping false lengths would make the scanner sum the same bytes again and again.
		r.damaged(batch.ErrCorrupt.In("", pos))
	case r.scan.Next():
		r.head, r.end = r.scan.Header(), r.scan.End()
		if r.fault = r.checkOffsets(); r.fault != nil {
			r.kind = misplaced
			break
		}
		if r.expected = r.scan.NextOffset(); afterGood {
			r.gap = r.scan.Gap()
		}
	default:
		err = r.rejected()
	}
	if err = cmp.Or(err, r.find.Err()); err != nil {
		r.err = doing("reading ", r.f, err)
	}
	return r.err == nil
}

func (r *reader) intactAt(pos int64) bool {
	_, ok := r.find.Intact(pos)
	return ok
}

// rejected makes an extent of what the scanner stopped at.
func (r *reader) rejected() error {
	fault, ok := segment.Damage(r.scan.Err())
	if !ok {
		return r.scan.Err()
	}
	if r.head = r.scan.Failed(); r.head != nil {
		r.end = r.pos + r.head.Size()
	}
	switch {
	case !errors.Is(fault, segment.ErrOldFormat) && !errors.Is(fault, segment.ErrOffsetOrder):
		r.summed = max(r.summed, r.end)
		r.damaged(fault)
	case r.head == nil:
		return io.ErrUnexpectedEOF // the header could not be read a second time
	case r.head.Magic() != batch.Magic:
		if r.kind, r.fault = misplaced, r.checkOffsets(); r.fault == nil {
			r.kind, r.expected = oldMessage, r.head.BaseOffset()+1
		}
	default:
		r.kind, r.fault = misplaced, fault
	}
	return nil
}

func (r *reader) damaged(fault *kerr.Error) {
	// Fewer zeros than an offset and a length may be the start of a torn batch.
	if r.pos >= r.find.DataEnd() && r.f.Size-r.pos >= batch.LengthPrefix {
		r.kind, r.end = zeroTail, r.f.Size
		return
	}
	claimedEnd := r.end
	r.kind, r.fault, r.end = damage, fault, r.find.After(r.pos)
	if claimedEnd >= r.find.DataEnd() && claimedEnd > r.pos && claimedEnd+batch.LengthPrefix <= r.end {
		r.end = claimedEnd // a torn batch in a preallocated file
	} else if h, ok := r.find.Header(r.end); ok && r.end != claimedEnd && h.End <= r.f.Size &&
		!h.Old && (h.First < r.expected || !inSegment(h.First, r.base)) {
		r.end = h.End // the damage reaches into this batch's base offset
	}
}
