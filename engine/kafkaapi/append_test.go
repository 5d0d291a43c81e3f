package kafkaapi

import (
	"bytes"
	"fmt"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
)

// scripts/check/referee/wire compares the answers with Kafka's. These tests need a clock or a disk.

// keyed returns a batch with a record for each key, which the producer has stamped at ms.
func keyed(ms int64, keys ...string) []byte {
	var records []batch.NewRecord
	for i, key := range keys {
		records = append(records,
			batch.NewRecord{Timestamp: ms + int64(i), Key: []byte(key), Value: logtest.Sparse(100)})
	}
	return logtest.Batch(0, records...)
}

// wantRecords checks a topic's records, each as OFFSET:KEY@MS:CODEC, in ms from logtest.Time.
func (f *fixture) wantRecords(topic string, from int64, want string) {
	f.t.Helper()
	var got []string
	var decoder codec.Decoder
	for b := batch.Batch(f.fetch(fetchRequest(topic, from)).RecordBatches); len(b) > 0; {
		it, err := decoder.Records(b)
		for it.Next() {
			r := it.Record()
			got = append(got, fmt.Sprintf("%d:%s@%d:%s", b.OffsetOf(r), r.Key,
				b.TimestampOf(r)-logtest.Time, b.Codec()))
		}
		if err != nil || it.Err() != nil || batch.CheckStored(b[:b.Size()]) != nil {
			f.t.Fatalf("invalid batch % x", b[:b.Size()])
		}
		from = b.LastOffset() + 1
		if b = b[b.Size():]; len(b) == 0 {
			b = f.fetch(fetchRequest(topic, from)).RecordBatches
		}
	}
	if fmt.Sprint(got) != "["+want+"]" {
		f.t.Errorf("records %v, want [%s]", got, want)
	}
}

func TestLogAppendTimeDrivesSearchCompactionAndRetention(t *testing.T) {
	f := start(t, configured(t, "message.timestamp.type=LogAppendTime", "compression.type=gzip",
		"cleanup.policy=compact,delete", "retention.ms=1000", "segment.ms=50", "index.interval.bytes=1"))
	for i, sent := range [][]byte{keyed(0, "a", "b"), keyed(2*logtest.Time, "a", "c"), keyed(0, "d")} {
		original := bytes.Clone(sent)
		f.nowMs = logtest.Time + 100*int64(i)
		if r := f.produce("t", sent); r.LogAppendTime != f.nowMs || !bytes.Equal(sent, original) {
			t.Fatalf("batch %d: %+v", i, r)
		}
	}
	f.Clean()
	f.crash()
	f.wantRecords("t", 0, "1:b@0:gzip 2:a@100:gzip 3:c@100:gzip 4:d@200:gzip")

	query := kmsg.NewListOffsetsRequestTopicPartition()
	query.Timestamp = logtest.Time + 1
	found := ask[*kmsg.ListOffsetsResponse](f, &kmsg.ListOffsetsRequest{Version: 5, ReplicaID: -1,
		Topics: []kmsg.ListOffsetsRequestTopic{{Topic: "t",
			Partitions: []kmsg.ListOffsetsRequestTopicPartition{query}}}}).Topics[0].Partitions[0]
	if found.Offset != 2 || found.Timestamp != logtest.Time+100 {
		t.Errorf("search by time: %+v", found)
	}

	f.nowMs = logtest.Time + 1150
	f.Clean()
	if r := f.fetch(fetchRequest("t", 4)); r.LogStartOffset != 4 {
		t.Errorf("the log starts at %d after retention, want 4", r.LogStartOffset)
	}
}

func TestADuplicateGetsItsOriginalsAppendTimeAfterACrash(t *testing.T) {
	f := start(t, configured(t, "message.timestamp.type=LogAppendTime"))
	f.nowMs += 7
	f.produce("t", numbered(0, 0))
	f.nowMs += 100
	f.crash()
	if r := f.produce("t", numbered(0, 0)); r.BaseOffset != 0 || r.LogAppendTime != logtest.Time+7 {
		t.Errorf("%+v", r)
	}
}

func TestATopicsAppendSettingsApplyToTheNextBatch(t *testing.T) {
	f := start(t, Config{})
	f.nowMs += 50
	f.produce("t", keyed(logtest.Time, "a"))
	f.override("t", "message.timestamp.type=LogAppendTime", "compression.type=zstd")
	f.produce("t", keyed(logtest.Time, "b"))
	f.override("t", "message.timestamp.before.max.ms=50", "compression.type=uncompressed")
	f.produce("t", logtest.Compress("lz4", keyed(logtest.Time, "c")))
	if r := f.produce("t", keyed(logtest.Time-1, "d")); r.ErrorCode != int16(kerr.InvalidTimestamp) {
		t.Errorf("a record from 51 ms ago: %+v", r)
	}
	f.wantRecords("t", 0, "0:a@0:none 1:b@50:zstd 2:c@0:none")
}

func TestSegmentBytesLimitsABatchAsItIsStored(t *testing.T) {
	f, large := start(t, configured(t, "segment.bytes=300")), keyed(logtest.Time, "a", "b", "c", "d")
	f.create("t")
	f.override("t", "compression.type=gzip")
	if r := f.produce("t", large); r.ErrorCode != 0 {
		t.Errorf("compressed by the broker: %+v", r)
	}
	f.override("t", "compression.type=uncompressed")
	r := f.produce("t", logtest.Compress("gzip", large))
	if r.ErrorCode != int16(kerr.RecordListTooLarge) {
		t.Errorf("decompressed by the broker: %+v", r)
	}
}

func TestMoreProducersThanWorkspacesConvertAtOnce(t *testing.T) {
	f := start(t, configured(t, "compression.type=snappy"))
	f.cfg.Narrate = nil
	f.crash()
	var producers sync.WaitGroup
	for i := range 3 * workspaceCount {
		name := fmt.Sprint("t", i)
		sent := logtest.Compress("gzip", keyed(logtest.Time, name))
		producers.Go(func() {
			f.produce(name, sent)
			f.produce(name, sent)
			f.wantRecords(name, 0, fmt.Sprintf("0:%s@0:snappy 1:%[1]s@0:snappy", name))
		})
	}
	producers.Wait()
}
