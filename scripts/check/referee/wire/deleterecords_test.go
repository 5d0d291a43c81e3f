package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type cut = kmsg.DeleteRecordsRequestTopicPartition

func truncation(version int16, topic string, cuts ...cut) *kmsg.DeleteRecordsRequest {
	return &kmsg.DeleteRecordsRequest{Version: version, TimeoutMillis: minuteMs,
		Topics: []kmsg.DeleteRecordsRequestTopic{{Topic: topic, Partitions: cuts}}}
}

// deleteBefore deletes records of partition 0 of the case's topic.
func (c *client) deleteBefore(label string, offset int64) {
	c.ask(label, truncation(2, c.topic, cut{Offset: offset}))
}

func deleteRecordsRequests(c *client) {
	type request = kmsg.DeleteRecordsRequest
	for _, offset := range []int64{0, -1, 1} {
		c.deleteBefore(fmt.Sprint("an empty log at ", offset), offset)
	}
	c.fill(c.topic, 0, 5)
	c.fill(c.topic, 1, 2)
	for version := range int16(3) {
		c.ask(fmt.Sprint("version ", version), truncation(version, c.topic,
			cut{Offset: int64(1 + version)}, cut{Partition: 1, Offset: 5}, cut{Partition: 2}))
		c.ask(fmt.Sprint("an unknown topic, version ", version),
			truncation(version, c.topic+"-none", cut{}))
	}
	c.deleteBefore("below the log start", 1)
	c.deleteBefore("past the log end", 11)
	c.deleteBefore("offset -2", -2)
	c.ask("a negative partition", truncation(2, c.topic, cut{Partition: -1}))
	c.ask("a bad name", truncation(2, "a b", cut{}))
	c.ask("no partitions", truncation(2, c.topic))
	c.ask("a partition twice", truncation(2, c.topic, cut{Offset: 9}, cut{Offset: 4}))
	c.ask("a topic twice", with(truncation(2, c.topic, cut{Offset: 5}), func(r *request) {
		r.Topics = append(r.Topics, truncation(2, c.topic, cut{Partition: 1, Offset: 1}).Topics...)
	}))
	c.ask("timeout 0", with(truncation(2, c.topic, cut{Offset: 6}),
		func(r *request) { r.TimeoutMillis = 0 }))
	c.ask("the log end", truncation(2, c.topic, cut{Offset: -1}, cut{Partition: 1, Offset: 4}))

	for i, policy := range []string{"compact", "compact,delete"} {
		topic := fmt.Sprint(c.topic, "-", i)
		c.change("policy "+policy, creation(4, spec(topic, 1, 1, "cleanup.policy="+policy)))
		c.fill(topic, 0, 1)
		c.ask("with policy "+policy, truncation(2, topic, cut{Offset: 1}))
		c.ask("past the end with policy "+policy, truncation(2, topic, cut{Offset: 9}))
	}
}

// afterDeleteRecords has segments of two batches, and batches of three records.
func afterDeleteRecords(c *client) {
	timeOf := func(n int64) int64 { return c.nowMs - 100 + 10*n }
	numbered := func(n int64) []byte {
		return stamped(timeOf(n), timeOf(n)+2, timeOf(n)+1).by(1, 0, int32(3*n)).bytes()
	}
	look := func(when string, start int64) {
		c.read(when+", below the start", start-1)
		c.ask(when+", from the start", fetch(11, c.topic, upTo(0, start, 91)))
		c.find(when+", the log start", -2)
		c.find(when+", the log end", -1)
		// For an earlier time, Kafka finds nothing until it has removed the segments below the start.
		c.find(when+", the time of its batch", timeOf(start/3))
		c.ask(when+", the largest timestamp", listOffsets(7, c.topic, query{timestampMs: -3}))
	}
	for n := range int64(4) {
		c.send(fmt.Sprint("batch ", n), numbered(n))
	}
	c.deleteBefore("a whole batch", 3)
	look("after a whole batch", 3)
	c.send("a retry of the deleted batch", numbered(0))
	c.deleteBefore("inside a batch", 7)
	look("inside a batch", 7)
	c.deleteBefore("past the largest timestamp", 11)
	look("past the largest timestamp", 11)

	emptied := c.newTopic("emptied")
	c.ask("to be emptied", produce(8, emptied, part{0, numbered(0)}))
	c.ask("everything", truncation(2, emptied, cut{Offset: -1}))
	c.ask("a retry into an empty log", produce(8, emptied, part{0, numbered(0)}))
	c.ask("an empty log", fetch(11, emptied, from(0, 3)))
	c.ask("a time in an empty log", listOffsets(5, emptied, query{}))

	c.disconnect()
	c.broker.restart()
	c.awaitLeader(c.topic, 0)
	c.awaitLeader(emptied, 0)
	c.read("restarted, below the start", 10)
	c.ask("restarted, from the start", fetch(11, c.topic, from(0, 11)))
	c.ask("restarted, the log start", listOffsets(3, c.topic, query{timestampMs: -2}))
	c.ask("restarted, by time", listOffsets(3, c.topic, query{timestampMs: timeOf(3)}))
	c.send("restarted, a retry", numbered(3))
	c.send("restarted, the next batch", numbered(4))
	c.ask("restarted, an empty log", fetch(11, emptied, from(0, 3)))
	c.ask("restarted, into an empty log", produce(8, emptied, part{0, numbered(1)}))
}
