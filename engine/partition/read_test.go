package partition_test

import (
	"errors"
	"math/rand/v2"
	"path"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/scripts/check/testtier"
)

func smallAndIndexed(c *partition.Config) { c.SegmentBytes, c.IndexIntervalBytes = 1000, 100 }

// Timestamps mostly grow, but go back within and between batches.
func TestOffsetForTimeFindsTheFirstRecordWhateverTheTimeIndexHolds(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for story, spoil := range map[string]func([]byte) []byte{
		"intact":    func(b []byte) []byte { return b },
		"empty":     func([]byte) []byte { return nil },
		"cut short": func(b []byte) []byte { return b[:len(b)/2] },
		"zeros":     func(b []byte) []byte { return append(b, make([]byte, 120)...) },
		"wrong":     func([]byte) []byte { return logtest.Pack(int64(1), int32(19)) },
	} {
		t.Run(story, func(t *testing.T) {
			b, fsys := openMemory(t, smallAndIndexed)
			random := rand.New(rand.NewPCG(1, 2))
			var times []int64
			for i := range int64(50) {
				times = append(times, 100+10*i+random.Int64N(40), 100+10*i+random.Int64N(40))
				b.mustSend(logtest.Batch(0, batch.NewRecord{Timestamp: times[2*i]},
					batch.NewRecord{Timestamp: times[2*i+1]}))
			}
			err := b.Close()
			for name, data := range files(t, fsys, b.dir) {
				if path.Ext(name) == segment.TimeIndexSuffix {
					err = errors.Join(err, atomicfile.Write(fsys, path.Join(b.dir, name), spoil([]byte(data))))
				}
			}
			if b = open(t, fsys, b.dir, smallAndIndexed); err != nil || len(b.Segments()) < 4 {
				t.Fatal(b.Segments(), err)
			}
			for at := range int64(700) {
				want := slices.IndexFunc(times, func(ms int64) bool { return ms >= at })
				got, ms, err := b.OffsetForTime(at)
				if err != nil || got != int64(want) || want >= 0 && ms != times[want] {
					t.Fatalf("at %d: offset %d, time %d, %v; want offset %d", at, got, ms, err, want)
				}
			}
		})
	}
}

func TestReadsStopAtTheHighWatermark(t *testing.T) {
	b, _ := openMemory(t, smallAndIndexed)
	size := int64(len(plain(2)))
	for range 40 {
		b.mustSend(plain(2))
	}
	b.Append(logtest.Batch(0, batch.NewRecord{Timestamp: now + 1}), 1)
	for offset := range int64(81) {
		want := (40 - offset/2) * size
		available, err := b.Available(offset, 1<<20)
		data, errFetch := b.Fetch(nil, offset, 1<<20, false)
		if available != want || int64(len(data)) != want || err != nil || errFetch != nil {
			t.Errorf("from %d: %d available (%v), %d fetched (%v), want %d", offset, available, err,
				len(data), errFetch, want)
		}
	}
	if offset, _, err := b.OffsetForTime(now + 1); offset != -1 || err != nil {
		t.Errorf("found the unpublished offset %d, %v", offset, err)
	}
}
