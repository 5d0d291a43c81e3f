package inspector

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/inspect"
)

const (
	maxFindings  = 200
	maxPageBytes = 2 << 20 // of a report; later segments start with an empty page
	maxIndex     = 512     // entries of one segment's index
	maxIndexes   = 32768   // entries of all of them, roughly
)

// decoder is shared, because it keeps a buffer of 16 MiB.
var decoder codec.Decoder

// Report checks the files of a partition directory together, as klog verify does, and any others
// one by one: see splitPartition. It lists the files that it could not check. For each damaged
// segment it adds what klog recover would do. That reads the segment again, so the total passed to
// progress grows when damage is found.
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
	r := &report{dir: d, indexLimit: min(maxIndex, 2+maxIndexes/len(files))}
	partition, loose := splitPartition(d.listed)
	if len(partition) > 0 {
		d.listed = partition
		err = inspect.Walk(&inspect.Target{FS: d, Name: ".", Decoder: &decoder}, false, r)
	}
	for _, name := range loose {
		err = cmp.Or(err, r.checkAlone(d.files[name]))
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
		"findings", findings, "segments", r.segments, "unchecked", d.unchecked()), nil
}

// splitPartition returns the files that belong to a partition directory, and those to check one by
// one. There is a partition only if a file has a segment's name. A log under any other name, such
// as a renamed copy, is no part of it.
func splitPartition(names []string) (partition, loose []string) {
	hasPartition := len(names) > 1 && slices.ContainsFunc(names, isSegment)
	for _, name := range names {
		if hasPartition && (isSegment(name) || !strings.HasSuffix(name, segment.LogSuffix)) {
			partition = append(partition, name)
		} else {
			loose = append(loose, name)
		}
	}
	return partition, loose
}

func isSegment(name string) bool {
	_, ok := segment.ParseFileName(name, segment.LogSuffix)
	return ok
}

// checkAlone checks a file without its partition. Unless that finds a fault, it proves nothing of
// an empty file, or of an index, which is right or wrong only beside its log.
func (r *report) checkAlone(f *source) error {
	before := r.faults
	t := &inspect.Target{FS: r.dir, Name: f.Name, Label: f.Name, Decoder: &decoder}
	err := inspect.Walk(t, false, r)
	isIndex := strings.HasSuffix(f.Name, "index")
	if r.faults == before && (f.Size == 0 || isIndex) {
		f.isChecked = false
	}
	if r.faults == before && f.Size == 0 && !isIndex {
		r.Note(f.Name, "the file is empty")
	}
	return err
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

// repair returns what klog recover would do to the current segment, or nil if it is intact. Where
// it refuses to cut intact batches, that is the two commands that go on from there.
func (r *report) repair() any {
	if !r.damaged {
		return nil
	}
	// Without a decoder: the records do not affect where a segment is truncated.
	t := &inspect.Target{FS: r.dir, Name: r.file.Name, Label: r.file.Name}
	plan, err := inspect.Repair(t, inspect.RepairOptions{DryRun: true})
	isRefused := errors.Is(err, segment.ErrIntactBatches) || errors.Is(err, inspect.ErrNotALog)
	if isRefused && plan.Behind.Batches > 0 && !plan.KRaft {
		target := "DIR"
		if !isSegment(r.file.Name) { // so it is in no partition
			target = "FILE"
		}
		return cli.AppendObject(nil, "intactBatches", plan.Behind.Batches,
			"salvage", "klog recover "+target+" --salvage NEW", "force", "klog recover FILE --force")
	} else if err != nil {
		return cli.AppendObject(nil, "refused", err.Error())
	}
	return cli.AppendObject(nil, "repairedSize", plan.Kept, "droppedBytes", plan.Dropped,
		"laterSegments", plan.Later, "reason", plan.Reason)
}
