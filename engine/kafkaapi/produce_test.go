package kafkaapi

import (
	"bytes"
	"errors"
	"syscall"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
)

func TestEveryCodecIsValidatedAndStoredAsSent(t *testing.T) {
	f, good := start(t, Config{}), logtest.Batch(0)
	bomb := logtest.Batch(0, batch.NewRecord{Value: logtest.Sparse(codec.MaxDecompressedBytes + 1)})
	for name := range logtest.Codecs {
		sent := logtest.Compress(name, good)
		for story, c := range map[string]struct {
			records []byte
			code    int16
		}{
			"a cut stream":         {logtest.Seal(sent[:len(sent)-9]), 87},
			"a missing record":     {logtest.Compress(name, good[:len(good)-16]), 87},
			"a wrong offset delta": {logtest.Compress(name, logtest.Overwrite(good, 64, int8(2))), 87},
			"a wrong CRC":          {logtest.Overwrite(sent, 17, int32(0)), 2},
			"a bomb":               {logtest.Compress(name, bomb), 10},
		} {
			if r := f.produce(name, c.records); r.ErrorCode != c.code || r.BaseOffset != -1 {
				t.Errorf("%s, %s: %+v", name, story, r)
			}
		}
		f.produce(name, sent)
		if got := f.fetch(fetchRequest(name, 0)).RecordBatches; !bytes.Equal(got, sent) {
			t.Errorf("%s: stored % x", name, got)
		}
	}
}

func TestRefusedProduceRequests(t *testing.T) {
	type request = kmsg.ProduceRequest
	records := func(b []byte) func(*request) {
		return func(r *request) { r.Topics[0].Partitions[0].Records = b }
	}
	attributes := func(bits int16) []byte {
		return logtest.Seal(logtest.Overwrite(numbered(0, 0), batch.PosAttributes, bits))
	}
	for story, c := range map[string]struct {
		edit func(*request)
		code int16
	}{
		"acks=2":                {func(r *request) { r.Acks = 2 }, 21},
		"an unknown partition":  {func(r *request) { r.Topics[0].Partitions[0].Partition = 1 }, 3},
		"two batches":           {records(append(numbered(0, 0), numbered(0, 1)...)), 87},
		"zeros after the batch": {records(append(numbered(0, 0), make([]byte, 12)...)), 2},
		"only zeros":            {records(make([]byte, 100)), 2},
		"a transactional batch": {records(attributes(0x10)), 53},
		"a control batch":       {records(attributes(0x20)), 87},
		"codec 5":               {records(attributes(5)), 87},
		"no records":            {records(nil), 87},
		"zstd before version 7": {func(r *request) {
			r.Version = 6
			records(logtest.Compress("zstd", logtest.Batch(0)))(r)
		}, 76},
	} {
		f, req := start(t, Config{}), produceRequest("t", numbered(0, 0))
		f.create("t")
		c.edit(req)
		got := ask[*kmsg.ProduceResponse](f, req).Topics[0].Partitions[0]
		if end := f.fetch(fetchRequest("t", 0)).HighWatermark; got.ErrorCode != c.code || end != 0 {
			t.Errorf("%s: error %d, log end %d", story, got.ErrorCode, end)
		}
	}
}

func TestAcksZeroHasNoResponseAndFailsByClosing(t *testing.T) {
	f := start(t, Config{})
	f.create("t")
	for seq, fails := range map[int32]bool{0: false, -1: true} {
		req := produceRequest("t", numbered(0, seq))
		req.Acks = 0
		if frame, err := f.Handle(&f.conn, payload(req)); frame != nil || (err != nil) != fails {
			t.Errorf("seq %d: % x, %v", seq, frame, err)
		}
	}
}

func TestFaultsHitEveryNthRequestAndAreNarrated(t *testing.T) {
	f := start(t, Config{DropAck: 2, DropRequest: 5})
	f.create("orders")
	for i, sent := range [][]byte{numbered(0, 0), numbered(0, 1), numbered(0, 1), numbered(0, 7),
		numbered(1, 0), numbered(1, 0), numbered(0, 2), []byte("x")} {
		_, err := f.Handle(&f.conn, payload(produceRequest("orders", sent)))
		if n := i + 1; errors.Is(err, ErrDropped) != (n%2 == 0 || n%5 == 0) {
			t.Errorf("request %d: %v", n, err)
		}
	}
	const one, dropped = "orders-0  till sends 1 record, ",
		" · ack dropped: the producer cannot tell what happened\n"
	const size = ", 69 bytes, acks=all → "
	want := one + "seq 0..0" + size + "APPEND at offset 0: seq 0 is the next one expected\n" +
		one + "seq 1..1" + size + "APPEND at offset 1: seq 1 is the next one expected" + dropped +
		one + "seq 1..1" + size + "DUPLICATE: the window has seq 1..1 at offset 1; nothing is written\n" +
		one + "seq 7..7" + size +
		"OUT_OF_ORDER_SEQUENCE_NUMBER: expected seq 2, got 7, which leaves a gap" + dropped +
		one + "epoch 1, seq 0..0" + size + "network drops the request\n" +
		one + "epoch 1, seq 0..0" + size + "APPEND at offset 2: seq 0 is the next one expected" +
		dropped +
		one + "seq 2..2" + size +
		"INVALID_PRODUCER_EPOCH: epoch 0 is fenced, because this id has reached epoch 1\n" +
		"orders-0  till sends 1 byte, acks=all → INVALID_RECORD: at byte 0: truncated record batch: " +
		"records is 1 byte, expected at least 61" + dropped
	if got := f.narration.String(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestRetriesSurviveRollsAndACrashUntilTheProducerExpires(t *testing.T) {
	f := start(t, Config{SegmentBytes: 69})
	for seq := range int32(5) {
		f.produce("t", numbered(0, 10+seq))
	}
	f.crash()
	for seq := range int32(5) {
		if r := f.produce("t", numbered(0, 10+seq)); r.ErrorCode != 0 || r.BaseOffset != int64(seq) {
			t.Errorf("seq %d: %+v", seq, r)
		}
	}
	f.nowMs += partition.DefaultProducerIDExpirationMs
	if f.ExpireProducers(); f.produce("t", numbered(0, 10)).BaseOffset != 5 {
		t.Error("the producer has not expired")
	}
}

func TestOldTimestampsDoNotRollTheLog(t *testing.T) {
	f := start(t, Config{})
	f.nowMs *= 2
	f.produce("t", numbered(0, 0))
	f.produce("t", numbered(0, 1))
	if files, err := f.cfg.FS.ReadDir("data/t-0"); len(files) != 3 {
		t.Error(files, err)
	}
}

// The disk fills up at each call in turn, which includes creating a topic, rolls and snapshots.
func TestAFullDiskIsAnErrorAndLosesNothingAcknowledged(t *testing.T) {
	for n, failed := 0, true; failed; n++ {
		f := start(t, Config{SegmentBytes: 2 * 69, Partitions: 2})
		f.disk.FailAt(n, syscall.ENOSPC, 30)
		acked := int32(0)
		for range 6 {
			code, about := f.autoCreate("t").ErrorCode, "t: "
			if code == 0 {
				code, about = f.send("t", numbered(0, acked)).ErrorCode, "t-0: "
			}
			switch code {
			case 0:
				acked++
			case 56:
				f.wantWarning(about)
			default:
				t.Fatalf("call %d: error %d", n, code)
			}
		}
		failed = !f.disk.Waiting()
		f.crash()
		r := f.produce("t", numbered(0, acked))
		stored := f.stored("t")
		if r.BaseOffset != int64(acked) || len(stored) != int(acked+1)*69 ||
			len(f.describe("t").Partitions) != 2 {
			t.Fatalf("call %d, %d acknowledged: %+v, %+v", n, acked, r, stored)
		}
	}
}

func TestAFullLogInMemoryRefusesAllButRetries(t *testing.T) {
	f := start(t, Config{MaxLogBytes: 150})
	f.produce("t", numbered(0, 0))
	large, small := f.produce("u", logtest.Batch(0)), f.produce("t", numbered(0, 1))
	if retry := f.produce("t", numbered(0, 0)); large.ErrorCode != 44 || small.ErrorCode != 44 ||
		retry.ErrorCode != 0 {
		t.Error(large, small, retry)
	}
	f.wantWarning("use --dir")
}

func TestProducerIDsAreNeverReused(t *testing.T) {
	f, last := start(t, Config{}), int64(-1)
	take := func(count int) {
		t.Helper()
		for range count {
			r := ask[*kmsg.InitProducerIDResponse](f, &kmsg.InitProducerIDRequest{Version: 1})
			if r.ErrorCode != 0 || r.ProducerEpoch != 0 || r.ProducerID <= last {
				t.Fatalf("%+v after id %d", r, last)
			}
			last = r.ProducerID
		}
	}
	take(1001)      // more than a block
	f.nowMs -= 1000 // the clock is set back
	f.crash()
	take(1)
	f = start(t, Config{}) // nothing was kept, as in memory
	f.nowMs += 10
	take(1)
}
