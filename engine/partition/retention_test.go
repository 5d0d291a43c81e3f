package partition_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs/vfstest"
)

var (
	recordBytes = int64(len(plain(1)))
	keepAll     = partition.Retention{Ms: -1, Bytes: -1}
)

// fivePerSegment configures segments of five one-record batches, and a clock that a test can move.
func fivePerSegment(clock *int64, snapshots bool) func(*partition.Config) {
	return func(c *partition.Config) {
		c.SegmentBytes, c.NoSnapshots = 5*recordBytes, !snapshots
		c.NowMs = func() int64 { return *clock }
	}
}

// fill sends one-record batches of producer 7 up to this log end. The sequence is the offset.
func (b *broker) fill(end int64) *broker {
	b.t.Helper()
	for b.LogEnd() < end {
		b.mustSend(numbered(7, 0, int32(b.LogEnd()), 1))
	}
	return b
}

func (b *broker) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *broker) wantSegments(bases ...int64) {
	b.t.Helper()
	if got := b.Segments(); !slices.Equal(got, bases) {
		b.t.Fatalf("segments %v, want %v", got, bases)
	}
}

// names lists the files that contain part, without leading zeros.
func (b *broker) names(part string) string {
	list, err := b.fs.ReadDir(b.dir)
	b.must(err)
	var names []string
	for _, e := range list {
		if strings.Contains(e.Name, part) {
			names = append(names, strings.TrimLeft(e.Name[:19], "0")+e.Name[19:])
		}
	}
	return strings.Join(names, " ")
}

func (b *broker) deletions() (all []string) {
	for _, e := range b.trace.Entries() {
		if d, ok := e.Event.(trace.SegmentDeleted); ok {
			all = append(all, fmt.Sprint(d.Base, " ", d.Size/recordBytes, " ", d.Reason))
		}
	}
	return all
}

func stampedAt(timestamps ...int64) []byte {
	var records []batch.NewRecord
	for _, ms := range timestamps {
		records = append(records, batch.NewRecord{Timestamp: ms, Value: []byte("vvv")})
	}
	b, _ := batch.Append(nil, batch.NoProducer, records)
	return b
}

func TestRetentionDeletesWholeSegments(t *testing.T) {
	for name, c := range map[string]struct {
		limits partition.Retention
		bases  []int64
		traced string
	}{
		"UnifiedLogTest.shouldDeleteSizeBasedSegments": {
			partition.Retention{Ms: -1, Bytes: 10 * recordBytes}, []int64{5, 10},
			"0 5 retention.bytes"},
		"UnifiedLogTest.shouldDeleteTimeBasedSegmentsReadyToBeDeleted": {
			partition.Retention{Ms: 999, Bytes: -1}, []int64{15},
			"0 5 retention.ms,5 5 retention.ms,10 5 retention.ms"},
		"one byte short of the size limit": {
			partition.Retention{Ms: -1, Bytes: 10*recordBytes + 1}, []int64{0, 5, 10}, ""},
		"exactly retention.ms old": {partition.Retention{Ms: 1000, Bytes: -1}, []int64{0, 5, 10}, ""},
		"both limits off":          {keepAll, []int64{0, 5, 10}, ""},
		"size comes before time": {partition.Retention{Ms: 0, Bytes: 5 * recordBytes}, []int64{15},
			"0 5 retention.bytes,5 5 retention.bytes,10 5 retention.ms"},
	} {
		t.Run(name, func(t *testing.T) {
			everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
				clock := int64(now)
				cfg := fivePerSegment(&clock, true)
				b := open(t, fsys, dir, cfg).fill(15)
				clock += 1000
				b.must(b.Retain(c.limits))
				b.must(b.Retain(c.limits))
				if got := strings.Join(b.deletions(), ","); got != c.traced {
					t.Errorf("traced %q", got)
				}
				for _, suffix := range []string{".log", ".index", ".timeindex", ".snapshot"} {
					if n := len(strings.Fields(b.names(suffix))); n > len(c.bases) {
						t.Errorf("left over: %s", b.names(suffix))
					}
				}
				b = b.again(cfg)
				b.wantSegments(c.bases...)
				if _, err := b.Read(c.bases[0]-1, 1); kerr.CodeOf(err) != kerr.OffsetOutOfRange {
					t.Errorf("reading below the start: %v", err)
				}
				if b.mustSend(numbered(7, 0, 14, 1)) != 14 || b.mustSend(numbered(7, 0, 15, 1)) != 15 {
					t.Error("the producer was forgotten")
				}
			})
		})
	}
}

// UnifiedLogTest.testLogDeletionAfterDeleteRecords
func TestSegmentsBelowTheLogStartAreDeleted(t *testing.T) {
	b, _ := openMemory(t, fivePerSegment(new(int64(now)), false))
	b.fill(15)
	for _, step := range []struct{ to, start, segments int64 }{
		{1, 1, 3}, {6, 6, 2}, {2, 6, 2}, {15, 15, 1}} {
		b.must(b.AdvanceLogStart(step.to))
		b.must(b.Retain(keepAll))
		if b.Start() != step.start || len(b.Segments()) != int(step.segments) {
			t.Errorf("%+v: start %d, segments %v", step, b.Start(), b.Segments())
		}
		if _, err := b.Read(step.start-1, 1); kerr.CodeOf(err) != kerr.OffsetOutOfRange {
			t.Errorf("%+v: reading below the start: %v", step, err)
		}
	}
}

// UnifiedLogTest.testCannotIncrementLogStartOffsetPastHighWatermark
func TestNothingAboveTheHighWatermarkIsGivenUp(t *testing.T) {
	b, _ := openMemory(t, fivePerSegment(new(int64(now)), false))
	for range 100 {
		b.must(b.Append(plain(1), 1).Err)
	}
	b.AdvanceHighWatermark(25)
	if err := b.AdvanceLogStart(26); kerr.CodeOf(err) != kerr.OffsetOutOfRange || b.Start() != 0 {
		t.Errorf("%v, start %d", err, b.Start())
	}
	b.AdvanceHighWatermark(29)
	if b.must(b.Retain(partition.Retention{})); b.Start() != 25 {
		t.Errorf("start %d", b.Start())
	}
}

func TestTimeSearchBeginsAtTheLogStart(t *testing.T) {
	b, _ := openMemory(t, nil)
	b.mustSend(stampedAt(now, now))
	b.mustSend(stampedAt(now, now+1, now+2))
	b.must(b.AdvanceLogStart(3))
	if offset, ms, err := b.OffsetForTime(0); offset != 3 || ms != now+1 || err != nil {
		t.Errorf("offset %d at %d, %v", offset, ms, err)
	}
}

func TestRetentionScansASegmentOnceAndIgnoresItsTimeIndex(t *testing.T) {
	clock := int64(now)
	b, fsys := openMemory(t, nil)
	b.mustSend(stampedAt(now + 500))
	b.mustSend(stampedAt(now))
	b.must(b.Roll())
	index, err := fsys.OpenAppend(b.dir + "/" + segment.FileName(0, segment.TimeIndexSuffix))
	b.must(err)
	b.must(index.Truncate(0))
	_, err = index.Append(append(bytes.Repeat([]byte{0}, 7), 1, 0, 0, 0, 1))
	b.must(err)
	b.must(index.Close())
	b = b.again(fivePerSegment(&clock, false))
	clock += 600
	limits := partition.Retention{Ms: 100, Bytes: -1}
	b.must(b.Retain(limits))
	calls := len(fsys.Calls())
	b.must(b.Retain(limits))
	if b.wantSegments(0, 2); len(fsys.Calls()) != calls {
		t.Errorf("the second pass made the calls %v", fsys.Calls()[calls:])
	}
	clock++
	b.must(b.Retain(limits))
	b.wantSegments(2)
}

func TestRecordsWithoutTimestampsAgeByTheClock(t *testing.T) {
	clock := int64(now)
	b, _ := openMemory(t, fivePerSegment(&clock, false))
	b.mustSend(stampedAt(-1))
	for _, base := range []int64{0, 1} {
		clock += 100
		b.must(b.Retain(partition.Retention{Ms: 100, Bytes: -1}))
		b.wantSegments(base)
	}
}
