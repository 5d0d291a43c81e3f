package wire

import (
	"encoding/binary"
	"fmt"
	"slices"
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
	c.ask("Produce 14", produce(14, c.topic, part{0, plain(1).bytes()}))
	c.ask("Fetch 19", fetch(19, c.topic, from(0, 99)))
	c.ask("ListOffsets 11", listOffsets(11, c.topic, query{timestampMs: -2}))
	c.ask("Metadata 14", metadata(14, c.topic))
	c.ask("FindCoordinator 7", &kmsg.FindCoordinatorRequest{Version: 7})
	c.ask("another API", &kmsg.DescribeUserSCRAMCredentialsRequest{})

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
	askCutShort(c, "flexible Metadata cut short", metadata(13, c.topic), 1)
	askCutShort(c, "flexible Produce cut short", produce(12, c.topic, part{0, plain(1).bytes()}), 1)
	tagged := metadata(13, c.topic)
	tagged.UnknownTags.Set(9, []byte("body"))
	tagged.Topics[0].UnknownTags.Set(300, nil)
	frame = encode(tagged, requestID)
	const headerTags = 14 + len("referee")
	frame = slices.Concat(frame[:headerTags], []byte{1, 5, 2, 'h', 'i'}, frame[headerTags+1:])
	c.askFrame("unknown tagged fields", tagged, overwrite(frame, 0, int32(len(frame)-4)), patience)
	c.ask("over 10,000 partitions", with(fetch(11, c.topic), func(r *kmsg.FetchRequest) {
		for range 10_001 {
			r.Topics[0].Partitions = append(r.Topics[0].Partitions, from(0, 99))
		}
	}))
}

func describeTopics(c *client) {
	other := c.newTopic("other")
	c.id(c.topic)
	c.id(other)
	for version := range int16(14) {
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
	c.ask("all topics, version 13", metadata(13))
	describeByID(c, other)
}

func describeByID(c *client, other string) {
	type topic = kmsg.MetadataRequestTopic
	known, unknown := topic{TopicID: c.id(c.topic)}, topic{TopicID: unknownID}
	named := topic{Topic: &other}
	for _, version := range []int16{10, 11, 12, 13} {
		for _, row := range []struct {
			name   string
			topics []topic
		}{
			{"an id", []topic{known}},
			{"an id twice, and an unknown one", []topic{known, unknown, known}},
			{"an id and a name", []topic{named, known}},
			{"an id with another topic's name", []topic{{Topic: &other, TopicID: known.TopicID}}},
			{"neither a name nor an id", []topic{{}}},
			{"neither, beside a name", []topic{{}, named}},
			{"neither, beside an id", []topic{{}, known}},
			{"a bad name", []topic{{Topic: new("a b")}}},
		} {
			c.ask(fmt.Sprintf("%s, version %d", row.name, version), &kmsg.MetadataRequest{
				Version: version, Topics: row.topics, IncludeClusterAuthorizedOperations: true,
				IncludeTopicAuthorizedOperations: true})
		}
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
			TransactionTimeoutMillis: minuteMs, ProducerID: -1, ProducerEpoch: -1}
	}
	find := func(version int16, kind int8) *kmsg.FindCoordinatorRequest {
		return &kmsg.FindCoordinatorRequest{Version: version, CoordinatorKey: "x", CoordinatorType: kind,
			CoordinatorKeys: []string{"x", "y", "x"}}
	}
	// Kafka answers 14 to 16 until it has ids to give and its internal topics are loaded.
	ready := func(code int16) bool { return code < 14 || code > 16 }
	c.await("the coordinators", func() bool {
		return ready(c.exchange(find(2, 0)).(*kmsg.FindCoordinatorResponse).ErrorCode) &&
			ready(c.exchange(find(2, 1)).(*kmsg.FindCoordinatorResponse).ErrorCode) &&
			ready(c.exchange(initID(1, new("first"))).(*kmsg.InitProducerIDResponse).ErrorCode)
	})
	for version := range int16(6) {
		c.ask(fmt.Sprint("producer id, version ", version), initID(version, nil))
		c.ask(fmt.Sprint("empty id, version ", version), initID(version, new("")))
	}
	c.ask("producer id, negative timeout", with(initID(1, nil), func(r *kmsg.InitProducerIDRequest) {
		r.TransactionTimeoutMillis = -1
	}))
	for _, present := range [][2]int{{7, 0}, {7, 3}, {7, -1}, {-1, 0}, {-2, -2}} {
		for _, version := range []int16{3, 5} {
			req := initID(version, nil)
			req.ProducerID, req.ProducerEpoch = int64(present[0]), int16(present[1])
			c.ask(fmt.Sprintf("producer id and epoch %v, version %d", present, version), req)
		}
	}
	c.ask("transactional id", initID(1, new("second")))
	c.ask("no keys", &kmsg.FindCoordinatorRequest{Version: 6})
	for version := range int16(7) {
		c.ask(fmt.Sprint("group coordinator, version ", version), find(version, 0))
	}
	for version := int16(1); version <= 6; version++ {
		c.ask(fmt.Sprint("transaction coordinator, version ", version), find(version, 1))
		c.ask(fmt.Sprint("share coordinator, version ", version), find(version, 2))
		c.ask(fmt.Sprint("unknown coordinator, version ", version), find(version, 9))
	}
	c.ask("transactional batch", with(produce(8, c.topic, part{0,
		plain(1).by(1<<40, 0, 0).edited(func(d *draft) { d.Attributes = transactionalBit })}),
		func(r *kmsg.ProduceRequest) { r.TransactionID = new("unknown") }))
}
