// Package logtest builds the files of a Kafka log directory for tests.
package logtest

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"slices"

	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/snappy/xerial"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"kaenlog/engine/batch"
)

// Time is the timestamp of offset 0. Each later offset adds 1.
const Time int64 = 1700000000000

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Pack concatenates big-endian numbers of fixed size and byte slices.
func Pack(values ...any) (b []byte) {
	for _, value := range values {
		b = must(binary.Append(b, binary.BigEndian, value))
	}
	return b
}

// Batch returns a batch at base. By default it has three records, "kN" and "value-N" at offset N,
// and takes 109 bytes while N has one digit.
func Batch(base int64, records ...batch.NewRecord) []byte {
	if len(records) == 0 {
		for n := base; n < base+3; n++ {
			records = append(records, batch.NewRecord{Timestamp: Time + n,
				Key: fmt.Append(nil, "k", n), Value: fmt.Append(nil, "value-", n)})
		}
	}
	b := must(batch.Append(nil, batch.NoProducer, records))
	batch.Batch(b).Stamp(base, 0)
	return b
}

// Log returns count consecutive default batches.
func Log(base, count int64) (b []byte) {
	for i := range count {
		b = append(b, Batch(base+3*i)...)
	}
	return b
}

// Overwrite returns a copy of b with values packed at pos.
func Overwrite(b []byte, pos int, values ...any) []byte {
	b = bytes.Clone(b)
	copy(b[pos:], Pack(values...))
	return b
}

// Seal returns a copy of a batch with its length and CRC corrected.
func Seal(b []byte) []byte {
	return Overwrite(b, 8, int32(len(b)-12), b[12:17], batch.Batch(b).ComputeCRC())
}

// Control returns a control batch with one record of this type.
func Control(offset int64, controlType int16) []byte {
	b := Batch(offset, batch.NewRecord{Key: Pack(int16(0), controlType), Value: make([]byte, 6)})
	return Seal(Overwrite(b, batch.PosAttributes, int16(0x20)))
}

// Old returns a 37-byte message of magic 1.
func Old(offset int64) []byte {
	body := Pack(int8(1), int8(0), Time+offset, int32(-1), int32(3), []byte("old"))
	return Pack(offset, int32(4+len(body)), crc32.ChecksumIEEE(body), body)
}

// Snapshot returns a producer snapshot with one entry for each id.
func Snapshot(ids ...int64) []byte {
	body := Pack(int32(len(ids)))
	for _, id := range ids {
		body = Pack(body, id, int16(1), int32(5), int64(6), int32(2), Time, int32(4), int64(-1))
	}
	return Pack(int16(1), crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)), body)
}

// Aborted returns one entry of a transaction index.
func Aborted(producer, first, last int64) []byte {
	return Pack(int16(0), producer, first, last, last+1)
}

// Codecs maps the names that Compress accepts to their attribute bits.
var Codecs = map[string]batch.Codec{"gzip": batch.CodecGzip, "snappy": batch.CodecSnappy,
	"xerial": batch.CodecSnappy, "lz4": batch.CodecLz4, "zstd": batch.CodecZstd}

// Compress returns an uncompressed batch in compressed form.
func Compress(name string, b []byte) []byte {
	records := b[batch.HeaderSize:]
	var out bytes.Buffer
	stream := func(w io.WriteCloser) { must(must(w.Write(records)), w.Close()) }
	switch name {
	case "gzip":
		stream(must(gzip.NewWriterLevel(&out, gzip.BestSpeed)))
	case "snappy":
		out.Write(snappy.Encode(nil, records))
	case "xerial":
		out.Write(xerial.Encode(nil, records))
	case "lz4": // with the Java client's settings
		w := lz4.NewWriter(&out)
		stream(must(w, w.Apply(lz4.BlockSizeOption(lz4.Block64Kb), lz4.ChecksumOption(false))))
	case "zstd":
		stream(must(zstd.NewWriter(&out, zstd.WithEncoderConcurrency(1))))
	}
	header := Overwrite(b[:batch.HeaderSize], batch.PosAttributes, int16(Codecs[name]))
	return Seal(slices.Concat(header, out.Bytes()))
}

// Sparse returns size bytes that compress well. They are not all zeros, because snappy's encoder
// recurses over a long match, which overflows the stack in wasm.
func Sparse(size int) []byte {
	b := make([]byte, size)
	for pos := 0; pos+4 <= size; pos += 16 << 10 {
		binary.BigEndian.PutUint32(b[pos:], uint32(pos))
	}
	return b
}
