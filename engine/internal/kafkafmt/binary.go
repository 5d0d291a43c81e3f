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

// eachEntry visits the fixed-size entries of r from pos on.
func eachEntry(r *io.SectionReader, pos, size int64, visit func(pos int64, b []byte) error) error {
	in, entry := bufio.NewReader(io.NewSectionReader(r, pos, r.Size()-pos)), make([]byte, size)
	for ; pos < r.Size(); pos += size {
		if left := r.Size() - pos; left < size {
			return damaged(pos, "the last entry has %d of %d bytes", left, size)
		}
		if _, err := io.ReadFull(in, entry); err != nil {
			return err
		}
		if err := visit(pos, entry); err != nil {
			return err
		}
	}
	return nil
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
	if _, err := io.Copy(sum, io.NewSectionReader(r, posCount, r.Size()-posCount)); err != nil {
		return err
	}
	if stored := uint32(int32At(header, posCRC)); stored != sum.Sum32() {
		return damaged(posCRC, "CRC mismatch: stored %#08x, computed %#08x", stored, sum.Sum32())
	}
	if version := int16At(header, 0); version != 1 {
		return ErrVersion.WithMsg(fmt.Sprintf("valid CRC, but version %d is not decoded", version))
	}
	if count := int32At(header, posCount); headerSize+count*entrySize != r.Size() {
		return damaged(posCount, "a count of %d producers does not fit the file's size", count)
	}
	return eachEntry(r, headerSize, entrySize, func(_ int64, b []byte) error {
		visit(Producer{int64At(b, 0), int16At(b, 8), int32At(b, 10), int64At(b, 14),
			int32At(b, 22), int64At(b, 26), int32At(b, 34), int64At(b, 38)})
		return nil
	})
}

// AbortedTxn is one entry of a .txnindex file, stored after an int16 version of 0. LastOffset is
// that of the ABORT marker.
type AbortedTxn struct{ ProducerID, FirstOffset, LastOffset, LastStableOffset int64 }

// AbortedTxnSize is the stored size of an AbortedTxn.
const AbortedTxnSize = 34

// ReadTxnIndex visits the entries of the .txnindex file of the segment that starts at base.
//
// Errors: ErrDamaged after visiting the entries before the damage; the reader's.
// Source: AbortedTxn and TransactionIndex.sanityCheck, 4.1.0.
func ReadTxnIndex(r *io.SectionReader, base int64, visit func(AbortedTxn)) error {
	previous := max(base-1, 0) // a marker follows at least one record, so zeros are no entry
	return eachEntry(r, 0, AbortedTxnSize, func(pos int64, b []byte) error {
		txn := AbortedTxn{int64At(b, 2), int64At(b, 10), int64At(b, 18), int64At(b, 26)}
		if version := int16At(b, 0); version != 0 {
			return damaged(pos, "version %d, expected 0", version)
		}
		if txn.ProducerID < 0 || txn.FirstOffset < 0 || txn.FirstOffset > txn.LastOffset ||
			txn.LastOffset <= previous || txn.LastStableOffset < 0 ||
			txn.LastStableOffset-1 > txn.LastOffset {
			return damaged(pos, "impossible transaction: producer %d, offsets %d..%d, last stable %d",
				txn.ProducerID, txn.FirstOffset, txn.LastOffset, txn.LastStableOffset)
		}
		previous = txn.LastOffset
		visit(txn)
		return nil
	})
}
