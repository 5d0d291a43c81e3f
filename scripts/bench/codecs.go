package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/snappy"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"

	"kaenlog/engine/batch"
	"kaenlog/engine/cli"
	"kaenlog/engine/codec"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

// codecs compares verify on a file of compressed batches with the library alone, in memory.
func (b *bench) codecs() (rows []measure.Row, err error) {
	disk, err := ours.Disk(b.dir)
	if err != nil {
		return nil, err
	}
	env := cli.Env{Place: cli.InTree(disk), Decoder: &codec.Decoder{}}
	for c := batch.CodecGzip; c <= batch.CodecZstd; c++ {
		log, payloads, err := compressedLog(c, b.scaled(1000))
		if err == nil {
			err = os.WriteFile(filepath.Join(b.dir, c.String()), log, 0o644)
		}
		if err != nil {
			return nil, err
		}
		decompress, err := decompressor(c)
		if err != nil {
			return nil, err
		}
		t, err := b.compare(3, 1, once("verify", func() error {
			r := cli.Run([]string{"verify", c.String()}, env)
			if r.Exit != 0 || bytes.Contains(r.Stdout, []byte("not decoded")) {
				return errors.New(string(r.Stdout) + r.Stderr)
			}
			return nil
		}), once("library", func() error {
			for _, payload := range payloads {
				if err := decompress(payload); err != nil {
					return err
				}
			}
			return nil
		}))
		if err != nil {
			return nil, err
		}
		rows = append(rows, speed(t, "verify of "+c.String()+" batches", 0, 1,
			"decompression alone", 0.7))
	}
	return rows, nil
}

// compressedLog returns a segment of different batches of JSON records, and their payloads.
func compressedLog(c batch.Codec, batches int) (log []byte, payloads [][]byte, err error) {
	random := rand.New(rand.NewPCG(1, 2))
	encoder, err := zstd.NewWriter(nil)
	if err != nil {
		return nil, nil, err
	}
	framer := lz4.NewWriter(nil) // with the Java client's settings
	if err := framer.Apply(lz4.BlockSizeOption(lz4.Block64Kb), lz4.ChecksumOption(false)); err != nil {
		return nil, nil, err
	}
	w := map[batch.Codec]interface {
		io.WriteCloser
		Reset(io.Writer)
	}{batch.CodecGzip: gzip.NewWriter(nil), batch.CodecLz4: framer, batch.CodecZstd: encoder}[c]
	for n := range int64(batches) {
		plain, err := ours.Batch(orders(random))
		if err != nil {
			return nil, nil, err
		}
		out := bytes.NewBuffer(bytes.Clone(plain[:batch.HeaderSize]))
		if c == batch.CodecSnappy {
			out.Write(snappy.Encode(nil, plain[batch.HeaderSize:]))
		} else {
			w.Reset(out)
			_, err := w.Write(plain[batch.HeaderSize:])
			if err = errors.Join(err, w.Close()); err != nil {
				return nil, nil, err
			}
		}
		b := batch.Batch(out.Bytes())
		b.Stamp(n*records, 0)
		b[batch.PosAttributes+1] = byte(c)
		binary.BigEndian.PutUint32(b[batch.PosLength:], uint32(len(b)-batch.LengthPrefix))
		binary.BigEndian.PutUint32(b[batch.PosAttributes-4:], b.ComputeCRC())
		log, payloads = append(log, b...), append(payloads, b[batch.HeaderSize:])
	}
	return log, payloads, nil
}

func orders(random *rand.Rand) (all []batch.NewRecord) {
	for i := range int64(records) {
		all = append(all, batch.NewRecord{Timestamp: ours.NowMs + i,
			Key: fmt.Append(nil, "customer-", random.IntN(1e5)),
			Value: fmt.Appendf(nil, `{"order":"%016x","item":"sku-%d","quantity":%d,"price":%.2f,`+
				`"currency":"THB","status":%q,"createdAt":%d}`, random.Uint64(), random.IntN(5000),
				random.IntN(9)+1, random.Float64()*900, []string{"new", "paid", "sent"}[random.IntN(3)],
				ours.NowMs+random.Int64N(1e6))})
	}
	return all
}

// decompressor calls a library with reused state and a reused buffer.
func decompressor(c batch.Codec) (func(payload []byte) error, error) {
	out, src := bytes.NewBuffer(make([]byte, 0, 1<<20)), &bytes.Reader{}
	gz, frames := &gzip.Reader{}, lz4.NewReader(nil)
	decoder, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1))
	return func(payload []byte) (err error) {
		out.Reset()
		src.Reset(payload)
		switch c {
		case batch.CodecGzip:
			if err = gz.Reset(src); err == nil {
				_, err = out.ReadFrom(gz)
			}
		case batch.CodecSnappy:
			_, err = snappy.Decode(out.Bytes()[:out.Cap()], payload)
		case batch.CodecLz4:
			frames.Reset(src)
			_, err = out.ReadFrom(frames)
		default:
			_, err = decoder.DecodeAll(payload, out.Bytes())
		}
		return err
	}, err
}
