package inspect_test

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	lt "kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs/vfstest"
)

// cutByDefault recovers a log with Repair and with TruncateTail. It returns how many bytes are
// left, or -1 if both have refused and changed nothing.
func cutByDefault(t *testing.T, log []byte) int {
	t.Helper()
	files := map[string][]byte{name: log}
	byTool, byLibrary := filesOf(t, files), filesOf(t, files)
	_, toolErr := inspect.Repair(&inspect.Target{FS: byTool, Name: dir}, inspect.RepairOptions{})
	l, err := segment.Open(byLibrary, dir, segment.Config{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	_, libraryErr := l.TruncateTail()
	l.Close()
	left := get(t, byTool, name)
	if (toolErr == nil) != (libraryErr == nil) || !bytes.Equal(left, get(t, byLibrary, name)) {
		t.Fatalf("Repair returned %v, and TruncateTail %v", toolErr, libraryErr)
	}
	if toolErr == nil {
		return len(left)
	}
	if !errors.Is(libraryErr, segment.ErrIntactBatches) {
		t.Fatal(libraryErr)
	}
	unchanged(t, "a refused repair", files, allFiles(t, byTool))
	return -1
}

func TestNoFlippedBitCostsAnIntactBatch(t *testing.T) {
	const size, posLeaderEpoch = 109, 12
	for flipped := range 3 {
		for pos := range size {
			log := lt.Log(0, int64(flipped+2)) // one intact batch follows
			log[flipped*size+pos] ^= 1 << (pos % 8)
			want := -1
			if pos >= posLeaderEpoch && pos < posLeaderEpoch+4 { // nothing can notice it
				want = len(log)
			}
			if got := cutByDefault(t, log); got != want {
				t.Errorf("byte %d of batch %d: %d bytes are left, want %d", pos, flipped, got, want)
			}
		}
	}
}

func TestOnlyATailWithNothingIntactIsCut(t *testing.T) {
	bad := func(base int64) []byte { return lt.Overwrite(lt.Batch(base), 100, []byte("?")) }
	nested := lt.Batch(3, batch.NewRecord{Value: append(lt.Batch(6), "and more"...)})
	for story, c := range map[string]struct {
		tail []byte
		cut  bool
	}{
		"a torn batch":                   {lt.Batch(3)[:70], true},
		"two damaged batches":            {slices.Concat(bad(3), bad(6)), true},
		"zeros":                          {make([]byte, 4096), true},
		"a torn batch that holds one":    {nested[:len(nested)-3], true},
		"a base offset that is zeroed":   {lt.Batch(0), true},
		"an intact batch after two":      {slices.Concat(bad(3), bad(6), lt.Batch(9)), false},
		"an intact batch after zeros":    {append(make([]byte, 70_000), lt.Batch(9)...), false},
		"an intact batch and a torn one": {slices.Concat(bad(3), lt.Batch(6), lt.Batch(9)[:70]), false},
		"an intact batch and zeros":      {slices.Concat(bad(3), lt.Batch(6), make([]byte, 99)), false},
	} {
		want := map[bool]int{true: 109, false: -1}[c.cut]
		if got := cutByDefault(t, append(lt.Batch(0), c.tail...)); got != want {
			t.Errorf("%s: %d bytes are left, want %d", story, got, want)
		}
	}
}

func TestACutDoesNotHandRecordsToALaterMarker(t *testing.T) {
	for _, files := range []map[string][]byte{txnLog("7 7-! | 7 7+"),
		txnLog("7 7+! | 7 7-", [4]int64{7, 2, 3, 4})} {
		fsys := filesOf(t, files)
		_, err := inspect.Repair(&inspect.Target{FS: fsys, Name: name}, inspect.RepairOptions{})
		if !errors.Is(err, inspect.ErrOutcome) {
			t.Error(err)
		}
		unchanged(t, "a refused repair", files, allFiles(t, fsys))
	}
}

func TestAKillLeavesNoPartialCutFile(t *testing.T) {
	tail := bytes.Repeat([]byte("tail"), 3<<18)
	killed := errors.New("killed")
	for lastCall, err := 0, killed; err != nil; lastCall++ {
		disk := filesOf(t, map[string][]byte{name: append(kafka(t), tail...)})
		fsys := vfstest.Wrap(disk)
		fsys.FailIf(false, func(call int, _ vfstest.Call) error {
			return map[bool]error{true: killed}[call > lastCall]
		})
		_, err = inspect.Repair(&inspect.Target{FS: fsys, Name: dir}, inspect.RepairOptions{})
		if e, err := disk.Stat(name + ".cut"); err == nil && e.Size != int64(len(tail)) {
			t.Fatalf("killed after call %d: the .cut file has %d bytes", lastCall, e.Size)
		}
	}

	fsys := filesOf(t, map[string][]byte{name: append(kafka(t), tail...), name + ".cut.tmp": tail[:9]})
	r, err := inspect.Repair(&inspect.Target{FS: fsys, Name: dir, Label: dir}, inspect.RepairOptions{})
	if err != nil || r.Cut != name+".cut" || !bytes.Equal(get(t, fsys, r.Cut), tail) {
		t.Errorf("the next repair: %+v, %v", r, err)
	}
	if _, err := fsys.Stat(name + ".cut.tmp"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the partial file stays: %v", err)
	}
}
