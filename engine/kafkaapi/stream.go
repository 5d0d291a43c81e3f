package kafkaapi

import (
	"sync"

	"kaenlog/engine/internal/server/broker"
)

// Stream is Handle for a server. It passes the response frame to write, and a large Fetch response
// in several calls, so that only about 256 KiB and one batch of it are in memory at a time. write
// must send the pieces in order. It may change the outer slice, and must keep none of them.
//
// Errors: those of Handle and of write; io.ErrUnexpectedEOF if records that the response has
// announced were deleted meanwhile. Close the connection after any.
func (b *Broker) Stream(conn *Conn, payload []byte, write func(pieces [][]byte) error) error {
	var stream streamer
	frame, err := b.handle(conn, payload, &stream)
	switch {
	case err != nil:
		return err
	case stream != nil:
		return stream(write)
	case frame != nil:
		return write([][]byte{frame})
	}
	return nil
}

var pieceBuffers = sync.Pool{New: func() any { return new([]byte) }}

// maxPooledBytes has room for a piece and a batch of the default maximum size.
const maxPooledBytes = 2 << 20

// release gives up the buffer, to which the entries refer.
func (r *fetchResponse) release(entries []broker.FetchEntry) {
	for i := range entries {
		entries[i].Records = nil
	}
	if cap(*r.buffer) <= maxPooledBytes {
		pieceBuffers.Put(r.buffer)
	}
	r.buffer = nil
}

// stream implements streamer. It reads the remaining records while it sends, into one buffer.
func (r *fetchResponse) stream(write func(pieces [][]byte) error) (err error) {
	defer r.release(nil)
	pieces, pos, buf := make([][]byte, 0, 2*len(r.gaps)+2), 0, r.buffer
	for _, g := range r.gaps {
		pieces, pos = append(pieces, r.frame[pos:g.pos], g.entry.Records), g.pos
		for g.entry.Rest.Len() > 0 {
			if len(*buf) >= broker.PieceBytes {
				if err := write(pieces); err != nil {
					return err
				}
				pieces, *buf = pieces[:0], (*buf)[:0]
			}
			from := len(*buf)
			if *buf, err = g.entry.Rest.Append(*buf, broker.PieceBytes-from); err != nil {
				return err
			}
			pieces = append(pieces, (*buf)[from:])
		}
	}
	return write(append(pieces, r.frame[pos:]))
}

// bytes returns the whole frame.
func (r *fetchResponse) bytes() ([]byte, error) {
	frame := make([]byte, 0, r.size)
	err := r.stream(func(pieces [][]byte) error {
		for _, piece := range pieces {
			frame = append(frame, piece...)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return frame, nil
}
