package kafkaapi

import (
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

const epochsFile = "leader-epoch-checkpoint"

// copyIn makes these files the partition t-0, and restarts the broker.
func (f *fixture) copyIn(files map[string][]byte) {
	f.t.Helper()
	if err := vfs.MkdirAllSync(f.cfg.FS, "data/t-0"); err != nil {
		f.t.Fatal(err)
	}
	for name, data := range files {
		if err := atomicfile.Write(f.cfg.FS, "data/t-0/"+name, data); err != nil {
			f.t.Fatal(err)
		}
	}
	f.crash()
}

func logName(base int64) string { return segment.FileName(base, segment.LogSuffix) }

// inEpochs returns a batch of three records for each epoch.
func inEpochs(epochs ...int32) (log []byte) {
	for i, epoch := range epochs {
		log = append(log, logtest.Overwrite(logtest.Batch(3*int64(i)), 12, epoch)...)
	}
	return log
}

func (f *fixture) listOffset(timestamp int64, epoch int32) kmsg.ListOffsetsResponseTopicPartition {
	req := offsetsRequest(5, timestamp)
	req.Topics[0].Partitions[0].CurrentLeaderEpoch = epoch
	return ask[*kmsg.ListOffsetsResponse](f, req).Topics[0].Partitions[0]
}

func TestTheLeaderEpochOfACopiedPartitionNeverFalls(t *testing.T) {
	for story, c := range map[string]struct {
		files      map[string][]byte
		epoch      int32
		checkpoint string
	}{
		"only the log": {map[string][]byte{logName(0): inEpochs(0, 2)}, 2, "0\n2\n0 0\n2 3\n"},
		"an empty active segment after a gap": {
			map[string][]byte{logName(0): inEpochs(0, 2), logName(9): nil}, 2, "0\n2\n0 0\n2 3\n"},
		"an epoch without batches": {map[string][]byte{logName(0): inEpochs(0, 2),
			epochsFile: []byte("0\n3\n0 0\n2 3\n4 6\n")}, 4, "0\n3\n0 0\n2 3\n4 6\n"},
		"epochs beyond the log end": {map[string][]byte{logName(0): inEpochs(0, 2),
			epochsFile: []byte("0\n4\n0 0\n2 3\n4 7\n6 9\n")}, 6, "0\n3\n0 0\n2 3\n6 6\n"},
		"a checkpoint behind the log": {map[string][]byte{logName(0): inEpochs(0, 2),
			epochsFile: []byte("0\n1\n0 0\n")}, 2, "0\n2\n0 0\n2 3\n"},
		"a damaged checkpoint": {map[string][]byte{logName(0): inEpochs(0, 2, 0),
			epochsFile: []byte("junk")}, 2, "0\n2\n0 0\n2 3\n"},
		"batches of epoch 0 at the end": {map[string][]byte{logName(0): inEpochs(0, 2, 0),
			epochsFile: []byte("0\n2\n0 0\n2 3\n")}, 2, "0\n2\n0 0\n2 3\n"},
	} {
		f := start(t, Config{Retention: &partition.Retention{Ms: -1, Bytes: 0}})
		f.copyIn(c.files)
		if got := f.describe("t").Partitions[0].LeaderEpoch; got != c.epoch {
			t.Errorf("%s: Metadata reports epoch %d", story, got)
		}
		if got := string(must(vfs.ReadFile(f.cfg.FS, "data/t-0/"+epochsFile))); got != c.checkpoint {
			t.Errorf("%s: the checkpoint is %q", story, got)
		}
		got := []int32{f.listOffset(-2, -1).LeaderEpoch, f.listOffset(logtest.Time+4, -1).LeaderEpoch,
			f.listOffset(-1, -1).LeaderEpoch}
		for range 2 { // the second time, no batch is left that has the epoch
			base := f.produce("t", logtest.Batch(0)).BaseOffset
			got = append(got, batch.Batch(f.fetch(fetchRequest("t", base)).RecordBatches).LeaderEpoch())
			f.Clean()
			f.crash()
		}
		got = append(got, f.listOffset(-2, -1).LeaderEpoch)
		if want := []int32{0, 2, c.epoch, c.epoch, c.epoch, c.epoch}; !slices.Equal(got, want) {
			t.Errorf("%s: epochs %v, want %v", story, got, want)
		}
	}
}

func TestAReaderMustKnowTheLeaderEpochOrNone(t *testing.T) {
	f := start(t, Config{})
	f.copyIn(map[string][]byte{logName(0): inEpochs(2)})
	for epoch, want := range map[int32][3]int16{-1: {0, 0, 6}, 1: {74, 74, 74}, 2: {0, 0, 75},
		3: {75, 75, 75}} {
		req := fetchRequest("t", 0)
		req.Topics[0].Partitions[0].CurrentLeaderEpoch = epoch
		got := [3]int16{f.listOffset(-1, epoch).ErrorCode, f.fetch(req).ErrorCode}
		req.ReplicaID = 2
		if got[2] = f.fetch(req).ErrorCode; got != want {
			t.Errorf("epoch %d: ListOffsets, Fetch and a replica's Fetch get %v, want %v", epoch, got, want)
		}
	}
	if f.warnings.Len() > 0 {
		t.Errorf("the log is blamed: %s", &f.warnings)
	}
}
