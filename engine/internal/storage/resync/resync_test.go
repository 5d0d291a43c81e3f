package resync

import (
	"bytes"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
)

func finder(b []byte) *Finder { return New(bytes.NewReader(b), int64(len(b))) }

func TestRangeCRCEqualsTheDirectOne(t *testing.T) {
	b := make([]byte, 50*blockSize)
	rand.NewChaCha8([32]byte{}).Read(b)
	f := finder(b)
	for _, c := range []*rangeCRC{&f.castagnoli, &f.ieee} {
		for _, from := range []int64{0, 1, blockSize - 1, blockSize, 9999} {
			for _, to := range []int64{10000, 7 * blockSize, 150001, f.size, 33333} {
				if got := f.checksum(c, from, to); got != crc32.Checksum(b[from:to], c.table) {
					t.Errorf("polynomial %x, bytes %d to %d", c.poly, from, to)
				}
			}
		}
	}
}

func TestAfter(t *testing.T) {
	outer := logtest.Batch(0, batch.NewRecord{Value: append(logtest.Log(1, 2), "padding"...)})
	long := logtest.Batch(0, batch.NewRecord{Value: make([]byte, 1000)})
	large := logtest.Batch(9, batch.NewRecord{Value: bytes.Repeat([]byte{1, 2, 0}, 50000)})
	for name, c := range map[string]struct{ damage, rest []byte }{
		"batches in a value, bad CRC":    {logtest.Overwrite(outer, 17, int32(1)), logtest.Batch(1)},
		"batches in a value, then a gap": {logtest.Overwrite(outer, 17, int32(1)), logtest.Batch(50)},
		"batches in a torn value":        {outer[:len(outer)-3], nil},
		"appended after a torn write":    {long[:100], logtest.Log(0, 2)},
		"a length that skips a batch": {logtest.Overwrite(logtest.Batch(0), 8, int32(97+109)),
			logtest.Log(3, 2)},
		"an old message follows": {[]byte("x"), logtest.Old(4)},
		"a large batch follows":  {[]byte("x"), large},
	} {
		if got := finder(slices.Concat(c.damage, c.rest)).After(0); got != int64(len(c.damage)) {
			t.Errorf("%s: resumed at %d, want %d", name, got, len(c.damage))
		}
	}
}

func TestBatchIsFoundAcrossTheEdgeOfTheWindow(t *testing.T) {
	for n := windowSize - 130; n < windowSize+20; n++ {
		if got := finder(append(make([]byte, n), logtest.Batch(3)...)).After(0); got != int64(n) {
			t.Errorf("resumed at %d, want %d", got, n)
		}
	}
}

// Invariants: the search always advances, stops only at headers, and never passes an intact batch
// at the end of the file.
func FuzzAfter(f *testing.F) {
	f.Add(logtest.Log(0, 2)[:200], uint16(0))
	f.Add(append(logtest.Old(0), logtest.Batch(1)...), uint16(windowSize))
	last := logtest.Batch(1 << 40)
	f.Fuzz(func(t *testing.T, damage []byte, zeros uint16) {
		find := finder(slices.Concat(damage, make([]byte, zeros), last))
		for pos, want := int64(0), find.size-int64(len(last)); pos != want; {
			next := find.After(pos)
			if _, ok := find.Header(next); !ok || next <= pos || next > want || find.Err() != nil {
				t.Fatalf("from %d to %d, last batch at %d: %v", pos, next, want, find.Err())
			}
			pos = next
		}
	})
}
