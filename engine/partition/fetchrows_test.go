package partition_test

import (
	"fmt"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// copied returns a log that starts at the first of these ranges of offsets, with a batch for each.
// A record is stamped ten times its offset.
func copied(t *testing.T, highWatermark int64, ranges ...[2]int64) *partition.Partition {
	p, err := partition.Open(vfs.FromHackpad(crashfs.New(), vfs.Options{}), "t-0",
		partition.Config{NowMs: func() int64 { return 0 }})
	if err == nil {
		err = p.ResetTo(ranges[0][0])
	}
	for i := 0; i < len(ranges) && err == nil; i++ {
		var records []batch.NewRecord
		for offset := ranges[i][0]; offset <= ranges[i][1]; offset++ {
			records = append(records, batch.NewRecord{Timestamp: 10 * offset})
		}
		b, _ := batch.Append(nil, batch.NoProducer, records)
		batch.Batch(b).Stamp(ranges[i][0], 0)
		err = p.AppendCopy(b)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.SetHighWatermark(highWatermark)
	return p
}

// baseOffsets describes the result of a read.
func baseOffsets(data []byte, err error) string {
	if err != nil {
		return kerr.CodeOf(err).String()
	}
	bases := []int64{}
	for ; len(data) > 0; data = data[batch.Batch(data).Size():] {
		bases = append(bases, batch.Batch(data).BaseOffset())
	}
	return fmt.Sprint(bases)
}

// The names are those of Kafka's tests, 4.1.0. Package broker turns a consumer's read between the
// high watermark and the log end into an empty one.
func TestKafkasReadCases(t *testing.T) {
	const outOfRange = "OFFSET_OUT_OF_RANGE"
	type r = [2]int64
	for name, c := range map[string]struct {
		log                *partition.Partition
		maxBytes           int
		consumer, follower map[int64]string
	}{
		"UnifiedLogTest.testReadOutOfRange": {copied(t, 1025, r{1024, 1024}), 1000,
			map[int64]string{1025: "[]", 0: outOfRange, 1026: outOfRange},
			map[int64]string{1025: "[]", 0: outOfRange, 1026: outOfRange}},
		"UnifiedLogTest.testFetchUpToHighWatermark": {copied(t, 3, r{0, 2}, r{3, 4}), 1000,
			map[int64]string{0: "[0]", 1: "[0]", 2: "[0]", 3: "[]"},
			map[int64]string{2: "[0 3]", 4: "[3]", 5: "[]"}},
		"UnifiedLogTest.testReadWithMinMessage": {copied(t, 58, r{50, 50}, r{57, 57}), 1,
			map[int64]string{51: "[57]"}, map[int64]string{51: "[57]"}},
		"LogSegmentTest.testReadFromMiddleOfBatch": {copied(t, 54, r{50, 53}), 1000,
			map[int64]string{52: "[50]"}, nil},
		"ReplicaManagerTest.testFetchBeyondHighWatermark": {copied(t, 0, r{0, 0}, r{1, 1}), 1000,
			map[int64]string{0: "[]"}, map[int64]string{1: "[1]"}},
	} {
		for offset, want := range c.consumer {
			if got := baseOffsets(c.log.Fetch(nil, offset, c.maxBytes, true)); got != want {
				t.Errorf("%s: a consumer at %d reads %s, want %s", name, offset, got, want)
			}
		}
		for offset, want := range c.follower {
			if got := baseOffsets(c.log.FetchUncommitted(nil, offset, c.maxBytes)); got != want {
				t.Errorf("%s: a follower at %d reads %s, want %s", name, offset, got, want)
			}
		}
	}
}

func TestAppendCopyRefusesADamagedOrOverlappingBatch(t *testing.T) {
	p := copied(t, 0, [2]int64{0, 1})
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("v")}})
	batch.Batch(b).Stamp(1, 0)
	overlapping := p.AppendCopy(b)
	batch.Batch(b).Stamp(2, 0)
	b[len(b)-2] ^= 1
	if damaged := p.AppendCopy(b); overlapping == nil || damaged == nil || p.LogEnd() != 2 {
		t.Errorf("%v, %v, log end %d", overlapping, damaged, p.LogEnd())
	}
}
