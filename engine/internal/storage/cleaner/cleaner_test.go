package cleaner

import (
	"bytes"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
)

func record(ms int64, key string, value []byte) batch.NewRecord {
	return batch.NewRecord{Timestamp: ms, Key: []byte(key), Value: value}
}

// stored returns a batch of producer 7, epoch 2, from sequence 30 on, under leader epoch 4.
func stored(base int64, records ...batch.NewRecord) batch.Batch {
	b, _ := batch.Append(nil, batch.Producer{ID: 7, Epoch: 2, BaseSequence: 30}, records)
	batch.Batch(b).Stamp(base, 4)
	return b
}

// clean runs a pass over all batches, and returns what becomes of the first.
func clean(t *testing.T, c Config, batches ...batch.Batch) batch.Batch {
	t.Helper()
	c.End, c.MapBytes = batches[len(batches)-1].LastOffset()+1, 1<<20
	p := NewPass(c)
	for _, b := range batches {
		if err := p.Index(b); err != nil {
			t.Fatal(err)
		}
	}
	out, err := p.Filter(batches[0])
	if err == nil && out != nil {
		err = batch.CheckStored(out)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// decode describes a batch as franz-go's decoder sees it.
func decode(t *testing.T, b batch.Batch) string {
	t.Helper()
	var h kmsg.RecordBatch
	if err := h.ReadFrom(b); err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprintf("%d+%d epoch %d producer %d/%d/%d attributes %#x time %d..%d", h.FirstOffset,
		h.LastOffsetDelta, h.PartitionLeaderEpoch, h.ProducerID, h.ProducerEpoch, h.FirstSequence,
		h.Attributes, h.FirstTimestamp, h.MaxTimestamp)
	for range h.NumRecords {
		var r kmsg.Record
		if err := r.ReadFrom(h.Records); err != nil {
			t.Fatal(err)
		}
		h.Records = h.Records[len(r.AppendTo(nil)):]
		text += fmt.Sprintf(", +%d %s at %d %s", r.OffsetDelta, r.Key,
			h.FirstTimestamp+r.TimestampDelta64, r.Headers)
	}
	return text
}

func TestARewrittenBatchKeepsItsIdentityAndItsRecordsTimestamps(t *testing.T) {
	v := []byte("v")
	kept := record(200, "b", v)
	kept.Headers = []batch.Header{{Key: "h", Value: v}}
	b := stored(10, record(100, "a", v), kept, record(150, "c", nil), record(900, "a", v))
	const identity = "10+3 epoch 4 producer 7/2/30 "
	for _, step := range []struct {
		nowMs int64
		later string // the key of a later batch
		want  string
	}{
		{5000, "a", "attributes 0x40 time 5050..200, +1 b at 200 [{h v}], +2 c at 150 []"},
		{5049, "z", "attributes 0x40 time 5050..200, +1 b at 200 [{h v}], +2 c at 150 []"},
		{5050, "z", "attributes 0x40 time 5050..200, +1 b at 200 [{h v}]"},
		{5051, "b", "attributes 0x0 time -1..200"},
	} {
		c := Config{NowMs: step.nowMs, DeleteRetentionMs: 50, LastBatches: map[int64]bool{13: true}}
		b = clean(t, c, b, stored(14, record(0, step.later, v)))
		if got := decode(t, b); got != identity+step.want {
			t.Fatalf("at %d: %s", step.nowMs, got)
		}
	}
	if len(b) != batch.HeaderSize || clean(t, Config{}, b, stored(14, record(0, "z", v))) != nil {
		t.Error("the empty batch has a body, or outlives its producer")
	}
}

func TestARewrittenBatchKeepsItsPlaceWhicheverRecordsStay(t *testing.T) {
	for subset := range 16 {
		records := make([]batch.NewRecord, 4) // those that get no key are removed
		var kept string
		for i := range records {
			if subset>>i&1 == 1 {
				records[i] = record(100+int64(i), fmt.Sprint("k", i), []byte("v"))
				kept += fmt.Sprintf(", +%d k%d at %d []", i, i, 100+i)
			}
		}
		source := stored(42, records...)
		before := bytes.Clone(source)
		got := decode(t, clean(t, Config{}, source))
		if !strings.HasPrefix(got, "42+3 epoch 4 producer 7/2/30 ") || !strings.HasSuffix(got, kept) ||
			strings.Count(got, ",") != strings.Count(kept, ",") {
			t.Errorf("subset %04b: %s", subset, got)
		}
		if !bytes.Equal(source, before) {
			t.Errorf("subset %04b: the source was changed", subset)
		}
	}
}

func TestWithoutAHorizonTheFirstKeptRecordIsTheBaseTimestamp(t *testing.T) {
	b := clean(t, Config{}, stored(0, record(100, "", []byte{}), record(300, "", []byte{})))
	if got := decode(t, b); got != "0+1 epoch 4 producer 7/2/30 attributes 0x0 time 300..300, "+
		"+1  at 300 []" {
		t.Error(got)
	}
}

func TestTheLastBatchOfTheRangeStaysWithoutRecords(t *testing.T) {
	if b := clean(t, Config{}, stored(0, batch.NewRecord{})); len(b) != batch.HeaderSize {
		t.Errorf("%x", b)
	}
}

func TestAnEndlessDeleteRetentionDoesNotOverflow(t *testing.T) {
	c := Config{NowMs: logtest.Time, DeleteRetentionMs: math.MaxInt64}
	b := clean(t, c, clean(t, c, stored(0, record(5, "a", nil))))
	if it := b.Records(); !it.Next() || b.TimestampOf(it.Record()) != 5 {
		t.Error(decode(t, b))
	}
}

func TestTransactionsAreLeftAlone(t *testing.T) {
	committed := stored(0, record(0, "a", []byte("v")))
	inDoubt := batch.Batch(logtest.Seal(logtest.Overwrite(stored(1, record(0, "a", nil)),
		batch.PosAttributes, int16(0x10))))
	all := []batch.Batch{committed, inDoubt, logtest.Control(2, 0), logtest.Control(3, 0)}
	for i, b := range all {
		if !bytes.Equal(clean(t, Config{}, all[i:]...), b) {
			t.Errorf("batch %d changed", i)
		}
	}
}

func TestTheOffsetMapIsBoundedByItsLimitAndByTheRange(t *testing.T) {
	if m := newOffsetMap(128<<20, 10); len(m.slots) > 21 || m.room < 10 {
		t.Errorf("%d slots for 10 records, with room for %d", len(m.slots), m.room)
	}
	m := newOffsetMap(1000*SlotBytes, math.MaxInt64)
	key := func(i int64) []byte { return fmt.Append(nil, i) }
	for i := range int64(2000) {
		if m.put(key(i%1000), i) != (i < 900) {
			t.Fatalf("put %d", i)
		}
	}
	for i := range int64(1000) {
		if got := m.last(key(i)); i < 900 && got != i || i >= 900 && got != -1 {
			t.Fatalf("key %d has offset %d", i, got)
		}
	}
}
