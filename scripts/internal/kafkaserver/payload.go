package kafkaserver

import (
	"encoding/binary"
	"io"
	"math/bits"
	"sync"

	"kaenlog/engine/wire"
)

// Produce requests are most of the bytes that arrive, and nothing refers to one after its response.
// So their buffers are reused, which spares the collector a cycle for every few megabytes.

const (
	maxPooledBits = 21 // enough for a request with a batch of the default maximum size
	firstRead     = 64 << 10
)

// payloads holds buffers of 1<<i bytes at index i.
var payloads [maxPooledBits + 1]sync.Pool

// readRequest reads the frame whose length prefix is buffered, and returns its payload. If that is
// in a pooled buffer, it returns the buffer too.
func (c *conn) readRequest(size int) (payload []byte, pooled *[]byte, err error) {
	if !c.isProduce(size) || size > 1<<maxPooledBits {
		payload, err = wire.ReadFrame(c)
		return payload, nil, err
	}
	_, _ = c.in.Discard(wire.LenPrefix)
	c.received = wire.LenPrefix
	if pooled, err = readPooled(c, size); err != nil {
		return nil, nil, err
	}
	return *pooled, pooled, nil
}

// isProduce does not wait for the API key, which nearly always arrives with the length.
func (c *conn) isProduce(size int) bool {
	const keySize = 2
	if size < keySize || c.in.Buffered() < wire.LenPrefix+keySize {
		return false
	}
	head, _ := c.in.Peek(wire.LenPrefix + keySize)
	return int16(binary.BigEndian.Uint16(head[wire.LenPrefix:])) == wire.APIProduce
}

// takePayload returns a buffer of size bytes with arbitrary contents.
func takePayload(size int) *[]byte {
	class := bits.Len(uint(max(size, 1) - 1))
	buf, ok := payloads[class].Get().(*[]byte)
	if !ok {
		buf = new(make([]byte, 1<<class))
	}
	*buf = (*buf)[:size]
	return buf
}

func releasePayload(buf *[]byte) { payloads[bits.Len(uint(cap(*buf)-1))].Put(buf) }

// readPooled reads a payload of up to 1<<maxPooledBits bytes. As in wire.ReadFrame, it holds at
// most 64 KiB or twice what has arrived.
func readPooled(r io.Reader, size int) (*[]byte, error) {
	buf := takePayload(min(size, firstRead))
	for have := 0; ; {
		if _, err := io.ReadFull(r, (*buf)[have:]); err != nil {
			releasePayload(buf)
			return nil, err
		}
		if have = len(*buf); have == size {
			return buf, nil
		}
		larger := takePayload(min(size, 2*have))
		copy(*larger, *buf)
		releasePayload(buf)
		buf = larger
	}
}
