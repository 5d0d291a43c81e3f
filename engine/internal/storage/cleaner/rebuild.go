package cleaner

import (
	"encoding/binary"
	"math"

	"kaenlog/engine/batch"
)

// The header fields that a rewrite changes; see the table in package batch.
const (
	posCRC           = 17
	posFlags         = batch.PosAttributes + 1 // the low byte of the attributes
	posBaseTimestamp = 27
	posMaxTimestamp  = 35
	posCount         = 57

	codecBits        = 0x07
	deleteHorizonBit = 0x40
)

// emptied returns the header of b alone.
//
// Source: DefaultRecordBatch.writeEmptyHeader, 4.1.0.
func (p *Pass) emptied(b batch.Batch) batch.Batch {
	p.out = append(p.out[:0], b[:batch.HeaderSize]...)
	p.out[posFlags] &^= codecBits | deleteHorizonBit
	return seal(p.out, -1, b.MaxTimestamp(), 0)
}

// rebuilt returns b with the records that stay. A delete horizon takes the place of the base
// timestamp, so the records' deltas are computed again.
//
// Source: MemoryRecords.buildRetainedRecordsInto, 4.1.0.
func (p *Pass) rebuilt(b batch.Batch, it batch.Iter, hasHorizon bool,
	horizonMs int64) (batch.Batch, error) {
	baseMs, maxMs, count := horizonMs, int64(math.MinInt64), uint32(0)
	p.plain = append(p.plain[:0], b[:batch.HeaderSize]...)
	for i := 0; it.Next(); i++ {
		if !p.fates[i].stays() {
			continue
		}
		ms := b.TimestampOf(it.Record())
		if count++; count == 1 && !hasHorizon {
			baseMs = ms
		}
		maxMs = max(maxMs, ms)
		p.plain = appendRecord(p.plain, it.Record(), ms-baseMs)
	}
	out := p.plain
	if b.Codec() != batch.CodecNone {
		var err error
		p.out = append(p.out[:0], b[:batch.HeaderSize]...)
		if p.out, err = p.Compress(b.Codec(), p.out, p.plain[batch.HeaderSize:]); err != nil {
			return nil, err
		}
		out = p.out
	}
	if hasHorizon {
		out[posFlags] |= deleteHorizonBit
	}
	return seal(out, baseMs, maxMs, count), nil
}

func seal(b batch.Batch, baseMs, maxMs int64, count uint32) batch.Batch {
	binary.BigEndian.PutUint32(b[batch.PosLength:], uint32(len(b)-batch.LengthPrefix))
	binary.BigEndian.PutUint64(b[posBaseTimestamp:], uint64(baseMs))
	binary.BigEndian.PutUint64(b[posMaxTimestamp:], uint64(maxMs))
	binary.BigEndian.PutUint32(b[posCount:], count)
	binary.BigEndian.PutUint32(b[posCRC:], b.ComputeCRC())
	return b
}

func appendRecord(dst []byte, r *batch.Record, timestampDelta int64) []byte {
	size := 1 + batch.VarlongSize(timestampDelta) + batch.VarintSize(r.OffsetDelta) +
		batch.VarintSize(length(r.Key)) + len(r.Key) + batch.VarintSize(length(r.Value)) +
		len(r.Value) + batch.VarintSize(r.HeaderCount) + len(r.RawHeaders)
	dst = append(batch.AppendVarint(dst, int32(size)), byte(r.Attributes))
	dst = batch.AppendVarint(batch.AppendVarlong(dst, timestampDelta), r.OffsetDelta)
	dst = append(batch.AppendVarint(dst, length(r.Key)), r.Key...)
	dst = append(batch.AppendVarint(dst, length(r.Value)), r.Value...)
	return append(batch.AppendVarint(dst, r.HeaderCount), r.RawHeaders...)
}

// length is the length field of a key or a value: -1 for null.
func length(b []byte) int32 {
	if b == nil {
		return -1
	}
	return int32(len(b))
}
