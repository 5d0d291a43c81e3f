package partition_test

import (
	"math"
	"runtime"
	"strconv"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// smallBatches returns a partition with this many batches of one record, each with its own key.
func smallBatches(t testing.TB, count int, segmentBytes int64) (*partition.Partition, *crashfs.FS) {
	t.Helper()
	disk, cfg := crashfs.New(), partition.Config{NowMs: func() int64 { return 0 }}
	cfg.SegmentBytes = segmentBytes
	p, err := partition.Open(vfs.FromHackpad(disk, vfs.Options{Durable: true}), "t-0", cfg)
	for i := 0; i < count && err == nil; i++ {
		var b []byte
		records := []batch.NewRecord{{Key: []byte(strconv.Itoa(i)), Value: []byte("a")}}
		if b, err = batch.Append(nil, batch.NoProducer, records); err == nil {
			err = p.Append(b, partition.AcksLeader).Err
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	p.AdvanceHighWatermark(p.LogEnd())
	return p, disk
}

func TestCleaningAllocatesTheSameForEachOfManySegments(t *testing.T) {
	for name, clean := range map[string]func(*partition.Partition) error{
		"compaction": func(p *partition.Partition) error {
			_, err := p.Compact(partition.Compaction{})
			return err
		},
		"retention": func(p *partition.Partition) error { return p.Retain(partition.Retention{Ms: -1}) },
	} {
		bytesEach := func(segments int) uint64 {
			p, _ := smallBatches(t, segments, 100)
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			if err := clean(p); err != nil {
				t.Fatal(err)
			}
			runtime.ReadMemStats(&after)
			return (after.TotalAlloc - before.TotalAlloc) / uint64(segments)
		}
		if few, many := bytesEach(50), bytesEach(1000); many > few*5/4 || many > 16<<10 {
			t.Errorf("%s: %d bytes for each of 50 segments, and %d for each of 1000", name, few, many)
		}
	}
}

func TestAFetchReadsSmallBatchesInBulk(t *testing.T) {
	p, disk := smallBatches(t, 2000, 1<<20)
	before := disk.Calls()
	data, err := p.Fetch(nil, 0, math.MaxInt32, true)
	if calls := disk.Calls() - before; err != nil || int64(len(data)) != p.Size() || calls > 20 {
		t.Errorf("read %d of %d bytes in %d calls: %v", len(data), p.Size(), calls, err)
	}
}
