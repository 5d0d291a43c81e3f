package kafkaapi

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Decoding turns a few bytes into a large struct, so only record data may make a request large.
const (
	maxEntries      = 10_000  // in all the arrays of one request
	maxRequestBytes = 1 << 20 // of a request other than Produce
)

var (
	errEntries   = fmt.Errorf("more than %d topics, partitions and other entries", maxEntries)
	errTruncated = errors.New("it ends in the middle of a field")
	errLength    = errors.New("a field has an invalid length")
)

// decode returns the request that follows the client id, and refers to its record data. kmsg
// allocates for each entry that a request announces, so a scanner counts them first.
func (c call) decode(data []byte) (kmsg.Request, error) {
	if c.APIKey != kmsg.Produce.Int16() && len(data) > maxRequestBytes {
		return nil, fmt.Errorf("%d bytes, and the limit is %d", len(data), maxRequestBytes)
	}
	req := kmsg.RequestForKey(c.APIKey)
	req.SetVersion(c.APIVersion)
	s := scanner{rest: data, flexible: req.IsFlexible()}
	s.skipTags() // the header's
	body := s.rest
	if s.skip(layoutOf(c.APIKey, c.APIVersion)); s.err != nil {
		return nil, s.err
	}
	return req, req.ReadFrom(body)
}

// scanner walks over a request without allocating. It stops at its first error.
type scanner struct {
	rest     []byte
	flexible bool
	entries  int64
	err      error
}

func (s *scanner) skip(f *field) {
	switch f.kind {
	case fixedField:
		s.take(int64(f.size))
	case stringField:
		size := s.length(2)
		if size > math.MaxInt16 { // Kafka's limit, in flexible versions too
			s.fail(errLength)
		}
		s.take(size)
	case bytesField:
		s.take(s.length(4))
	case arrayField:
		n := s.length(4)
		for s.count(n); n > 0 && s.err == nil; n-- {
			s.skip(&f.sub[0])
		}
	case structField:
		for i := range f.sub {
			s.skip(&f.sub[i])
		}
		s.skipTags()
	}
}

// skipTags counts each byte of a tagged field as an entry, since it may hold an array or more tags.
func (s *scanner) skipTags() {
	if !s.flexible {
		return
	}
	n := s.uvarint()
	for s.count(n); n > 0 && s.err == nil; n-- {
		s.uvarint() // the tag
		size := s.uvarint()
		s.count(size)
		s.take(size)
	}
}

// length reads a length, which has width bytes unless the version is flexible. Null is 0.
func (s *scanner) length(width int64) int64 {
	if s.flexible {
		return max(s.uvarint()-1, 0)
	}
	var b [8]byte
	copy(b[:], s.take(width))
	return max(int64(binary.BigEndian.Uint64(b[:]))>>(64-8*width), 0)
}

func (s *scanner) uvarint() int64 {
	n, size := binary.Uvarint(s.rest)
	switch {
	case size == 0:
		s.fail(errTruncated)
	case size < 0 || size > binary.MaxVarintLen32 || n > math.MaxInt32:
		s.fail(errLength)
	default:
		s.rest = s.rest[size:]
		return int64(n)
	}
	return 0
}

func (s *scanner) take(size int64) (taken []byte) {
	if size > int64(len(s.rest)) {
		s.fail(errTruncated)
		return nil
	}
	taken, s.rest = s.rest[:size], s.rest[size:]
	return taken
}

func (s *scanner) count(entries int64) {
	if s.entries += entries; s.entries > maxEntries {
		s.fail(errEntries)
	}
}

func (s *scanner) fail(err error) {
	if s.err == nil {
		s.err, s.rest = err, nil
	}
}
