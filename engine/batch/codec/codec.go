// Package codec compresses and decompresses record batches: gzip, snappy (raw and xerial), lz4 and
// zstd. Only programs that pass it in link the libraries.
//
// Source: GzipCompression, SnappyCompression, Lz4Compression and ZstdCompression, 4.1.0.
//
// Differs from Kafka: it streams records and has no size limit. It also ignores bytes after a
// stream, gzip's reserved flags, and an lz4 frame's content size and checksum.
package codec

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"kaenlog/engine/batch"
)

// MaxDecompressedBytes limits the decompressed records of one batch.
const MaxDecompressedBytes = 16 << 20

var errLimit = batch.ErrTooLarge.WithMsg("the batch decompresses to more than 16 MiB")

// Decoder decompresses batches into one reused buffer. The zero value is ready for use.
//
// Concurrency: one goroutine at a time.
type Decoder struct {
	// Lenient also decodes the forms that Kafka's Java client cannot read: S2, zstd windows over
	// 128 MiB, and lz4 other than one standard frame of independent blocks that end in literals.
	Lenient bool

	buf  []byte
	src  bytes.Reader
	gzip gzip.Reader
	lz4  *lz4.Reader
	zstd [len(zstdMemory)]*zstd.Decoder
}

// Records is batch.Batch.Records for any codec. The records are valid until the next call, and
// their positions refer to the decompressed batch.
//
// Errors: those of batch.StoredSize; batch.ErrTooLarge over MaxDecompressedBytes;
// batch.ErrCompressed for an unknown codec; batch.ErrInvalidRecord for an invalid stream.
func (d *Decoder) Records(b batch.Batch) (batch.Iter, error) {
	size, err := batch.StoredSize(b, int64(len(b)))
	if err != nil {
		return batch.Iter{}, err
	}
	codec := b.Codec()
	if codec == batch.CodecNone {
		return b.Records(), nil
	}
	if !codec.Known() {
		return batch.Iter{}, batch.ErrCompressed.WithMsg("unknown " + codec.String())
	}
	if d.buf == nil {
		// Pages that are never written cost no memory. The slack lets the zstd block that
		// crosses the limit finish; without it, the library reports corruption.
		const slack = 256 << 10
		d.buf = make([]byte, batch.HeaderSize+MaxDecompressedBytes+slack)
	}
	n, err := d.decompress(codec, d.buf[batch.HeaderSize:], b[batch.HeaderSize:size])
	if err == errLimit || n > MaxDecompressedBytes {
		return batch.Iter{}, errLimit
	} else if err != nil {
		return batch.Iter{}, batch.ErrInvalidRecord.WithMsg("invalid "+codec.String()+" data").
			In("", batch.HeaderSize).WithCause(err)
	}
	plain := batch.Batch(d.buf[:batch.HeaderSize+n])
	copy(plain, b[:batch.HeaderSize])
	binary.BigEndian.PutUint32(plain[batch.PosLength:], uint32(batch.MinLength+n))
	plain[batch.PosAttributes+1] &^= byte(codec)
	return plain.Records(), nil
}

func (d *Decoder) decompress(codec batch.Codec, dst, src []byte) (int, error) {
	if len(src) == 0 {
		return 0, nil // valid if the header counts no records
	}
	d.src.Reset(src)
	switch codec {
	case batch.CodecGzip:
		if err := d.gzip.Reset(&d.src); err != nil {
			return 0, err
		}
		return readAll(dst, &d.gzip)
	case batch.CodecLz4:
		if err := checkLz4(src); err != nil && !d.Lenient {
			return 0, err
		}
		if d.lz4 == nil {
			d.lz4 = lz4.NewReader(nil)
		}
		d.lz4.Reset(&d.src)
		return readAll(dst, d.lz4)
	case batch.CodecSnappy:
		if bytes.HasPrefix(src, xerialMagic) {
			return d.decodeXerial(dst, src)
		}
		return d.decodeSnappy(dst, src)
	default:
		return d.decodeZstd(dst, src)
	}
}

// readAll reads r until it ends or dst is full. Unlike io.ReadFull, it distinguishes a complete
// stream from a truncated one.
func readAll(dst []byte, r io.Reader) (n int, err error) {
	for n < len(dst) && err == nil {
		var more int
		more, err = r.Read(dst[n:])
		n += more
	}
	if err == io.EOF {
		err = nil
	}
	return n, err
}

// zstdMemory are the library's limits on both output and window, tried in order. The first stops
// inside the buffer. The second admits the windows that levels 20 to 22 declare, but copies the
// buffer once before it notices that a batch is too large. The third is beyond the Java client.
var zstdMemory = [...]uint64{MaxDecompressedBytes, javaZstdWindow, 512 << 20}

const javaZstdWindow = 128 << 20 // the reference library's default limit

func (d *Decoder) decodeZstd(dst, src []byte) (n int, err error) {
	var out []byte
	for i, memory := range zstdMemory {
		if memory > javaZstdWindow && !d.Lenient {
			return 0, errors.New("the Java client needs a window of at most 128 MiB")
		}
		if d.zstd[i] == nil {
			d.zstd[i], err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1),
				zstd.WithDecoderMaxMemory(memory), zstd.WithDecodeAllCapLimit(true))
			if err != nil {
				return 0, err
			}
		}
		if out, err = d.zstd[i].DecodeAll(src, dst[:0]); !errors.Is(err, zstd.ErrWindowSizeExceeded) {
			break
		}
	}
	if errors.Is(err, zstd.ErrDecoderSizeExceeded) {
		return 0, errLimit
	}
	return len(out), err
}

func (d *Decoder) decodeSnappy(dst, src []byte) (int, error) {
	const maxExpansion = 22 // the densest element copies 64 bytes and takes 3
	n, err := snappy.DecodedLen(src)
	switch {
	case err != nil || n/maxExpansion > len(src):
		return 0, snappy.ErrCorrupt
	case n > len(dst):
		return 0, errLimit
	}
	out, err := snappy.Decode(dst, src)
	if err == nil && !d.Lenient {
		err = checkSnappy(src)
	}
	return len(out), err
}

var xerialMagic = []byte("\x82SNAPPY\x00")

// decodeXerial decodes snappy-java's framing: the magic and two int32 versions, then raw blocks,
// each after its int32 length. Streams may be concatenated.
func (d *Decoder) decodeXerial(dst, src []byte) (n int, err error) {
	const headerSize = 16
	for len(src) > 0 {
		if len(src) >= headerSize && bytes.HasPrefix(src, xerialMagic) {
			src = src[headerSize:]
			continue
		}
		if len(src) < 4 || int64(binary.BigEndian.Uint32(src)) > int64(len(src)-4) {
			return 0, io.ErrUnexpectedEOF
		}
		end := 4 + int(binary.BigEndian.Uint32(src))
		more, err := d.decodeSnappy(dst[n:], src[4:end])
		if err != nil {
			return 0, err
		}
		n, src = n+more, src[end:]
	}
	return n, nil
}
