package batch

import (
	"strconv"

	"kaenlog/engine/kerr"
)

// What can be wrong with stored bytes. Torn is not corrupt: a torn batch is the beginning of
// a good one and nothing more, which is what a write that was cut off leaves.
var (
	ErrTorn    = kerr.New(kerr.CorruptMessage, "incomplete batch")
	ErrCorrupt = kerr.New(kerr.CorruptMessage, "not a record batch")
	ErrCRC     = kerr.New(kerr.CorruptMessage, "CRC mismatch")
	// ErrOldMagic is a message of magic 0 or 1, from before Kafka 0.11. It may be whole
	// and good: it is named here and not decoded.
	ErrOldMagic = kerr.New(kerr.InvalidRecord, "old message format")
)

// What a produced batch is refused for, beside ErrCorrupt, ErrCRC and ErrOldMagic. The order
// of the checks is in produced.go.
var (
	ErrNoBatch         = kerr.New(kerr.InvalidRecord, "no record batch")
	ErrCutShort        = kerr.New(kerr.InvalidRecord, "truncated record batch")
	ErrManyBatches     = kerr.New(kerr.InvalidRecord, "more than one record batch")
	ErrBaseOffset      = kerr.New(kerr.InvalidRecord, "a produced batch must have base offset 0")
	ErrTooLarge        = kerr.New(kerr.MessageTooLarge, "the batch is larger than max.message.bytes")
	ErrCompressed      = kerr.New(kerr.UnsupportedCompressionType, "unsupported compression type")
	ErrInvalidRecord   = kerr.New(kerr.InvalidRecord, "invalid record batch")
	ErrSegmentTooSmall = kerr.New(kerr.RecordListTooLarge, "the batch is larger than segment.bytes")
)

func itoa[T ~int8 | ~int16 | ~int32 | ~int64 | ~int](v T) string {
	return strconv.FormatInt(int64(v), 10)
}

func bytesText[T ~int32 | ~int64 | ~int](v T) string {
	if v == 1 {
		return "1 byte"
	}
	return itoa(v) + " bytes"
}

// Hex32 gives a CRC as errors tell it: 0x and eight digits.
func Hex32(v uint32) string {
	const digits = "0123456789abcdef"
	b := []byte("0x00000000")
	for i := len(b) - 1; i >= 2; i-- {
		b[i] = digits[v&0xf]
		v >>= 4
	}
	return string(b)
}
