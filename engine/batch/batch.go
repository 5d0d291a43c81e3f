package batch

import (
	"encoding/binary"
	"hash/crc32"
)

// Batch is the bytes of one batch. Its methods read the header in place, so they need at least
// HeaderSize bytes, and they check nothing. Check untrusted bytes with StoredSize or ParseProduced
// first.
//
// Concurrency: any number of readers; only Stamp and the Set methods write.
type Batch []byte

// BaseOffset returns the offset of the batch's first record.
func (b Batch) BaseOffset() int64 { return int64(binary.BigEndian.Uint64(b[posBaseOffset:])) }

// Length returns the length field: the number of bytes that follow that field.
func (b Batch) Length() int32 { return int32(binary.BigEndian.Uint32(b[posLength:])) }

// Size returns the size that the length field claims for the whole batch.
func (b Batch) Size() int64 { return LengthPrefix + int64(b.Length()) }

// LeaderEpoch returns the partition leader epoch.
func (b Batch) LeaderEpoch() int32 { return int32(binary.BigEndian.Uint32(b[posLeaderEpoch:])) }

// Magic returns the format version.
func (b Batch) Magic() int8 { return int8(b[posMagic]) }

// CRC returns the checksum in the header. ComputeCRC returns the checksum of the actual bytes.
func (b Batch) CRC() uint32 { return binary.BigEndian.Uint32(b[posCRC:]) }

// Attributes returns all 16 bits, the unused ones too.
func (b Batch) Attributes() int16 { return int16(binary.BigEndian.Uint16(b[posAttributes:])) }

// Codec returns the compression of the records.
func (b Batch) Codec() Codec { return Codec(b.Attributes() & codecMask) }

// LogAppendTime reports whether the timestamps are the broker's (maxTimestamp is then every
// record's timestamp), not the producer's.
func (b Batch) LogAppendTime() bool { return b.Attributes()&bitLogAppendTime != 0 }

// IsTransactional reports whether the batch belongs to a transaction.
func (b Batch) IsTransactional() bool { return b.Attributes()&bitTransactional != 0 }

// IsControl reports whether the batch holds a transaction's marker instead of a producer's records.
func (b Batch) IsControl() bool { return b.Attributes()&bitControl != 0 }

// HasDeleteHorizon reports whether baseTimestamp is the time from which compaction may drop
// the batch's tombstones. Timestamp deltas are still relative to baseTimestamp.
func (b Batch) HasDeleteHorizon() bool { return b.Attributes()&bitDeleteHorizon != 0 }

// LastOffsetDelta returns the last offset relative to the first.
func (b Batch) LastOffsetDelta() int32 {
	return int32(binary.BigEndian.Uint32(b[posLastOffsetDelta:]))
}

// BaseTimestamp returns the time that the records' timestamp deltas are relative to.
func (b Batch) BaseTimestamp() int64 {
	return int64(binary.BigEndian.Uint64(b[posBaseTimestamp:]))
}

// MaxTimestamp returns the largest timestamp, as the header claims it.
func (b Batch) MaxTimestamp() int64 { return int64(binary.BigEndian.Uint64(b[posMaxTimestamp:])) }

// ProducerID returns the producer id. A negative value means that there is none.
func (b Batch) ProducerID() int64 { return int64(binary.BigEndian.Uint64(b[posProducerID:])) }

// ProducerEpoch returns the producer's epoch.
func (b Batch) ProducerEpoch() int16 {
	return int16(binary.BigEndian.Uint16(b[posProducerEpoch:]))
}

// BaseSequence returns the sequence of the first record. A negative value means that there is none.
func (b Batch) BaseSequence() int32 { return int32(binary.BigEndian.Uint32(b[posBaseSequence:])) }

// Count returns the number of records, as the header claims it.
func (b Batch) Count() int32 { return int32(binary.BigEndian.Uint32(b[posCount:])) }

// LastOffset returns the offset of the last record that the batch was produced with. Compaction may
// have removed that record since.
func (b Batch) LastOffset() int64 { return b.BaseOffset() + int64(b.LastOffsetDelta()) }

// HasProducerID reports whether the batch comes from an idempotent producer.
//
// Source: RecordBatch.hasProducerId, 4.1.0. Every negative id means no producer, not only -1.
func (b Batch) HasProducerID() bool { return b.ProducerID() > NoProducerID }

// HasSequence reports whether the batch has sequences. A control batch has none.
func (b Batch) HasSequence() bool { return b.BaseSequence() >= 0 }

// LastSequence returns the sequence of the last record that the batch was produced with, or
// NoSequence if the batch has no sequences.
//
// Source: DefaultRecordBatch.lastSequence, 4.1.0.
func (b Batch) LastSequence() int32 {
	if !b.HasSequence() {
		return NoSequence
	}
	return IncrementSequence(b.BaseSequence(), b.LastOffsetDelta())
}

// TimestampOf returns the timestamp of a record of this batch.
func (b Batch) TimestampOf(r *Record) int64 {
	h := Batch((*[HeaderSize]byte)(b)[:]) // one bounds check, instead of one for each field
	if h.LogAppendTime() {
		return h.MaxTimestamp()
	}
	return h.BaseTimestamp() + r.TimestampDelta
}

// OffsetOf returns the offset of a record of this batch.
func (b Batch) OffsetOf(r *Record) int64 {
	h := Batch((*[HeaderSize]byte)(b)[:])
	return h.BaseOffset() + int64(r.OffsetDelta)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// ComputeCRC returns the CRC-32C of the batch, from the attributes field at
// byte 21 to the end. It does not cover the fields before that.
func (b Batch) ComputeCRC() uint32 {
	return crc32.Checksum(b[posAttributes:], castagnoli)
}

// Stamp overwrites the two fields that the broker chooses. The CRC stays valid,
// because it covers only the bytes after them. The records do not change
// either, since each stores only its distance from the base offset.
func (b Batch) Stamp(baseOffset int64, leaderEpoch int32) {
	binary.BigEndian.PutUint64(b[posBaseOffset:], uint64(baseOffset))
	binary.BigEndian.PutUint32(b[posLeaderEpoch:], uint32(leaderEpoch))
}

// SetMaxTimestamp sets the max timestamp, and marks the timestamps as the producer's. It also
// clears the unused attributes, and rewrites the CRC.
//
// Source: DefaultRecordBatch.setMaxTimestamp, 4.1.0.
func (b Batch) SetMaxTimestamp(ms int64) { b.setTimestamp(0, ms) }

// SetLogAppendTime is SetMaxTimestamp for the broker's time: ms becomes every record's timestamp.
func (b Batch) SetLogAppendTime(ms int64) { b.setTimestamp(bitLogAppendTime, ms) }

func (b Batch) setTimestamp(typeBit int16, ms int64) {
	const kept = codecMask | bitTransactional | bitControl | bitDeleteHorizon
	binary.BigEndian.PutUint16(b[posAttributes:], uint16(b.Attributes()&kept|typeBit))
	binary.BigEndian.PutUint64(b[posMaxTimestamp:], uint64(ms))
	binary.BigEndian.PutUint32(b[posCRC:], b.ComputeCRC())
}
