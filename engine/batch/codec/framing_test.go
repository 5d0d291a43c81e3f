package codec_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/klauspost/compress/s2"
	"github.com/klauspost/compress/snappy"
	"github.com/pierrec/lz4/v4"
	"pgregory.net/rapid"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
)

func join(parts ...any) (b []byte) {
	for _, part := range parts {
		if text, ok := part.(string); ok {
			part = []byte(text)
		}
		b, _ = binary.Append(b, binary.LittleEndian, part)
	}
	return b
}

// The referee's Wire suite shows that Kafka refuses each of these.
func TestFormsThatJavaCannotReadNeedLenient(t *testing.T) {
	const lz4Header, endMark = "\x04\x22\x4d\x18\x60\x40\x82", "\x00\x00\x00\x00"
	const skippable = "\x50\x2a\x4d\x18\x00\x00\x00\x00"
	const text = "aaaaaaaaaaaaaa" // the literal a, a match of 4, and 9 more
	stored := func(s string) []byte { return join(uint32(len(s))|1<<31, s) }
	s2Block := "\x0e\x00a\x01\x01\x01\x00\x10aaaaa"
	for story, c := range map[string]struct {
		codec   batch.Codec
		payload []byte
		reason  string
	}{
		"linked blocks": {batch.CodecLz4,
			join("\x04\x22\x4d\x18\x40\x40\xc0", stored(text), endMark), "independent"},
		"a legacy frame": {batch.CodecLz4, join("\x02\x21\x4c\x18", uint32(15), "\xe0"+text), "standard"},
		"a skippable frame": {batch.CodecLz4,
			join(skippable, lz4Header, stored(text), endMark), "standard"},
		"two frames": {batch.CodecLz4,
			join(lz4Header, stored(text[:5]), endMark, lz4Header, stored(text[5:]), endMark), "follows"},
		"an empty block": {batch.CodecLz4, join(lz4Header, stored(""), stored(text), endMark), "follows"},
		"four last literals": {batch.CodecLz4,
			join(lz4Header, uint32(9), "\x15a\x01\x00\x40aaaa", endMark), "5 literals"},
		"a last match": {batch.CodecLz4,
			join(lz4Header, uint32(4), "\x19a\x01\x00", endMark), "5 literals"},
		"S2": {batch.CodecSnappy, join(s2Block), "S2"},
		"S2 in xerial": {batch.CodecSnappy,
			join("\x82SNAPPY\x00\x00\x00\x00\x01\x00\x00\x00\x01\x00\x00\x00\x0d", s2Block), "S2"},
		"a window of 256 MiB": {batch.CodecZstd,
			join("\x28\xb5\x2f\xfd\x00\x90\x71\x00\x00", text), "128 MiB"},
	} {
		b := withPayload(c.codec, c.payload)
		if _, err := decoder.Records(b); !errors.Is(err, batch.ErrInvalidRecord) ||
			!strings.Contains(err.Error(), c.reason) {
			t.Errorf("%s: %v", story, err)
		}
		if _, err := lenient.Records(b); err != nil {
			t.Errorf("%s, lenient: %v", story, err)
		}
	}
}

var lenient = codec.Decoder{Lenient: true}

// repetitive draws data with literals and matches of all lengths, up to several lz4 blocks.
func repetitive(t *rapid.T) (data []byte) {
	for range rapid.IntRange(1, 8).Draw(t, "pieces") {
		piece := rapid.SliceOfN(rapid.Byte(), 1, 400).Draw(t, "piece")
		data = append(data, bytes.Repeat(piece, rapid.IntRange(1, 300).Draw(t, "times"))...)
	}
	return data
}

func TestTheFormatChecksAgreeWithTheLibraries(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		data := repetitive(t)
		//lint:ignore SA1019 some producers write S2 as Snappy, and such blocks must be refused
		for _, block := range [][]byte{snappy.Encode(nil, data), s2.Encode(nil, data)} {
			_, want := snappy.DecodeStrict(nil, block)
			_, err := decoder.Records(withPayload(batch.CodecSnappy, block))
			if (err == nil) != (want == nil) {
				t.Fatalf("snappy: %v, want %v", err, want)
			}
		}
		var frame bytes.Buffer
		w := lz4.NewWriter(&frame)
		level := rapid.SampledFrom([]lz4.CompressionLevel{lz4.Fast, lz4.Level1}).Draw(t, "level")
		_ = w.Apply(lz4.BlockSizeOption(lz4.Block64Kb), lz4.CompressionLevelOption(level),
			lz4.BlockChecksumOption(rapid.Bool().Draw(t, "checksums")))
		_, _ = w.Write(data)
		_ = w.Close()
		if _, err := decoder.Records(withPayload(batch.CodecLz4, frame.Bytes())); err != nil {
			t.Fatalf("lz4: %v", err)
		}
	})
}

func BenchmarkRecords(b *testing.B) {
	var records []batch.NewRecord
	for i := range uint64(1000) {
		value := fmt.Appendf(nil, `{"item":"khao soi","id":"%x","paid":true}`, i*0x9e3779b97f4a7c15)
		records = append(records, batch.NewRecord{Value: value})
	}
	plain := logtest.Batch(0, records...)
	for _, name := range []string{"snappy", "lz4"} {
		for mode, d := range map[string]*codec.Decoder{"strict": &decoder, "lenient": &lenient} {
			b.Run(name+"/"+mode, func(b *testing.B) {
				b.SetBytes(int64(len(plain)))
				for compressed := logtest.Compress(name, plain); b.Loop(); {
					if _, err := d.Records(compressed); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
