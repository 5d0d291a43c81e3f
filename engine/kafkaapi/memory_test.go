package kafkaapi

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/vfstest"
)

func TestCleaningFreesTheActiveSegmentOfAFullBroker(t *testing.T) {
	keyed, _ := batch.Append(nil, batch.NoProducer,
		[]batch.NewRecord{{Timestamp: logtest.Time, Key: []byte("k"), Value: []byte("v")}})
	for _, compaction := range []*partition.Compaction{nil, {MinDirtyRatio: 0.99}} {
		f := start(t, Config{MaxLogBytes: 1000, Compaction: compaction})
		for round := range 3 {
			stored := 0
			for f.produce("t", keyed).ErrorCode == 0 {
				stored++
			}
			if stored < 13 {
				t.Fatalf("compaction %v, round %d: only %d batches fit", compaction, round, stored)
			}
			ask[kmsg.Response](f, &kmsg.DeleteRecordsRequest{Topics: []kmsg.DeleteRecordsRequestTopic{
				{Topic: "t", Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: -1}}}}})
			f.Clean() // a compacted topic has refused that request
		}
	}
}

func TestCommitsDoNotCountTowardsTheMemoryLimit(t *testing.T) {
	f := start(t, Config{MaxLogBytes: 100})
	f.create("t")
	f.commitCode(commitRequest("g", 0, 1))
	if f.Clean(); f.produce("t", unnumbered()).ErrorCode != 0 {
		t.Error(&f.warnings)
	}
}

// Each listing costs as much as its directory has names.
func TestChangingATopicListsOnlyItsOwnDirectories(t *testing.T) {
	f, fsys := start(t, Config{}), vfstest.Memory()
	f.cfg.FS = fsys
	f.Broker, _ = Open(f.cfg)
	fsys.Forget()
	f.create("t")
	deletion, _ := f.faultRequest(kmsg.DeleteTopics, 5, "t")
	f.wantLine(deletion, "deletes")
	for _, c := range fsys.Calls() {
		if c.Op == "readdir" && c.Name != "data/t-0" {
			t.Error("it lists", c.Name)
		}
	}
}
