package codec_test

import (
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/scripts/check/testtier"
)

var decoder codec.Decoder // shared, so that state left by one batch would show in the next

func values(b []byte) (all []string, err error) {
	it, err := decoder.Records(b)
	if err != nil {
		return nil, err
	}
	for it.Next() {
		all = append(all, string(it.Record().Value))
	}
	return all, it.Err()
}

func withPayload(c batch.Codec, payload []byte) []byte {
	header := logtest.Overwrite(logtest.Batch(0)[:batch.HeaderSize], batch.PosAttributes, int16(c))
	return logtest.Seal(append(header, payload...))
}

var want = []string{"value-0", "value-1", "value-2"}

// The witnesses are the reference command-line tools, and snappy laid out from its specification.
func TestOutputOfOtherCompressors(t *testing.T) {
	records := hex.EncodeToString(logtest.Batch(0)[batch.HeaderSize:])
	const xerial = "82534e41505059000000000100000001"
	first, second := "0000001a185c"+records[:48], "0000001a185c"+records[48:]
	for command, text := range map[string]string{
		"gzip -n": "1f8b08000000000000039363606060c936e02b4bcc294dd535609063606262c9" +
			"3684f20d817c1616966c2328df880100652125bf30000000",
		"lz4 -B4 --no-frame-crc": "04224d186040822f000000f3081e000000046b300e76616c75652d30001e0002" +
			"02046b311000f00331001e000404046b320e76616c75652d320000000000",
		"lz4 -B7 -BX": "04224d187440bd2f000000f3081e000000046b300e76616c75652d30001e0002" +
			"02046b311000f00331001e000404046b320e76616c75652d3200a2cc2bd20000" +
			"0000be528b47",
		"zstd --no-check": "28b52ffd00585d010024021e000000046b300e76616c75652d30001e00020204" +
			"6b3131001e000404046b3232000200209f93cd26",
		"zstd --ultra -22": "28b52ffd04884501002282070cc03d5ee457ed32cfa5bb8d14bfd388f8dc4c03" +
			"e0f3a2e4c596d2f83f010200209f93cd26173c66d1",
		"snappy literal":     "30bc" + records,
		"xerial two blocks":  xerial + first + second,
		"xerial two streams": xerial + first + xerial + second,
	} {
		payload, _ := hex.DecodeString(text)
		got, err := values(withPayload(logtest.Codecs[strings.Fields(command)[0]], payload))
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %q, %v", command, got, err)
		}
	}
}

func TestEveryTruncatedStreamIsInvalid(t *testing.T) {
	for name := range logtest.Codecs {
		b := logtest.Compress(name, logtest.Batch(0))
		for n := batch.HeaderSize; n < len(b); n++ {
			if _, err := values(logtest.Seal(b[:n])); !errors.Is(err, batch.ErrInvalidRecord) {
				t.Errorf("%s, %d of %d bytes: %v", name, n, len(b), err)
			}
		}
	}
}

func TestDecompressedSizeIsLimited(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const recordOverhead = 13
	for _, over := range []int{0, 1, 1 << 20} {
		size := codec.MaxDecompressedBytes - recordOverhead + over
		b := logtest.Batch(0, batch.NewRecord{Value: logtest.Sparse(size)})
		for name := range logtest.Codecs {
			got, err := values(logtest.Compress(name, b))
			if over > 0 && !errors.Is(err, batch.ErrTooLarge) ||
				over == 0 && (err != nil || len(got[0]) != size) {
				t.Errorf("%s, %d bytes over the limit: %v", name, over, err)
			}
		}
	}
	_, err := values(withPayload(batch.CodecSnappy, []byte("\xff\xff\xff\x7f\x00x")))
	if !errors.Is(err, batch.ErrInvalidRecord) {
		t.Errorf("a length that the data cannot reach: %v", err)
	}
}

// Invariants: any payload decodes or gives a documented error, and the next batch still decodes.
func FuzzRecords(f *testing.F) {
	good := map[batch.Codec][]byte{}
	for name, c := range logtest.Codecs {
		good[c] = logtest.Compress(name, logtest.Batch(0))
		f.Add(uint8(c-1), good[c][batch.HeaderSize:])
	}
	f.Fuzz(func(t *testing.T, choice uint8, payload []byte) {
		c := batch.Codec(choice%4 + 1)
		_, err := values(withPayload(c, payload))
		if err != nil && !errors.Is(err, batch.ErrInvalidRecord) && !errors.Is(err, batch.ErrTooLarge) {
			t.Fatal(err)
		}
		if got, err := values(good[c]); err != nil || !slices.Equal(got, want) {
			t.Fatalf("the next batch: %q, %v", got, err)
		}
	})
}
