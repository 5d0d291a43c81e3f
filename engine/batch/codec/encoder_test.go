package codec_test

import (
	"bytes"
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
)

func TestFranzGoDecompressesWhatTheEncoderWrites(t *testing.T) {
	var e codec.Encoder
	for c, start := range map[batch.Codec]string{batch.CodecGzip: "\x1f\x8b",
		batch.CodecSnappy: "\x82SNAPPY\x00", batch.CodecLz4: "\x04\x22\x4d\x18\x60\x40",
		batch.CodecZstd: "\x28\xb5\x2f\xfd"} {
		for _, size := range []int{100_000, 7} {
			records := logtest.Sparse(size)
			out, err := e.Append(c, []byte("header"), records)
			if err != nil || !bytes.HasPrefix(out, []byte("header"+start)) {
				t.Fatalf("%v: %.20x, %v", c, out, err)
			}
			got, err := kgo.DefaultDecompressor().Decompress(out[6:], kgo.CompressionCodecType(c))
			if err != nil || !bytes.Equal(got, records) {
				t.Errorf("%v: %d of %d bytes, %v", c, len(got), size, err)
			}
		}
	}
	if _, err := e.Append(5, nil, nil); !errors.Is(err, batch.ErrCompressed) {
		t.Error(err)
	}
}
