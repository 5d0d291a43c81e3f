package inspector

import (
	"cmp"
	"errors"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/cli"
	"kaenlog/engine/codec"
	"kaenlog/engine/inspect"
	"kaenlog/engine/segment"
)

const (
	maxFindings  = 200
	maxPageBytes = 2 << 20 // of a report; later segments start with an empty page
	maxIndex     = 512     // entries of one segment's index
	maxIndexes   = 32768   // entries of all of them, roughly
)

// decoder is shared, because it keeps a buffer of 16 MiB.
var decoder codec.Decoder

// Report checks one file, or the files of a partition directory, as klog verify does. For each
// damaged segment it adds what klog recover would do. That reads the segment again, so the total
// passed to progress grows when damage is found.
//
// Errors: a duplicate or invalid name; a read error. Damage is part of the result.
// Concurrency: one call of Report or Batch at a time.
func Report(files []File, progress func(done, total int64)) ([]byte, error) {
	if len(files) == 0 {
		return nil, errors.New("no files to inspect")
	}
	d, err := newDir(files, progress)
	if err != nil {
		return nil, err
	}
	t := &inspect.Target{FS: d, Name: ".", Decoder: &decoder}
	if len(files) == 1 {
		t.Name, t.Label = files[0].Name, files[0].Name
	}
	r := &report{dir: d, indexLimit: min(maxIndex, 2+maxIndexes/len(files))}
	if err = inspect.Walk(t, false, r); errors.Is(err, inspect.ErrNoSegment) {
		r.Fault(&inspect.Fault{Reason: "none of these files is a segment: add one with a name like " +
			segment.FileName(0, segment.LogSuffix) + ", or open one file at a time"})
		err = nil
	}
	if err = cmp.Or(d.err, err); err != nil {
		return nil, err
	}
	if progress != nil {
		progress(d.total, d.total)
	}
	var findings [][]byte
	for _, f := range r.findings {
		findings = append(findings, f.json)
	}
	return cli.AppendObject(nil, "faults", r.faults, "findingCount", r.findingCount,
		"findings", findings, "segments", r.segments), nil
}

// report is the visitor that collects a Report.
type report struct {
	page // of the current segment
	dir  *dir

	faults, findingCount int64
	findings             []finding
	segments             [][]byte
	pageBytes            int

	file       *source // the current segment
	damaged    bool
	index      [][]byte // one entry for every stride batches
	stride     int64
	indexLimit int
}

type finding struct {
	json  []byte
	minor bool // a gap or a note
}

func (r *report) Stop() bool { return r.dir.err != nil }

func (r *report) Begin(f *inspect.File) {
	r.file, r.damaged, r.index, r.stride = r.dir.files[f.Label], false, nil, pageSize
	if r.page = (page{limit: pageSize}); r.pageBytes > maxPageBytes {
		r.limit = 0
	}
}

func (r *report) Batch(pos int64, head batch.Batch, fault error) {
	r.addToIndex(pos, head)
	r.page.Batch(pos, head, fault)
}

func (r *report) Old(pos int64, head batch.Batch) { r.Batch(pos, head, nil) }

// addToIndex keeps the index small by dropping every other entry when it is full.
func (r *report) addToIndex(pos int64, head batch.Batch) {
	if r.count%r.stride != 0 {
		return
	}
	r.index = append(r.index,
		cli.AppendObject(nil, "number", r.count, "pos", pos, "baseOffset", head.BaseOffset()))
	if n := len(r.index); n > r.indexLimit {
		for i := 0; i < n; i += 2 {
			r.index[i/2] = r.index[i]
		}
		r.index, r.stride = r.index[:(n+1)/2], 2*r.stride
	}
}

// add keeps a finding if there is room. Damage displaces minor findings, so that the gaps of a
// compacted log cannot hide a fault.
func (r *report) add(minor bool, visit func(inspect.Visitor)) {
	r.findingCount++
	for i := len(r.findings) - 1; i >= 0 && !minor && len(r.findings) == maxFindings; i-- {
		if r.findings[i].minor {
			r.findings = slices.Delete(r.findings, i, i+1)
		}
	}
	if len(r.findings) < maxFindings {
		r.findings = append(r.findings, finding{cli.AppendItems(nil, visit), minor})
	}
}

func (r *report) Fault(f *inspect.Fault) {
	if r.faults++; r.file != nil && f.File == r.file.Name {
		r.needsRepair()
	}
	r.add(false, func(v inspect.Visitor) { v.Fault(f) })
}

func (r *report) Detail(kind, file string, fields ...inspect.Field) {
	r.add(false, func(v inspect.Visitor) { v.(inspect.DetailVisitor).Detail(kind, file, fields...) })
}

func (r *report) Gap(file string, pos, first, last int64) {
	r.add(true, func(v inspect.Visitor) { v.Gap(file, pos, first, last) })
}

func (r *report) Note(file, text string) {
	r.add(true, func(v inspect.Visitor) { v.Note(file, text) })
}

// needsRepair marks the current segment as damaged, and adds a second pass to the progress.
func (r *report) needsRepair() {
	if !r.damaged {
		r.damaged = true
		r.file.remaining += r.file.Size
		r.dir.total += r.file.Size
	}
}

func (r *report) End(s *inspect.Sum) {
	if s.PreallocatedBytes > 0 {
		r.needsRepair()
	}
	page := r.json()
	r.pageBytes += len(page)
	r.segments = append(r.segments, cli.AppendObject(nil,
		"file", cli.AppendItems(nil, func(v inspect.Visitor) { v.Begin(s.File) }),
		"end", cli.AppendItems(nil, func(v inspect.Visitor) { v.End(s) }),
		"listed", r.count, "page", page, "index", r.index, "repair", r.repair()))
}

// repair returns what klog recover would do to the current segment, or nil if it is intact.
func (r *report) repair() any {
	if !r.damaged {
		return nil
	}
	// Without a decoder: the records do not affect where a segment is truncated.
	t := &inspect.Target{FS: r.dir, Name: r.file.Name, Label: r.file.Name}
	plan, err := inspect.Repair(t, inspect.RepairOptions{DryRun: true})
	if err != nil {
		return cli.AppendObject(nil, "refused", err.Error())
	}
	return cli.AppendObject(nil, "repairedSize", plan.Kept, "droppedBytes", plan.Dropped,
		"droppedBatches", plan.Good, "laterSegments", plan.Later, "reason", plan.Reason)
}
