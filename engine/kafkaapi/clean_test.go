package kafkaapi

import (
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// keyedAt returns a 70-byte batch with one record.
func keyedAt(timestampMs int64) []byte {
	return logtest.Batch(0, batch.NewRecord{Timestamp: timestampMs, Key: []byte("k"),
		Value: []byte("v")})
}

func TestCleanDeletesNothingByDefault(t *testing.T) {
	f := start(t, Config{SegmentBytes: 70})
	for range 3 {
		f.produce("t", keyedAt(1))
	}
	if f.Clean(); len(f.stored("t")) != 3*70 {
		t.Error("records are missing")
	}
}

func TestRetentionFreesMemoryAndEndsAParkedFetch(t *testing.T) {
	f := start(t, Config{MaxLogBytes: 2 * 70, Retention: &partition.Retention{Ms: 10, Bytes: -1}})
	wantCodes := func(codes ...kerr.Code) {
		t.Helper()
		for _, code := range codes {
			if r := f.produce("t", keyedAt(f.nowMs)); r.ErrorCode != int16(code) {
				t.Fatalf("%+v, want %v", r, code)
			}
		}
	}
	wantCodes(kerr.None, kerr.None, kerr.PolicyViolation)
	f.Clean()
	wantCodes(kerr.PolicyViolation)
	f.conn.Wait = func(<-chan struct{}, int64) bool {
		f.nowMs += 11
		f.Clean()
		return true
	}
	req := fetchRequest("t", 0)
	req.MinBytes, req.MaxWaitMillis = 1000, 500
	if r := f.fetch(req); r.ErrorCode != int16(kerr.OffsetOutOfRange) {
		t.Errorf("%+v", r)
	}
	wantCodes(kerr.None, kerr.None, kerr.PolicyViolation)
	if r := f.fetch(fetchRequest("t", 2)); r.LogStartOffset != 2 || len(r.RecordBatches) != 2*70 ||
		!strings.Contains(f.narration.String(), "deletes offsets 0..1; the log starts at offset 2") {
		t.Errorf("%+v\n%s", r, &f.narration)
	}
}

func TestSegmentMsGoesByTheRecordsTimestamps(t *testing.T) {
	f := start(t, Config{SegmentMs: 100})
	for _, ms := range []int64{5, 105, 1, 106, 206} {
		f.produce("old", keyedAt(ms))
	}
	for range 3 {
		f.produce("unstamped", keyedAt(-1))
		f.nowMs += 100
	}
	for name, second := range map[string]int64{"old": 3, "unstamped": 2} {
		p := f.core.Partition(partitionOf(f.core.Metadata().Topic(name), 0))
		if bases := p.Log.Segments(); len(bases) != 2 || bases[1] != second {
			t.Errorf("%s has the segments %v", name, bases)
		}
	}
}

func TestACompactedTopicNeedsKeysAndReportsAFailedPass(t *testing.T) {
	f := start(t, Config{SegmentBytes: 70, Compaction: &partition.Compaction{MinDirtyRatio: 0.5}})
	if r := f.produce("t", numbered(0, 0)); r.ErrorCode != int16(kerr.InvalidRecord) {
		t.Errorf("%+v", r)
	}
	for range 3 {
		f.produce("t", keyedAt(1))
	}
	f.disk.FailAt(2, nil, 0)
	f.Clean()
	f.wantWarning("t-0 cannot be cleaned: compacting data/t-0")
	f.Clean()
	if r := f.fetch(fetchRequest("t", 0)); batch.Batch(r.RecordBatches).BaseOffset() != 1 ||
		!strings.Contains(f.narration.String(), "below offset 2 keeps 1 record and removes 1") {
		t.Errorf("%+v\n%s", r, &f.narration)
	}
}

func TestATopicsOwnRetentionAppliesUnderTheDefaults(t *testing.T) {
	f := start(t, Config{})
	if _, err := f.core.CreateTopic("brief", 1,
		[]meta.Override{{Name: "retention.ms", Text: "10"}}, false); err != nil {
		t.Fatal(err)
	}
	f.produce("brief", keyedAt(f.nowMs))
	f.produce("kept", keyedAt(f.nowMs))
	f.crash()
	f.nowMs += 11
	f.Clean()
	brief, kept := f.fetch(fetchRequest("brief", 1)), f.fetch(fetchRequest("kept", 1))
	if brief.LogStartOffset != 1 || kept.LogStartOffset != 0 {
		t.Errorf("the logs start at %d and %d", brief.LogStartOffset, kept.LogStartOffset)
	}
}
