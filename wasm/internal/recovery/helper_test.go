package recovery

import (
	"slices"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/vfs"
)

const firstLog = "00000000000000000000.log"

// demoSegment runs a demo with some boolean flags, and returns one of its segments, undamaged.
func demoSegment(t *testing.T, demoName, file string, flags ...string) Segment {
	t.Helper()
	spec, _ := demo.SpecOf(demoName)
	var sets []demo.Set
	for _, flag := range flags {
		sets = append(sets, demo.Set{Name: flag, Text: "true"})
	}
	fsys := must(vfs.NewMemory())
	must(demo.DoAlone(spec, fsys, must(spec.Parse(sets))))
	s := Segment{Name: file}
	for _, f := range must(demo.ReadFiles(fsys, "")) {
		s.RunFiles = append(s.RunFiles, f.Name)
		if f.Name == file {
			s.Original, s.Damaged = f.Data, f.Data
		}
	}
	if len(s.Original) == 0 {
		t.Fatalf("the %s demo wrote nothing to %s", demoName, file)
	}
	return s
}

// produceSegment has batches at 0, 213, 502, 867, 1004, 1141 and 1278, and ends at 1415.
func produceSegment(t *testing.T) Segment {
	return demoSegment(t, "produce", firstLog, "truncate-tail")
}

// damage is what a reader does to a segment.
type damage struct {
	flips []int
	tear  int // bytes removed from the end
}

func (d damage) apply(s Segment) Segment {
	s.Damaged = slices.Clone(s.Original)
	for _, pos := range d.flips {
		s.Damaged[pos] ^= 1
	}
	s.Damaged = s.Damaged[:len(s.Damaged)-d.tear]
	return s
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
