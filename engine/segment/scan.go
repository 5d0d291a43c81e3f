package segment

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// scanBuffer is the number of bytes that a Scanner holds at once. It checks a larger batch in
// pieces, so its memory use does not depend on what a length field claims. The buffer is small
// enough to stay in the processor's cache between the read and the checksum.
const scanBuffer = 128 << 10

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Scanner reads the batches of one segment file from its start, and stops at the first one that is
// invalid: see check.
type Scanner struct {
	r        io.ReaderAt
	size     int64 // of the file
	base     int64 // of the segment
	expected int64 // lowest base offset that the next batch may have

	buf   []byte // the file's bytes from the position start on
	start int64
	err   error

	head batch.Batch // header of the current batch, in buf or own
	own  [batch.HeaderSize]byte
	pos  int64 // where the current batch begins
	next int64 // where the next batch begins
	gap  int64 // offsets missing before the current batch
}

// NewScanner returns a Scanner for the first size bytes of r, a segment with this base offset.
func NewScanner(r io.ReaderAt, size, base int64) *Scanner {
	return &Scanner{r: r, size: size, base: base, expected: base}
}

// Next moves to the next batch. It returns false at the end of the file, or at a batch that fails a
// check. In the second case, Err is not nil.
func (s *Scanner) Next() bool {
	if s.err != nil || s.next >= s.size {
		return false
	}
	s.pos = s.next
	if err := s.check(); err != nil {
		s.err = err
		return false
	}
	s.gap = s.head.BaseOffset() - s.expected
	s.expected = s.head.LastOffset() + 1
	s.next = s.pos + s.head.Size()
	return true
}

// Header returns the 61 bytes of the current batch's header, valid until the next call of Next.
func (s *Scanner) Header() batch.Batch { return s.head }

// Buffered returns the whole current batch, valid until the next call of Next, or nil if the
// batch is larger than the Scanner's buffer.
func (s *Scanner) Buffered() batch.Batch {
	if s.err != nil || s.head == nil || s.head.Size() > scanBuffer {
		return nil
	}
	return s.head[:s.head.Size()]
}

// Resume clears the error and makes Next continue at pos, expecting at least nextOffset there.
func (s *Scanner) Resume(pos, nextOffset int64) {
	s.next, s.expected, s.head, s.err = pos, nextOffset, nil, nil
}

// Pos returns the position in the file of the current batch, or of the batch that failed.
func (s *Scanner) Pos() int64 { return s.pos }

// Gap returns the number of offsets that are missing before the current batch. A gap is not damage,
// because compaction leaves gaps.
func (s *Scanner) Gap() int64 { return s.gap }

// End returns the position in the file after the last valid batch.
func (s *Scanner) End() int64 { return s.next }

// NextOffset returns the offset after the last valid batch, or the base offset if there is none.
func (s *Scanner) NextOffset() int64 { return s.expected }

// Err returns the reason why the scan stopped before the end of the file, or nil. For an invalid
// batch it is a *kerr.Error with a position in the file. Any other error is the file system's.
func (s *Scanner) Err() error { return s.err }

// check makes the three checks of recovery on the batch at the position s.pos.
func (s *Scanner) check() error {
	remaining := s.size - s.pos // the bytes from here to the end of the file
	head, err := s.bytes(s.pos, int(min(remaining, batch.HeaderSize)))
	if err != nil {
		return err
	}

	// 1. The length: the batch must fit in the remaining bytes.
	size, err := batch.StoredSize(head, remaining)
	if err != nil {
		return s.headerError(err, head, remaining)
	}

	// 2. The CRC: the checksum of the bytes must equal the one in the header.
	sum, err := s.checksum(head, size)
	if err != nil {
		return err
	}
	if err := batch.CheckStoredSum(s.head, sum); err != nil {
		return at(err, s.pos)
	}

	// 3. The offsets: they must be higher than those of the previous batch.
	if fault := offsetFault(s.head, s.expected, s.base); fault != nil {
		return fault.In("", s.pos)
	}
	return nil
}

// checksum returns the CRC-32C of the current batch, which has this header and size. It also points
// s.head at the batch's header, because reading the rest of the batch may overwrite head.
func (s *Scanner) checksum(head []byte, size int64) (uint32, error) {
	s.head = batch.Batch(head[:batch.HeaderSize])
	if size > scanBuffer {
		copy(s.own[:], head)
		s.head = s.own[:]
		sum := crc32.Update(0, castagnoli, s.head[batch.PosAttributes:])
		return s.sum(sum, castagnoli, s.pos+batch.HeaderSize, s.pos+size)
	}
	whole, err := s.bytes(s.pos, int(size))
	if err != nil {
		return 0, err
	}
	s.head = batch.Batch(whole[:batch.HeaderSize])
	return crc32.Checksum(whole[batch.PosAttributes:], castagnoli), nil
}

// headerError returns the error for a header that batch.StoredSize has refused with err. A header
// with magic 0 or 1 may be a valid message from an old broker, which recovery must not cut.
func (s *Scanner) headerError(err error, head []byte, remaining int64) error {
	if !errors.Is(err, batch.ErrOldMagic) {
		return at(err, s.pos)
	}
	magic := strconv.Itoa(int(head[posMagic])) // first, since checking a large message reuses head
	damage, err := s.oldMessage(head, remaining)
	switch {
	case err != nil:
		return err
	case damage == nil:
		return ErrOldFormat.At(s.pos, "magic", magic, "2")
	}
	return batch.ErrOldMagic.At(s.pos+posMagic, "magic", magic, "2").WithCause(damage)
}

// The positions of the CRC and the magic in a message of magic 0 or 1. Its CRC-32 (IEEE) covers the
// bytes from the magic on.
//
// Source: LegacyRecord, 4.1.0.
const (
	posOldCRC = 12
	posMagic  = 16
)

// oldMessage checks the length and the CRC of a message of magic 0 or 1. wrong is nil if both are
// valid. Otherwise the bytes are damage that only looks like such a message.
func (s *Scanner) oldMessage(head []byte, remaining int64) (wrong *kerr.Error, err error) {
	size := batch.Batch(head).Size()
	if size > remaining || size <= posMagic {
		return batch.ErrTorn.At(s.pos+batch.PosLength, "length",
			strconv.FormatInt(size-batch.PosLength-4, 10),
			"5 to "+strconv.FormatInt(remaining-batch.PosLength-4, 10)), nil
	}
	found := binary.BigEndian.Uint32(head[posOldCRC:])
	sum, err := s.sum(0, crc32.IEEETable, s.pos+posMagic, s.pos+size)
	if err != nil || sum == found {
		return nil, err
	}
	return batch.ErrCRC.At(s.pos+posOldCRC, kerr.CRCField, batch.Hex32(found), batch.Hex32(sum)), nil
}

// sum continues a checksum over the bytes of the file between two positions.
func (s *Scanner) sum(sum uint32, table *crc32.Table, from, to int64) (uint32, error) {
	for pos := from; pos < to; {
		n := min(to-pos, scanBuffer)
		piece, err := s.bytes(pos, int(n))
		if err != nil {
			return 0, err
		}
		sum = crc32.Update(sum, table, piece)
		pos += n
	}
	return sum, nil
}

// offsetFault returns what is wrong with a batch's offsets, or nil. They must not be below
// expected, and their distance from the segment's base offset must fit in an index entry.
func offsetFault(h batch.Batch, expected, base int64) *kerr.Error {
	first, last := h.BaseOffset(), h.LastOffset()
	allowed := ""
	switch {
	case first < expected:
		allowed = "at least " + strconv.FormatInt(expected, 10)
	case last < first || last-base > math.MaxInt32 || last == math.MaxInt64:
		allowed = "within 2147483647 of the segment's base " + strconv.FormatInt(base, 10)
	default:
		return nil
	}
	return ErrOffsetOrder.At(0, "baseOffset", strconv.FormatInt(first, 10), allowed)
}

// bytes returns the n bytes at pos, where n is at most scanBuffer. It refills the buffer if it
// must.
func (s *Scanner) bytes(pos int64, n int) ([]byte, error) {
	i := pos - s.start
	if i < 0 || i+int64(n) > int64(len(s.buf)) {
		if err := s.fill(pos, n); err != nil {
			return nil, err
		}
		i = 0
	}
	return s.buf[i : int(i)+n], nil
}

// fill refills the buffer from pos, and fails unless it gets at least n bytes. Bytes that are in
// the buffer already are not read again.
func (s *Scanner) fill(pos int64, n int) error {
	want := min(s.size-pos, scanBuffer)
	kept := 0
	if i := pos - s.start; i >= 0 && i < int64(len(s.buf)) {
		kept = copy(s.buf, s.buf[i:])
	}
	if int64(cap(s.buf)) < want { // only at first, since less and less of the file remains
		s.buf = append(make([]byte, 0, want), s.buf[:kept]...)
	}
	s.buf, s.start = s.buf[:want], pos
	got, err := s.r.ReadAt(s.buf[kept:], pos+int64(kept))
	s.buf = s.buf[:kept+got]
	if len(s.buf) >= n {
		return nil
	}
	if err == nil || err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return fmt.Errorf("reading %d bytes at byte %d: %w", n, pos, err)
}

// at converts the position of an error in the batch at pos to a position in the file.
func at(err error, pos int64) error {
	if k, ok := err.(*kerr.Error); ok {
		return k.In("", pos)
	}
	return err
}
