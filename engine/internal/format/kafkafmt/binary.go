// Package kafkafmt decodes Kafka's formats other than the record batch: the files beside a
// segment, and the records that a broker writes itself. Files are streamed, so no count or
// length in them decides how much is allocated. Binary numbers are big-endian.
package kafkafmt

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"

	"kaenlog/engine/kerr"
)

var (
	// ErrDamaged means that a file does not decode. Instances carry the position.
	ErrDamaged = kerr.New(kerr.CorruptMessage, "damaged")

	// ErrVersion means that a file has a valid CRC and a version that is not decoded here.
	ErrVersion = kerr.New(kerr.UnsupportedForMessageFormat, "unknown version")
)

func damaged(pos int64, format string, args ...any) error {
	return ErrDamaged.WithMsg("damaged: "+fmt.Sprintf(format, args...)).In("", pos)
}

func int16At(b []byte, pos int) int64 { return int64(int16(binary.BigEndian.Uint16(b[pos:]))) }
func int32At(b []byte, pos int) int64 { return int64(int32(binary.BigEndian.Uint32(b[pos:]))) }
func int64At(b []byte, pos int) int64 { return int64(binary.BigEndian.Uint64(b[pos:])) }

// entryReader reads the fixed-size entries of a file.
type entryReader struct {
	in       *bufio.Reader
	entry    []byte
	pos, end int64
	err      error
}

func newEntryReader(r *io.SectionReader, pos, size int64) entryReader {
	return entryReader{in: bufio.NewReader(io.NewSectionReader(r, pos, r.Size()-pos)),
		entry: make([]byte, size), pos: pos, end: r.Size()}
}

// next returns an entry, which is valid until the next call, or nil at the end and at an error.
func (r *entryReader) next() []byte {
	left, size := r.end-r.pos, int64(len(r.entry))
	if left == 0 || r.err != nil {
		return nil
	} else if left < size {
		r.err = damaged(r.pos, "the last entry has %d of %d bytes", left, size)
		return nil
	}
	if _, r.err = io.ReadFull(r.in, r.entry); r.err != nil {
		return nil
	}
	r.pos += size
	return r.entry
}

// Producer is one entry of a producer snapshot. The comments give the stored types.
type Producer struct {
	ID               int64 // int64
	Epoch            int64 // int16
	LastSequence     int64 // int32
	LastOffset       int64 // int64
	OffsetDelta      int64 // int32
	Timestamp        int64 // int64
	CoordinatorEpoch int64 // int32
	TxnFirstOffset   int64 // int64; -1 without an open transaction
}

// The layout of a .snapshot file.
const posCRC, posCount, headerSize, entrySize = 2, 6, 10, 46

// EncodeSnapshot returns the .snapshot file that ReadSnapshot reads.
//
// Source: ProducerStateManager.writeSnapshot, 4.1.0.
func EncodeSnapshot(entries []Producer) []byte {
	be := binary.BigEndian
	b := make([]byte, headerSize, headerSize+len(entries)*entrySize)
	be.PutUint16(b, 1)
	be.PutUint32(b[posCount:], uint32(len(entries)))
	for _, e := range entries {
		b = be.AppendUint64(b, uint64(e.ID))
		b = be.AppendUint16(b, uint16(e.Epoch))
		b = be.AppendUint32(b, uint32(e.LastSequence))
		b = be.AppendUint64(b, uint64(e.LastOffset))
		b = be.AppendUint32(b, uint32(e.OffsetDelta))
		b = be.AppendUint64(b, uint64(e.Timestamp))
		b = be.AppendUint32(b, uint32(e.CoordinatorEpoch))
		b = be.AppendUint64(b, uint64(e.TxnFirstOffset))
	}
	be.PutUint32(b[posCRC:], crc32.Checksum(b[posCount:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}

// ReadSnapshot visits the producers of a .snapshot file: an int16 version, a CRC-32C of all that
// follows it, an int32 count and the entries. It visits none unless the whole file is valid.
//
// Errors: ErrDamaged, ErrVersion, the reader's.
// Source: ProducerStateManager.readSnapshot, 4.1.0.
func ReadSnapshot(r *io.SectionReader, visit func(Producer)) error {
	if r.Size() < headerSize {
		return damaged(0, "the header has %d of %d bytes", r.Size(), headerSize)
	}
	header, sum := make([]byte, headerSize), crc32.New(crc32.MakeTable(crc32.Castagnoli))
	if n, err := r.ReadAt(header, 0); n < headerSize {
		return err
	}
	body := io.NewSectionReader(r, posCount, r.Size()-posCount)
	if _, err := io.CopyBuffer(sum, body, make([]byte, min(r.Size(), 32<<10))); err != nil {
		return err
	}
	if stored := uint32(int32At(header, posCRC)); stored != sum.Sum32() {
		return damaged(posCRC, "CRC mismatch: stored %#08x, computed %#08x", stored, sum.Sum32())
	}
	if version := int16At(header, 0); version != 1 {
		return ErrVersion.WithMsg(fmt.Sprintf("valid CRC, but version %d is not decoded", version))
	}
	if count := int32At(header, posCount); headerSize+count*entrySize != r.Size() {
		return damaged(posCount, "the producer count %d does not match the file size", count)
	}
	entries := newEntryReader(r, headerSize, entrySize)
	for b := entries.next(); b != nil; b = entries.next() {
		visit(Producer{int64At(b, 0), int16At(b, 8), int32At(b, 10), int64At(b, 14),
			int32At(b, 22), int64At(b, 26), int32At(b, 34), int64At(b, 38)})
	}
	return entries.err
}

// AbortedTxn is one entry of a .txnindex file, stored after an int16 version of 0. LastOffset is
// that of the ABORT marker.
type AbortedTxn struct{ ProducerID, FirstOffset, LastOffset, LastStableOffset int64 }

// AbortedTxnSize is the stored size of an AbortedTxn.
const AbortedTxnSize = 34

// Append appends the stored form of an entry.
func (a AbortedTxn) Append(dst []byte) []byte {
	dst = append(dst, 0, 0)
	for _, n := range []int64{a.ProducerID, a.FirstOffset, a.LastOffset, a.LastStableOffset} {
		dst = binary.BigEndian.AppendUint64(dst, uint64(n))
	}
	return dst
}

// TxnIndex reads a .txnindex file, one entry at a time.
//
// Source: AbortedTxn and TransactionIndex.sanityCheck, 4.1.0.
type TxnIndex struct {
	entries  entryReader
	previous int64
}

// NewTxnIndex reads the .txnindex file of the segment that starts at base.
func NewTxnIndex(r *io.SectionReader, base int64) *TxnIndex {
	// A marker follows at least one record, so zeros are no entry.
	return &TxnIndex{newEntryReader(r, 0, AbortedTxnSize), max(base-1, 0)}
}

// Next returns the next entry, or false at the end of the file and at an error.
func (x *TxnIndex) Next() (AbortedTxn, bool) {
	pos, b := x.entries.pos, x.entries.next()
	if b == nil {
		return AbortedTxn{}, false
	}
	txn := AbortedTxn{int64At(b, 2), int64At(b, 10), int64At(b, 18), int64At(b, 26)}
	if version := int16At(b, 0); version != 0 {
		x.entries.err = damaged(pos, "version %d, expected 0", version)
	} else if txn.ProducerID < 0 || txn.FirstOffset < 0 || txn.FirstOffset > txn.LastOffset ||
		txn.LastOffset <= x.previous || txn.LastStableOffset < 0 ||
		txn.LastStableOffset-1 > txn.LastOffset {
		x.entries.err = damaged(pos,
			"invalid aborted transaction: producer %d, offsets %d..%d, last stable %d",
			txn.ProducerID, txn.FirstOffset, txn.LastOffset, txn.LastStableOffset)
	}
	x.previous = txn.LastOffset
	return txn, x.entries.err == nil
}

// Err returns ErrDamaged or the reader's error if Next stopped before the end.
func (x *TxnIndex) Err() error { return x.entries.err }

// ReadTxnIndex visits the entries of a TxnIndex, and returns its error.
func ReadTxnIndex(r *io.SectionReader, base int64, visit func(AbortedTxn)) error {
	x := NewTxnIndex(r, base)
	for txn, ok := x.Next(); ok; txn, ok = x.Next() {
		visit(txn)
	}
	return x.Err()
}
