package kafkaapi

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
)

func TestEveryAdvertisedVersionProducesAndFetches(t *testing.T) {
	f := start(t, Config{})
	f.create("t")
	for version := int16(3); version <= 8; version++ {
		req := produceRequest("t", numbered(0, int32(version)))
		req.Version = version
		if r := ask[*kmsg.ProduceResponse](f, req).Topics[0].Partitions[0]; r.ErrorCode != 0 ||
			r.BaseOffset != int64(version-3) || r.LogAppendTime != -1 {
			t.Errorf("Produce %d: %+v", version, r)
		}
	}
	for version := int16(4); version <= 18; version++ {
		req := fetchRequest("t", 4)
		req.Version, req.IsolationLevel, req.Topics[0].TopicID = version, 1, f.topicID("t")
		req.ReplicaState.Default()
		if r := f.fetch(req); len(r.RecordBatches) != 2*69 || r.HighWatermark != 6 ||
			r.LastStableOffset != 6 || r.PreferredReadReplica != -1 {
			t.Errorf("Fetch %d: %+v", version, r)
		}
	}
}

func TestALongPoll(t *testing.T) {
	for story, c := range map[string]struct {
		offset                      int64
		minBytes, maxBytes, maxWait int32
		code                        int16
		waits, batches              int
	}{
		"has data already":          {0, 1, 1000, 500, 0, 0, 1},
		"ends at the first append":  {1, 1, 1000, 500, 0, 1, 1},
		"collects min bytes":        {0, 3 * 69, 1000, 500, 0, 2, 3},
		"ends after max wait":       {1, 1000, 1000, 250, 0, 3, 3},
		"without a max wait":        {1, 1, 1000, 0, 0, 0, 0},
		"out of range":              {2, 1, 1000, 500, 1, 0, 0},
		"an oversized batch counts": {0, 69, 1, 500, 0, 0, 1},
	} {
		f, waits := start(t, Config{}), 0
		f.produce("t", numbered(0, 0))
		f.conn.Wait = func(changed <-chan struct{}, maxMs int64) bool { // a batch every 100 ms
			for end := f.nowMs + maxMs; f.nowMs < end; {
				waits++
				f.nowMs += 100
				f.produce("t", numbered(0, int32(waits)))
				select {
				case <-changed:
					return true
				default:
				}
			}
			return false
		}
		req := fetchRequest("t", c.offset)
		req.MinBytes, req.MaxWaitMillis = c.minBytes, c.maxWait
		req.Topics[0].Partitions[0].PartitionMaxBytes = c.maxBytes
		r := f.fetch(req)
		if r.ErrorCode != c.code || waits != c.waits || len(r.RecordBatches) != c.batches*69 {
			t.Errorf("%s: %d waits, %+v", story, waits, r)
		}
	}
}

func TestFetchErrorsAndTheCapOnItsSize(t *testing.T) {
	var cfg Config
	if err := cfg.Set("fetch.max.bytes", "3MiB"); err != nil {
		t.Fatal(err)
	}
	f := start(t, cfg)
	if r := f.fetch(fetchRequest("t", 0)); r.ErrorCode != 3 || r.HighWatermark != -1 {
		t.Errorf("an unknown topic: %+v", r)
	}
	large := logtest.Batch(0, batch.NewRecord{Value: make([]byte, 1e6)})
	for range 5 {
		f.produce("t", large)
	}
	req := fetchRequest("t", 0)
	if size := len(f.fetch(req).RecordBatches); size != 3<<20 {
		t.Errorf("%d bytes", size)
	}
	req.SessionID, req.SessionEpoch = 9, 1
	if r := ask[*kmsg.FetchResponse](f, req); r.ErrorCode != 70 {
		t.Errorf("an incremental fetch: error %d", r.ErrorCode)
	}
}

func offsetsRequest(version int16, timestamp int64) *kmsg.ListOffsetsRequest {
	return &kmsg.ListOffsetsRequest{Version: version, Topics: []kmsg.ListOffsetsRequestTopic{
		{Topic: "t", Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Timestamp: timestamp}}}}}
}

// Source: LogSegmentTest.testFindOffsetByTimestamp, 4.1.0, with offsets from 0 instead of 40.
func TestListOffsetsLooksInsideCompressedBatches(t *testing.T) {
	f := start(t, Config{})
	var records []batch.NewRecord
	for i := range int64(10) {
		records = append(records, batch.NewRecord{Timestamp: 400 + 10*i})
	}
	f.produce("t", logtest.Compress("gzip", logtest.Batch(0, records...)))
	for timestamp, want := range map[int64][3]int64{-2: {0, 0, -1}, -1: {0, 10, -1}, 0: {0, 0, 400},
		420: {0, 2, 420}, 421: {0, 3, 430}, 491: {0, -1, -1}, -3: {35, -1, -1}} {
		for version := int16(1); version <= 5; version++ {
			req := offsetsRequest(version, timestamp)
			r := ask[*kmsg.ListOffsetsResponse](f, req).Topics[0].Partitions[0]
			if got := [3]int64{int64(r.ErrorCode), r.Offset, r.Timestamp}; got != want {
				t.Errorf("version %d, timestamp %d: %v, want %v", version, timestamp, got, want)
			}
		}
	}
}
