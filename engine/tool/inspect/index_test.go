package inspect_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

const stem = dir + "/00000000000000000000"

func offsetIndex(pairs ...int32) []byte { return logtest.Pack(pairs) }

func timeIndex(pairs ...int32) (b []byte) {
	for pair := range slices.Chunk(pairs, 2) {
		b = logtest.Pack(b, logtest.Time+int64(pair[0]), pair[1])
	}
	return b
}

// faultPositions returns the positions of a walk's faults.
func faultPositions(t *testing.T, fsys vfs.FS, target string) string {
	var all []string
	for _, line := range walk(t, fsys, target, false).all {
		if fields := strings.Fields(line); fields[0] == "fault" {
			all = append(all, fields[1])
		}
	}
	return strings.Join(all, " ")
}

// The log has offsets 0..2 at byte 0, 3..5 at 109, 6..8 at 218 and 9..11 at 327.
var indexCases = []struct {
	name, suffix string
	index        []byte
	faults       string
}{
	{"empty", ".index", nil, ""},
	{"preallocated", ".index", append(offsetIndex(5, 109, 8, 218), make([]byte, 80)...), ""},
	{"first offsets of an old broker", ".index", offsetIndex(3, 109, 6, 218), ""},
	{"a follower's append of two batches", ".index", offsetIndex(8, 109, 11, 327), ""},
	{"wrong batch, and inside a batch", ".index", offsetIndex(2, 109, 7, 227), "0 8"},
	{"a wild position", ".index", offsetIndex(5, 1<<30, 8, 218, 11, 327), "0"},
	{"a wild offset", ".index", offsetIndex(1<<30, 109, 8, 218, 11, 327), "0"},
	{"zeros in the middle", ".index", offsetIndex(5, 109, 0, 0, 11, 327), "8"},
	{"negative", ".index", offsetIndex(-1, -1), "0"},
	{"past the end", ".index", offsetIndex(14, 440), "0"},
	{"torn", ".index", offsetIndex(5, 109, 8), "8"},
	{"good times", ".timeindex", timeIndex(5, 5, 8, 8), ""},
	{"wrong time, and past the end", ".timeindex", timeIndex(1, 5, 8, 900), "0 12"},
	{"a wild offset among times", ".timeindex", timeIndex(5, 900, 8, 8, 11, 11), "0"},
}

func TestIndexesAreComparedWithTheLog(t *testing.T) {
	for _, c := range indexCases {
		fsys := fresh(t)
		put(t, fsys, name, logtest.Log(0, 4))
		put(t, fsys, stem+c.suffix, c.index)
		for _, target := range []string{dir, name, stem + c.suffix} {
			if got := faultPositions(t, fsys, target); got != c.faults {
				t.Errorf("%s, through %s: faults at %q, want %q", c.name, target, got, c.faults)
			}
		}
	}
}

func TestRebuiltIndexesEqualThoseOfARolledSegment(t *testing.T) {
	fsys := fresh(t)
	const count = 4200 // more entries than are written at once
	next := func(n int64) []byte {
		return logtest.Batch(n, batch.NewRecord{Timestamp: n / 3, Value: make([]byte, 4096)})
	}
	log, err := segment.Open(fsys, dir, segment.Config{SegmentBytes: count * int64(len(next(0)))}, nil)
	for n := int64(0); n <= count && err == nil; n++ {
		err = log.Append(next(n), 0)
	}
	if err != nil || log.Close() != nil {
		t.Fatal(err)
	}
	want := allFiles(t, fsys)
	fsys.Remove(stem + ".index")
	fsys.Remove(stem + ".timeindex")
	put(t, fsys, stem+".index", []byte("bad"))
	if _, err := recoverAt(fsys, name, false); err != nil {
		t.Fatal(err)
	}
	unchanged(t, "rebuilding", want, allFiles(t, fsys))
	if got := faultPositions(t, fsys, dir); got != "" {
		t.Errorf("faults at %s", got)
	}
}

// Invariants: whatever both indexes hold, a repair keeps the log and leaves no fault, and it
// changes nothing if there was none.
func FuzzIndexes(f *testing.F) {
	for _, c := range indexCases {
		f.Add(c.index, []byte{})
		f.Add([]byte{}, c.index)
	}
	log := slices.Concat(logtest.Log(0, 4), logtest.Old(12), logtest.Batch(20))
	f.Fuzz(func(t *testing.T, index, times []byte) {
		files := map[string][]byte{name: log, stem + ".index": index, stem + ".timeindex": times}
		fsys := filesOf(t, files)
		healthy := faultPositions(t, fsys, dir) == ""
		if _, err := recoverAt(fsys, dir, false); err != nil || faultPositions(t, fsys, dir) != "" ||
			!bytes.Equal(get(t, fsys, name), log) {
			t.Fatal(err, walk(t, fsys, dir, false).all)
		}
		if healthy {
			unchanged(t, "repairing", files, allFiles(t, fsys))
		}
	})
}
