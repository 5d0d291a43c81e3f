package partition_test

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/vfstest"
)

const day = 24 * 60 * 60 * 1000

var forced = partition.Compaction{DeleteRetentionMs: day}

// keyed builds a batch from words: "a=1" is a record, "a" a tombstone, and "=1" has no key. The
// records are stamped ms, ms+1 and so on.
func keyed(p batch.Producer, ms int64, words string) []byte {
	var records []batch.NewRecord
	for i, word := range strings.Fields(words) {
		r := batch.NewRecord{Timestamp: ms + int64(i)}
		key, value, hasValue := strings.Cut(word, "=")
		if key != "" {
			r.Key = []byte(key)
		}
		if hasValue {
			r.Value = []byte(value)
		}
		records = append(records, r)
	}
	b, _ := batch.Append(nil, p, records)
	return b
}

// put sends batches, separated by commas. "|" ends a batch and rolls the log.
func (b *broker) put(script string) *broker {
	b.t.Helper()
	for i, batches := range strings.Split(script, "|") {
		if i > 0 {
			b.must(b.Roll())
		}
		for words := range strings.SplitSeq(batches, ",") {
			if strings.TrimSpace(words) != "" {
				b.mustSend(keyed(batch.NoProducer, b.cfg.NowMs(), words))
			}
		}
	}
	return b
}

func (b *broker) compact(c partition.Compaction) partition.CompactionReport {
	b.t.Helper()
	r, err := b.Compact(c)
	b.must(err)
	return r
}

// wantRecords compares the log with words such as "0:a=1", "1:a" and, for an empty batch, "2:()".
func (b *broker) wantRecords(want string) {
	b.t.Helper()
	var got []string
	for _, one := range b.stored() {
		if one.Count() == 0 {
			got = append(got, fmt.Sprint(one.LastOffset(), ":()"))
		}
		b.must(b.cfg.Decompress.Walk(one, func(it batch.Iter) error {
			for it.Next() {
				r := it.Record()
				word := fmt.Sprintf("%d:%s", one.OffsetOf(r), r.Key)
				if r.Value != nil {
					word += "=" + string(r.Value)
				}
				got = append(got, word)
			}
			return it.Err()
		}))
	}
	if strings.Join(got, " ") != want {
		b.t.Fatalf("the log has\n%s\nwant\n%s", strings.Join(got, " "), want)
	}
}

func TestCompactionKeepsTheLastValueOfEachKey(t *testing.T) {
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := open(t, fsys, dir, nil).put("a=1 b=1, =x | c=1, a=2 b | d= | a=3")
		size := func() (n int64) {
			for _, one := range b.stored() {
				n += one.Size()
			}
			return n
		}
		want := partition.CompactionReport{End: 7, Keys: 4, Kept: 4, Superseded: 2, Keyless: 1,
			TombstonesKept: 1, HorizonMs: now + day, BytesBefore: size(), SegmentsBefore: 4,
			SegmentsAfter: 2}
		got := b.compact(forced)
		if want.BytesAfter = size(); got != want {
			t.Errorf("report\n%+v, want\n%+v", got, want)
		}
		for range 2 {
			b.wantRecords("3:c=1 4:a=2 5:b 6:d= 7:a=3")
			if got := b.names("."); got != "0.index 0.log 0.timeindex 7.index 7.log 7.timeindex" {
				t.Error(got)
			}
			b = b.again(nil)
		}
	})
}

// LogCleanerTest.testLogCleanerRetainsProducerLastSequence
func TestCompactionKeepsAProducersLastBatch(t *testing.T) {
	b, _ := openMemory(t, nil)
	b.put("0=0")
	for _, sent := range [][]byte{
		keyed(batch.Producer{ID: 1}, now, "0=1"), keyed(batch.Producer{ID: 2}, now, "0=2"),
		keyed(batch.Producer{ID: 3}, now, "0=3"),
		keyed(batch.Producer{ID: 2, BaseSequence: 1}, now, "1=1"),
	} {
		b.mustSend(sent)
	}
	if r := b.put("|").compact(forced); r.EmptyBatches != 1 {
		t.Errorf("%+v", r)
	}
	b.wantRecords("1:() 3:0=3 4:1=1")
	b = b.again(nil)
	if b.mustSend(keyed(batch.Producer{ID: 1}, now, "0=1")) != 1 || b.LogEnd() != 5 {
		t.Error("the retry was not recognised")
	}
}

// LogCleanerTest.testPartialSegmentClean. The first two passes bring the dirty range to offset 2.
func TestAFullOffsetMapShortensTheRange(t *testing.T) {
	for _, script := range []string{"0=0, 1=1, 0=0, 1=1, 0=0 |", "0=0 1=1 0=0 1=1 0=0 |"} {
		b, _ := openMemory(t, nil)
		b.put(script)
		all := strings.Fields("0:0=0 1:1=1 2:0=0 3:1=1 4:0=0")
		for i, first := range []int{0, 0, 1, 2, 3} {
			if r := b.compact(partition.Compaction{MapBytes: 48}); r.End != int64(i+1) || r.Keys != 1 {
				t.Errorf("pass %d: %+v", i, r)
			}
			b.wantRecords(strings.Join(all[first:], " "))
		}
	}
}

// LogCleanerTest.testCleanTombstone, continued up to the horizon.
func TestATombstoneStaysUntilItsHorizon(t *testing.T) {
	clock := int64(now)
	b, _ := openMemory(t, func(c *partition.Config) { c.NowMs = func() int64 { return clock } })
	b.put("0=0 |").compact(forced)
	b.mustSend(keyed(batch.NoProducer, now-day-10000, "0"))
	b.put("|").compact(forced)
	b.wantRecords("1:0")
	b.put("1=1 |").compact(forced)
	b.wantRecords("1:0 2:1=1")
	clock += day - 1
	if r := b.compact(forced); r.HorizonMs != now+day || r.TombstonesKept != 1 {
		t.Errorf("%+v", r)
	}
	if offset, ms, _ := b.OffsetForTime(0); offset != 1 || ms != now-day-10000 {
		t.Errorf("offset %d is stamped %d", offset, ms)
	}
	clock++
	if r := b.compact(partition.Compaction{MinDirtyRatio: 0.01}); !r.Skipped || r.End != 3 {
		t.Errorf("nothing is dirty, but %+v", r)
	}
	if r := b.compact(forced); r.HorizonMs != -1 || r.Tombstones != 1 {
		t.Errorf("%+v", r)
	}
	b.wantRecords("2:1=1")
}

func TestAPassStopsBelowTheSegmentThatHoldsTheHighWatermark(t *testing.T) {
	b, _ := openMemory(t, nil)
	b.put("a=1, a=2 | a=3, a=4, a |")
	for _, step := range []struct {
		highWatermark, end int64
		want               string
	}{
		{1, 0, "0:a=1 1:a=2 2:a=3 3:a=4 4:a"},
		{4, 2, "1:a=2 2:a=3 3:a=4 4:a"},
		{5, 5, "4:a"},
	} {
		b.SetHighWatermark(step.highWatermark)
		if r := b.compact(forced); r.End != step.end || r.Skipped != (step.end == 0) {
			t.Errorf("high watermark %d: %+v", step.highWatermark, r)
		}
		b.SetHighWatermark(5)
		b.wantRecords(step.want)
	}
}

func TestATombstoneBeyondAFullMapGetsItsHorizonWhenItIsCopied(t *testing.T) {
	b, _ := openMemory(t, nil)
	r := b.put("a=1, b | c |").compact(partition.Compaction{MapBytes: 48, DeleteRetentionMs: day})
	stored := b.stored()
	if r.End != 1 || r.HorizonMs != now+day || !stored[1].HasDeleteHorizon() ||
		stored[2].HasDeleteHorizon() {
		t.Errorf("%+v", r)
	}
}

func TestSegmentsAreMergedWhileTheirIndexesFit(t *testing.T) {
	for name, c := range map[string]struct {
		script string
		want   []int64
	}{
		"three time entries":  {"a=1 | b=1 | c=1 | d=1 |", []int64{0, 3, 4}},
		"four offset entries": {"a=1, b=1, c=1, d=1 | e=1, f=1 | g=1, h=1 |", []int64{0, 6, 8}},
	} {
		t.Run(name, func(t *testing.T) {
			b, _ := openMemory(t, func(c *partition.Config) { c.IndexBytes, c.IndexIntervalBytes = 36, 1 })
			b.put(c.script).compact(forced)
			b.wantSegments(c.want...)
		})
	}
}

func TestOnlyAnEmptySegmentIsMergedBeyondTheRangeOfAnIndex(t *testing.T) {
	const far = 1 << 32
	b, _ := openMemory(t, nil)
	b.put("k=1 | a=1")
	copied := batch.Batch(keyed(batch.NoProducer, now, "a=2"))
	copied.Stamp(far, 0)
	b.must(b.AppendCopy(copied))
	b.AdvanceHighWatermark(far + 1)
	b.put("|").compact(forced)
	b.wantSegments(0, 1, far, far+1)
	b.compact(forced)
	b.wantSegments(0, far, far+1)
	b.wantRecords("0:k=1 4294967296:a=2")
}

func TestTheLagAndTheDirtyRatioHoldAPassBack(t *testing.T) {
	clock := int64(now)
	b, _ := openMemory(t, func(c *partition.Config) { c.NowMs = func() int64 { return clock } })
	b.put("a=1, a=2 |")
	clock += 10
	b.put("a=3 |")
	for _, step := range []struct {
		partition.Compaction
		want string
	}{
		{partition.Compaction{MinLagMs: 11}, "0:a=1 1:a=2 2:a=3"},
		{partition.Compaction{MinLagMs: 10}, "1:a=2 2:a=3"},
		{partition.Compaction{MinDirtyRatio: 0.5}, "1:a=2 2:a=3"},
		{partition.Compaction{MinDirtyRatio: 0.49}, "2:a=3"},
	} {
		b.compact(step.Compaction)
		b.wantRecords(step.want)
	}
}

func TestSegmentsAreMergedWhileTheirOldSizesFit(t *testing.T) {
	b, _ := openMemory(t, func(c *partition.Config) {
		c.SegmentBytes, c.NoSnapshots = 2*int64(len(keyed(batch.NoProducer, now, "a=1"))), false
	})
	b.put("a=1 | a=2 | a=3 | a=4 | a=5 |").compact(forced)
	b.wantSegments(0, 2, 4, 5)
	b.wantRecords("4:a=5")
	b.compact(forced)
	b.wantSegments(0, 5)
	if got := b.names(".snapshot"); got != "5.snapshot" || b.Start() != 0 {
		t.Errorf("snapshots %s, start %d", got, b.Start())
	}
}

func TestWhatIsWrittenAfterATruncationIsDirty(t *testing.T) {
	for _, reset := range []bool{false, true} {
		b, _ := openMemory(t, nil)
		b.put("a=1, b=1, c=1, d=1 |").compact(forced)
		if reset {
			b.must(b.ResetTo(0))
			b.put("a=1")
		} else {
			b.must(b.TruncateTo(1))
		}
		b.put("a=2, a=3 |").compact(forced)
		b.wantRecords("2:a=3")
	}
}

func TestRequireKeysRefusesAKeylessRecord(t *testing.T) {
	b, _ := openMemory(t, func(c *partition.Config) { c.RequireKeys = true })
	r := b.send(keyed(batch.NoProducer, now, "a=1 =2"))
	if kerr.CodeOf(r.Err) != kerr.InvalidRecord {
		t.Errorf("%+v", r)
	}
	b.put("a=1 b").wantRecords("0:a=1 1:b")
}
