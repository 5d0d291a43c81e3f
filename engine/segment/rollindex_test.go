package segment

import (
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/vfs"
)

// watchedFS calls before ahead of each Create.
type watchedFS struct {
	vfs.FS
	before func(name string)
}

func (w watchedFS) Create(name string) (vfs.File, error) {
	w.before(name)
	return w.FS.Create(name)
}

// A kill between the two would leave a rolled segment that Kafka misreads.
func TestARollWritesTheOldIndexesBeforeItCreatesTheNewSegment(t *testing.T) {
	memory, err := vfs.NewMemory()
	if err != nil {
		t.Fatal(err)
	}
	var offsets, times vfs.Entry
	l, err := Open(watchedFS{memory, func(name string) {
		if name == FileName(2, LogSuffix) {
			offsets, _ = memory.Stat(FileName(0, IndexSuffix))
			times, _ = memory.Stat(FileName(0, TimeIndexSuffix))
		}
	}}, ".", Config{IndexIntervalBytes: 10}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for offset := range int64(2) { // the second batch gets both entries, so the roll adds none
		if err := l.Append(logtest.Batch(offset, batch.NewRecord{Timestamp: 5}), 0); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Roll(); err != nil || offsets.Size != indexEntrySize ||
		times.Size != timeIndexEntrySize {
		t.Errorf("the indexes had %d and %d bytes; %v", offsets.Size, times.Size, err)
	}
}
