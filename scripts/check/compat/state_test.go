//go:build linux || darwin

package compat

import (
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// stateClients is what the clients of a recorded state directory knew when its broker was killed.
type stateClients struct {
	TimeMs int64
	Member kmsg.HeartbeatRequest // of the group cooks
	Commit kmsg.EndTxnRequest    // of the open transaction
}

// The directory "state" has what a broker stores beside records. It is opened on a clock that
// stands at the kill, since its member and its transaction would have timed out long ago.
func TestTopicsGroupsAndTransactionsSurvive(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	for _, stored := range recorded(t, "state") {
		requireEqual(t, stored+".txt", k.describeState(t, stored))
	}
}

// describeState lists what a directory holds, and what becomes of it if its clients go on or not.
func (k klog) describeState(t *testing.T, stored string) []byte {
	var f facts
	add := func(when string, lines ...string) {
		for _, line := range lines {
			f.add("%s %s: %s", recordName(stored), when, line)
		}
	}
	clients := clientsOf[stateClients](t, stored)
	dir, nowMs := copyOf(t, stored), clients.TimeMs

	b, c := openAt(t, dir, &nowMs)
	add("at the start", append(c.transactions(), c.groups()...)...)
	f.add("%s: heartbeat: error %d, commit: error %d", recordName(stored),
		c.send(&clients.Member).(*kmsg.HeartbeatResponse).ErrorCode,
		c.send(&clients.Commit).(*kmsg.EndTxnResponse).ErrorCode)
	check(t, b.Close())
	b, c = openAt(t, dir, &nowMs)
	add("after the commit and a restart", append(c.transactions(), c.groups()...)...)
	check(t, b.Close())

	b, c = openAt(t, copyOf(t, stored), &nowMs)
	nowMs += time.Hour.Milliseconds()
	b.PollCoordinators()
	add("after the timeouts", append(c.transactions(), c.groups()...)...)
	check(t, b.Close())

	k.requireSound(t, stored, func(c client) { add("under klog serve", c.topics()...) })
	return f.sorted()
}

// topics lists the topics, the own settings of one, and what DeleteRecords left of it.
func (c client) topics() (f facts) {
	topics := c.send(&kmsg.MetadataRequest{Version: 12}).(*kmsg.MetadataResponse).Topics
	f.add("%d topics", len(topics))
	for _, topic := range topics {
		f.add("topic %s: id %x, %d partitions, internal %t", *topic.Topic, topic.TopicID,
			len(topic.Partitions), topic.IsInternal)
	}
	r := c.send(&kmsg.DescribeConfigsRequest{Version: 1,
		Resources: []kmsg.DescribeConfigsRequestResource{
			{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "orders"}}})
	for _, setting := range r.(*kmsg.DescribeConfigsResponse).Resources[0].Configs {
		if setting.Source == kmsg.ConfigSourceDynamicTopicConfig {
			f.add("orders has %s=%s, its own: true", setting.Name, *setting.Value)
		}
	}
	f.add("beyond the max.message.bytes of orders: %s",
		c.produce("orders", 1, newBatch{}.of(c.t, strings.Repeat("x", 500))))
	return append(f, c.consume("orders", 0)...)
}

// groups lists each group's members and its offset in orders-0.
func (c client) groups() (f facts) {
	r := c.send(&kmsg.DescribeGroupsRequest{Groups: []string{"cooks", "accounts", "billing", "gone"}})
	for _, g := range r.(*kmsg.DescribeGroupsResponse).Groups {
		r := c.send(&kmsg.OffsetFetchRequest{Version: 7, Group: g.Group, RequireStable: true,
			Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "orders", Partitions: []int32{0}}}})
		p := r.(*kmsg.OffsetFetchResponse).Topics[0].Partitions[0]
		f.add("group %s: %s, protocol %q, %d members, offset %d, metadata %q, error %d", g.Group,
			g.State, g.Protocol, len(g.Members), p.Offset, *p.Metadata, p.ErrorCode)
		for _, m := range g.Members {
			f.add("group %s: member %s has %x", g.Group, m.MemberID, m.MemberAssignment)
		}
	}
	return f
}

// transactions lists the transactional ids, and what each isolation level reads of bills-0.
func (c client) transactions() (f facts) {
	r := c.send(&kmsg.DescribeTransactionsRequest{
		TransactionalIDs: []string{"committed", "aborted", "open"}})
	for _, s := range r.(*kmsg.DescribeTransactionsResponse).TransactionStates {
		f.add("transaction %s: %s, producer %d, epoch %d, timeout %d, %d topics", s.TransactionalID,
			s.State, s.ProducerID, s.ProducerEpoch, s.TimeoutMillis, len(s.Topics))
	}
	for _, committed := range []bool{false, true} {
		fetched, _ := c.fetch("bills", 0, 0, committed)
		var values facts
		for _, r := range fetched.Records {
			values.add("%d:%s", r.Offset, r.Value)
		}
		f.add("bills-0, read_committed %t: %s, last stable offset %d", committed, values,
			fetched.LastStableOffset)
	}
	return f
}
