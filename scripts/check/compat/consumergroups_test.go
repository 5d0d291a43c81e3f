//go:build linux || darwin

package compat

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

type heartbeat = kmsg.ConsumerGroupHeartbeatRequest

// groupClients is what the members of a recorded directory knew when its broker was killed.
type groupClients struct {
	TimeMs  int64
	Members []*heartbeat // each one's next heartbeat
}

// The directory "consumer-groups" has groups of the consumer protocol. Like "state", it is opened
// on a clock that stands at the kill.
func TestGroupsOfTheConsumerProtocolSurvive(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	for _, stored := range recorded(t, "consumer-groups") {
		requireEqual(t, stored+".txt", describeConsumerGroups(t, stored))
		k.requireSound(t, stored, func(client) {})
	}
}

// describeConsumerGroups lists a directory's groups, and what becomes of them if their members go
// on or not.
func describeConsumerGroups(t *testing.T, stored string) []byte {
	var f facts
	describe := func(when string, c client) {
		for _, line := range c.consumerGroups() {
			f.add("%s %s: %s", recordName(stored), when, line)
		}
	}
	clients := clientsOf[groupClients](t, stored)
	dir, nowMs := copyOf(t, stored), clients.TimeMs

	b, c := openAt(t, dir, &nowMs)
	describe("at the start", c)
	c.heartbeat(clients.Members...)
	c.heartbeat(clients.Members...) // acknowledges the new assignments
	check(t, b.Close())
	b, c = openAt(t, dir, &nowMs)
	describe("after heartbeats and a restart", c)
	check(t, b.Close())

	b, c = openAt(t, copyOf(t, stored), &nowMs)
	nowMs += time.Hour.Milliseconds()
	b.PollCoordinators()
	describe("after the timeouts", c)
	check(t, b.Close())
	return f.sorted()
}

// consumerGroups lists each group's state, its members and its offset in orders-0.
func (c client) consumerGroups() (f facts) {
	r := c.send(&kmsg.ConsumerGroupDescribeRequest{
		Groups: []string{"stable", "moving", "away", "empty", "gone"}})
	for _, g := range r.(*kmsg.ConsumerGroupDescribeResponse).Groups {
		r := c.send(&kmsg.OffsetFetchRequest{Version: 7, Group: g.Group,
			Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "orders", Partitions: []int32{0}}}})
		offset := r.(*kmsg.OffsetFetchResponse).Topics[0].Partitions[0].Offset
		f.add("group %s: state %q, epoch %d, assignor %q, %d members, offset %d, error %d", g.Group,
			g.State, g.Epoch, g.AssignorName, len(g.Members), offset, g.ErrorCode)
		for _, m := range g.Members {
			f.add("group %s: %s has epoch %d, instance %q, rack %q, topics %v, regex %q, %v, target %v",
				g.Group, m.MemberID, m.MemberEpoch, orEmpty(m.InstanceID), orEmpty(m.RackID),
				m.SubscribedTopics, orEmpty(m.SubscribedTopicRegex), partitionsOf(m.Assignment),
				partitionsOf(m.TargetAssignment))
		}
	}
	return f
}

func orEmpty(text *string) string {
	if text == nil {
		return ""
	}
	return *text
}

func partitionsOf(assignment kmsg.Assignment) (names []string) {
	for _, topic := range assignment.TopicPartitions {
		for _, index := range topic.Partitions {
			names = append(names, fmt.Sprint(topic.Topic, "-", index))
		}
	}
	slices.Sort(names)
	return names
}

// heartbeat sends each member's heartbeat, and updates it with the epoch and assignment it gets.
func (c client) heartbeat(members ...*heartbeat) {
	for _, m := range members {
		r := c.send(m).(*kmsg.ConsumerGroupHeartbeatResponse)
		if err := kerr.ErrorForCode(r.ErrorCode); err != nil {
			c.t.Fatalf("heartbeat of %s in %s: %v", m.MemberID, m.Group, err)
		}
		m.MemberEpoch = r.MemberEpoch
		if r.Assignment == nil {
			continue
		}
		m.Topics = m.Topics[:0]
		for _, topic := range r.Assignment.Topics {
			m.Topics = append(m.Topics, kmsg.ConsumerGroupHeartbeatRequestTopic{
				TopicID: topic.TopicID, Partitions: topic.Partitions})
		}
	}
}
