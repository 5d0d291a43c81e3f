package kafkaapi

import (
	"encoding/binary"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// decode returns the request in body, whose record data it refers to.
func (b *Broker) decode(c call, body []byte) (req kmsg.Request, err error) {
	req = kmsg.RequestForKey(c.APIKey)
	req.SetVersion(c.APIVersion)
	if c.APIKey == kmsg.Produce.Int16() {
		if produceEntries(body) > maxEntries {
			return nil, errEntries
		}
		return req, req.ReadFrom(body)
	}
	if len(body) > maxRequestBytes {
		return nil, fmt.Errorf("%d bytes, and the limit is %d", len(body), maxRequestBytes)
	}
	b.withWorkspace(func(*workspace) {
		if err = req.ReadFrom(body); err == nil && entries(req) > maxEntries {
			err = errEntries
		}
	})
	return req, err
}

// entries counts the topics and partitions of a decoded request.
func entries(req kmsg.Request) (n int) {
	switch req := req.(type) {
	case *kmsg.MetadataRequest:
		n = len(req.Topics)
	case *kmsg.FetchRequest:
		req.ForgottenTopics = nil // only for fetch sessions, and not worth keeping through a wait
		for _, t := range req.Topics {
			n += 1 + len(t.Partitions)
		}
	case *kmsg.ListOffsetsRequest:
		for _, t := range req.Topics {
			n += 1 + len(t.Partitions)
		}
	}
	return n
}

// produceEntries adds up the counts of topics and partitions that a Produce request announces, for
// which kmsg allocates before it reads them. It stops beyond maxEntries.
func produceEntries(body []byte) int64 {
	take := func(size int64) []byte {
		taken := body[:min(max(size, 0), int64(len(body)))]
		body = body[len(taken):]
		return taken
	}
	length := func(size int64) int64 { // 0 for null, and at the end of the body
		var b [8]byte
		copy(b[:], take(size))
		return max(int64(binary.BigEndian.Uint64(b[:]))>>(64-8*size), 0)
	}
	take(length(2)) // transactional id
	take(6)         // acks and timeout
	topics := length(4)
	total := topics
	for ; topics > 0 && total <= maxEntries; topics-- {
		take(length(2)) // name
		partitions := length(4)
		for total += partitions; partitions > 0 && total <= maxEntries; partitions-- {
			take(4)         // index
			take(length(4)) // records
		}
	}
	return total
}
