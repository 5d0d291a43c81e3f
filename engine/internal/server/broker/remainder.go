package broker

import (
	"encoding/binary"
	"fmt"
	"io"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
)

// Remainder is the part of an entry's records that Prepare has counted but not read.
//
// A response announces its size first. If a later batch then turns out to be damaged, or its
// segment is removed, padding takes the place of the missing bytes. It looks like a batch that the
// size limit has cut off, which a client discards. Its next fetch starts there, and gets the error.
//
// Differs from Kafka: it checks no CRC, and keeps a removed segment's file for a minute.
type Remainder struct {
	partition *Partition
	slice     segment.Slice
	offset    int64 // of the fetch
	started   bool  // the client gets at least one batch
	padding   int   // bytes still owed after the slice has failed
}

// Len returns the number of bytes that Append has yet to return.
func (r *Remainder) Len() int { return r.slice.Len() + r.padding }

// Append appends about size further bytes to dst.
//
// Errors: io.ErrUnexpectedEOF if not even the first batch can be read any more. The response cannot
// be completed then, because clients treat records without a whole batch as fatal.
func (r *Remainder) Append(dst []byte, size int) ([]byte, error) {
	if r.padding > 0 {
		size = min(size, r.padding)
		r.padding -= size
		return append(dst, make([]byte, size)...), nil
	}
	out, err := r.read(dst, size)
	r.started = r.started || len(out) > len(dst)
	if err == nil {
		return out, nil
	}
	if !r.started {
		return dst, fmt.Errorf("%w of a response: %w", io.ErrUnexpectedEOF, err)
	}
	missing := r.slice.Len()
	head := paddingHead(r.offset, missing)
	head = head[:min(len(head), missing)]
	r.slice, r.padding = segment.Slice{}, missing-len(head)
	return append(out, head...), nil
}

func (r *Remainder) read(dst []byte, size int) ([]byte, error) {
	out, err := r.slice.Append(dst, size)
	return out, r.partition.checkRead(err)
}

// paddingHead returns the start of a batch of more than size bytes. Its only record has a key of
// that size, so not even a client that parses a cut batch, as kafka-go does, finds a record in it.
func paddingHead(offset int64, size int) []byte {
	record := batch.AppendVarint([]byte{0, 0, 0}, int32(size)) // attributes, two deltas, key length
	recordSize := len(record) + size + 2                       // with no value and no headers
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{}})
	batch.Batch(b).Stamp(offset, NoEpoch)
	b = batch.AppendVarint(b[:batch.HeaderSize], int32(recordSize))
	binary.BigEndian.PutUint32(b[batch.LengthPrefix-4:], uint32(len(b)+recordSize-batch.LengthPrefix))
	return append(b, record...)
}
