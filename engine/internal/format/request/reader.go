package request

import (
	"fmt"
	"io"

	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// Reader reads the requests of one connection.
type Reader struct {
	in   io.Reader
	sink trace.Sink
	pos  int64 // bytes read
}

// NewReader returns a Reader at the start of a connection. sink may be nil.
func NewReader(in io.Reader, sink trace.Sink) *Reader { return &Reader{in: in, sink: sink} }

// Next reads one request.
//
// Errors: io.EOF between two frames, after which Next may be called again. After any other error
// the start of the next frame is unknown; close the connection.
func (r *Reader) Next() (*Produce, error) {
	start := r.pos
	payload, err := wire.ReadFrame(r.in)
	if err == io.EOF {
		return nil, err
	}
	if err != nil {
		return nil, fmt.Errorf("reading the frame at byte %d of the connection: %w",
			start, Refuse(r.sink, err))
	}
	r.pos += int64(wire.LenPrefix + len(payload))
	req, err := decode(payload, start, r.sink)
	if err != nil {
		return nil, fmt.Errorf("the frame at byte %d of the connection: %w",
			start, Refuse(r.sink, err))
	}
	return req, nil
}
