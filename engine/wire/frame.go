package wire

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
)

const (
	// LenPrefix is the size of the length field that precedes a payload.
	LenPrefix = 4
	// MaxFrameBytes is the size of the largest payload that ReadFrame accepts.
	//
	// Source: SocketServerConfigs, socket.request.max.bytes, 4.1.0.
	MaxFrameBytes = 104857600
	// RouteSize is the number of bytes at the start of a frame that identify its request.
	RouteSize = 12

	// firstRead is the size of the buffer that is allocated before any of the payload has arrived.
	firstRead = 64 << 10
)

// AppendFrame appends the payload's length, and then the payload. The receiver refuses a payload of
// more than MaxFrameBytes.
func AppendFrame(dst, payload []byte) []byte {
	dst = binary.BigEndian.AppendUint32(dst, uint32(len(payload)))
	return append(dst, payload...)
}

// ReadFrame reads one frame from r: a length of four bytes, and then a payload
// of that length. It returns the payload, which may be empty.
//
// Errors: io.EOF if r ends between two frames. After any other error, close the
// connection: ErrUnexpectedEOF if r ends inside a frame, ErrInvalidData for an
// invalid length, or ErrRead. Positions count from the frame's first byte.
// Source: NetworkReceive.readFrom, 4.1.0.
func ReadFrame(r io.Reader) (payload []byte, err error) {
	var prefix [LenPrefix]byte
	n, err := io.ReadFull(r, prefix[:])
	if err == io.EOF {
		return nil, io.EOF
	}
	if err != nil {
		return nil, readError(err, 0, "size", n, LenPrefix)
	}

	// The sender chose this length, so check it before allocating any memory.
	size := int32(binary.BigEndian.Uint32(prefix[:]))
	if size < 0 || size > MaxFrameBytes {
		return nil, sizeError(size, 0)
	}
	return readPayload(r, int(size))
}

// readPayload reads exactly size bytes. It allocates 64 KiB at first, or what is known to have
// arrived, and doubles the buffer whenever it is full. So a sender that announces a large frame and
// sends nothing uses little memory.
//
// Differs from Kafka: Kafka allocates the whole size at once.
func readPayload(r io.Reader, size int) ([]byte, error) {
	arrived := 0
	if buffer, ok := r.(*bytes.Buffer); ok {
		arrived = buffer.Len()
	}
	payload := make([]byte, min(size, max(firstRead, arrived)))
	have := 0
	for {
		n, err := io.ReadFull(r, payload[have:])
		have += n
		if err != nil && have < size {
			return nil, readError(err, LenPrefix, "payload", have, size)
		}
		if have == size {
			return payload, nil
		}
		more := make([]byte, min(size, 2*len(payload)))
		copy(more, payload)
		payload = more
	}
}

// sizeError returns the error for a frame whose length is not between least and MaxFrameBytes.
func sizeError(size, least int32) error {
	return ErrInvalidData.At(0, "size", itoa(size), itoa(least)+" to "+itoa(MaxFrameBytes))
}

// readError returns ErrUnexpectedEOF if the connection has ended inside a field, and ErrRead if it
// has failed. base is the position of the field in the frame.
func readError(err error, base int, field string, have, want int) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return endsIn(int64(base+have), field, bytesText(have), bytesText(want))
	}
	return ErrRead.At(int64(base+have), field, bytesText(have), bytesText(want)).WithCause(err)
}

// Route holds the fields in the first 12 bytes of a frame.
type Route struct {
	Size          int32 // of the payload
	APIKey        int16
	APIVersion    int16
	CorrelationID int32
}

// PeekRoute decodes the first RouteSize bytes of a frame, which begins with its length. They are
// enough to choose a handler for the request, and to match the response to it.
//
// Errors: ErrUnexpectedEOF for fewer bytes. ErrInvalidData for a length that is too large, or too
// small to hold the three other fields, whose bytes would then belong to the next frame.
func PeekRoute(frame []byte) (Route, error) {
	if len(frame) < RouteSize {
		return Route{}, endsIn(int64(len(frame)), "frame", bytesText(len(frame)),
			"at least "+itoa(RouteSize))
	}
	be := binary.BigEndian
	route := Route{
		Size:          int32(be.Uint32(frame)),
		APIKey:        int16(be.Uint16(frame[4:])),
		APIVersion:    int16(be.Uint16(frame[6:])),
		CorrelationID: int32(be.Uint32(frame[8:])),
	}
	const least = RouteSize - LenPrefix
	if route.Size < least || route.Size > MaxFrameBytes {
		return Route{}, sizeError(route.Size, least)
	}
	return route, nil
}
