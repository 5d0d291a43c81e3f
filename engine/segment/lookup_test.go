package segment_test

import (
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// indexedLog has batches of 100 bytes and an index entry for every third. Offsets 0 to 9 are in an
// old segment, and 10 to 13 and 20 in the active one.
func indexedLog(t *testing.T, fsys vfs.FS) *segment.Log {
	l := open(t, fsys, segment.Config{SegmentBytes: 1000, IndexIntervalBytes: 250})
	t.Cleanup(func() { l.Close() })
	for offset := range int64(14) {
		add(t, l, sized(t, offset, now, 100))
	}
	add(t, l, sized(t, 20, now, 100))
	return l
}

func describeLookup(k segment.Lookup) string {
	return fmt.Sprintf("segment %d of %d bytes, entry %d, headers %v, bytes %d+%d+%d", k.Base,
		k.SegmentBytes, k.Entry, k.Scanned, k.IndexBytes, k.HeaderBytes, k.BatchBytes)
}

func TestLookupReportsWhatAReadTouches(t *testing.T) {
	l := indexedLog(t, memory(t))
	for offset, expect := range map[int64]string{
		0:  "segment 0 of 1000 bytes, entry -1, headers [0], bytes 16+61+100",
		2:  "segment 0 of 1000 bytes, entry -1, headers [0 100 200], bytes 16+183+100",
		3:  "segment 0 of 1000 bytes, entry 0, headers [300], bytes 16+61+100",
		8:  "segment 0 of 1000 bytes, entry 1, headers [600 700 800], bytes 16+183+100",
		9:  "segment 0 of 1000 bytes, entry 2, headers [900], bytes 16+61+100",
		11: "segment 10 of 500 bytes, entry -1, headers [0 100], bytes 0+122+100",
		13: "segment 10 of 500 bytes, entry 0, headers [300], bytes 0+61+100",
		15: "segment 10 of 500 bytes, entry 0, headers [300 400], bytes 0+122+200", // in the gap
	} {
		k, err := l.Lookup(offset)
		if got := describeLookup(k); err != nil || got != expect {
			t.Errorf("offset %d: got %s (error %v), want %s", offset, got, err, expect)
		}
		read, _ := l.Read(offset, l.End(), 1)
		wantBytes(t, "the batch", k.Batch, read)
	}
	for _, offset := range []int64{-1, 21, 22} {
		_, err := l.Lookup(offset)
		want(t, err, segment.ErrOffsetOutOfRange)
	}
}

func TestLookupScansFromTheStartWithoutAUsableIndex(t *testing.T) {
	fsys := memory(t)
	l, name := indexedLog(t, fsys), file(0, segment.IndexSuffix)
	check := func(expect string) {
		t.Helper()
		k, err := l.Lookup(3)
		if got := describeLookup(k); err != nil || got != expect {
			t.Errorf("got %s (error %v), want %s", got, err, expect)
		}
	}
	put(t, fsys, name, []byte{0, 0, 0, 3, 0, 0, 0x01, 0xf4}) // offset 3 is not at position 500
	check("segment 0 of 1000 bytes, entry -1, headers [500 0 100 200 300], bytes 8+305+100")
	remove(t, fsys, name)
	check("segment 0 of 1000 bytes, entry -1, headers [0 100 200 300], bytes 0+244+100")
}

func TestLookupReportsADamagedBatch(t *testing.T) {
	fsys := memory(t)
	l, name := indexedLog(t, fsys), file(0, segment.LogSuffix)
	data := get(t, fsys, name)
	data[490] ^= 1
	put(t, fsys, name, data)
	_, err := l.Lookup(4)
	_, readErr := l.Read(4, l.End(), 1)
	if err == nil || err.Error() != readErr.Error() {
		t.Errorf("got %v, but Read returns %v", err, readErr)
	}
}

func TestIndexListsEntriesInFilesAndInMemory(t *testing.T) {
	l := indexedLog(t, memory(t))
	for offset, expect := range map[int64][]segment.IndexEntry{
		0:  {{Offset: 3, Pos: 300}, {Offset: 6, Pos: 600}, {Offset: 9, Pos: 900}},
		10: {{Offset: 13, Pos: 300}},
	} {
		if got, err := l.Index(offset); err != nil || !slices.Equal(got, expect) {
			t.Errorf("segment %d: got %v (error %v), want %v", offset, got, err, expect)
		}
	}
}
