//go:build linux || darwin

package compat

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"syscall"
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
func TestReleasedTopicsGroupsAndTransactionsSurvive(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	if needsSample(t, "state") {
		k.recordStateDirectory(t)
	}
	var f facts
	for _, stored := range recorded(t, "state") {
		add := func(when string, lines ...string) {
			for _, line := range lines {
				f.add("%s %s: %s", recordName(stored), when, line)
			}
		}
		var clients stateClients
		data, err := os.ReadFile(stored + "-clients.json")
		check(t, err)
		check(t, json.Unmarshal(data, &clients))
		dir, nowMs := copyOf(t, stored), clients.TimeMs
		for _, line := range []string{"verify .", "dump bills-0 --records",
			"dump __consumer_offsets-0 --records", "dump __transaction_state-0 --records"} {
			out, status := k.run(t, dir, line+" --format json")
			f.add("%s: klog %s: exit status %d", recordName(stored), line, status)
			f = append(f, jsonFields(t, strings.Fields(line)[0], out)...)
		}

		b, c := openAt(t, dir, &nowMs)
		add("at the start", c.transactions()...)
		add("at the start", c.groups()...)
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

		add("under klog serve", k.serve(t, copyOf(t, stored), "--dir .").topics()...)
	}
	requireReleased(t, "state.txt", f)
}

// topics lists the topics, the settings of one, and what DeleteRecords left of it.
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
		f.add("orders has %s=%s, its own: %t", setting.Name, *setting.Value,
			setting.Source == kmsg.ConfigSourceDynamicTopicConfig)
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

func (k klog) recordStateDirectory(t *testing.T) {
	dir := t.TempDir()
	b := k.serve(t, dir, "--dir .")
	b.fillTopics()
	clients := stateClients{Member: b.fillGroups()}
	b.send(b.transact("committed", 3))
	abort := b.transact("aborted", 4)
	abort.Commit = false
	b.send(abort)
	clients.Commit, clients.TimeMs = *b.transact("open", 5), time.Now().UnixMilli()
	b.produce("bills", 0, newBatch{timeMs: clients.TimeMs}.of(t, "plain"))
	b.stop(syscall.SIGKILL)
	check(t, os.CopyFS(filepath.Join("testdata", recording, "state"), os.DirFS(dir)))
	data, err := json.MarshalIndent(clients, "", "\t")
	check(t, err)
	writeRecord(t, "state-clients.json", append(data, '\n'))
}

// fillTopics deletes a topic, and the records of orders-0 up to the middle of its second segment.
func (c client) fillTopics() {
	c.metadata(true, "bills", "gone")
	c.send(&kmsg.DeleteTopicsRequest{Version: 1, TimeoutMillis: 30_000, TopicNames: []string{"gone"}})
	orders := kmsg.CreateTopicsRequestTopic{Topic: "orders", NumPartitions: 2, ReplicationFactor: 1,
		Configs: []kmsg.CreateTopicsRequestTopicConfig{{Name: "segment.ms", Value: new("1500")},
			{Name: "compression.type", Value: new("gzip")}}}
	c.send(&kmsg.CreateTopicsRequest{Version: 2, TimeoutMillis: 30_000,
		Topics: []kmsg.CreateTopicsRequestTopic{orders}})
	c.send(&kmsg.IncrementalAlterConfigsRequest{
		Resources: []kmsg.IncrementalAlterConfigsRequestResource{{
			ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "orders",
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{
				{Name: "max.message.bytes", Value: new("500")}}}}})
	for i, dish := range strings.Fields("tea rice soup mango noodles cake") {
		c.produce("orders", 0, newBatch{timeMs: 1e12 + int64(i)*1000}.of(c.t, dish))
	}
	c.send(&kmsg.DeleteRecordsRequest{Topics: []kmsg.DeleteRecordsRequestTopic{{Topic: "orders",
		Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: 3}}}}})
}

// fillGroups makes a group without members, a deleted one and a stable one. It returns the next
// heartbeat of that one's member.
func (c client) fillGroups() kmsg.HeartbeatRequest {
	for i, group := range []string{"gone", "accounts", "accounts", "cooks"} {
		c.send(commitRequest(group, "orders", int64(3+i)))
	}
	c.send(&kmsg.DeleteGroupsRequest{Groups: []string{"gone"}})
	subscription := kmsg.ConsumerMemberMetadata{Topics: []string{"orders"}}
	assignment := kmsg.ConsumerMemberAssignment{Topics: []kmsg.ConsumerMemberAssignmentTopic{
		{Topic: "orders", Partitions: []int32{0, 1}}}}
	m := c.send(&kmsg.JoinGroupRequest{Group: "cooks", SessionTimeoutMillis: 45_000,
		ProtocolType: "consumer", Protocols: []kmsg.JoinGroupRequestProtocol{
			{Name: "range", Metadata: subscription.AppendTo(nil)}}}).(*kmsg.JoinGroupResponse)
	c.send(&kmsg.SyncGroupRequest{Group: "cooks", Generation: m.Generation, MemberID: m.MemberID,
		GroupAssignment: []kmsg.SyncGroupRequestGroupAssignment{
			{MemberID: m.MemberID, MemberAssignment: assignment.AppendTo(nil)}}})
	return kmsg.HeartbeatRequest{Group: "cooks", Generation: m.Generation, MemberID: m.MemberID}
}

// transact writes a record to bills-0 and an offset of the group billing, in a transaction of
// version 2. It returns the request that commits them.
func (c client) transact(id string, offset int64) *kmsg.EndTxnRequest {
	producer := c.send(&kmsg.InitProducerIDRequest{Version: 1, TransactionalID: &id,
		TransactionTimeoutMillis: 60_000}).(*kmsg.InitProducerIDResponse).ProducerID
	batch := newBatch{timeMs: time.Now().UnixMilli(), producerID: producer, transactional: true}
	produce := produceRequest("bills", 0, batch.of(c.t, id)).(*kmsg.ProduceRequest)
	produce.Version, produce.TransactionID = 12, &id
	c.send(produce)
	c.send(&kmsg.TxnOffsetCommitRequest{Version: 5, TransactionalID: id, ProducerID: producer,
		Group: "billing", Generation: -1, Topics: []kmsg.TxnOffsetCommitRequestTopic{{Topic: "orders",
			Partitions: []kmsg.TxnOffsetCommitRequestTopicPartition{{Offset: offset}}}}})
	return &kmsg.EndTxnRequest{Version: 5, TransactionalID: id, ProducerID: producer, Commit: true}
}
