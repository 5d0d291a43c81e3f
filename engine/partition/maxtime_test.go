package partition_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
)

func TestOffsetOfMaxTimeLooksOnlyBetweenTheLogStartAndTheHighWatermark(t *testing.T) {
	b, fsys := openMemory(t, smallAndIndexed)
	random := rand.New(rand.NewPCG(1, 2))
	var times []int64
	for i := range int64(16) { // falling, with repeats, so that the highest is often just deleted
		times = append(times, 200-10*i+10*random.Int64N(6))
	}
	times = append(times, 0, -1, -1)
	for _, ms := range times {
		b.mustSend(logtest.Batch(0, batch.NewRecord{Timestamp: ms}))
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	b = open(t, fsys, b.dir, smallAndIndexed)
	b.Append(logtest.Batch(0, batch.NewRecord{Timestamp: 1000}), 1) // not published
	for start := range len(times) + 1 {
		if err := b.AdvanceLogStart(int64(start)); err != nil {
			t.Fatal(err)
		}
		want, wantMs := -1, int64(-1)
		if rest := times[start:]; len(rest) > 0 {
			wantMs = slices.Max(rest)
			want = start + slices.Index(rest, wantMs)
		}
		if got, ms, err := b.OffsetOfMaxTime(); got != int64(want) || ms != wantMs || err != nil {
			t.Errorf("from %d: offset %d at %d, %v; want %d at %d", start, got, ms, err, want, wantMs)
		}
	}
}
