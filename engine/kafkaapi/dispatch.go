package kafkaapi

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/wire"
)

// ErrDropped is the result of a request if a fault rule drops it or its response.
var ErrDropped = errors.New("dropped on purpose")

// Conn is what a request needs from its connection.
type Conn struct {
	// Host and Port are the address that the client is told to use for this broker.
	Host string
	Port int32

	// Wait blocks until it receives from changed, and returns true. It returns false after maxMs, or
	// sooner if the client has left or the server is stopping. If Wait is nil, no request waits. A
	// JoinGroup or SyncGroup request whose wait is cut short gets NOT_COORDINATOR.
	Wait func(changed <-chan struct{}, maxMs int64) bool

	// ClientIP is the client's address, which DescribeGroups reports for a group's members.
	ClientIP string
}

// GroupWaitMs is the maxMs of Conn.Wait for a request that waits for the other members of its
// group. The group's own timeouts end that wait, so a server should not shorten it. The broker does
// not refer to the request's payload meanwhile.
const GroupWaitMs int64 = 1 << 40

// api is one of Kafka's APIs that the broker answers.
type api struct {
	key                    kmsg.Key
	minVersion, maxVersion int16
	handle                 handler
}

// handler answers a decoded request as Handle does.
type handler func(*Broker, call, kmsg.Request) ([]byte, error)

// apis lists all but ApiVersions, which advertises them.
//
// Some versions are there for librdkafka, which silently stops compressing unless it sees Produce
// 0, Fetch 10 and FindCoordinator. Kafka also advertises Produce 0 to 2 and refuses them.
var apis = []api{
	{kmsg.Produce, 0, 13, handlerOf((*Broker).produce)},
	{kmsg.Fetch, 4, 18, handlerOf((*Broker).fetch)},
	{kmsg.ListOffsets, 1, 10, handlerOf((*Broker).listOffsets)},
	{kmsg.Metadata, 0, 13, handlerOf((*Broker).metadata)},
	{kmsg.FindCoordinator, 0, 6, handlerOf((*Broker).findCoordinator)},
	{kmsg.InitProducerID, 0, 5, handlerOf((*Broker).initProducerID)},

	{kmsg.CreateTopics, 2, 7, handlerOf((*Broker).createTopics)},
	{kmsg.DeleteTopics, 1, 6, handlerOf((*Broker).deleteTopics)},
	{kmsg.CreatePartitions, 0, 3, handlerOf((*Broker).createPartitions)},
	{kmsg.DeleteRecords, 0, 2, handlerOf((*Broker).deleteRecords)},
	{kmsg.DescribeConfigs, 1, 4, handlerOf((*Broker).describeConfigs)},
	{kmsg.IncrementalAlterConfigs, 0, 1, handlerOf((*Broker).incrementalAlterConfigs)},
	{kmsg.AlterConfigs, 0, 2, handlerOf((*Broker).alterConfigs)},
	{kmsg.DescribeLogDirs, 1, 4, handlerOf((*Broker).describeLogDirs)},
	{kmsg.DescribeCluster, 0, 2, handlerOf((*Broker).describeCluster)},

	{kmsg.JoinGroup, 0, 9, handlerOf((*Broker).joinGroup)},
	{kmsg.SyncGroup, 0, 5, handlerOf((*Broker).syncGroup)},
	{kmsg.Heartbeat, 0, 4, handlerOf((*Broker).heartbeat)},
	{kmsg.LeaveGroup, 0, 5, handlerOf((*Broker).leaveGroup)},
	{kmsg.OffsetCommit, 2, 9, handlerOf((*Broker).offsetCommit)},
	{kmsg.OffsetFetch, 1, 9, handlerOf((*Broker).offsetFetch)},
	{kmsg.ListGroups, 0, 5, handlerOf((*Broker).listGroups)},
	{kmsg.DescribeGroups, 0, 6, handlerOf((*Broker).describeGroups)},
	{kmsg.DeleteGroups, 0, 2, handlerOf((*Broker).deleteGroups)},
	{kmsg.OffsetDelete, 0, 0, handlerOf((*Broker).offsetDelete)},
	{kmsg.ConsumerGroupHeartbeat, 0, 1, handlerOf((*Broker).consumerGroupHeartbeat)},
	{kmsg.ConsumerGroupDescribe, 0, 1, handlerOf((*Broker).consumerGroupDescribe)},
	{kmsg.ShareGroupHeartbeat, 1, 1, handlerOf((*Broker).shareGroupHeartbeat)},

	{kmsg.AddPartitionsToTxn, 0, 3, handlerOf((*Broker).addPartitionsToTxn)},
	{kmsg.AddOffsetsToTxn, 0, 4, handlerOf((*Broker).addOffsetsToTxn)},
	{kmsg.TxnOffsetCommit, 0, 5, handlerOf((*Broker).txnOffsetCommit)},
	{kmsg.EndTxn, 0, 5, handlerOf((*Broker).endTxn)},
	{kmsg.WriteTxnMarkers, 1, 1, handlerOf((*Broker).writeTxnMarkers)},
	{kmsg.ListTransactions, 0, 2, handlerOf((*Broker).listTransactions)},
	{kmsg.DescribeTransactions, 0, 0, handlerOf((*Broker).describeTransactions)},
	{kmsg.DescribeProducers, 0, 0, handlerOf((*Broker).describeProducers)},
}

func handlerOf[R kmsg.Request](handle func(*Broker, call, R) ([]byte, error)) handler {
	return func(b *Broker, c call, req kmsg.Request) ([]byte, error) { return handle(b, c, req.(R)) }
}

// call is one request in progress.
type call struct {
	wire.RequestHeader
	conn   *Conn
	faults fault.Hits // the fault rules that act on it

	answer *answer // nil without narration

	// stream, if not nil, lets a handler leave a streamer there instead of returning a frame.
	stream *streamer
}

// streamer passes a response frame to write, a few pieces at a time.
type streamer func(write func(pieces [][]byte) error) error

// Handle answers the request in a frame's payload. It returns the response frame, or nil for a
// Produce request with acks=0. Requests of one connection must be handled one after the other.
//
// Errors: a request that is malformed, unsupported or dropped, or that has acks=0 and failed. There
// is no response then: close the connection, as Kafka does.
func (b *Broker) Handle(conn *Conn, payload []byte) ([]byte, error) {
	return b.handle(conn, payload, nil)
}

func (b *Broker) handle(conn *Conn, payload []byte, stream *streamer) ([]byte, error) {
	header, body, err := wire.DecodeRequestHeader(payload, 1)
	if err != nil {
		return nil, fmt.Errorf("invalid request header: %w", err)
	}
	c := call{RequestHeader: header, conn: conn, stream: stream}
	if b.cfg.Narrate != nil {
		c.answer = &answer{}
		defer b.narrateRefusals(c)
	}
	if c.APIKey == kmsg.ApiVersions.Int16() {
		return b.withFaults(c, nil, func(c call) ([]byte, error) { return b.apiVersions(c, body) })
	}
	a, err := c.findAPI()
	var req kmsg.Request
	if err == nil {
		req, err = c.decode(body)
	}
	if err != nil {
		return nil, fmt.Errorf("%s request (API key %d, version %d): %w", kmsg.NameForKey(c.APIKey),
			c.APIKey, c.APIVersion, err)
	}
	c.answer.noteRequest(req)
	return b.withFaults(c, req, func(c call) ([]byte, error) {
		defer b.poll()
		return a.handle(b, c, req)
	})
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
	return nil, errors.New("not supported: this broker has topics, consumer groups " +
		"and transactions, without ACLs or SASL")
}

// frame encodes a response. size is an estimate of its bytes.
func (c call) frame(response kmsg.Response, size int) []byte {
	if response.SetVersion(c.APIVersion); c.answer != nil {
		c.answer.response, c.answer.faults = response, c.faults
	}
	frame := make([]byte, wire.LenPrefix, size+128)
	frame = binary.BigEndian.AppendUint32(frame, uint32(c.CorrelationID))
	// A client must read the header of ApiVersions before it knows the broker's versions.
	if response.IsFlexible() && c.APIKey != kmsg.ApiVersions.Int16() {
		frame = append(frame, 0) // no tagged fields
	}
	frame = response.AppendTo(frame)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-wire.LenPrefix))
	return frame
}
