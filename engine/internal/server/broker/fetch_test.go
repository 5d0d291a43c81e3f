package broker

import (
	"slices"
	"testing"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

func fetchFrom(offset int64, minBytes, maxBytes int) *Fetch {
	return &Fetch{MinBytes: minBytes, MaxBytes: 1 << 20,
		Entries: []FetchEntry{{Offset: offset, MaxBytes: maxBytes}}}
}

func TestReadCrossesSegmentsUpToMaxBytes(t *testing.T) {
	f := open(t, alone)
	for range 5 {
		f.produce(1)
	}
	for maxBytes, want := range map[int]int{-1: 1, 0: 1, 2*batchBytes - 1: 1, 2 * batchBytes: 2,
		3 * batchBytes: 3, 1000: 4} {
		req := fetchFrom(1, 0, maxBytes)
		f.Read(req, nil)
		if e := req.Entries[0]; e.Err != nil || len(e.Records) != want*batchBytes {
			t.Errorf("%d bytes: %+v, want %d batches", maxBytes, e, want)
		}
	}
}

func TestOnlyTheFirstBatchOfAResponseIgnoresTheLimits(t *testing.T) {
	f := open(t, meta.Settings{Partitions: 3})
	req := &Fetch{Entries: []FetchEntry{{MaxBytes: 1000}}} // partition 0 stays empty
	for index := range int32(2) {
		id := request.Partition{Index: index + 1}
		f.produce(1, id)
		f.produce(1, id)
		req.Entries = append(req.Entries, FetchEntry{Partition: id, MaxBytes: 1000})
	}
	for maxBytes, want := range map[int][]int{1: {0, 1, 0}, 3*batchBytes - 1: {0, 2, 0},
		3 * batchBytes: {0, 2, 1}} {
		req.MaxBytes = maxBytes
		f.Read(req, []byte("kept"))
		var got []int
		for _, e := range req.Entries {
			got = append(got, len(e.Records)/batchBytes)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d bytes: %v batches, want %v", maxBytes, got, want)
		}
	}
}

// Source: UnifiedLogTest.testFetchUpToHighWatermark and testReadOutOfRange, 4.1.0.
func TestOffsetsBetweenTheHighWatermarkAndTheLogEndAreEmpty(t *testing.T) {
	f := open(t, replicated)
	for range 3 {
		f.produce(1)
	}
	f.followerHas(0, 1)
	for offset, want := range map[int64]struct {
		code      kerr.Code
		size      int
		watermark int64
	}{-1: {1, 0, -1}, 0: {0, batchBytes, 1}, 1: {0, 0, 1}, 3: {0, 0, 1}, 4: {1, 0, -1}} {
		req := fetchFrom(offset, 0, 1000)
		f.Read(req, nil)
		if e := req.Entries[0]; kerr.CodeOf(e.Err) != want.code || len(e.Records) != want.size ||
			e.HighWatermark != want.watermark {
			t.Errorf("offset %d: %+v", offset, e)
		}
	}
	if latest, err := f.OffsetAt(request.Partition{}, Latest, NoEpoch, false); latest.Offset != 1 {
		t.Errorf("the latest offset is %+v, %v", latest, err)
	}
}

func TestWhichFetchesWait(t *testing.T) {
	f := open(t, alone)
	for range 4 { // the segments start at 0 and 2
		f.produce(1)
	}
	for story, c := range map[string]struct {
		req   *Fetch
		waits bool
	}{
		"at the end":              {fetchFrom(4, 1, 1000), true},
		"min bytes of 0":          {fetchFrom(4, 0, 1000), false},
		"exactly min bytes":       {fetchFrom(2, 2*batchBytes, 1000), false},
		"a byte short":            {fetchFrom(2, 2*batchBytes+1, 1000), true},
		"in an older segment":     {fetchFrom(1, 1000, 1000), false},
		"capped by the partition": {fetchFrom(2, 2*batchBytes, batchBytes), true},
		"a partition limit of 0":  {fetchFrom(0, 1, 0), false},
		"out of range":            {fetchFrom(5, 1, 1000), false},
		"no partition":            {&Fetch{MinBytes: 1, MaxBytes: 1}, false},
		"an unknown partition": {&Fetch{MinBytes: 1, MaxBytes: 1, Entries: []FetchEntry{{Offset: 4},
			{Index: 9}}}, false},
	} {
		if waits, _ := f.waits(c.req); waits != c.waits {
			t.Errorf("%s: waits is %t", story, !c.waits)
		}
	}
}

func TestAFetchWaitsForTheHighWatermarkOrItsDeadline(t *testing.T) {
	f := open(t, replicated)
	woken, late := fetchFrom(0, 1, 1000), fetchFrom(0, 1000, 1000)
	_, wokenWaits := f.waits(woken)
	_, lateWaits := f.waits(late)
	if f.produce(1); !wokenWaits() {
		t.Error("a record that is not replicated ends the wait")
	}
	if f.followerHas(0, 1); wokenWaits() || woken.TimedOut || !lateWaits() {
		t.Error("the high watermark ends the wrong wait")
	}
	if f.nowMs = 500; lateWaits() || !late.TimedOut {
		t.Error("the deadline does not end the wait")
	}
}

// Source: DelayedFetch.tryComplete, 4.1.0.
func TestAFetchWaitsAtTheHighWatermarkButNotAboveIt(t *testing.T) {
	f := open(t, replicated)
	f.produce(1)
	at, _ := f.waits(fetchFrom(0, 1, 1000))
	if above, _ := f.waits(fetchFrom(1, 1, 1000)); !at || above {
		t.Error("the wrong one waits")
	}
}
