package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"slices"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/pierrec/lz4/v4"
)

const (
	gzipCodec = 1 + iota
	snappyCodec
	lz4Codec
	zstdCodec
)

// packers are by codec. They store their input without compressing it, so that a recording does not
// depend on a compressor's choices.
var packers = []func([]byte) []byte{slices.Clone[[]byte], gzipMember, xerial, lz4Plain, zstdPlain}

var le = binary.LittleEndian

func gzipMember(data []byte) []byte {
	out := []byte{0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff, 1}
	out = le.AppendUint16(le.AppendUint16(out, uint16(len(data))), ^uint16(len(data)))
	out = le.AppendUint32(append(out, data...), crc32.ChecksumIEEE(data))
	return le.AppendUint32(out, uint32(len(data)))
}

func snappyLiteral(data []byte) []byte {
	return append(le.AppendUint16([]byte{61 << 2}, uint16(len(data)-1)), data...)
}

func snappyBlock(size int, elements ...[]byte) []byte {
	return append(binary.AppendUvarint(nil, uint64(size)), slices.Concat(elements...)...)
}

func snappyPlain(data []byte) []byte { return snappyBlock(len(data), snappyLiteral(data)) }

func xerialOf(blocks ...[]byte) []byte {
	out := []byte("\x82SNAPPY\x00\x00\x00\x00\x01\x00\x00\x00\x01")
	for _, block := range blocks {
		out = append(binary.BigEndian.AppendUint32(out, uint32(len(block))), block...)
	}
	return out
}

func xerial(data []byte) []byte { return xerialOf(snappyPlain(data)) }

// Frame descriptors for blocks of 64 KiB, with their checksums.
const lz4Independent, lz4Linked = "\x60\x40\x82", "\x40\x40\xc0"

func lz4Frame(descriptor string, blocks ...[]byte) []byte {
	return slices.Concat([]byte("\x04\x22\x4d\x18"+descriptor), slices.Concat(blocks...),
		make([]byte, 4))
}

func lz4Stored(data []byte) []byte {
	return append(le.AppendUint32(nil, uint32(len(data))|1<<31), data...)
}

func lz4Block(sequences ...[]byte) []byte {
	block := slices.Concat(sequences...)
	return append(le.AppendUint32(nil, uint32(len(block))), block...)
}

// lz4Sequence has fewer than 270 literals, and then repeats the last one 4 to 18 times, or not.
func lz4Sequence(literals []byte, repeats int) []byte {
	out := []byte{byte(min(len(literals), 15)<<4 | max(repeats-4, 0))}
	if len(literals) >= 15 {
		out = append(out, byte(len(literals)-15))
	}
	if out = append(out, literals...); repeats > 0 {
		out = append(out, 1, 0)
	}
	return out
}

func lz4Plain(data []byte) []byte { return lz4Frame(lz4Independent, lz4Stored(data)) }

func lz4Written(data []byte, options ...lz4.Option) []byte {
	return written(data, func(out io.Writer) io.WriteCloser {
		w := lz4.NewWriter(out)
		return must(w, w.Apply(options...))
	})
}

func written(data []byte, open func(io.Writer) io.WriteCloser) []byte {
	var out bytes.Buffer
	w := open(&out)
	must(must(w.Write(data)), w.Close())
	return out.Bytes()
}

// zstdFrame declares a window of 2^windowLog bytes, and ends with an empty block.
func zstdFrame(windowLog byte, blocks ...[]byte) []byte {
	return slices.Concat([]byte{0x28, 0xb5, 0x2f, 0xfd, 0, (windowLog - 10) << 3},
		slices.Concat(blocks...), []byte{1, 0, 0})
}

func zstdRaw(data []byte) []byte {
	return append(le.AppendUint32(nil, uint32(len(data))<<3)[:3], data...)
}

func zstdPlain(data []byte) []byte { return zstdFrame(17, zstdRaw(data)) }

// zstdZeros returns a small batch whose one value is size zeros.
func zstdZeros(size int) []byte {
	return plain(1).in(zstdCodec).edited(func(d *draft) {
		d.records[0].Value = make([]byte, size)
		d.pack = func(records []byte) []byte {
			blocks := [][]byte{zstdRaw(records[:30])}
			for zeros := range slices.Chunk(records[30:], 128<<10) {
				blocks = append(blocks, le.AppendUint32(nil, uint32(len(zeros))<<3|2)) // a run of byte 0
			}
			return zstdFrame(17, blocks...)
		}
	})
}

// skippable is a frame that lz4 and zstd both define, and that has no content.
var skippable = []byte("\x50\x2a\x4d\x18\x02\x00\x00\x00xy")

// endsInZeros returns a batch whose records end in 41 zeros.
func endsInZeros(codec int16, pack func([]byte) []byte) []byte {
	return plain(2).in(codec).edited(func(d *draft) {
		d.records[1].Value, d.pack = make([]byte, 40), pack
	})
}

func compression(c *client) {
	for codec := int16(1); codec <= 4; codec++ {
		sent := stamped(pastMs+int64(codec)*10, pastMs+int64(codec)*10+5).in(codec).bytes()
		for _, version := range []int16{3, 6, 7} {
			c.ask(fmt.Sprint("codec ", codec, ", version ", version),
				produce(version, c.topic, part{0, sent}))
		}
		c.find(fmt.Sprint("a time inside codec ", codec), pastMs+int64(codec)*10+1)
	}
	c.send("gzip by a library", endsInZeros(gzipCodec, func(b []byte) []byte {
		return written(b, func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) })
	}))
	c.send("lz4 by a library", endsInZeros(lz4Codec, func(b []byte) []byte { return lz4Written(b) }))
	c.send("zstd by a library", endsInZeros(zstdCodec, func(b []byte) []byte {
		return must(zstd.NewWriter(nil)).EncodeAll(b, nil)
	}))
	c.read("what was stored", 0)
	c.ask("zstd in Fetch 9", fetch(9, c.topic, from(0, 22)))
	for codec := int16(5); codec <= 7; codec++ {
		c.send(fmt.Sprint("undecodable codec ", codec), endsInZeros(codec, slices.Clone))
	}
}

// framing is one way to lay out compressed records. Labels that start with "undecodable" or
// "sloppy" have rows in the table of differences.
type framing struct {
	label string
	codec int16
	pack  func(records []byte) []byte
}

func compressedFraming(c *client) {
	base := c.topic
	all := slices.Concat(gzipFramings, snappyFramings, lz4Framings, zstdFramings)
	for codec := int16(1); codec <= 4; codec++ {
		name, pack := fmt.Sprint("codec ", codec), packers[codec]
		all = append(all,
			framing{"undecodable " + name + ", not compressed", codec, slices.Clone[[]byte]},
			framing{"undecodable " + name + ", empty", codec, func([]byte) []byte { return nil }},
			framing{"undecodable " + name + ", cut short", codec, func(b []byte) []byte {
				return pack(b)[:len(pack(b))-2]
			}})
	}
	sloppy := c.newTopic("sloppy")
	for _, f := range all {
		if c.topic = base; f.label[:6] == "sloppy" {
			c.topic = sloppy
		}
		c.send(f.label, endsInZeros(f.codec, f.pack))
	}
	c.topic = base
	c.send("lz4 with a match 12 bytes before a full block's end", lz4FullBlock(8))
	c.send("undecodable lz4, a match 11 bytes before it", lz4FullBlock(7))
	c.read("what was stored", 0)
}

var gzipFramings = []framing{
	{"gzip in two members", gzipCodec, func(b []byte) []byte {
		return append(gzipMember(b[:9]), gzipMember(b[9:])...)
	}},
	{"gzip with an empty member first", gzipCodec, func(b []byte) []byte {
		return append(gzipMember(nil), gzipMember(b)...)
	}},
	{"gzip with a name and extra data", gzipCodec, func(b []byte) []byte {
		m := overwrite(gzipMember(b), 3, uint8(0x0c))
		return slices.Concat(m[:10], []byte("\x02\x00xyname\x00"), m[10:])
	}},
	{"sloppy gzip, reserved flags", gzipCodec, func(b []byte) []byte {
		return overwrite(gzipMember(b), 3, uint8(0xe0))
	}},
	{"undecodable gzip, wrong checksum", gzipCodec, func(b []byte) []byte {
		return overwrite(gzipMember(b), len(b)+15, int32(0))
	}},
	{"sloppy gzip, bytes after it", gzipCodec, func(b []byte) []byte {
		return append(gzipMember(b), 1, 2, 3)
	}},
}

var snappyFramings = []framing{
	{"raw snappy", snappyCodec, snappyPlain},
	{"snappy with every kind of copy", snappyCodec, func(b []byte) []byte {
		return snappyBlock(len(b), snappyLiteral(b[:len(b)-12]),
			[]byte{1, 1}, []byte{3<<2 | 2, 1, 0}, []byte{3<<2 | 3, 1, 0, 0, 0})
	}},
	{"xerial in two blocks", snappyCodec, func(b []byte) []byte {
		return xerialOf(snappyPlain(b[:9]), snappyPlain(b[9:]))
	}},
	{"xerial in two streams", snappyCodec, func(b []byte) []byte {
		return append(xerial(b[:9]), xerial(b[9:])...)
	}},
	{"xerial with an empty block", snappyCodec, func(b []byte) []byte {
		return xerialOf(snappyPlain(b[:9]), []byte{0}, snappyPlain(b[9:]))
	}},
	{"xerial with an empty stream first", snappyCodec, func(b []byte) []byte {
		return append(xerialOf(), xerial(b)...)
	}},
	{"xerial version 2", snappyCodec, func(b []byte) []byte {
		return overwrite(xerial(b), 8, [2]int32{2, 2})
	}},
	{"xerial version 0", snappyCodec, func(b []byte) []byte {
		return overwrite(xerial(b), 8, int32(0))
	}},
	{"undecodable xerial, a block of no bytes", snappyCodec, func(b []byte) []byte {
		return xerialOf(nil, snappyPlain(b))
	}},
	{"undecodable snappy, S2", snappyCodec, s2Block},
	{"undecodable xerial, S2", snappyCodec, func(b []byte) []byte { return xerialOf(s2Block(b)) }},
	{"undecodable snappy, bytes after it", snappyCodec, func(b []byte) []byte {
		return append(snappyPlain(b), 0, 0)
	}},
	{"sloppy xerial, bytes after it", snappyCodec, func(b []byte) []byte {
		return append(xerial(b), 1, 2, 3)
	}},
}

func s2Block(b []byte) []byte {
	return snappyBlock(len(b), snappyLiteral(b[:len(b)-8]), []byte{1, 1}, []byte{1, 0})
}

// lz4Ending ends a block with a match and then this many literals.
func lz4Ending(literals int) func([]byte) []byte {
	return func(b []byte) []byte {
		rest := len(b) - literals
		return lz4Frame(lz4Independent,
			lz4Block(lz4Sequence(b[:rest-18], 18), lz4Sequence(b[rest:], 0)))
	}
}

// lz4FullBlock returns a batch whose first block has 64 KiB, and ends in a match of 4 bytes and
// this many literals.
func lz4FullBlock(literals int) []byte {
	const full, head = 64 << 10, 14
	return plain(1).in(lz4Codec).edited(func(d *draft) {
		d.records[0].Value = make([]byte, full)
		d.pack = func(b []byte) []byte {
			extra := full - head - 4 - literals - 19
			run := slices.Concat([]byte{head<<4 | 15}, b[:head], []byte{1, 0},
				bytes.Repeat([]byte{255}, extra/255), []byte{byte(extra % 255)})
			return lz4Frame(lz4Independent, lz4Block(run, lz4Sequence(nil, 4),
				lz4Sequence(b[full-literals:full], 0)), lz4Stored(b[full:]))
		}
	})
}

var lz4Framings = []framing{
	{"lz4 in two blocks", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Independent, lz4Stored(b[:9]), lz4Block(lz4Sequence(b[9:], 0)))
	}},
	{"lz4 with every optional field", lz4Codec, func(b []byte) []byte {
		return lz4Written(b, lz4.BlockChecksumOption(true), lz4.SizeOption(uint64(len(b))))
	}},
	{"lz4 that ends in 5 literals", lz4Codec, lz4Ending(5)},
	{"undecodable lz4, ends in 4 literals", lz4Codec, lz4Ending(4)},
	{"undecodable lz4, ends in 3 literals", lz4Codec, lz4Ending(3)},
	{"undecodable lz4, ends in 1 literal", lz4Codec, lz4Ending(1)},
	{"undecodable lz4, ends in no literals", lz4Codec, lz4Ending(0)},
	{"undecodable lz4, ends in a match", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Independent, lz4Block(lz4Sequence(b[:len(b)-18], 18)))
	}},
	{"undecodable lz4, the first block ends in a match", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Independent, lz4Block(lz4Sequence(b[:len(b)-20], 18)), lz4Stored([]byte{0, 0}))
	}},
	{"undecodable lz4, linked", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Linked, lz4Stored(b))
	}},
	{"undecodable lz4, legacy", lz4Codec, func(b []byte) []byte {
		return append([]byte("\x02\x21\x4c\x18"), lz4Block(lz4Sequence(b, 0))...)
	}},
	{"undecodable lz4, two frames", lz4Codec, func(b []byte) []byte {
		return append(lz4Plain(b[:9]), lz4Plain(b[9:])...)
	}},
	{"undecodable lz4, a skippable frame first", lz4Codec, func(b []byte) []byte {
		return slices.Concat(skippable, lz4Plain(b))
	}},
	{"undecodable lz4, an empty stored block", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Independent, lz4Stored(b[:9]), lz4Stored(nil), lz4Stored(b[9:]))
	}},
	{"lz4 with an empty compressed block", lz4Codec, func(b []byte) []byte {
		return lz4Frame(lz4Independent, lz4Stored(b[:10]), lz4Block([]byte{0}), lz4Stored(b[10:]))
	}},
	{"undecodable lz4, no end mark", lz4Codec, func(b []byte) []byte {
		return lz4Plain(b)[:len(b)+11]
	}},
	{"undecodable lz4, wrong header checksum", lz4Codec, func(b []byte) []byte {
		return lz4Frame("\x60\x40\x1a", lz4Stored(b))
	}},
	{"sloppy lz4, bytes after it", lz4Codec, func(b []byte) []byte {
		return append(lz4Plain(b), 1, 2, 3)
	}},
	{"sloppy lz4, wrong content checksum", lz4Codec, func(b []byte) []byte {
		frame := lz4Written(b)
		return overwrite(frame, len(frame)-4, int32(0))
	}},
}

var zstdFramings = []framing{
	{"zstd in two frames", zstdCodec, func(b []byte) []byte {
		return append(zstdPlain(b[:9]), zstdPlain(b[9:])...)
	}},
	{"zstd with an empty frame first", zstdCodec, func(b []byte) []byte {
		return append(zstdFrame(17), zstdPlain(b)...)
	}},
	{"zstd between skippable frames", zstdCodec, func(b []byte) []byte {
		return slices.Concat(skippable, zstdPlain(b), skippable)
	}},
	{"zstd with a window of 128 MiB", zstdCodec, func(b []byte) []byte {
		return zstdFrame(27, zstdRaw(b))
	}},
	{"undecodable zstd, a window of 144 MiB", zstdCodec, func(b []byte) []byte {
		return overwrite(zstdPlain(b), 5, uint8(17<<3|1))
	}},
	{"undecodable zstd, a dictionary", zstdCodec, func(b []byte) []byte {
		return slices.Insert(overwrite(zstdPlain(b), 4, uint8(1)), 6, 9)
	}},
	{"undecodable zstd, a reserved bit", zstdCodec, func(b []byte) []byte {
		return overwrite(zstdPlain(b), 4, uint8(8))
	}},
	{"undecodable zstd, bytes after it", zstdCodec, func(b []byte) []byte {
		return append(zstdPlain(b), 1, 2, 3, 4, 5, 6, 7, 8)
	}},
}
