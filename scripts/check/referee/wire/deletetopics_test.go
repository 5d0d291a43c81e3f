package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type doomed = kmsg.DeleteTopicsRequestTopic

func deletion(version int16, names ...string) *kmsg.DeleteTopicsRequest {
	req := &kmsg.DeleteTopicsRequest{Version: version, TimeoutMillis: minuteMs, TopicNames: names}
	for _, name := range names {
		req.Topics = append(req.Topics, doomed{Topic: &name})
	}
	return req
}

func deletionOf(topics ...doomed) *kmsg.DeleteTopicsRequest {
	return &kmsg.DeleteTopicsRequest{Version: 6, TimeoutMillis: minuteMs, Topics: topics}
}

func deleteTopicsRequests(c *client) {
	for version := int16(1); version <= 6; version++ {
		topic := c.newTopic(fmt.Sprint(version))
		c.id(topic)
		c.ask(fmt.Sprint("version ", version), deletion(version, topic))
		c.ask(fmt.Sprint("again, version ", version), deletion(version, topic))
	}
	other := doomed{TopicID: c.id(c.newTopic("other"))}
	c.ask("by id", deletionOf(other))
	c.ask("by id again", deletionOf(other))

	name, id := doomed{Topic: &c.topic}, doomed{TopicID: c.id(c.topic)}
	for _, version := range []int16{1, 6} {
		c.ask(fmt.Sprint("bad names, version ", version), deletion(version, "a b", ""))
		c.ask(fmt.Sprint("a name twice, version ", version), deletion(version, c.topic, c.topic))
		c.ask(fmt.Sprint("no topics, version ", version), deletion(version))
		c.ask(fmt.Sprint("timeout 0, version ", version), with(deletion(version, c.topic),
			func(r *kmsg.DeleteTopicsRequest) { r.TimeoutMillis = 0 }))
	}
	c.ask("an unknown name twice", deletion(6, c.topic+"-none", c.topic+"-none"))
	c.ask("neither name nor id", deletionOf(doomed{}))
	c.ask("both name and id", deletionOf(doomed{Topic: &c.topic, TopicID: id.TopicID}))
	c.ask("an id twice", deletionOf(id, id))
	c.ask("a name and its id", deletionOf(name, id))
	c.ask("an id twice and its name", deletionOf(id, id, name))
	c.newTopic("kept")
	last := c.newTopic("last")
	c.id(last)
	c.change("some unknown", deletion(6, c.topic+"-none", last))
	c.listTopics("after those")
	c.change("a name twice and its id", deletionOf(name, name, id))
	c.listTopics("at the end")
}

func recreatedTopic(c *client) {
	numbered := func(sequence int32) []byte { return stamped(c.nowMs).by(1, 0, sequence).bytes() }
	c.send("first", numbered(0))
	c.send("second", numbered(1))
	old := c.id(c.topic)
	byName := c.start("a fetch by name", waiting(1, fetch(11, c.topic, from(0, 2))))
	byID := c.start("a fetch by id", waiting(1, fetch(13, c.topic, from(0, 2))))
	c.change("the deletion", deletion(6, c.topic))
	byName("after the deletion", patience)
	byID("after the deletion", patience)

	useOldID := func(when string) {
		c.ask("Produce to the old id"+when, with(produce(13, c.topic, part{0, numbered(2)}),
			func(r *kmsg.ProduceRequest) { r.Topics[0].TopicID = old }))
		c.ask("Fetch from the old id"+when, with(fetch(13, c.topic, from(0, 0)),
			func(r *kmsg.FetchRequest) { r.Topics[0].TopicID = old }))
		c.ask("Metadata for the old id"+when, &kmsg.MetadataRequest{Version: 12,
			Topics: []kmsg.MetadataRequestTopic{{TopicID: old}}})
		c.ask("DeleteTopics for the old id"+when, deletionOf(doomed{TopicID: old}))
	}
	useOldID("")
	c.read("Fetch by name", 0)
	c.find("ListOffsets", -1)
	c.ask("DeleteRecords", truncation(2, c.topic, cut{Offset: 1}))
	c.ask("CreatePartitions", growth(3, c.topic, 2))

	c.change("created again", creation(7, spec(c.topic, 1, 1)))
	c.id(c.topic)
	c.ask("its new id", metadata(12, c.topic))
	useOldID(", with a new topic")
	c.read("an empty log", 0)
	c.send("the second again is no duplicate", numbered(1))
	c.ask("what was stored", fetch(13, c.topic, from(0, 0)))
}
