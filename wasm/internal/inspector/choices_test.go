package inspector_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/wasm/internal/inspector"
)

const stem = "00000000000000000000"

var (
	sound = log(3, 1)
	torn  = sound[:3*size-5]
)

func TestEveryChosenFileIsCheckedOrNamedAsUnchecked(t *testing.T) {
	segment, index := file(name, sound), file(stem+".index", nil)
	for story, c := range map[string]struct {
		files     []inspector.File
		damaged   string // the file with the one fault
		unchecked []string
	}{
		"two renamed logs": {
			[]inspector.File{file("good.log", sound), file("torn.log", torn)}, "torn.log", nil},
		"a torn copy beside its segment": {
			[]inspector.File{segment, file(stem+" copy.log", torn)}, stem + " copy.log", nil},
		"a second download": {
			[]inspector.File{segment, index, file(stem+" (1).log", sound)}, "", nil},
		"two backups": {
			[]inspector.File{file(name+".bak", torn), file("old", sound)}, name + ".bak", nil},
		"a backup and a leftover in a partition": {
			[]inspector.File{segment, file(name+".bak", torn), file(name+".deleted", torn)},
			"", []string{name + ".bak", name + ".deleted"}},
		"only indexes": {
			[]inspector.File{index, file(stem+".timeindex", make([]byte, 12))},
			"", []string{stem + ".index", stem + ".timeindex"}},
		"the index of another segment": {
			[]inspector.File{segment, file("00000000000000000007.index", nil)},
			"", []string{"00000000000000000007.index"}},
		"a renamed log with its index": {
			[]inspector.File{file("a.log", sound), file("a.index", nil)}, "", []string{"a.index"}},
		"an empty file":   {[]inspector.File{file(name, nil)}, "", []string{name}},
		"a new partition": {[]inspector.File{file(name, nil), index}, "", nil},
	} {
		t.Run(story, func(t *testing.T) {
			r := check(c.files...)
			var damaged []string
			for _, fault := range only(r.Findings, "fault") {
				damaged = append(damaged, fmt.Sprint(fault["file"]))
			}
			equal(t, "damaged", strings.Join(damaged, ", "), c.damaged)
			equal(t, "unchecked", fmt.Sprint(r.Unchecked), fmt.Sprint(c.unchecked))
		})
	}
}

// The page finds a segment or a fault among the chosen files by its name.
func TestAnyPairOfFilesGetsAReportAboutThoseFiles(t *testing.T) {
	var pool []inspector.File
	for _, each := range []string{name, "00000000000000000003.log", "a.log", "notes", ".lock",
		stem + ".index", stem + ".txnindex", stem + ".snapshot", name + ".swap", name + ".deleted",
		stem + "-0000000000.checkpoint", "partition.metadata"} {
		pool = append(pool, file(each, nil), file(each, sound), file(each, torn))
	}
	for i, a := range pool {
		for _, b := range pool[:i] {
			if a.Name == b.Name {
				continue
			}
			r, names := check(a, b), []any{a.Name, b.Name}
			named := only(r.Findings, "fault")
			for _, s := range r.Segments {
				named = append(named, s.File)
			}
			for _, each := range named {
				if !slices.Contains(names, each["file"]) {
					t.Errorf("%v of %d and %d bytes: the report has %v", names, a.Size, b.Size, each)
				}
			}
		}
	}
}

func TestARepairNeverCutsIntactBatches(t *testing.T) {
	for story, c := range map[string]struct {
		file    inspector.File
		kept    int
		salvage string
	}{
		"a torn tail":      {file(name, torn), 2 * size, ""},
		"a bad last batch": {file(name, flip(sound, 2*size+68)), 2 * size, ""},
		"a flipped bit":    {file(name, flip(sound, size+68)), 0, "klog recover DIR --salvage NEW"},
		"a flipped length": {file(name, flip(sound, size+9)), 0, "klog recover DIR --salvage NEW"},
		"a renamed copy with a bad start": {
			file("a copy.log", flip(sound, 68)), 0, "klog recover FILE --salvage NEW"},
	} {
		repair := check(c.file).Segments[0].Repair
		equal(t, story, []any{repair.RepairedSize, repair.Salvage}, []any{c.kept, c.salvage})
	}
}
