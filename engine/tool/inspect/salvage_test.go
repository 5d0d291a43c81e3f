package inspect_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

type losses struct {
	seen
	ranges string
}

func (l *losses) Detail(_, _ string, fields ...inspect.Field) {
	for _, f := range fields {
		l.ranges += fmt.Sprint(f.Value, " ")
	}
}

// salvage returns the concatenated segments of the result, and the ends of the lost ranges.
func salvage(t *testing.T, segments map[int64][]byte) (log []byte, lost string) {
	t.Helper()
	src, dst, v := fresh(t), fresh(t), &losses{}
	for base, content := range segments {
		put(t, src, dir+"/"+segment.FileName(base, ".log"), content)
	}
	_, err := inspect.Salvage(&inspect.Target{FS: src, Name: dir, Label: dir},
		&inspect.Target{FS: dst, Name: dir, Label: dir}, inspect.SalvageOptions{}, v)
	if err != nil || faultPositions(t, dst, dir) != "" {
		t.Fatal(err, v.all)
	}
	files := allFiles(t, dst)
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(file, ".log") {
			log = append(log, files[file]...)
		}
	}
	return log, strings.TrimSpace(v.ranges)
}

func TestOneFlippedBitCostsOnlyItsBatch(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const base, size = 12, 115
	good := logtest.Log(base, 5)
	for bit := range 2 * size * 8 {
		i, field := bit/8/size, bit/8%size
		if field >= 12 && field < 16 {
			continue // nothing covers the leader epoch
		}
		damaged := logtest.Overwrite(good, bit/8, good[bit/8]^1<<(bit%8))
		got, lost := salvage(t, map[int64][]byte{base: damaged})
		if !bytes.Equal(got, slices.Concat(good[:i*size], good[(i+1)*size:])) ||
			lost != fmt.Sprint(base+3*i, base+3*i+2) {
			t.Fatalf("bit %d: %d bytes salvaged, lost %q", bit, len(got), lost)
		}
	}
}

// Without that file, the salvaged copy would serve records that were deleted.
func TestSalvageKeepsTheLogStart(t *testing.T) {
	src, dst, start := fresh(t), fresh(t), dir+"/"+segment.FileName(4, ".start")
	put(t, src, dir+"/"+segment.FileName(0, ".log"), logtest.Log(0, 3))
	put(t, src, start, nil)
	_, err := inspect.Salvage(&inspect.Target{FS: src, Name: dir, Label: dir},
		&inspect.Target{FS: dst, Name: dir, Label: dir}, inspect.SalvageOptions{}, &losses{})
	_, missing := dst.Stat(start)
	if err != nil || missing != nil || faultPositions(t, dst, dir) != "" {
		t.Error(err, missing)
	}
}

func TestSalvageAcrossSegments(t *testing.T) {
	type dir = map[int64][]byte
	log, cat := logtest.Log, slices.Concat[[]byte]
	for name, c := range map[string]struct {
		segments dir
		want     []byte
		lost     string
	}{
		"torn older segment": {dir{0: log(0, 3)[:150], 9: log(9, 1)},
			cat(log(0, 1), log(9, 1)), "3 8"},
		"zeroed segment":            {dir{0: make([]byte, 500), 9: log(9, 1)}, log(9, 1), "0 8"},
		"unknown end":               {dir{0: log(0, 2)[:120]}, log(0, 1), "3"},
		"name too high":             {dir{100: log(0, 3), 9: log(9, 2)}, log(0, 5), ""},
		"name too low":              {dir{0: log(0, 3), 1: log(9, 2)}, log(0, 5), ""},
		"stray copy":                {dir{0: log(0, 3), 100: log(0, 2), 9: log(9, 1)}, log(0, 4), ""},
		"lone batch, wrong name":    {dir{100: log(0, 1), 3: log(3, 2)}, log(0, 3), ""},
		"lone batch, raised offset": {dir{0: log(1<<40, 1), 3: log(3, 2)}, log(3, 2), "0 2"},
		"wrong name, lowered offset": {dir{1: cat(log(0, 2), log(0, 1), log(9, 1))},
			cat(log(0, 2), log(9, 1)), "6 8"},
		"damaged last offset": {dir{0: logtest.Overwrite(log(0, 2), 133, true)}, log(0, 1), "3"},
		"compacted":           {dir{0: cat(log(5, 1), log(20, 1))}, cat(log(5, 1), log(20, 1)), ""},
		"raised offset ends a segment": {dir{0: cat(log(0, 1), log(67, 1)), 6: log(6, 2)},
			cat(log(0, 1), log(6, 2)), "3 5"},
		"raised offset before damage": {dir{0: cat(log(0, 1), log(67, 1), []byte("xx"), log(9, 2))},
			cat(log(0, 1), log(9, 2)), "3 8"},
		"lowered offset after a gap": {dir{0: cat(log(30, 1), log(17, 1), log(36, 1))},
			cat(log(30, 1), log(36, 1)), "33 35"},
		"stale block with higher offsets": {dir{0: cat(log(0, 1), log(500, 4)[:450], log(12, 9))},
			cat(log(0, 1), log(12, 9)), "3 11"},
		"raised old message": {dir{0: cat(logtest.Old(64), logtest.Old(1), log(2, 1))},
			cat(logtest.Old(1), log(2, 1)), "0 0"},
	} {
		if got, lost := salvage(t, c.segments); !bytes.Equal(got, c.want) || lost != c.lost {
			t.Errorf("%s: %d bytes, lost %q; want %d, %q", name, len(got), lost, len(c.want), c.lost)
		}
	}
}

func TestInterruptedSalvageLeavesNothing(t *testing.T) {
	for after := 0; ; after++ {
		src, dst, asked := filesOf(t, map[string][]byte{name: logtest.Log(0, 3)}), fresh(t), 0
		guard := func(work func(func() bool) error) error {
			return work(func() bool { asked++; return asked > after })
		}
		_, err := inspect.Salvage(&inspect.Target{FS: src, Name: dir, Guard: guard},
			&inspect.Target{FS: dst, Name: "a/b"}, inspect.SalvageOptions{}, &seen{})
		if err == nil && after > 0 {
			return
		}
		if left, _ := dst.ReadDir("."); !errors.Is(err, inspect.ErrInterrupted) || len(left) > 0 {
			t.Fatalf("after %d checks: %v, left %v", after, err, left)
		}
	}
}

// Every second header claims the rest of the file. Work is measured in bytes read.
func TestFalseLengthsDoNotMakeTheScanQuadratic(t *testing.T) {
	bytesRead := func(count int) (total int) {
		const stride = 1024
		log := make([]byte, count*stride)
		for i := range count {
			good := logtest.Batch(int64(6 * i))
			rest := len(log) - i*stride - len(good) - batch.LengthPrefix
			copy(log[i*stride:], append(good, logtest.Overwrite(good, 8, int32(rest))...))
		}
		fsys := vfstest.Wrap(vfs.SingleFile(name, bytes.NewReader(log), int64(len(log))))
		all := walk(t, fsys, name, false).all
		if end := all[len(all)-1]; !strings.HasPrefix(end, fmt.Sprintf("end %d ", count)) {
			t.Errorf("%d intact batches, but %s", count, end)
		}
		for _, call := range fsys.Calls() {
			total += call.Size
		}
		return total
	}
	if small, large := bytesRead(500), bytesRead(4000); large > 10*small {
		t.Errorf("8 times the file: %d bytes read instead of %d", large, small)
	}
}

func TestRepairNoticesAnUnlockedWriterInPreallocatedSpace(t *testing.T) {
	log := append(logtest.Batch(0), make([]byte, 999)...)
	written := logtest.Overwrite(log, 109, logtest.Batch(3))
	fsys := filesOf(t, map[string][]byte{name: log})
	guard := func(work func(func() bool) error) error {
		fsys.Remove(name)
		put(t, fsys, name, written)
		return work(func() bool { return false })
	}
	target := &inspect.Target{FS: fsys, Name: dir, Guard: guard}
	_, err := inspect.Repair(target, inspect.RepairOptions{})
	if !errors.Is(err, inspect.ErrChanged) || !bytes.Equal(get(t, fsys, name), written) {
		t.Error(err)
	}
}
