package wire

import (
	"encoding/binary"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func apiVersions(c *client) {
	request := func(version int16, name, softwareVersion string) *kmsg.ApiVersionsRequest {
		return &kmsg.ApiVersionsRequest{Version: version, ClientSoftwareName: name,
			ClientSoftwareVersion: softwareVersion}
	}
	for version := range int16(6) {
		c.ask(fmt.Sprint("version ", version), request(version, "a-1.b", "1"))
	}
	for _, name := range []string{"", "a b", "a_b", "-a", "a.", "ก", "a\n"} {
		c.ask(fmt.Sprintf("software name %+q", name), request(3, name, "1"))
	}
	c.ask("a bad software version", request(4, "a", "1+2"))
	askCutShort(c, "a request cut short", request(3, "name", "version"), 5)
}

// askCutShort sends a whole frame whose request lacks its last bytes.
func askCutShort(c *client, label string, req kmsg.Request, missing int) {
	frame := encode(req, requestID)
	frame = frame[:len(frame)-missing]
	c.askFrame(label, req, overwrite(frame, 0, int32(len(frame)-4)), patience)
}

func unsupportedRequests(c *client) {
	for version := range int16(3) {
		c.ask(fmt.Sprint("Produce ", version), produce(version, c.topic, part{0, plain(1).bytes()}))
	}
	c.ask("Fetch 3", fetch(3, c.topic, from(0, 0)))
	c.ask("ListOffsets 0", listOffsets(0, c.topic, query{}))
	c.ask("newer Produce", produce(9, c.topic, part{0, plain(1).bytes()}))
	c.ask("newer Fetch", fetch(12, c.topic, from(0, 99)))
	c.ask("newer ListOffsets", listOffsets(6, c.topic, query{timestampMs: -2}))
	c.ask("newer Metadata", metadata(9, c.topic))
	c.ask("newer InitProducerId", &kmsg.InitProducerIDRequest{Version: 2, TransactionalID: new("")})
	c.ask("newer FindCoordinator", &kmsg.FindCoordinatorRequest{Version: 3, CoordinatorType: 2})
	c.ask("newer API", &kmsg.DescribeClusterRequest{})

	req := metadata(8, c.topic)
	frame := encode(req, requestID)
	c.askFrame("an unknown API key", req, overwrite(frame, 4, int16(999)), patience)
	c.askFrame("an unknown version", req, overwrite(frame, 6, int16(99)), patience)
	c.askFrame("a negative frame size", req, overwrite(frame, 0, int32(-1)), patience)
	c.askFrame("a frame over 100 MiB", req, overwrite(frame, 0, int32(100<<20+1)), patience)
	c.askFrame("an empty frame", req, make([]byte, 4), patience)
	longer := append(frame, 1, 2, 3)
	binary.BigEndian.PutUint32(longer, uint32(len(longer)-4))
	c.askFrame("bytes after the request", req, longer, patience)
	askCutShort(c, "Metadata cut short", req, 4)
	askCutShort(c, "Produce cut short", produce(8, c.topic, part{0, plain(1).bytes()}), 1)
	askCutShort(c, "Fetch cut short", fetch(4, c.topic, from(0, 0)), 1)
	c.ask("over 10,000 partitions", with(fetch(11, c.topic), func(r *kmsg.FetchRequest) {
		for range 10_001 {
			r.Topics[0].Partitions = append(r.Topics[0].Partitions, from(0, 99))
		}
	}))
}

func describeTopics(c *client) {
	other := c.newTopic("other")
	for version := range int16(9) {
		c.ask(fmt.Sprint("version ", version), metadata(version, c.topic))
	}
	empty := func(r *kmsg.MetadataRequest) { r.Topics = []kmsg.MetadataRequestTopic{} }
	c.ask("all topics, version 0", with(metadata(0), empty))
	c.ask("all topics, version 1", metadata(1))
	c.ask("no topics", with(metadata(1), empty))
	c.ask("a topic twice", metadata(6, c.topic, other, c.topic))
	c.ask("authorized operations", with(metadata(8, c.topic, "a b"), func(r *kmsg.MetadataRequest) {
		r.IncludeClusterAuthorizedOperations, r.IncludeTopicAuthorizedOperations = true, true
	}))
	for i, name := range []string{"", ".", "..", "a/b", "ก", strings.Repeat("x", 250)} {
		c.ask(fmt.Sprint("bad name ", i), metadata(6, name))
	}
}

func createTopics(c *client) {
	c.ask("Metadata for a new topic", metadata(6, c.topic+"-new"))
	c.ask("Metadata that forbids creation", with(metadata(6, c.topic+"-forbidden"),
		func(r *kmsg.MetadataRequest) { r.AllowAutoTopicCreation = false }))
	c.newTopic("a.b")
	c.ask("Metadata for a colliding name", metadata(6, c.topic+"-a_b"))
	c.ask("Metadata for an internal topic", metadata(6, "__consumer_offsets"))
	c.ask("Produce to a new topic", produce(7, c.topic+"-sent", part{0, plain(1).bytes()}))
	c.ask("Produce to a bad name", produce(7, "a b", part{0, plain(1).bytes()}))
	c.ask("Fetch creates nothing", fetch(11, c.topic+"-read", from(0, 0)))
	c.ask("ListOffsets creates nothing", listOffsets(5, c.topic+"-read", query{timestampMs: -1}))
}

func coordinators(c *client) {
	initID := func(version int16, id *string) *kmsg.InitProducerIDRequest {
		return &kmsg.InitProducerIDRequest{Version: version, TransactionalID: id,
			TransactionTimeoutMillis: minuteMs}
	}
	find := func(version int16, kind int8) *kmsg.FindCoordinatorRequest {
		return &kmsg.FindCoordinatorRequest{Version: version, CoordinatorKey: "x", CoordinatorType: kind}
	}
	// Kafka answers 14 to 16 until it has ids to give and its internal topics are loaded.
	ready := func(code int16) bool { return code < 14 || code > 16 }
	c.await("the coordinators", func() bool {
		return ready(c.exchange(find(2, 0)).(*kmsg.FindCoordinatorResponse).ErrorCode) &&
			ready(c.exchange(find(2, 1)).(*kmsg.FindCoordinatorResponse).ErrorCode) &&
			ready(c.exchange(initID(1, new("first"))).(*kmsg.InitProducerIDResponse).ErrorCode)
	})
	for version := range int16(2) {
		c.ask(fmt.Sprint("producer id, version ", version), initID(version, nil))
		c.ask(fmt.Sprint("empty id, version ", version), initID(version, new("")))
	}
	c.ask("producer id, negative timeout", with(initID(1, nil), func(r *kmsg.InitProducerIDRequest) {
		r.TransactionTimeoutMillis = -1
	}))
	c.ask("transactional id", initID(1, new("second")))
	for version := range int16(3) {
		c.ask(fmt.Sprint("group coordinator, version ", version), find(version, 0))
	}
	for version := int16(1); version <= 2; version++ {
		c.ask(fmt.Sprint("transaction coordinator, version ", version), find(version, 1))
		c.ask(fmt.Sprint("share coordinator, version ", version), find(version, 2))
		c.ask(fmt.Sprint("unknown coordinator, version ", version), find(version, 9))
	}
	c.ask("transactional batch", with(produce(8, c.topic, part{0,
		plain(1).by(1<<40, 0, 0).edited(func(d *draft) { d.Attributes = transactionalBit })}),
		func(r *kmsg.ProduceRequest) { r.TransactionID = new("unknown") }))
}
