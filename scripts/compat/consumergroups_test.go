//go:build linux || darwin

package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

type heartbeat = kmsg.ConsumerGroupHeartbeatRequest

// The member epochs with which a member leaves. A static member can leave and keep its partitions.
const (
	leaveEpoch       = -1
	staticLeaveEpoch = -2
)

// groupClients is what the members of a recorded directory knew when its broker was killed.
type groupClients struct {
	TimeMs  int64
	Members []*heartbeat // each one's next heartbeat
}

// The directory "consumer-groups" has groups of the consumer protocol. Like "state", it is opened
// on a clock that stands at the kill.
func TestReleasedGroupsOfTheConsumerProtocolSurvive(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	if needsSample(t, "consumer-groups") {
		k.recordConsumerGroups(t)
	}
	var f facts
	for _, stored := range recorded(t, "consumer-groups") {
		describe := func(when string, c client) {
			for _, line := range c.consumerGroups() {
				f.add("%s %s: %s", recordName(stored), when, line)
			}
		}
		var clients groupClients
		data, err := os.ReadFile(stored + "-clients.json")
		check(t, err)
		check(t, json.Unmarshal(data, &clients))
		dir, nowMs := copyOf(t, stored), clients.TimeMs
		f = append(f, k.consumerGroupRecords(t, dir)...)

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
	}
	requireReleased(t, "consumer-groups.txt", f)
}

// consumerGroupRecords lists the types and the JSON fields of the groups' records in klog dump.
func (k klog) consumerGroupRecords(t *testing.T, dir string) (f facts) {
	if out, status := k.run(t, dir, "verify ."); status != 0 {
		t.Errorf("klog verify: exit status %d\n%s", status, out)
	}
	out, _ := k.run(t, dir, "dump __consumer_offsets-0 --records --format json")
	for _, name := range matches(`"consumerGroup":\s*\{[^{}]*"type":\s*"(\w+)"`, out) {
		f.add("record type %s", name)
	}
	for _, field := range jsonFields(t, "dump", out) {
		f = append(f, matches(`(.*\.consumerGroup\..*)`, []byte(field))...)
	}
	return f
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

func newMember(group, id string) *heartbeat {
	return &heartbeat{Version: 1, Group: group, MemberID: id, RebalanceTimeoutMillis: 300_000,
		SubscribedTopicNames: []string{"orders"}, Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
}

func (k klog) recordConsumerGroups(t *testing.T) {
	dir := t.TempDir()
	b := k.serve(t, dir, "--dir . --partitions 2")
	b.metadata(true, "orders", "bills")
	clients := groupClients{Members: b.fillConsumerGroups(), TimeMs: time.Now().UnixMilli()}
	b.stop(syscall.SIGKILL)
	check(t, os.CopyFS(filepath.Join("testdata", recording, "consumer-groups"), os.DirFS(dir)))
	data, err := json.Marshal(clients)
	check(t, err)
	writeRecord(t, "consumer-groups-clients.json", append(data, '\n'))
}

// fillConsumerGroups makes a stable group, one in a rebalance, one whose static member is away, an
// empty one and a deleted one. It returns the next heartbeats of their members.
func (c client) fillConsumerGroups() []*heartbeat {
	for i, group := range []string{"stable", "moving", "away", "empty", "gone"} {
		c.send(commitRequest(group, "orders", int64(i+1)))
	}
	ann := newMember("stable", "ann")
	ann.SubscribedTopicRegex = new("bill.*")
	ann.ServerAssignor = new("range")
	ann.RackID = new("north")
	c.heartbeat(ann, ann, ann)

	// At the kill, bob has been asked to give up the partition that cat waits for.
	bob, cat := newMember("moving", "bob"), newMember("moving", "cat")
	c.heartbeat(bob, bob, cat, bob)

	dan, danAgain := newMember("away", "dan"), newMember("away", "dan-again")
	dan.InstanceID = new("kitchen")
	danAgain.InstanceID = dan.InstanceID
	c.heartbeat(dan, dan)
	dan.MemberEpoch = staticLeaveEpoch
	c.heartbeat(dan)

	for _, group := range []string{"empty", "gone"} {
		eve := newMember(group, "eve")
		c.heartbeat(eve)
		eve.MemberEpoch = leaveEpoch
		c.heartbeat(eve)
	}
	c.send(&kmsg.DeleteGroupsRequest{Groups: []string{"gone"}})
	return []*heartbeat{ann, bob, cat, danAgain}
}
