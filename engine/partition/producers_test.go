package partition_test

import (
	"bytes"
	"errors"
	"io"
	"path"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

func withSnapshots(c *partition.Config) { c.NoSnapshots = false }

func (b *broker) snapshotName(offset int64) string {
	return path.Join(b.dir, segment.FileName(offset, ".snapshot"))
}

// logtest.Snapshot lays the file out from Kafka's source, independently of the encoder.
func TestASnapshotHasKafkasLayout(t *testing.T) {
	b, fsys := openMemory(t, withSnapshots)
	b.mustSend(plain(1))
	b.mustSend(numbered(7, 1, 0, 3))
	b.again(nil)
	got, err := vfs.ReadFile(fsys, b.snapshotName(4))
	entry := logtest.Pack(int64(7), int16(1), int32(2), int64(3), int32(2), int64(now), int32(-1),
		int64(-1))
	if err != nil || len(got) < 6 || !bytes.Equal(got[:2], []byte{0, 1}) ||
		!bytes.Equal(got[6:], logtest.Pack(int32(1), entry)) {
		t.Errorf("got % x, %v", got, err)
	}
}

func TestOpeningLoadsTheNewestValidSnapshotAndReplaysTheRest(t *testing.T) {
	good := logtest.Snapshot(9) // epoch 1, sequences 3..5 at offsets 4..6
	for story, c := range map[string]struct {
		newest []byte
		want   string
	}{
		"one written by Kafka": {good, "epoch 1: 3..5"},
		"a wrong CRC":          {logtest.Overwrite(good, 20, int8(-1)), "epoch 0: 0..3 4..6"},
		"an unknown version":   {logtest.Overwrite(good, 0, int16(2)), "epoch 0: 0..3 4..6"},
		"an empty file":        {nil, "epoch 0: 0..3 4..6"},
	} {
		t.Run(story, func(t *testing.T) {
			b, fsys := openMemory(t, withSnapshots)
			b.mustSend(numbered(9, 0, 0, 4))
			first := b.Roll()
			b.mustSend(numbered(9, 0, 4, 3))
			if err := errors.Join(first, b.Roll(), b.Close(),
				atomicfile.Write(fsys, b.snapshotName(7), c.newest)); err != nil {
				t.Fatal(err)
			}
			if got := open(t, fsys, b.dir, withSnapshots).window(9); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func TestALogWithoutSnapshotsIsReplayedFromItsStart(t *testing.T) {
	b, fsys := openMemory(t, func(c *partition.Config) { c.SegmentBytes = 100 })
	b.mustSend(numbered(1, 0, 0, 1))
	b.mustSend(numbered(2, 0, 0, 1))
	if got := b.again(withSnapshots).window(1); got != "epoch 0: 0..0" {
		t.Errorf("got %s", got)
	}
	if _, err := fsys.Stat(b.snapshotName(1)); err == nil {
		t.Error("a snapshot was written while snapshots were off")
	}
}

func TestOpeningReadOnlyKeepsAnObsoleteSnapshot(t *testing.T) {
	b, fsys := openMemory(t, nil)
	if err := errors.Join(b.Close(),
		atomicfile.Write(fsys, b.snapshotName(7), logtest.Snapshot(9))); err != nil {
		t.Fatal(err)
	}
	p, err := partition.OpenReadOnly(fsys, b.dir, partition.Config{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := fsys.Stat(b.snapshotName(7)); err != nil || len(p.ProducerIDs()) > 0 {
		t.Errorf("producers %v, %v", p.ProducerIDs(), err)
	}
}

func TestAdmitRefusesNewBatchesButNotRetries(t *testing.T) {
	var full error
	b, _ := openMemory(t, func(c *partition.Config) {
		c.Admit = func(batch.Batch) error { return full }
	})
	b.mustSend(numbered(1, 0, 0, 1))
	full = kerr.New(kerr.PolicyViolation, "full")
	if got := words(b.send(numbered(1, 0, 1, 1))); got != "error 44" || b.LogEnd() != 1 {
		t.Errorf("got %s, log end %d", got, b.LogEnd())
	}
	b.mustSend(numbered(1, 0, 0, 1))
}

// Kafka drops the expired entries of a snapshot, and then takes each producer's last one.
func TestNoEntryOfASnapshotOutlivesTheProducersNewest(t *testing.T) {
	b, fsys := openMemory(t, withSnapshots)
	for sequence, ms := range []int64{now - 9, now, now - 5} {
		b.mustSend(keyed(batch.Producer{ID: 7, BaseSequence: int32(sequence)}, ms, "a=1"))
	}
	if got := b.again(withSnapshots).window(7); got != "epoch 0: 0..0 1..1 2..2" {
		t.Errorf("restored %s", got)
	}
	data, err := vfs.ReadFile(fsys, b.snapshotName(3))
	b.must(err)
	var ages []int64
	b.must(kafkafmt.ReadSnapshot(io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data))),
		func(e kafkafmt.Producer) { ages = append(ages, now-e.Timestamp) }))
	if !slices.Equal(ages, []int64{9, 5, 5}) {
		t.Errorf("the entries are %v ms old", ages)
	}
}
