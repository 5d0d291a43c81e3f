package batch_test

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
)

const maxTimestampPos = 35

func stampedBatch(timestamps ...int64) []byte {
	var records []batch.NewRecord
	for _, ms := range timestamps {
		records = append(records, batch.NewRecord{Timestamp: ms, Key: []byte("k"), Value: []byte("v")})
	}
	return logtest.Batch(0, records...)
}

var rulesDecoder codec.Decoder

func brokerRules() batch.Rules {
	return batch.Rules{MaxMessageBytes: 1 << 20, SegmentBytes: 1 << 20, NowMs: 1000,
		TimestampAfterMaxMs: 100, Renumber: true,
		Decompress: func(b batch.Batch, use func(batch.Iter) error) error {
			it, err := rulesDecoder.Records(b)
			if err != nil {
				return err
			}
			return use(it)
		}}
}

func inEveryCodec(b []byte) map[string][]byte {
	all := map[string][]byte{"none": b}
	for name := range logtest.Codecs {
		all[name] = logtest.Compress(name, b)
	}
	return all
}

func TestTheMaxTimestampComesFromTheRecords(t *testing.T) {
	rules := brokerRules()
	for name, right := range inEveryCodec(stampedBatch(10, 30, 20)) {
		for _, claimed := range []int64{-1, 0, 10, 30, math.MaxInt64} {
			b, ms, err := rules.Validate(logtest.Seal(logtest.Overwrite(right, maxTimestampPos, claimed)))
			if err != nil || b.MaxTimestamp() != claimed {
				t.Fatalf("%s, header %d: % x, %v", name, claimed, b, err)
			}
			if b.SetMaxTimestamp(ms); !bytes.Equal(b, right) {
				t.Errorf("%s, header %d: corrected to % x", name, claimed, b)
			}
		}
	}
	if _, ms, err := rules.Validate(stampedBatch(-5, -1)); ms != -1 || err != nil {
		t.Errorf("without timestamps: %d, %v", ms, err)
	}
}

func TestLogAppendTimeFromAProducerIsCleared(t *testing.T) {
	rules := brokerRules()
	sent := logtest.Seal(logtest.Overwrite(stampedBatch(10, 30), batch.PosAttributes, int16(8)))
	b, ms, err := rules.Validate(sent)
	if err != nil {
		t.Fatal(err)
	}
	if b.SetMaxTimestamp(ms); !bytes.Equal(b, stampedBatch(10, 30)) {
		t.Errorf("corrected to % x", b)
	}
	unstamped := logtest.Seal(logtest.Overwrite(stampedBatch(-1), batch.PosAttributes, int16(8)))
	if _, _, err := rules.Validate(unstamped); kerr.CodeOf(err) != kerr.InvalidTimestamp {
		t.Errorf("without a timestamp: %v", err)
	}
}

func TestRefusedRecordsAreListed(t *testing.T) {
	type record = batch.NewRecord
	good, keyless := record{Timestamp: 1100, Key: []byte{}}, record{Timestamp: 5}
	ahead := record{Timestamp: 1101, Key: []byte{}}
	rules := brokerRules()
	rules.RequireKeys = true
	for story, c := range map[string]struct {
		records []record
		code    kerr.Code
		indexes []int32
	}{
		"at the limit":              {[]record{good}, kerr.None, nil},
		"beyond it":                 {[]record{good, ahead, good, ahead}, 32, []int32{1, 3}},
		"no key":                    {[]record{keyless, good, keyless}, 87, []int32{0, 2}},
		"the timestamp decides":     {[]record{keyless, ahead, keyless}, 32, []int32{0, 1, 2}},
		"the key is checked before": {[]record{{Timestamp: 1101}}, 87, []int32{0}},
	} {
		for name, b := range inEveryCodec(logtest.Batch(0, c.records...)) {
			_, _, err := rules.Validate(b)
			var indexes []int32
			if refused, ok := errors.AsType[*batch.RecordsError](err); ok {
				indexes = refused.Indexes
			}
			if kerr.CodeOf(err) != c.code || !slices.Equal(indexes, c.indexes) {
				t.Errorf("%s, %s: records %v, %v", story, name, indexes, err)
			}
		}
	}
	_, _, err := rules.Validate(logtest.Batch(0, make([]record, 10_001)...))
	if refused, ok := errors.AsType[*batch.RecordsError](err); !ok || len(refused.Indexes) != 10_000 {
		t.Errorf("the list has no limit: %v", err)
	}
}

func TestOnlyAnUncompressedBatchIsRenumbered(t *testing.T) {
	const firstDeltaPos = batch.HeaderSize + 3
	rules, right := brokerRules(), stampedBatch(make([]int64, 70)...) // later deltas take two bytes
	wrong := logtest.Seal(logtest.Overwrite(right, firstDeltaPos, int8(2)))
	for name, sent := range inEveryCodec(wrong) {
		original := bytes.Clone(sent)
		b, _, err := rules.Validate(sent)
		if name == "none" && !bytes.Equal(b, right) || !bytes.Equal(sent, original) ||
			name != "none" && !errors.Is(err, batch.ErrInvalidRecord) {
			t.Errorf("%s: % x, %v", name, b, err)
		}
	}
}

func TestValidatingAllocatesNothing(t *testing.T) {
	rules := brokerRules()
	rules.RequireKeys = true
	for _, b := range [][]byte{stampedBatch(1, 2), logtest.Compress("snappy", stampedBatch(1, 2))} {
		var err error
		// The race detector empties pools at random, which stays below one allocation a run.
		if n := testing.AllocsPerRun(200, func() { _, _, err = rules.Validate(b) }); n > 0 || err != nil {
			t.Errorf("%v: %v allocations, %v", batch.Batch(b).Codec(), n, err)
		}
	}
}
