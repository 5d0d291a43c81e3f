package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"kaenlog/engine/batch"
)

// Encoder compresses records in the forms that Kafka writes: xerial for snappy, and independent
// 64 KiB blocks for lz4. The zero value is ready for use.
//
// Concurrency: one goroutine at a time.
type Encoder struct {
	block []byte
	gzip  *gzip.Writer
	lz4   *lz4.Writer
	zstd  *zstd.Encoder
}

// Append appends the compressed form of a batch's records to dst.
//
// Errors: batch.ErrCompressed for CodecNone or an unknown codec.
func (e *Encoder) Append(codec batch.Codec, dst, records []byte) (_ []byte, err error) {
	out := bytes.NewBuffer(dst)
	var w io.WriteCloser
	switch codec {
	case batch.CodecGzip:
		if e.gzip == nil {
			e.gzip = gzip.NewWriter(nil)
		}
		e.gzip.Reset(out)
		w = e.gzip
	case batch.CodecLz4:
		if e.lz4 == nil {
			e.lz4 = lz4.NewWriter(nil)
		}
		e.lz4.Reset(out)
		w, err = e.lz4, e.lz4.Apply(lz4.BlockSizeOption(lz4.Block64Kb), lz4.ChecksumOption(false))
	case batch.CodecSnappy:
		return e.appendXerial(dst, records), nil
	case batch.CodecZstd:
		if e.zstd == nil {
			if e.zstd, err = zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1)); err != nil {
				return dst, err
			}
		}
		return e.zstd.EncodeAll(records, dst), nil
	default:
		err = batch.ErrCompressed.WithMsg("cannot compress with " + codec.String())
	}
	if err != nil {
		return dst, err
	}
	_, err = w.Write(records)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

func (e *Encoder) appendXerial(dst, records []byte) []byte {
	const blockBytes = 32 << 10
	dst = append(append(dst, xerialMagic...), 0, 0, 0, 1, 0, 0, 0, 1)
	for block := range slices.Chunk(records, blockBytes) {
		e.block = snappy.Encode(e.block[:cap(e.block)], block)
		dst = append(binary.BigEndian.AppendUint32(dst, uint32(len(e.block))), e.block...)
	}
	return dst
}
