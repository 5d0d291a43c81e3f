package cli

import (
	"path"

	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

// check runs dump or verify on one path. It returns why that could not be finished, or "".
func (env Env) check(typed string, out *report) string {
	t, err := env.target(typed)
	if err == nil && env.OpenStream != nil {
		data, done, openErr := env.OpenStream(typed)
		if err = openErr; data != nil {
			defer done()
			t.Name = path.Base(t.Name)
			t.FS = vfs.SingleFile(t.Name, data, data.Size())
		}
	}
	if err != nil {
		return describe(t, err)
	}
	t.SkipSegment = func(first, last int64) bool { return !out.filter.hasOffsets(first, last) }
	if root := inspect.ListRoot(t); root != nil {
		if len(root.Partitions)+len(root.Faults)+len(root.Notes) == 0 {
			out.Note(t.Label, "this data directory has no partitions")
		}
		out.root(root)
		return ""
	}
	t.Entries = out.batches
	return out.walk(t)
}

func (r *report) walk(t *inspect.Target) string {
	return describe(t, inspect.Walk(t, r.records || r.filter.active, r))
}

// summary totals the files of one partition.
type summary struct {
	segments, size, batches, records, start, next     int64
	old, gaps, undecoded, unreadable, faults, matches int64
}

var partitionShape = shape{"partition", "", []named{{"segments", ": segments ", false},
	{"size", ", size ", false}, {"batches", ", batches ", false}, {"records", ", records ", false},
	{"base", ", base offset ", false}, {"nextOffset", ", next offset ", false},
	{"oldMessages", ", old-format messages (magic 0 or 1) ", true}, {"gaps", ", gaps ", true},
	{"undecodedRecords", ", records not decoded ", true}, {"faults", ", faults ", true},
	{"unreadableBytes", ", unreadable bytes ", true}}}

func (s *summary) add(file *inspect.Sum, matches int64) {
	s.matches += matches
	if !file.File.Named {
		return // a KRaft snapshot has offsets of its own
	}
	if s.segments++; s.segments == 1 {
		s.start = file.File.Base
	}
	s.next = file.NextOffset
	s.size += file.File.Size
	s.batches += file.Batches
	s.records += file.Records
	s.old += file.Old
	s.undecoded += file.UndecodedRecords
}

// brief reports whether only problems and summaries are listed. That is so in a data root, unless
// dump was asked for records or given a filter.
func (r *report) brief() bool {
	return r.summary != nil && !r.records && !(r.batches && r.filter.active)
}

// root checks a data root. A partition that cannot be read is a fault, and the rest go on.
func (r *report) root(root *inspect.Root) {
	walk := func(t *inspect.Target) *summary {
		r.summary, t.Quiet = &summary{}, true
		if failure := r.walk(t); failure != "" {
			r.Fault(&inspect.Fault{File: t.Label, Reason: failure})
		}
		return r.summary
	}
	for _, label := range root.Ignored {
		r.Note(label, "not checked: neither a partition nor a Kafka file")
	}
	for _, label := range root.Misnamed {
		r.Fault(&inspect.Fault{File: label,
			Reason: label + ": not named TOPIC-N, so Kafka does not start; move it elsewhere"})
	}
	for _, n := range root.Notes {
		r.Note(n.File, n.Text)
	}
	for _, f := range root.Faults {
		r.Fault(f)
	}
	for _, t := range root.Files {
		walk(t)
	}
	for _, t := range root.Partitions {
		if r.Stop() {
			break
		}
		s := walk(t)
		r.told(&partitionShape, t.Label, s.segments, s.size, s.batches, s.records, s.start, s.next,
			s.old, s.gaps, s.undecoded, s.faults, s.unreadable)
		r.matching(s.matches)
		r.shut()
		if r.w != nil {
			r.flush() // the next partition may take minutes
		}
	}
	r.summary = nil
}
