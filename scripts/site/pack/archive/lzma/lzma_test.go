package lzma

import (
	"bytes"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	witness "github.com/ulikunitz/xz/lzma"
)

// edited returns pieces of random data, each followed by a copy of earlier data with a few changes:
// input for every kind of packet.
func edited(seed uint64, size int) []byte {
	r := rand.New(rand.NewPCG(seed, 0))
	data := []byte{0}
	for len(data) < size {
		for range r.IntN(6) {
			data = append(data, byte(r.IntN(1<<r.IntN(9))))
		}
		distance := 1 + r.IntN(min(len(data), 1<<r.IntN(20)))
		for range r.IntN(1 << r.IntN(10)) {
			data = append(data, data[len(data)-distance]+byte(flag(r.IntN(20) == 0)))
		}
	}
	return data[:size]
}

func TestAnotherDecoderReadsIt(t *testing.T) {
	inputs := [][]byte{make([]byte, 70_000), edited(0, 200_000)}
	for size := 1; size < 300; size += 1 + size/8 {
		inputs = append(inputs, edited(uint64(size), size))
	}
	for _, data := range inputs {
		for _, effort := range []Effort{Best, Quick, Fastest} {
			r, err := witness.NewReader(bytes.NewReader(Compress(data, effort)))
			if err != nil {
				t.Fatal(err)
			}
			if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, data) {
				t.Fatalf("%d bytes came back as %d others: %v", len(data), len(got), err)
			}
		}
	}
}

func TestItIsDenserThanTheLibrary(t *testing.T) {
	data := edited(1, 100_000)
	var theirs bytes.Buffer
	w, err := witness.NewWriter(&theirs)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(data); err != nil || w.Close() != nil {
		t.Fatal("the library failed:", err)
	}
	if ours := len(Compress(data, Best)); ours > theirs.Len()*95/100 {
		t.Errorf("%d bytes, and the library needs %d: use the library", ours, theirs.Len())
	}
}

func TestTheCacheNeverChangesAResult(t *testing.T) {
	cache, data := Cache(filepath.Join(t.TempDir(), "new")), edited(2, 5000)
	entry := filepath.Join(string(cache), key(data, Best))
	check := func(when string, effort Effort) {
		t.Helper()
		if !bytes.Equal(cache.Compress(data, effort), Compress(data, effort)) {
			t.Errorf("%s, the result differs", when)
		}
	}
	check("at first", Best)
	check("from the cache", Best)
	if err := os.Truncate(entry, 100); err != nil {
		t.Fatal(err)
	}
	check("with a truncated entry", Best)

	if err := os.Chtimes(entry, time.Time{}, time.Now().Add(-2*keepFor)); err != nil {
		t.Fatal(err)
	}
	check("with another effort", Quick)
	if _, err := os.Stat(entry); err == nil {
		t.Error("an entry that nobody uses is still there")
	}
}
