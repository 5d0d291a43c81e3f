package wire

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type (
	topicCommit     = kmsg.OffsetCommitRequestTopic
	partitionCommit = kmsg.OffsetCommitRequestTopicPartition
	topicQuery      = kmsg.OffsetFetchRequestTopic
)

func commitsOf(topic string, partitions ...partitionCommit) topicCommit {
	return topicCommit{Topic: topic, Partitions: partitions}
}

func committed(index int32, offset int64) partitionCommit {
	return partitionCommit{Partition: index, Offset: offset, LeaderEpoch: 3, Metadata: new("m")}
}

func partitionsOf(topic string, indexes ...int32) topicQuery {
	return topicQuery{Topic: topic, Partitions: indexes}
}

// offsetFetch asks each group for the same topics; nil means all. Before version 8 it asks only the
// first group.
func offsetFetch(version int16, topics []topicQuery, groups ...string) *kmsg.OffsetFetchRequest {
	req := &kmsg.OffsetFetchRequest{Version: version, Group: groups[0], Topics: topics}
	for _, id := range groups {
		asked := kmsg.OffsetFetchRequestGroup{Group: id, MemberEpoch: -1}
		if topics != nil {
			asked.Topics = []kmsg.OffsetFetchRequestGroupTopic{}
		}
		for _, t := range topics {
			asked.Topics = append(asked.Topics,
				kmsg.OffsetFetchRequestGroupTopic{Topic: t.Topic, Partitions: t.Partitions})
		}
		req.Groups = append(req.Groups, asked)
	}
	return req
}

// fetchOffsets fetches the offsets of some topics, or of all.
func (g *group) fetchOffsets(version int16, remark string, topics ...topicQuery) {
	g.ask(remark, offsetFetch(version, topics, g.id))
}

func (g *group) deleteOffsets(remark string, topics ...topicQuery) {
	req := &kmsg.OffsetDeleteRequest{Group: g.id}
	for _, t := range topics {
		doomed := kmsg.OffsetDeleteRequestTopic{Topic: t.Topic}
		for _, index := range t.Partitions {
			doomed.Partitions = append(doomed.Partitions,
				kmsg.OffsetDeleteRequestTopicPartition{Partition: index})
		}
		req.Topics = append(req.Topics, doomed)
	}
	g.ask(remark, req)
}

// sortOffsets sorts topics and partitions. Kafka lists all of a group's in the order of a hash map,
// and those that it refuses before the others.
func sortOffsets(response kmsg.Response) {
	switch r := response.(type) {
	case *kmsg.OffsetCommitResponse:
		sortBy(r.Topics, func(t kmsg.OffsetCommitResponseTopic) string { return t.Topic })
		for _, t := range r.Topics {
			sortBy(t.Partitions, func(p kmsg.OffsetCommitResponseTopicPartition) int32 {
				return p.Partition
			})
		}
	case *kmsg.OffsetDeleteResponse:
		sortBy(r.Topics, func(t kmsg.OffsetDeleteResponseTopic) string { return t.Topic })
		for _, t := range r.Topics {
			sortBy(t.Partitions, func(p kmsg.OffsetDeleteResponseTopicPartition) int32 {
				return p.Partition
			})
		}
	case *kmsg.OffsetFetchResponse:
		sortBy(r.Topics, func(t kmsg.OffsetFetchResponseTopic) string { return t.Topic })
		for _, t := range r.Topics {
			sortBy(t.Partitions, func(p kmsg.OffsetFetchResponseTopicPartition) int32 { return p.Partition })
		}
		for _, g := range r.Groups {
			sortBy(g.Topics, func(t kmsg.OffsetFetchResponseGroupTopic) string { return t.Topic })
			for _, t := range g.Topics {
				sortBy(t.Partitions, func(p kmsg.OffsetFetchResponseGroupTopicPartition) int32 {
					return p.Partition
				})
			}
		}
	}
}

func offsetCommits(c *client) {
	g, other := c.newGroup(""), c.newTopic("other")
	o := g.outsider()
	o.commit("only to an unknown topic", commitsOf("missing", committed(0, 1)))
	o.commit("to no partition", commitsOf(c.topic))
	o.commit("to no topic", []topicCommit{}...)
	for version := int16(2); version <= 9; version++ {
		o.v(version).commit("")
	}
	o.commit("outside the log", commitsOf(c.topic, committed(0, 999), committed(1, -5)))
	o.commit("to a partition twice", commitsOf(c.topic, committed(0, 2), committed(0, 1)))
	o.commit("to a topic twice", commitsOf(other, committed(0, 2)), commitsOf(other, committed(1, 1)))
	o.commit("partly unknown", commitsOf(c.topic, committed(2, 1), committed(1, 1), committed(-1, 1)),
		commitsOf("missing", committed(0, 1)), commitsOf("a b", committed(0, 1)))
	g.fetchOffsets(9, "")
	for _, row := range []struct {
		name string
		text *string
	}{
		{"null", nil},
		{"4,096 letters", new(strings.Repeat("x", 4096))},
		{"4,097 letters", new(strings.Repeat("x", 4097))},
		{"4,096 Thai letters", new(strings.Repeat("ก", 4096))},
		{"2,049 emoji", new(strings.Repeat("🍜", 2049))},
	} {
		o.commit("with metadata of "+row.name,
			commitsOf(other, partitionCommit{Offset: 5, LeaderEpoch: -1, Metadata: row.text}))
		g.fetchOffsets(7, "", partitionsOf(other, 0))
	}
	o.commit("with epoch -7", commitsOf(other, partitionCommit{Offset: 5, LeaderEpoch: -7}))
	g.fetchOffsets(7, "", partitionsOf(other, 0))
	g.ask("with a retention time", &kmsg.OffsetCommitRequest{Version: 2, Group: g.id, Generation: -1,
		RetentionTimeMillis: minuteMs, Topics: []topicCommit{commitsOf(c.topic, committed(0, 1))}})

	g = c.newGroup("refused")
	g.outsider().commit("with too much metadata",
		commitsOf(c.topic, partitionCommit{Metadata: new(strings.Repeat("x", 4097))}))
	g = c.newGroup("stale")
	g.member("a").as("nobody").commit("partly unknown",
		commitsOf(c.topic, committed(0, 1), committed(2, 1)), commitsOf("missing", committed(0, 1)))
}

func offsetFetches(c *client) {
	g, other := c.newGroup(""), c.newTopic("other")
	named := []topicQuery{partitionsOf(c.topic, 1, 0, 7), partitionsOf("missing", 0)}
	for _, version := range []int16{1, 9} {
		g.fetchOffsets(version, "of a missing group", named...)
	}
	g.fetchOffsets(2, "all of a missing group")
	g.fetchOffsets(9, "all of a missing group")
	g.outsider().commit("", commitsOf(c.topic, committed(0, 4)), commitsOf(other, committed(1, 6)))
	for version := int16(1); version <= 9; version++ {
		g.fetchOffsets(version, "", named...)
		if version > 1 {
			g.fetchOffsets(version, "all")
		}
	}
	for _, version := range []int16{7, 9} {
		g.fetchOffsets(version, "no topics", []topicQuery{}...)
		g.fetchOffsets(version, "no partitions", partitionsOf(c.topic))
		g.fetchOffsets(version, "repeated", partitionsOf(c.topic, 0, 0, -1), partitionsOf(c.topic, 0))
		g.ask("stable", with(offsetFetch(version, nil, g.id),
			func(r *kmsg.OffsetFetchRequest) { r.RequireStable = true }))
	}
	g.ask("several groups", offsetFetch(8, nil, g.id, "missing", g.id))
	g.ask("no groups", &kmsg.OffsetFetchRequest{Version: 8})
	g.ask("as an unknown member", with(offsetFetch(9, nil, g.id), func(r *kmsg.OffsetFetchRequest) {
		r.Groups[0].MemberID, r.Groups[0].MemberEpoch = new("nobody"), 5
	}))
}

func offsetDeletions(c *client) {
	g, other := c.newGroup(""), c.newTopic("other")
	both := []topicQuery{partitionsOf(c.topic, 0, 1), partitionsOf(other, 0, 1)}
	commit := func(m member) {
		m.commit("", commitsOf(c.topic, committed(0, 4)), commitsOf(other, committed(0, 6)))
	}
	g.deleteOffsets("of a missing group", both...)
	g.deleteOffsets("of a missing group and topic", partitionsOf("missing", 0))
	commit(g.outsider())
	g.deleteOffsets("of nothing")
	g.deleteOffsets("of no partition", partitionsOf(c.topic))
	g.deleteOffsets("partly unknown", partitionsOf(c.topic, 0, 2, -1), partitionsOf("missing", 0))
	g.deleteOffsets("twice", partitionsOf(other, 0, 0))
	g.fetchOffsets(9, "")

	a, b := g.member("a"), g.member("b")
	a.enter("")
	g.deleteOffsets("before the assignment", both...)
	a.sync("", "a")
	commit(a)
	g.deleteOffsets("while stable", both...)
	commit(a)
	b.enter("")
	g.deleteOffsets("during a rebalance", both...)
	a.leave("", b)
	g.deleteOffsets("when empty", both...)
	g.fetchOffsets(9, "")

	g = c.newGroup("connect")
	a = g.member("a").ofType("connect")
	form(a)
	commit(a)
	g.deleteOffsets("of another protocol type", both...)

	for i, subscription := range [][]byte{{}, {0, 1, 0, 0, 0, 0, 255, 255, 255, 255}} {
		g = c.newGroup(fmt.Sprint("odd", i))
		commit(g.outsider())
		g.ask("with a short subscription", &kmsg.JoinGroupRequest{Group: g.id, ProtocolType: "consumer",
			SessionTimeoutMillis: 30 * minuteMs,
			Protocols:            []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: subscription}}})
		g.deleteOffsets("", both...)
	}
}

// offsetsOfDeletedTopic checks that a topic does not inherit the commits of its namesake.
func offsetsOfDeletedTopic(c *client) {
	g, idle, doomed := c.newGroup(""), c.newGroup("idle"), c.newTopic("doomed")
	a := g.member("a")
	form(a)
	a.commit("", commitsOf(c.topic, committed(0, 4)),
		commitsOf(doomed, committed(0, 6), committed(1, 7)))
	idle.outsider().commit("", commitsOf(doomed, committed(0, 8)))
	c.change("delete the topic", deletion(5, doomed))
	g.look("after the deletion")
	idle.look("after the deletion")
	a.commit("to the deleted topic", commitsOf(doomed, committed(0, 9)))
	c.newTopic("doomed")
	g.fetchOffsets(9, "of the new topic", partitionsOf(doomed, 0, 1))
	g.fetchOffsets(9, "")
	idle.fetchOffsets(9, "")
}
