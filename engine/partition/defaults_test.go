package partition_test

import (
	"errors"
	"maps"
	"testing"

	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// openWithDefaults opens a partition as the manual's example does. Its segments hold one batch.
func openWithDefaults(t *testing.T, disk *crashfs.FS) *partition.Partition {
	t.Helper()
	cfg := partition.Config{NowMs: func() int64 { return now },
		SegmentBytes: 100}
	p, err := partition.Open(vfs.FromHackpad(disk, vfs.Options{Durable: true}), "orders-0", cfg)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestProduceStoresSyncsAndPublishesWithAnyAcks(t *testing.T) {
	for _, acks := range []int16{partition.AcksNone, partition.AcksLeader, partition.AcksAll} {
		disk := crashfs.New()
		p := openWithDefaults(t, disk)
		if r := p.Produce(plain(2), acks); r.Err != nil || r.Last != 1 || p.HighWatermark() != 2 {
			t.Errorf("acks %d: %+v, high watermark %d", acks, r, p.HighWatermark())
		}
		if end := openWithDefaults(t, disk.Crash(nil)).LogEnd(); end != 2 {
			t.Errorf("acks %d: the log ends at %d after a power cut", acks, end)
		}
	}
}

func TestByDefaultProducersAreKnownAcrossRollsAndRestarts(t *testing.T) {
	for story, restart := range map[string]func(*partition.Partition) error{
		"a clean stop": (*partition.Partition).Close,
		"a power cut":  func(*partition.Partition) error { return nil },
		"retention and a power cut": func(p *partition.Partition) error {
			return p.Retain(partition.Retention{Ms: -1, Bytes: 0})
		},
	} {
		disk := crashfs.New()
		p := openWithDefaults(t, disk)
		err := errors.Join(p.Produce(numbered(7, 1, 0, 1), partition.AcksAll).Err,
			p.Produce(numbered(8, 0, 0, 1), partition.AcksAll).Err, restart(p))
		if err != nil {
			t.Fatal(err)
		}
		p = openWithDefaults(t, disk.Crash(nil))
		retry := p.Produce(numbered(7, 1, 0, 1), partition.AcksAll)
		if retry.Verdict.Kind != producer.Duplicate || retry.Base != 0 {
			t.Errorf("%s: a retry gets %+v", story, retry)
		}
		zombie := p.Produce(numbered(7, 0, 1, 1), partition.AcksAll)
		if !errors.Is(zombie.Err, partition.ErrFenced) {
			t.Errorf("%s: an older epoch gets %+v", story, zombie)
		}
	}
}

// The snapshot lies beyond the damage, and must go only if the log is really cut there.
func TestARefusedRecoveryChangesNoFile(t *testing.T) {
	b, fsys := openMemory(t, withSnapshots)
	for sequence := range int32(3) {
		b.mustSend(numbered(7, 0, sequence, 1))
	}
	name, _ := b.ActiveFile()
	b.must(b.Close())
	log, err := vfs.ReadFile(fsys, name)
	b.must(err)
	log[len(log)/2] ^= 1
	b.must(atomicfile.Write(fsys, name, log))
	before := files(t, fsys, b.dir)

	b = open(t, fsys, b.dir, withSnapshots)
	if _, err := b.TruncateTail(); !errors.Is(err, segment.ErrIntactBatches) {
		t.Errorf("TruncateTail returns %v", err)
	}
	b.must(b.Close())
	if !maps.Equal(before, files(t, fsys, b.dir)) {
		t.Error("a file has changed")
	}

	kafkasRule := func(c *partition.Config) { c.NoSnapshots, c.CutIntactBatches = false, true }
	b = open(t, fsys, b.dir, kafkasRule)
	_, err = b.TruncateTail()
	if _, stale := fsys.Stat(b.snapshotName(3)); err != nil || b.LogEnd() != 1 || stale == nil {
		t.Errorf("with Kafka's rule: %v, log end %d, the snapshot: %v", err, b.LogEnd(), stale)
	}
}
