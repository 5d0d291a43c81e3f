//go:build linux || darwin

package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// testGroup is group g, which reads topic t, as an administrator sees it.
type testGroup struct {
	*liveBroker
	t          *testing.T
	ctx        context.Context
	dir        string
	args       []string
	admin      *kgo.Client
	partitions int32
	protocol   string // that its members must use
}

func serveGroup(t *testing.T, partitions int32, args ...string) *testGroup {
	return serveGroupFor(t, 4*time.Minute, partitions, args...)
}

// serveGroupFor is serveGroup for a test that gives up after limit.
func serveGroupFor(t *testing.T, limit time.Duration, partitions int32, args ...string) *testGroup {
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	t.Cleanup(cancel)
	g := &testGroup{t: t, ctx: ctx, dir: t.TempDir(), partitions: partitions,
		protocol: classicProtocol}
	g.args = append(args, "--dir", g.dir, "--partitions", fmt.Sprint(partitions))
	g.start()
	return g
}

// start starts the broker, at the address that it had before, if any.
func (g *testGroup) start() {
	args := g.args
	if g.liveBroker != nil {
		g.admin.Close()
		args = append(slices.Clip(args), "--addr", g.addr)
	}
	g.liveBroker = serveBroker(g.t, args...)
	g.admin = g.client(g.t, kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.DefaultProduceTopic("t"), kgo.ClientID(testClientID))
}

func (g *testGroup) must(err error) {
	g.t.Helper()
	if err != nil {
		g.t.Fatal(err)
	}
}

// await returns when check does not fail.
func (g *testGroup) await(check func() error) {
	g.t.Helper()
	for pause := time.Millisecond; ; pause = min(pause+time.Millisecond/4, 50*time.Millisecond) {
		err := check()
		if err == nil {
			return
		}
		select {
		case <-g.ctx.Done():
			g.t.Fatalf("gave up waiting: %v\n%s", err, g.stop(g.t))
		case <-time.After(pause):
		}
	}
}

func (g *testGroup) createTopics(partitions int32, names ...string) {
	g.t.Helper()
	request := kmsg.NewPtrCreateTopicsRequest()
	for _, name := range names {
		request.Topics = append(request.Topics,
			kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: partitions, ReplicationFactor: 1})
	}
	response, err := request.RequestWith(g.ctx, g.admin)
	g.must(err)
	for _, topic := range response.Topics {
		g.must(kerr.ErrorForCode(topic.ErrorCode))
	}
}

// membership is a group's state, in either protocol.
type membership struct {
	state string
	count int
	owned map[string][]int32 // by member id
}

func (g *testGroup) classicMembership() (membership, error) {
	response, err := (&kmsg.DescribeGroupsRequest{Groups: []string{"g"}}).RequestWith(g.ctx, g.admin)
	if err != nil {
		return membership{}, err
	}
	group := response.Groups[0]
	m := membership{group.State, len(group.Members), map[string][]int32{}}
	for _, member := range group.Members {
		var assignment kmsg.ConsumerMemberAssignment
		if assignment.ReadFrom(member.MemberAssignment) != nil {
			continue // it is empty during a rebalance
		}
		for _, topic := range assignment.Topics {
			m.owned[member.MemberID] = topic.Partitions
		}
	}
	return m, nil
}

// awaitMembers waits until the group has settled with count members, and returns the partitions of
// each by its member id. Every partition then has one owner.
func (g *testGroup) awaitMembers(count int) (owned map[string][]int32) {
	g.t.Helper()
	describe := g.classicMembership
	if g.protocol == consumerProtocol {
		describe = g.consumerMembership
	}
	g.await(func() error {
		g.wantProtocol()
		m, err := describe()
		if err != nil {
			return err
		}
		owned = m.owned
		all := slices.Concat(slices.Collect(maps.Values(owned))...)
		slices.Sort(all)
		settled := m.state == "Stable" && m.count == count && len(owned) == count &&
			len(all) == int(g.partitions) && len(slices.Compact(all)) == int(g.partitions)
		if settled || count == 0 && m.state == "Empty" {
			return nil
		}
		return fmt.Errorf("want %d members; the group is %s with %d, who own %v", count, m.state,
			m.count, owned)
	})
	return owned
}

// committed returns the stored offset of each partition, or -1.
func (g *testGroup) committed() []int64 {
	g.t.Helper()
	return g.committedBy("g", int(g.partitions))
}

// committedBy is committed for any group that reads one topic.
func (g *testGroup) committedBy(group string, partitions int) []int64 {
	g.t.Helper()
	response, err := (&kmsg.OffsetFetchRequest{Group: group}).RequestWith(g.ctx, g.admin)
	g.must(err)
	g.must(kerr.ErrorForCode(response.ErrorCode))
	offsets := slices.Repeat([]int64{-1}, partitions)
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			g.must(kerr.ErrorForCode(p.ErrorCode))
			offsets[p.Partition] = p.Offset
		}
	}
	return offsets
}

func (g *testGroup) wantCommitted(offset int64) {
	g.t.Helper()
	if got := g.committed(); slices.Min(got) != offset || slices.Max(got) != offset {
		g.t.Fatalf("the committed offsets are %v, want %d for each", got, offset)
	}
}

func (g *testGroup) awaitCommitted(offset int64) {
	g.t.Helper()
	g.await(func() error {
		if offsets := g.committed(); slices.Min(offsets) != offset {
			return fmt.Errorf("the committed offsets are %v, want %d for each", offsets, offset)
		}
		return nil
	})
}

// values returns what the partitions hold at an offset. Each value names its place.
func values(offset int, partitions ...int32) (all []string) {
	for _, p := range partitions {
		all = append(all, fmt.Sprintf("%d@%d", p, offset))
	}
	return all
}

// produce appends to each partition the records from one offset up to another.
func (g *testGroup) produce(from, to int) {
	g.t.Helper()
	var records []*kgo.Record
	for offset := from; offset < to; offset++ {
		for p := range g.partitions {
			records = append(records, &kgo.Record{Partition: p, Value: []byte(values(offset, p)[0])})
		}
	}
	g.must(g.admin.ProduceSync(g.ctx, records...).FirstErr())
}

// A name such as java+sarama is a mixed group, which the first client leads.
func TestClientsConsumeInAGroup(t *testing.T) {
	needClients(t)
	names := []string{"librdkafka", "kafka-python", "kafkajs"}
	if allClients() {
		names = append(names, "java", "franz-go", "sarama", "kafka-go")
		for _, other := range []string{"librdkafka", "sarama", "kafka-python", "franz-go"} {
			names = append(names, "java+"+other, other+"+java")
		}
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first, second, _ := strings.Cut(name, "+")
			shareAndResume(serveGroup(t, 4), first, cmp.Or(second, first))
		})
	}
}

func shareAndResume(g *testGroup, firstClient, secondClient string) {
	all := []int32{0, 1, 2, 3}

	// One member reads everything, and commits while it runs.
	g.produce(0, 1)
	first := g.startDriver(firstClient)
	first.awaitValues(values(0, all...))
	alone := g.awaitMembers(1)
	g.awaitCommitted(1)

	// A second member gets half of the partitions.
	second := g.startDriver(secondClient)
	var firstShare, secondShare []int32
	for id, partitions := range g.awaitMembers(2) {
		if alone[id] != nil {
			firstShare = partitions
		} else {
			secondShare = partitions
		}
	}
	if len(firstShare) != 2 || len(secondShare) != 2 {
		g.t.Fatalf("the members own %v and %v", firstShare, secondShare)
	}
	g.produce(1, 2)
	first.awaitValues(values(1, firstShare...))
	second.awaitValues(values(1, secondShare...))

	// It takes over the others when the leader leaves.
	first.close(values(0, all...), values(1, firstShare...))
	g.awaitMembers(1)
	g.produce(2, 3)
	second.awaitValues(values(2, all...))
	second.close(values(1, secondShare...), values(2, all...))
	g.awaitMembers(0)
	g.wantCommitted(3)

	// A restarted member resumes, although the broker was killed too.
	g.end(syscall.SIGKILL)
	log := g.output.text.String()
	g.start()
	g.wantCommitted(3)
	g.produce(3, 4)
	restarted := g.startDriver(firstClient)
	restarted.awaitValues(values(3, all...))
	restarted.close(values(3, all...))
	g.wantCommitted(4)

	if log += g.stop(g.t); strings.Contains(log, "klog:") {
		g.t.Errorf("the broker warned:\n%s", log)
	}
	wantVerified(g.t, g.dir)
}
