package codec

import (
	"encoding/binary"
	"errors"
	"io"
)

// The Go libraries decode more than Kafka's Java classes do. A Java consumer cannot get past a
// batch in one of those forms, so the checks in this file refuse them.

// checkLz4 accepts one standard frame of independent blocks. The library checks the rest.
//
// Source: Lz4BlockInputStream and Lz4BlockOutputStream.FLG, 4.1.0.
func checkLz4(src []byte) error {
	const (
		magic        = 0x184d2204
		minHeader    = 7
		uncompressed = 1 << 31 // in a block's size

		contentChecksum, contentSize, blockChecksum, independent = 1 << 2, 1 << 3, 1 << 4, 1 << 5
	)
	if len(src) < minHeader {
		return io.ErrUnexpectedEOF
	}
	flags, capacity := src[4], 1<<(8+2*(src[5]>>4&7))
	switch {
	case binary.LittleEndian.Uint32(src) != magic:
		return errors.New("the Java client needs the standard frame, not a legacy or skippable one")
	case flags&independent == 0:
		return errors.New("the Java client needs independent blocks, not linked ones")
	}
	optional := func(flag byte, size int64) int64 {
		if flags&flag == 0 {
			return 0
		}
		return size
	}
	for pos, end := minHeader+optional(contentSize, 8), int64(len(src)); pos+4 <= end; {
		field := binary.LittleEndian.Uint32(src[pos:])
		size := int64(field &^ uncompressed)
		switch pos += 4; {
		case size == 0 && pos+optional(contentChecksum, 4) < end:
			return errors.New("the Java client stops at the first empty block, and more data follows it")
		case size == 0:
			return nil
		case field&uncompressed == 0 && pos+size <= end && !endsInLiterals(src[pos:pos+size], capacity):
			return errors.New("the Java client needs a block to end in at least 5 literals")
		}
		pos += size + optional(blockChecksum, 4)
	}
	return io.ErrUnexpectedEOF
}

// endsInLiterals reports whether the last match of an lz4 block keeps the distances that the
// reference decoder needs: 5 literals to the end of the block, and 12 bytes to its capacity.
func endsInLiterals(block []byte, capacity int) bool {
	pos, decoded, lastMatch := 0, 0, -1
	length := func(n byte) int { // 15 continues in the following bytes
		total := int(n)
		for more := n == 15; more && pos < len(block); pos++ {
			total, more = total+int(block[pos]), block[pos] == 255
		}
		return total
	}
	for pos < len(block) {
		token := block[pos]
		pos++
		literals := length(token >> 4)
		if pos += literals; pos >= len(block) {
			return lastMatch < 0 || literals >= 5 && lastMatch <= capacity-12
		}
		pos, lastMatch = pos+2, decoded+literals
		decoded = lastMatch + 4 + length(token&15)
	}
	return false
}

// snappyElementSizes are the sizes of a snappy element by its first byte, or 0 for a literal whose
// length is in the following bytes.
var snappyElementSizes = func() (sizes [256]uint8) {
	for tag := range sizes {
		if sizes[tag] = [4]uint8{0, 2, 3, 5}[tag&3]; tag&3 == 0 && tag>>2 < 60 {
			sizes[tag] = uint8(tag>>2) + 2
		}
	}
	return sizes
}()

// checkSnappy refuses S2's extension of a block that has been decoded: a short copy from offset 0,
// which repeats the last offset. This is several times faster than snappy.DecodeStrict.
func checkSnappy(block []byte) error {
	_, pos := binary.Uvarint(block)
	for pos+1 < len(block) {
		tag := block[pos]
		if tag&0xe3^1|block[pos+1] == 0 {
			return errors.New("the Java client cannot read S2, an extension of snappy")
		}
		size := int(snappyElementSizes[tag])
		if size == 0 {
			var length [4]byte
			width := copy(length[:tag>>2-59], block[pos+1:])
			size = 1 + width + int(binary.LittleEndian.Uint32(length[:])) + 1
		}
		pos += size
	}
	return nil
}
