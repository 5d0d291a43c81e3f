package segment_test

import (
	"testing"

	"kaenlog/engine/segment"
	"kaenlog/engine/vfs/vfstest"
)

func TestAReadWalksOverSmallBatchesWithFewCalls(t *testing.T) {
	const batches = 200
	fsys := vfstest.Memory()
	l := open(t, fsys, segment.Config{})
	defer shut(t, l)
	for i := range int64(batches) {
		add(t, l, sized(t, i, now+i, 100))
	}
	for offset := range int64(batches) {
		fsys.Forget()
		got, err := l.Read(offset, batches, 100)
		if err != nil {
			t.Fatal(err)
		}
		wantBytes(t, "the batch", got, sized(t, offset, now+offset, 100))
		// One checks the index entry, and one has the batches from there on.
		if calls := fsys.Calls(); len(calls) == 0 || len(calls) > 2 {
			t.Fatalf("offset %d: %v", offset, calls)
		}
	}
}
