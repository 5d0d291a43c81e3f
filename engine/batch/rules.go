package batch

import (
	"errors"
	"math"
	"sync"

	"kaenlog/engine/kerr"
)

// Rules are what a produced batch must satisfy. The two sizes are required, and the rest is off by
// default.
type Rules struct {
	MaxMessageBytes, SegmentBytes int64

	// Decompress admits compressed batches.
	Decompress Decompressor

	// RequireKeys refuses a record without a key, as a compacted topic does.
	RequireKeys bool

	// TimestampAfterMaxMs, if positive, refuses a record stamped more than this after NowMs. It is
	// Kafka's message.timestamp.after.max.ms. It also refuses log append time without a timestamp.
	TimestampAfterMaxMs, NowMs int64

	// Renumber admits an uncompressed batch whose offset deltas are not 0, 1, 2 …, and corrects them.
	// It does the same for a compressed one that is converted.
	Renumber bool

	// TimestampBeforeMaxMs, if positive, refuses a record stamped more than this before NowMs. It is
	// Kafka's message.timestamp.before.max.ms. A record without a timestamp passes.
	TimestampBeforeMaxMs int64

	// LogAppendTime says that the broker will stamp the batch, so neither limit on timestamps applies.
	// It refuses a batch that claims to be stamped already.
	LogAppendTime bool

	// Compress, if set, converts a batch whose codec is not Codec, as Kafka's compression.type does.
	// It is called inside Decompress, and never with CodecNone. See codec.Encoder.Append.
	Compress func(codec Codec, dst, records []byte) ([]byte, error)
	Codec    Codec
}

// RecordsError refuses a well-formed batch because of some of its records.
type RecordsError struct {
	Err     error   // about the first invalid timestamp or, without one, the first missing key
	Indexes []int32 // of the refused records in their batch; at most the first 10,000
}

const (
	maxRecordErrors = 10_000
	noTimestamp     = -1
)

func (e *RecordsError) Error() string { return e.Err.Error() }
func (e *RecordsError) Unwrap() error { return e.Err }

var errTimestamp = kerr.New(kerr.InvalidTimestamp, "record timestamp is too far in the future")

// Validate checks a batch from ParseProduced in one walk over its records, and does not change it.
// It returns the batch to store, which is b unless it was renumbered or converted, and the largest
// timestamp of its records. The header may claim another: see SetMaxTimestamp.
//
// Errors: as in the table in produced.go.
// Source: UnifiedLog.analyzeAndValidateRecords and LogValidator, 4.1.0.
//
// Differs from Kafka: it stores an uncompressed batch with any offset deltas, even two records at
// one offset. It answers wrong deltas in a compressed batch, an unknown codec, an invalid
// compressed stream and a record length that does not end with error -1; here they get 87.
func (r *Rules) Validate(b Batch) (valid Batch, maxTimestamp int64, err error) {
	if base := b.BaseOffset(); base != 0 {
		return nil, 0, ErrBaseOffset.At(posBaseOffset, "baseOffset", itoa(base), "0")
	}
	if size := b.Size(); size > r.MaxMessageBytes {
		return nil, 0, ErrTooLarge.At(posLength, "size", bytesText(size),
			"at most "+itoa(r.MaxMessageBytes)+" (max.message.bytes)")
	}
	if err := checkCRC(b); err != nil {
		return nil, 0, err
	}
	if codec := b.Codec(); codec != CodecNone && (r.Decompress == nil || !codec.Known()) {
		return nil, 0, checkCodec(b)
	}
	if err := checkHeader(b); err != nil {
		return nil, 0, err
	}
	valid, maxTimestamp, err = r.checkRecords(b)
	if r.Renumber && b.Codec() == CodecNone && isMisnumbered(err) {
		if b, err = renumbered(b); err == nil {
			return r.Validate(b) // its size may have changed too
		}
	}
	if err != nil {
		return nil, 0, err
	}
	if size := valid.Size(); size > r.SegmentBytes {
		return nil, 0, ErrSegmentTooSmall.At(posLength, "size", bytesText(size),
			"at most "+itoa(r.SegmentBytes)+" (segment.bytes)")
	}
	return valid, maxTimestamp, nil
}

// recordCheck is the input and the result of a walk behind a Decompressor. A closure would be
// allocated for each batch, so these are pooled.
type recordCheck struct {
	rules        Rules
	batch        Batch // as it was sent, and then as it is stored
	maxTimestamp int64
	run          func(Iter) error
}

var recordChecks = sync.Pool{New: func() any {
	c := &recordCheck{}
	c.run = func(it Iter) (err error) {
		c.batch, c.maxTimestamp, err = c.rules.accept(c.batch, &it)
		return err
	}
	return c
}}

func (r *Rules) checkRecords(b Batch) (valid Batch, maxTimestamp int64, err error) {
	if b.Codec() == CodecNone {
		it := b.Records()
		return r.accept(b, &it)
	}
	c := recordChecks.Get().(*recordCheck)
	defer recordChecks.Put(c)
	c.rules, c.batch = *r, b
	err = r.Decompress(b, c.run)
	valid, c.rules, c.batch = c.batch, Rules{}, nil
	return valid, c.maxTimestamp, err
}

// accept checks the records of b, and converts it while they are still decompressed.
func (r *Rules) accept(b Batch, it *Iter) (valid Batch, maxTimestamp int64, err error) {
	plain := Batch(it.b)
	if maxTimestamp, err = r.walk(it); r.Compress == nil || b.Codec() == r.Codec {
		return b, maxTimestamp, err
	}
	if r.Renumber && isMisnumbered(err) { // it is written anew in any case
		if plain, err = renumbered(plain); err == nil {
			again := plain.Records()
			maxTimestamp, err = r.walk(&again)
		}
	}
	if err == nil {
		b, err = r.convert(plain)
	}
	return b, maxTimestamp, err
}

func (r *Rules) walk(it *Iter) (maxTimestamp int64, err error) {
	if it.err != nil {
		return 0, it.err
	}
	// With log append time, every record has the header's max timestamp, whatever its delta.
	b, deltaMask := Batch(it.b), int64(-1)
	base := b.BaseTimestamp()
	if b.LogAppendTime() {
		base, deltaMask = b.MaxTimestamp(), 0
	}
	nowMs, requireKeys := r.NowMs, r.RequireKeys
	beforeMaxMs, afterMaxMs := r.limit(r.TimestampBeforeMaxMs), r.limit(r.TimestampAfterMaxMs)
	wrongType := r.refusesType(b)
	var refused *RecordsError
	maxTimestamp = noTimestamp
	for i := int32(0); it.Next(); i++ {
		record := &it.r
		if record.OffsetDelta != i {
			return 0, ErrInvalidRecord.WithMsg("record offsets are not consecutive").
				At(record.Pos, offsetDeltaField, itoa(record.OffsetDelta), itoa(i))
		}
		timestamp := base + record.TimestampDelta&deltaMask
		maxTimestamp = max(maxTimestamp, timestamp)
		if requireKeys && record.Key == nil || wrongType || timestamp-nowMs > afterMaxMs ||
			nowMs-timestamp > beforeMaxMs && timestamp != noTimestamp {
			refused = r.refuse(refused, b, record)
		}
	}
	if it.err == nil && refused != nil {
		return 0, refused
	}
	return maxTimestamp, it.err
}

// limit returns the distance from NowMs that a limit on timestamps allows.
func (r *Rules) limit(ms int64) int64 {
	if ms <= 0 || r.LogAppendTime {
		return math.MaxInt64
	}
	return ms
}

// refusesType reports whether b claims log append time where a producer may not.
//
// Source: LogValidator.validateTimestamp, 4.1.0.
func (r *Rules) refusesType(b Batch) bool {
	return b.LogAppendTime() &&
		(r.LogAppendTime || r.TimestampAfterMaxMs > 0 && b.MaxTimestamp() == noTimestamp)
}

// refuse adds a record of b that has no key or an invalid timestamp to e, which may be nil.
func (r *Rules) refuse(e *RecordsError, b Batch, record *Record) *RecordsError {
	timestamp := b.TimestampOf(record)
	if e == nil {
		e = &RecordsError{}
	}
	switch keyless := r.RequireKeys && record.Key == nil; {
	case keyless && e.Err == nil:
		e.Err = ErrInvalidRecord.WithMsg("a record in a compacted topic needs a key").In("", record.Pos)
	case keyless || errors.Is(e.Err, errTimestamp):
	case r.refusesType(b):
		e.Err = errTimestamp.WithMsg("a producer must not set LogAppendTime").In("", posAttributes)
	case r.NowMs-timestamp > r.limit(r.TimestampBeforeMaxMs):
		e.Err = errTimestamp.WithMsg("record timestamp is too far in the past").
			At(record.Pos, "timestamp", itoa(timestamp), "at most "+itoa(r.TimestampBeforeMaxMs)+
				" ms before "+itoa(r.NowMs)+" (message.timestamp.before.max.ms)")
	default:
		e.Err = errTimestamp.At(record.Pos, "timestamp", itoa(timestamp), "at most "+
			itoa(r.TimestampAfterMaxMs)+" ms after "+itoa(r.NowMs)+" (message.timestamp.after.max.ms)")
	}
	if len(e.Indexes) < maxRecordErrors {
		e.Indexes = append(e.Indexes, record.OffsetDelta)
	}
	return e
}

const offsetDeltaField = "offsetDelta"

func isMisnumbered(err error) bool {
	e, ok := errors.AsType[*kerr.Error](err)
	return ok && e.Field == offsetDeltaField
}

// renumbered returns a copy of an uncompressed batch with the offset deltas 0, 1, 2 ….
func renumbered(b Batch) (Batch, error) {
	out, it := append(make(Batch, 0, len(b)), b[:HeaderSize]...), b.Records()
	for i := int32(0); it.Next(); i++ {
		c := cursor{b: b[:it.pos], pos: int(it.r.Pos)}
		c.varint("length")
		start := c.pos
		c.int8("attributes")
		c.varlong("timestampDelta")
		before := c.b[start:c.pos]
		c.varint(offsetDeltaField)
		after := c.b[c.pos:]
		out = AppendVarint(out, int32(len(before)+VarintSize(i)+len(after)))
		out = append(AppendVarint(append(out, before...), i), after...)
	}
	out.seal(b.Count())
	return out, it.Err()
}
