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
	Renumber bool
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

var errTimestamp = kerr.New(kerr.InvalidTimestamp, "a record is stamped too far in the future")

// Validate checks a batch from ParseProduced in one walk over its records, and does not change it.
// It returns the batch to store, which is b unless it was renumbered, and the largest timestamp of
// its records. The header may claim another: see SetMaxTimestamp.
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
	maxTimestamp, err = r.checkRecords(b)
	if r.Renumber && b.Codec() == CodecNone && isMisnumbered(err) {
		if b, err = renumbered(b); err == nil {
			return r.Validate(b) // its size may have changed too
		}
	}
	if err != nil {
		return nil, 0, err
	}
	if size := b.Size(); size > r.SegmentBytes {
		return nil, 0, ErrSegmentTooSmall.At(posLength, "size", bytesText(size),
			"at most "+itoa(r.SegmentBytes)+" (segment.bytes)")
	}
	return b, maxTimestamp, nil
}

// recordCheck is the input and the result of a walk behind a Decompressor. A closure would be
// allocated for each batch, so these are pooled.
type recordCheck struct {
	rules        Rules
	maxTimestamp int64
	run          func(Iter) error
}

var recordChecks = sync.Pool{New: func() any {
	c := &recordCheck{}
	c.run = func(it Iter) (err error) {
		c.maxTimestamp, err = c.rules.walk(&it)
		return err
	}
	return c
}}

func (r *Rules) checkRecords(b Batch) (maxTimestamp int64, err error) {
	if b.Codec() == CodecNone {
		it := b.Records()
		return r.walk(&it)
	}
	c := recordChecks.Get().(*recordCheck)
	defer recordChecks.Put(c)
	c.rules = *r
	err = r.Decompress(b, c.run)
	c.rules = Rules{}
	return c.maxTimestamp, err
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
	nowMs, afterMaxMs, requireKeys := r.NowMs, r.TimestampAfterMaxMs, r.RequireKeys
	if afterMaxMs <= 0 {
		afterMaxMs = math.MaxInt64
	}
	unstamped := r.TimestampAfterMaxMs > 0 && b.LogAppendTime() && base == noTimestamp
	var refused *RecordsError
	maxTimestamp = noTimestamp
	for i := int32(0); it.Next(); i++ {
		record := &it.r
		if record.OffsetDelta != i {
			return 0, ErrInvalidRecord.WithMsg("a record out of its place").
				At(record.Pos, offsetDeltaField, itoa(record.OffsetDelta), itoa(i))
		}
		timestamp := base + record.TimestampDelta&deltaMask
		maxTimestamp = max(maxTimestamp, timestamp)
		if requireKeys && record.Key == nil || timestamp-nowMs > afterMaxMs || unstamped {
			refused = r.refuse(refused, record, timestamp)
		}
	}
	if it.err == nil && refused != nil {
		return 0, refused
	}
	return maxTimestamp, it.err
}

// refuse adds a record that has no key or an invalid timestamp to e, which may be nil.
func (r *Rules) refuse(e *RecordsError, record *Record, timestamp int64) *RecordsError {
	if e == nil {
		e = &RecordsError{}
	}
	switch keyless := r.RequireKeys && record.Key == nil; {
	case keyless && e.Err == nil:
		e.Err = ErrInvalidRecord.WithMsg("a record in a compacted topic needs a key").In("", record.Pos)
	case keyless || errors.Is(e.Err, errTimestamp):
	case timestamp == noTimestamp:
		e.Err = errTimestamp.WithMsg("a producer must not ask for log append time").In("", posAttributes)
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
