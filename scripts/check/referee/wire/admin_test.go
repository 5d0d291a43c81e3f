package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// normaliseAdmin sorts what Kafka shuffles or keeps in a hash map. A new topic's defaults are left
// to the cases of DescribeConfigs, but a topic named "…-defaults" shows their names and flags.
func normaliseAdmin(c *client, response kmsg.Response) {
	switch r := response.(type) {
	case *kmsg.CreateTopicsResponse:
		sortBy(r.Topics, func(t kmsg.CreateTopicsResponseTopic) string { return t.Topic })
		for i, t := range r.Topics {
			kept := t.Configs[:0]
			for _, s := range t.Configs {
				if s.Source == int8(kmsg.ConfigSourceDynamicTopicConfig) {
					kept = append(kept, s)
				} else if strings.HasSuffix(t.Topic, "-defaults") {
					s.Value, s.Source = nil, 0
					kept = append(kept, s)
				}
			}
			r.Topics[i].Configs = kept
		}
	case *kmsg.CreatePartitionsResponse:
		sortBy(r.Topics, func(t kmsg.CreatePartitionsResponseTopic) string { return t.Topic })
	case *kmsg.DeleteTopicsResponse:
		sortBy(r.Topics, func(t kmsg.DeleteTopicsResponseTopic) string {
			return *cmp.Or(t.Topic, new("")) + c.idText(t.TopicID)
		})
	case *kmsg.DescribeLogDirsResponse: // Kafka also has the topics of the other cases
		for i := range r.Dirs {
			d := &r.Dirs[i]
			d.Dir, d.TotalBytes, d.UsableBytes = "", min(d.TotalBytes, 1), min(d.UsableBytes, 1)
			d.Topics = append([]kmsg.DescribeLogDirsResponseDirTopic{}, slices.DeleteFunc(d.Topics,
				func(t kmsg.DescribeLogDirsResponseDirTopic) bool { return t.Topic != c.topic })...)
			for _, t := range d.Topics {
				sortBy(t.Partitions, func(p kmsg.DescribeLogDirsResponseDirTopicPartition) int32 {
					return p.Partition
				})
			}
		}
	case *kmsg.DeleteRecordsResponse:
		sortBy(r.Topics, func(t kmsg.DeleteRecordsResponseTopic) string { return t.Topic })
		for _, t := range r.Topics {
			sortBy(t.Partitions, func(p kmsg.DeleteRecordsResponseTopicPartition) int32 {
				return p.Partition
			})
		}
	}
}

func sortBy[T any, K cmp.Ordered](items []T, key func(T) K) {
	slices.SortFunc(items, func(a, b T) int { return cmp.Compare(key(a), key(b)) })
}

// change is ask for a request that Kafka's broker applies only after it has answered.
func (c *client) change(label string, req kmsg.Request) {
	c.ask(label, req)
	if b, ok := c.broker.(kafkaBroker); ok {
		if err := b.Settle(); err != nil {
			c.t.Fatal(err)
		}
	}
}

// listTopics notes the case's topics and their partitions.
func (c *client) listTopics(when string) { c.ask("all topics "+when, metadata(8)) }

func describeClusterRequests(c *client) {
	type request = kmsg.DescribeClusterRequest
	for version := range int16(3) {
		c.ask(fmt.Sprint("version ", version), &request{Version: version, EndpointType: 1})
		c.ask(fmt.Sprint("everything, version ", version), &request{Version: version, EndpointType: 1,
			IncludeClusterAuthorizedOperations: true, IncludeFencedBrokers: true})
	}
	for version := int16(1); version <= 2; version++ {
		for _, endpoint := range []int8{0, 2, 3} {
			c.ask(fmt.Sprintf("endpoint type %d, version %d", endpoint, version),
				&request{Version: version, EndpointType: endpoint})
		}
	}
}

func describeLogDirsRequests(c *client) {
	type topics = []kmsg.DescribeLogDirsRequestTopic
	ask := func(label string, version int16, t topics) {
		c.ask(label, &kmsg.DescribeLogDirsRequest{Version: version, Topics: t})
	}
	for i := range 3 {
		c.send(fmt.Sprint("batch ", i), plain(2).bytes())
	}
	for version := int16(1); version <= 4; version++ {
		ask(fmt.Sprint("version ", version), version, topics{{Topic: c.topic, Partitions: []int32{0}}})
	}
	ask("everything", 3, nil)
	ask("no topic", 3, topics{})
	ask("no partition", 3, topics{{Topic: c.topic}})
	ask("unknown and repeated", 3, topics{{Topic: c.topic, Partitions: []int32{1, 1, 2, -1}},
		{Topic: "no such", Partitions: []int32{0}}, {Topic: c.topic, Partitions: []int32{0}}})
}
