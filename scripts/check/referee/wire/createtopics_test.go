package wire

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type newTopic = kmsg.CreateTopicsRequestTopic

// spec describes a topic. A setting is NAME=VALUE, or NAME for a null value.
func spec(name string, partitions int32, factor int16, settings ...string) newTopic {
	t := newTopic{Topic: name, NumPartitions: partitions, ReplicationFactor: factor}
	for _, setting := range settings {
		name, value, given := strings.Cut(setting, "=")
		config := kmsg.CreateTopicsRequestTopicConfig{Name: name}
		if given {
			config.Value = &value
		}
		t.Configs = append(t.Configs, config)
	}
	return t
}

func creation(version int16, topics ...newTopic) *kmsg.CreateTopicsRequest {
	return &kmsg.CreateTopicsRequest{Version: version, TimeoutMillis: minuteMs, Topics: topics}
}

func validation(topics ...newTopic) *kmsg.CreateTopicsRequest {
	return with(creation(7, topics...), func(r *kmsg.CreateTopicsRequest) { r.ValidateOnly = true })
}

func createTopicsRequests(c *client) {
	name := func(suffix any) string { return fmt.Sprint(c.topic, "-", suffix) }
	for version := int16(2); version <= 7; version++ {
		c.ask(fmt.Sprint("version ", version),
			creation(version, spec(name(version), 2, 1, "max.message.bytes=100")))
		c.ask(fmt.Sprint("again, version ", version), creation(version, spec(name(version), 2, 1)))
	}
	c.ask("the broker's choice, version 2", creation(2, spec(name("old"), -1, -1)))
	c.ask("the broker's choice", creation(7, spec(name("defaults"), -1, -1)))
	c.ask("a setting twice", creation(7, spec(name("set"), 1, 1, "segment.ms=5", "segment.ms=7")))
	c.ask("ordinary settings", creation(7, spec(name("usual"), 1, -1, "compression.type=gzip",
		"cleanup.policy=compact,delete", "message.timestamp.type=LogAppendTime",
		"min.insync.replicas=1", "retention.ms=-1", "segment.bytes=1048576")))
	c.ask("validate only", validation(spec(name("validated"), 3, 1, "retention.bytes=5")))
	c.ask("validate an existing topic", validation(spec(c.topic, 1, 1)))
	c.ask("no topics", creation(7))
	c.change("some refused", creation(7, spec(name("twice"), 1, 1), spec(name("once"), 1, 1),
		spec(name("twice"), 2, 1), spec(name("empty"), 0, 1)))
	c.listTopics("after those")
	c.ask("within its own limit", produce(8, name(7), part{1, sized(100)}))
	c.ask("over its own limit", produce(8, name(7), part{1, sized(101)}))
}

func refusedTopics(c *client) {
	name := c.topic + "-new"
	c.newTopic("x.y")
	for _, row := range []struct {
		label string
		topic newTopic
	}{
		{"an empty name", spec("", 1, 1)},
		{"two dots", spec("..", 1, 1)},
		{"a slash", spec("a/b", 1, 1)},
		{"a long name", spec(strings.Repeat("x", 250), 1, 1)},
		{"a colliding name", spec(c.topic+"-x_y", 1, 1)},
		{"the metadata log", spec("__cluster_metadata", 1, 1)},
		{"0 partitions", spec(name, 0, 1)},
		{"-2 partitions", spec(name, -2, 1)},
		{"100,000 partitions", spec(name, 100_000, 1)},
		{"0 replicas", spec(name, 1, 0)},
		{"-2 replicas", spec(name, 1, -2)},
		{"3 replicas", spec(name, 1, 3)},
		{"an unknown setting", spec(name, 1, 1, "no.such.setting=1")},
		{"a broker's setting", spec(name, 1, 1, "log.retention.ms=1")},
		{"a unit", spec(name, 1, 1, "retention.ms=7d")},
		{"a null value", spec(name, 1, 1, "retention.ms")},
		{"small segments", spec(name, 1, 1, "segment.bytes=1000")},

		{"0 partitions and 0 replicas", spec(name, 0, 0)},
		{"0 partitions and 3 replicas", spec(name, 0, 3)},
		{"a bad setting and 3 replicas", spec(name, 1, 3, "retention.ms=x")},
		{"a bad name and a bad setting", spec("a b", 1, 1, "retention.ms=x")},
		{"an existing topic and 3 replicas", spec(c.topic, 1, 3)},
	} {
		c.ask(row.label, creation(7, row.topic))
		c.ask(row.label+", version 2", creation(2, row.topic))
	}
	c.ask("validate 3 replicas", validation(spec(name, 1, 3)))
	c.ask("too many in all", creation(7, spec(name, 1, 1), spec(name+"2", 10_000, 1)))
	for _, timeoutMs := range []int32{0, -1} {
		c.change(fmt.Sprint("timeout ", timeoutMs), with(creation(7, spec(name, 1, 1), spec("", 1, 1)),
			func(r *kmsg.CreateTopicsRequest) { r.TimeoutMillis = timeoutMs }))
	}
	c.listTopics("after those")
}

func replicaAssignments(c *client) {
	type assignment = kmsg.CreateTopicsRequestTopicReplicaAssignment
	on := func(index int32, brokers ...int32) assignment {
		return assignment{Partition: index, Replicas: brokers}
	}
	assigned := func(partitions int32, factor int16, all ...assignment) *kmsg.CreateTopicsRequest {
		t := spec(c.topic+"-new", partitions, factor)
		t.ReplicaAssignment = all
		return creation(7, t)
	}
	self := nodeID
	c.ask("with a count", assigned(1, -1, on(0, self)))
	c.ask("with a factor", assigned(-1, 1, on(0, self)))
	c.ask("no broker", assigned(-1, -1, on(0)))
	c.ask("an unknown broker", assigned(-1, -1, on(0, 5)))
	c.ask("a broker twice", assigned(-1, -1, on(0, self, self)))
	c.ask("a partition twice", assigned(-1, -1, on(0, self), on(0, self)))
	c.ask("a gap", assigned(-1, -1, on(0, self), on(2, self)))
	c.ask("a negative partition", assigned(-1, -1, on(-1, self)))
	c.ask("in any order", assigned(-1, -1, on(1, self), on(0, self)))

	grow := func(total int32, all ...[]int32) *kmsg.CreatePartitionsRequest {
		req := growth(3, c.topic, total)
		req.Topics[0].Assignment = []kmsg.CreatePartitionsRequestTopicAssignment{}
		for _, brokers := range all {
			req.Topics[0].Assignment = append(req.Topics[0].Assignment,
				kmsg.CreatePartitionsRequestTopicAssignment{Replicas: brokers})
		}
		return req
	}
	here := []int32{self}
	c.ask("grow with an empty list", grow(2))
	c.ask("grow with too few", grow(3, here))
	c.ask("grow with too many", grow(2, here, here))
	c.ask("grow by nothing", grow(1, here))
	c.ask("grow onto no broker", grow(2, nil))
	c.ask("grow onto an unknown broker", grow(2, []int32{5}))
	c.change("grow", grow(3, here, here))
	c.listTopics("after those")
}

func growth(version int16, topic string, total int32) *kmsg.CreatePartitionsRequest {
	return &kmsg.CreatePartitionsRequest{Version: version, TimeoutMillis: minuteMs,
		Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: topic, Count: total}}}
}

func createPartitionsRequests(c *client) {
	type request = kmsg.CreatePartitionsRequest
	c.send("before", plain(2).bytes())
	for version := range int16(4) {
		total := int32(2 + version)
		c.ask(fmt.Sprint("version ", version), growth(version, c.topic, total))
		c.ask(fmt.Sprint("as many, version ", version), growth(version, c.topic, total))
		c.ask(fmt.Sprint("an unknown topic, version ", version), growth(version, c.topic+"-none", 2))
	}
	for _, total := range []int32{1, 0, -1} {
		c.ask(fmt.Sprint("down to ", total), growth(3, c.topic, total))
	}
	c.ask("a bad name", growth(3, "a b", 2))
	c.ask("validate only", with(growth(3, c.topic, 9), func(r *request) { r.ValidateOnly = true }))
	c.ask("validate fewer", with(growth(3, c.topic, 2), func(r *request) { r.ValidateOnly = true }))
	c.ask("timeout 0", with(growth(3, c.topic, 9), func(r *request) { r.TimeoutMillis = 0 }))
	c.ask("no topics", &request{Version: 3, TimeoutMillis: minuteMs})
	other := c.newTopic("other")
	c.change("a topic twice", with(growth(3, c.topic, 7), func(r *request) {
		r.Topics = append(r.Topics, growth(3, other, 2).Topics[0], r.Topics[0])
	}))
	c.listTopics("after those")
	c.ask("to a new partition", produce(8, c.topic, part{4, plain(1).bytes()}))
	c.ask("old and new records", fetch(11, c.topic, from(0, 0), from(4, 0)))
}
