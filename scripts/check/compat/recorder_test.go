//go:build linux || darwin

package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// recording is the format version whose samples this run writes, such as v8, or "".
var recording = os.Getenv("RECORD_RELEASE")

// TestRecord writes data directories with the released binary. README.md says when to run it.
func TestRecord(t *testing.T) {
	k := klog(os.Getenv("RECORD_KLOG"))
	if recording == "" || k == "" {
		t.Skip("set RECORD_RELEASE and RECORD_KLOG to record a release")
	}
	t.Run("data", k.recordDataDirectory)
	t.Run("compacted", k.recordCompactedDirectory)
	t.Run("state", k.recordStateDirectory)
	t.Run("consumer-groups", k.recordConsumerGroups)
}

// storeDirectory copies dir into testdata, and returns its path there. It never overwrites.
func storeDirectory(t *testing.T, name, dir string) string {
	stored := filepath.Join("testdata", recording, name)
	check(t, os.CopyFS(stored, os.DirFS(dir)))
	return stored
}

func storeClients(t *testing.T, stored string, clients any) {
	data, err := json.MarshalIndent(clients, "", "\t")
	check(t, err)
	check(t, os.WriteFile(stored+"-clients.json", append(data, '\n'), 0o644))
}

// recordDataDirectory fills a broker, waits for retention and compaction, and kills it.
func (k klog) recordDataDirectory(t *testing.T) {
	dir := t.TempDir()
	state := clientState{TimeMs: time.Now().Add(-time.Minute).UnixMilli()}
	b := k.serve(t, dir, "--dir . --partitions 2 --config segment.bytes=300 "+
		"--config cleanup.policy=compact,delete --config retention.ms=3600000 "+
		"--config min.cleanable.dirty.ratio=0 --config log.retention.check.interval.ms=20")
	b.metadata(true, "orders", "prices", "old.events")
	state.ProducerIDs = []int64{b.newProducerID(), b.newProducerID(), b.newProducerID()}
	plain := newBatch{timeMs: state.TimeMs}

	for i := range int32(9) { // the window is partly in a snapshot and partly after it
		r := retry{Answer: fmt.Sprint("offset ", i), Batch: newBatch{timeMs: state.TimeMs,
			producerID: state.ProducerIDs[0], sequence: i}.of(t, fmt.Sprintf("table%d=khao soi", i))}
		if i < 8 {
			b.produce("orders", 0, r.Batch)
		}
		if i >= 3 {
			state.Retries = append(state.Retries, r)
		}
	}
	for i, codec := range []kgo.CompressionCodec{kgo.GzipCompression(), kgo.SnappyCompression(),
		kgo.Lz4Compression(), kgo.ZstdCompression()} {
		n := newBatch{state.TimeMs, state.ProducerIDs[1], int32(2 * i), codec, false}
		b.produce("orders", 1, n.of(t, fmt.Sprintf("table%d=%s", i, strings.Repeat("tea ", 10)),
			fmt.Sprint("last=", i))) // compaction rewrites the batch without this record
	}
	for i := range 12 {
		b.produce("prices", 0, plain.of(t, fmt.Sprintf("%s=%d", []string{"tea", "ข้าว"}[i%2], i)))
		if i == 2 {
			b.produce("prices", 0, plain.of(t, "soup=5", "soup=null", "water="))
		}
	}
	b.produce("old.events", 0, newBatch{timeMs: 1e12}.of(t, "a=expired", "b=expired"))
	time.Sleep(3 * time.Second)
	b.produce("old.events", 0, plain.of(t, "c=kept"))

	records := b.consumeAll()
	b.stop(syscall.SIGKILL)
	stored := storeDirectory(t, "data", dir)
	storeClients(t, stored, state)
	check(t, os.WriteFile(stored+"-records.txt", records, 0o644))
}

// recordCompactedDirectory has a broker compact topics that have no policy of their own.
func (k klog) recordCompactedDirectory(t *testing.T) {
	dir := t.TempDir()
	b := k.serve(t, dir, "--dir . --config cleanup.policy=compact --config segment.bytes=320 "+
		"--config min.cleanable.dirty.ratio=0 --config log.retention.check.interval.ms=2000")
	b.metadata(true, "once", "twice", "batches")
	plain := newBatch{timeMs: time.Now().Add(-time.Minute).UnixMilli()}

	// A segment has four batches. Each x is a record that a later one replaces, so the segments
	// lose their first, middle or last batches, or all of them.
	for i, kind := range strings.ReplaceAll("oxox xoox oxxo xxxx xxxx ooox xoxo oxoo x", " ", "") {
		key := "tea"
		if kind == 'o' {
			key = fmt.Sprint("d", i)
		}
		for _, topic := range []string{"once", "twice"} {
			b.produce(topic, 0, plain.of(t, fmt.Sprintf("%s=%d", key, i)))
		}
	}
	for i := range 10 { // these batches lose their first and their last record
		b.produce("batches", 0, plain.of(t, "rice=1", fmt.Sprintf("dish%d=%d", i, i), "rice=0"))
	}
	time.Sleep(5 * time.Second)
	for range 4 { // the second compaction merges the small segments
		b.produce("twice", 0, plain.of(t, "tea=again"))
	}
	time.Sleep(5 * time.Second)

	records := b.consumeAll()
	b.stop(syscall.SIGTERM)
	check(t, os.WriteFile(storeDirectory(t, "compacted", dir)+"-records.txt", records, 0o644))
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
	stored := storeDirectory(t, "state", dir)
	storeClients(t, stored, clients)
	check(t, os.WriteFile(stored+".txt", k.describeState(t, stored), 0o644))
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

// The member epochs with which a member leaves. A static member can leave and keep its partitions.
const (
	leaveEpoch       = -1
	staticLeaveEpoch = -2
)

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
	stored := storeDirectory(t, "consumer-groups", dir)
	storeClients(t, stored, clients)
	check(t, os.WriteFile(stored+".txt", describeConsumerGroups(t, stored), 0o644))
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
