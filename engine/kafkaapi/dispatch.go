package kafkaapi

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
	"kaenlog/engine/wire"
)

// ErrDropped is the result of a request that Config.DropRequest or Config.DropAck has hit.
var ErrDropped = errors.New("dropped on purpose")

// Decoding turns a few bytes into a large struct, so only record data may make a request large.
const (
	maxEntries      = 10_000  // topics and partitions in one request
	maxRequestBytes = 1 << 20 // of a request other than Produce
)

var errEntries = fmt.Errorf("more than %d topics and partitions", maxEntries)

// Conn is what a request needs from its connection.
type Conn struct {
	// Host and Port are the address that the client is told to use for this broker.
	Host string
	Port int32

	// Wait blocks until it receives from changed, and returns true. It returns false after maxMs, or
	// sooner if the client has left or the server is stopping. If Wait is nil, no fetch waits.
	Wait func(changed <-chan struct{}, maxMs int64) bool
}

// apis are the versions that the broker advertises. None is flexible, except in ApiVersions.
//
// Some are there for librdkafka, which silently stops compressing unless it sees Produce 0,
// Fetch 10 and FindCoordinator. Kafka also advertises Produce 0 to 2 and refuses them.
var apis = []kmsg.ApiVersionsResponseApiKey{
	{ApiKey: kmsg.Produce.Int16(), MinVersion: 0, MaxVersion: 8},
	{ApiKey: kmsg.Fetch.Int16(), MinVersion: 4, MaxVersion: 11},
	{ApiKey: kmsg.ListOffsets.Int16(), MinVersion: 1, MaxVersion: 5},
	{ApiKey: kmsg.Metadata.Int16(), MinVersion: 0, MaxVersion: 8},
	{ApiKey: kmsg.FindCoordinator.Int16(), MinVersion: 0, MaxVersion: 2},
	{ApiKey: kmsg.InitProducerID.Int16(), MinVersion: 0, MaxVersion: 1},
	apiVersionsRange,
}

var apiVersionsRange = kmsg.ApiVersionsResponseApiKey{ApiKey: kmsg.ApiVersions.Int16(),
	MaxVersion: 4}

// call is one request in progress.
type call struct {
	wire.RequestHeader
	conn *Conn
}

// Handle answers the request in a frame's payload. It returns the response frame, or nil for a
// Produce request with acks=0. Requests of one connection must be handled one after the other.
//
// Errors: a request that is malformed, unsupported or dropped, or that has acks=0 and failed. There
// is no response then: close the connection, as Kafka does.
func (b *Broker) Handle(conn *Conn, payload []byte) ([]byte, error) {
	header, body, err := wire.DecodeRequestHeader(payload, 1)
	if err != nil {
		return nil, fmt.Errorf("invalid request header: %w", err)
	}
	c := call{header, conn}
	if c.APIKey == kmsg.ApiVersions.Int16() {
		return c.apiVersions(body)
	}
	req, err := b.decode(c, body)
	if err != nil {
		return nil, fmt.Errorf("%s request (API key %d, version %d): %w", kmsg.NameForKey(c.APIKey),
			c.APIKey, c.APIVersion, err)
	}
	switch req := req.(type) {
	case *kmsg.ProduceRequest:
		return b.produce(c, req)
	case *kmsg.FetchRequest:
		return b.fetch(c, req), nil
	case *kmsg.ListOffsetsRequest:
		return b.listOffsets(c, req), nil
	case *kmsg.MetadataRequest:
		return b.metadata(c, req), nil
	case *kmsg.InitProducerIDRequest:
		return b.initProducerID(c, req), nil
	default:
		return b.findCoordinator(c, req.(*kmsg.FindCoordinatorRequest)), nil
	}
}

// frame encodes a response. size is an estimate of its bytes.
func (c call) frame(response kmsg.Response, size int) []byte {
	response.SetVersion(c.APIVersion)
	frame := make([]byte, wire.LenPrefix, size+128)
	frame = response.AppendTo(binary.BigEndian.AppendUint32(frame, uint32(c.CorrelationID)))
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-wire.LenPrefix))
	return frame
}

// isSoftwareName accepts ASCII letters and digits, with dots and hyphens between them. A regular
// expression would add 300 kB to the program.
func isSoftwareName(name []byte) bool {
	for i, c := range name {
		alphanumeric := '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
		if !alphanumeric && (c != '.' && c != '-' || i == 0 || i == len(name)-1) {
			return false
		}
	}
	return len(name) > 0
}

// apiVersions answers a version that it does not know in version 0, which every client can read.
//
// Source: ApiVersionsRequest.isValid and getErrorResponse, 4.1.0.
func (c call) apiVersions(body []byte) ([]byte, error) {
	response := kmsg.NewPtrApiVersionsResponse()
	response.ApiKeys = apis
	switch {
	case c.APIVersion < 0 || c.APIVersion > apiVersionsRange.MaxVersion:
		c.APIVersion, response.ErrorCode = 0, int16(kerr.UnsupportedVersion)
		response.ApiKeys = []kmsg.ApiVersionsResponseApiKey{apiVersionsRange}
	case c.APIVersion >= 3:
		name, version, err := clientSoftware(body)
		if err != nil {
			return nil, fmt.Errorf("ApiVersions request: %w", err)
		}
		if !isSoftwareName(name) || !isSoftwareName(version) {
			response.ErrorCode, response.ApiKeys = int16(kerr.InvalidRequest), nil
		}
	}
	return c.frame(response, 0), nil
}
