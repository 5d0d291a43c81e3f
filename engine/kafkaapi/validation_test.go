package kafkaapi

import (
	"bytes"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
)

// withoutMaxTimestamp returns b as sarama up to 1.45.0 sends it.
func withoutMaxTimestamp(b []byte) []byte {
	return logtest.Seal(logtest.Overwrite(b, 35, int64(-1)))
}

func stampedAt(ms int64) []byte {
	return logtest.Batch(0, batch.NewRecord{Timestamp: ms, Key: []byte("k")})
}

func TestAnUnsetMaxTimestampMisleadsNeitherRetentionNorExpiryNorASearch(t *testing.T) {
	f := start(t, Config{Retention: &partition.Retention{Ms: 6000, Bytes: -1}})
	f.produce("t", stampedAt(f.nowMs-10_000))
	sent := withoutMaxTimestamp(numbered(0, 0))
	f.produce("t", sent)
	f.crash()
	f.Clean()
	retry, found := f.produce("t", sent), f.listOffset(f.nowMs, -1)
	if retry.BaseOffset != 1 || retry.LogAppendTime != f.nowMs || retry.LogStartOffset != 0 ||
		found.Offset != 1 {
		t.Errorf("the retry gets %+v, and the search %+v", retry, found)
	}
}

func TestARecordFromTheFutureIsRefused(t *testing.T) {
	for _, c := range []struct{ setting, limit int64 }{{0, 3_600_000}, {5, 5}} {
		f := start(t, Config{TimestampAfterMaxMs: c.setting})
		late := f.produce("t", stampedAt(f.nowMs+c.limit+1))
		ok := f.produce("t", stampedAt(f.nowMs+c.limit))
		if late.ErrorCode != 32 || late.LogStartOffset != 0 || len(late.ErrorRecords) != 1 ||
			ok.BaseOffset != 0 {
			t.Errorf("limit %d: %+v, then %+v", c.limit, late, ok)
		}
		f.wantWarning("raise message.timestamp.after.max.ms")
	}
}

func TestAResponseListsALimitedNumberOfRefusedRecords(t *testing.T) {
	f := start(t, Config{Compaction: &partition.Compaction{}})
	f.create("t", "u")
	keyless := logtest.Batch(0, make([]batch.NewRecord, 6000)...)
	req := produceRequest("t", keyless)
	req.Topics = append(req.Topics, produceRequest("u", keyless).Topics...)
	topics := ask[*kmsg.ProduceResponse](f, req).Topics
	if a, b := topics[0].Partitions[0], topics[1].Partitions[0]; len(a.ErrorRecords) != 6000 ||
		len(b.ErrorRecords) != 4000 || b.ErrorCode != 87 {
		t.Errorf("%d and %d records, error %d", len(a.ErrorRecords), len(b.ErrorRecords), b.ErrorCode)
	}
}

func TestABatchThatJavaCannotReadIsRefusedButStaysUsableIfStored(t *testing.T) {
	linked := logtest.Compress("lz4", logtest.Batch(0))
	linked = logtest.Seal(logtest.Overwrite(linked, batch.HeaderSize+4, []byte("\x40\x40\xc0")))
	f := start(t, Config{Compaction: &partition.Compaction{}})
	f.copyIn(map[string][]byte{logName(0): linked, logName(3): nil})
	f.warnings.Reset() // that the copy will be compacted
	f.Clean()
	sent, found := f.produce("t", linked), f.listOffset(logtest.Time+1, -1)
	if sent.ErrorCode != 87 || found.Offset != 1 || f.warnings.Len() > 0 {
		t.Errorf("%+v, %+v, %s", sent, found, &f.warnings)
	}
}

func TestWhatKafkaToleratesInAProduceRequest(t *testing.T) {
	type request = kmsg.ProduceRequest
	want := numbered(0, 0)
	records := func(b []byte) func(*request) {
		return func(r *request) { r.Topics[0].Partitions[0].Records = b }
	}
	for story, edit := range map[string]func(*request){
		"a few bytes after the batch": records(slices.Concat(want, make([]byte, 11))),
		"the start of a second batch": records(slices.Concat(want, want[:40])),
		"a wrong offset delta":        records(logtest.Seal(logtest.Overwrite(want, 64, int8(2)))),
		"a transactional id":          func(r *request) { r.TransactionID = new("x") },
		"a partition twice": func(r *request) {
			r.Topics = append(produceRequest("t", numbered(0, 7)).Topics, r.Topics...)
		},
	} {
		f, req := start(t, Config{}), produceRequest("t", want)
		f.create("t")
		edit(req)
		topics := ask[*kmsg.ProduceResponse](f, req).Topics
		stored := f.fetch(fetchRequest("t", 0)).RecordBatches
		if len(topics) != 1 || len(topics[0].Partitions) != 1 || topics[0].Partitions[0].ErrorCode != 0 ||
			len(stored) != len(want) || !bytes.Equal(stored[16:], want[16:]) {
			t.Errorf("%s: %+v, stored % x", story, topics, stored)
		}
	}
}
