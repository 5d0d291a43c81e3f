package kafkaapi

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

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

// api is one of Kafka's APIs that the broker answers.
type api struct {
	key                    kmsg.Key
	minVersion, maxVersion int16
	handle                 handler
}

// handler answers a decoded request as Handle does.
type handler func(*Broker, call, kmsg.Request) ([]byte, error)

// apis lists all but ApiVersions, which advertises them. No version is flexible.
//
// Some versions are there for librdkafka, which silently stops compressing unless it sees Produce
// 0, Fetch 10 and FindCoordinator. Kafka also advertises Produce 0 to 2 and refuses them.
var apis = []api{
	{kmsg.Produce, 0, 8, handlerOf((*Broker).produce)},
	{kmsg.Fetch, 4, 11, handlerOf((*Broker).fetch)},
	{kmsg.ListOffsets, 1, 5, handlerOf((*Broker).listOffsets)},
	{kmsg.Metadata, 0, 8, handlerOf((*Broker).metadata)},
	{kmsg.FindCoordinator, 0, 2, handlerOf((*Broker).findCoordinator)},
	{kmsg.InitProducerID, 0, 1, handlerOf((*Broker).initProducerID)},
}

func handlerOf[R kmsg.Request](handle func(*Broker, call, R) ([]byte, error)) handler {
	return func(b *Broker, c call, req kmsg.Request) ([]byte, error) { return handle(b, c, req.(R)) }
}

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
	a, err := c.findAPI()
	var req kmsg.Request
	if err == nil {
		req, err = b.decode(c, body)
	}
	if err != nil {
		return nil, fmt.Errorf("%s request (API key %d, version %d): %w", kmsg.NameForKey(c.APIKey),
			c.APIKey, c.APIVersion, err)
	}
	defer b.poll()
	return a.handle(b, c, req)
}

func (c call) findAPI() (*api, error) {
	if c.APIKey == kmsg.Produce.Int16() && c.APIVersion < 3 {
		return nil, errors.New("it has a message format from before Kafka 0.11; " +
			"let the client detect the broker's version")
	}
	for i, a := range apis {
		switch {
		case a.key.Int16() != c.APIKey:
		case c.APIVersion < a.minVersion || c.APIVersion > a.maxVersion:
			return nil, fmt.Errorf("the supported versions are %d to %d; "+
				"let the client detect the broker's version", a.minVersion, a.maxVersion)
		default:
			return &apis[i], nil
		}
	}
	return nil, errors.New("not supported: this broker only produces and fetches, without consumer " +
		"groups, transactions, admin APIs or SASL")
}

// frame encodes a response. size is an estimate of its bytes.
func (c call) frame(response kmsg.Response, size int) []byte {
	response.SetVersion(c.APIVersion)
	frame := make([]byte, wire.LenPrefix, size+128)
	frame = response.AppendTo(binary.BigEndian.AppendUint32(frame, uint32(c.CorrelationID)))
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-wire.LenPrefix))
	return frame
}
