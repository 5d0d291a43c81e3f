package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// specialOffsets asks for the timestamps that ListOffsets 7 to 9 have added.
func specialOffsets(c *client) {
	for _, ms := range []int64{-5, -4, -3} {
		c.ask(fmt.Sprint("an empty log at ", ms), listOffsets(10, c.topic, query{0, ms, nil}))
	}
	for i, records := range [][]byte{ // a segment has one or two of them
		stamped(-1).bytes(),
		stamped(pastMs+10, pastMs+30, pastMs+30, pastMs+20).bytes(),
		stamped(pastMs + 5).bytes(),
		stamped(pastMs + 30).bytes(),
		stamped(pastMs+35, pastMs+40, pastMs+1).in(1).bytes(),
		stamped(pastMs + 2).bytes(),
	} {
		c.send(fmt.Sprint("batch ", i), records)
		c.ask(fmt.Sprint("the highest after batch ", i), listOffsets(7, c.topic, query{0, -3, nil}))
	}
	for version := int16(6); version <= 10; version++ {
		for _, ms := range []int64{-6, -5, -4, -3, -2, -1, pastMs + 15} {
			c.ask(fmt.Sprint("version ", version, " at ", ms),
				listOffsets(version, c.topic, query{2, ms, nil}, query{0, ms, nil}))
		}
	}
	for _, ms := range []int64{-5, -4, -3} {
		c.ask(fmt.Sprint("an epoch ahead at ", ms), listOffsets(10, c.topic, query{0, ms, new(int32(1))}))
	}
	c.exchange(produce(8, c.topic, part{1, stamped(pastMs+40, pastMs+10, pastMs+20).bytes()}))
	c.exchange(&kmsg.DeleteRecordsRequest{TimeoutMillis: minuteMs,
		Topics: []kmsg.DeleteRecordsRequestTopic{{Topic: c.topic,
			Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Partition: 1, Offset: 1}}}}})
	for _, ms := range []int64{-4, -3, pastMs + 15} {
		c.ask(fmt.Sprint("after a deletion at ", ms), listOffsets(10, c.topic, query{1, ms, nil}))
	}
}
