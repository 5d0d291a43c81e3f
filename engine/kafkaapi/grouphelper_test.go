package kafkaapi

import (
	"iter"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
)

// startGroups starts a broker with settings, and with three partitions in the topic t.
func startGroups(t testing.TB, settings ...string) *fixture {
	cfg := Config{Partitions: 3}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		if err := cfg.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	f := start(t, cfg)
	f.conn.ClientIP = "127.0.0.1"
	f.create("t")
	f.narration.Reset()
	return f
}

// exchange is a request that is suspended while it waits, so that a test needs no goroutines.
type exchange struct {
	changed <-chan struct{} // nil if it did not wait

	// response ends the wait, as if the client had left unless the request is ready.
	response func() kmsg.Response
}

func (f *fixture) begin(req kmsg.Request) *exchange {
	input, conn, b := payload(req), f.conn, f.Broker
	var frame []byte
	var err error
	next, stop := iter.Pull(func(yield func(<-chan struct{}) bool) {
		conn.Wait = func(changed <-chan struct{}, _ int64) bool { return yield(changed) }
		frame, err = b.Handle(&conn, input)
	})
	f.t.Cleanup(stop)
	changed, _ := next()
	return &exchange{changed, func() kmsg.Response {
		stop()
		response := req.ResponseKind()
		if err != nil || response.ReadFrom(responseBody(response, frame)) != nil {
			f.t.Fatalf("frame % x, %v", frame, err)
		}
		return response
	}}
}

func (e *exchange) ready() bool {
	select {
	case <-e.changed:
		return true
	default:
		return e.changed == nil
	}
}

// joinRequest joins the group g. Version 3 is the last in which a first join needs no id.
func joinRequest(version int16, memberID string) *kmsg.JoinGroupRequest {
	return &kmsg.JoinGroupRequest{Version: version, Group: "g", MemberID: memberID,
		SessionTimeoutMillis: 10_000, RebalanceTimeoutMillis: 60_000, ProtocolType: "consumer",
		Protocols: []kmsg.JoinGroupRequestProtocol{
			{Name: "range", Metadata: kafkafmt.Subscription{Topics: []string{"t"}}.Encode()}}}
}

// syncRequest follows a join. A leader gives its nth member the nth list of partitions of t.
func syncRequest(joined *kmsg.JoinGroupResponse, partitions ...[]int32) *kmsg.SyncGroupRequest {
	req := &kmsg.SyncGroupRequest{Version: 5, Group: "g", MemberID: joined.MemberID,
		Generation: joined.Generation, ProtocolType: new("consumer"), Protocol: joined.Protocol}
	for i, m := range joined.Members[:min(len(joined.Members), len(partitions))] {
		req.GroupAssignment = append(req.GroupAssignment, kmsg.SyncGroupRequestGroupAssignment{
			MemberID: m.MemberID, MemberAssignment: kafkafmt.EncodeAssignment(
				[]kafkafmt.TopicPartitions{{Topic: "t", Partitions: partitions[i]}})})
	}
	return req
}

// stableGroup makes a group g whose one member has all of t, in generation 1.
func (f *fixture) stableGroup() (memberID string) {
	f.t.Helper()
	joined := ask[*kmsg.JoinGroupResponse](f, joinRequest(3, ""))
	synced := ask[*kmsg.SyncGroupResponse](f, syncRequest(joined, []int32{0, 1, 2}))
	if joined.ErrorCode != 0 || synced.ErrorCode != 0 {
		f.t.Fatal(joined, synced)
	}
	return joined.MemberID
}

// commitRequest commits in a partition of t, from outside the group.
func commitRequest(groupID string, index int32, offset int64) *kmsg.OffsetCommitRequest {
	return &kmsg.OffsetCommitRequest{Version: 9, Group: groupID, Generation: -1,
		Topics: []kmsg.OffsetCommitRequestTopic{{Topic: "t",
			Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Partition: index, Offset: offset}}}}}
}

func (f *fixture) commitCode(req *kmsg.OffsetCommitRequest) int16 {
	f.t.Helper()
	return ask[*kmsg.OffsetCommitResponse](f, req).Topics[0].Partitions[0].ErrorCode
}

// offsetsOf returns a group's committed offsets in t, by partition.
func (f *fixture) offsetsOf(groupID string) map[int32]int64 {
	f.t.Helper()
	offsets := map[int32]int64{}
	req := &kmsg.OffsetFetchRequest{Version: 7, Group: groupID}
	for _, t := range ask[*kmsg.OffsetFetchResponse](f, req).Topics {
		for _, p := range t.Partitions {
			offsets[p.Partition] = p.Offset
		}
	}
	return offsets
}

func (f *fixture) describeGroup(groupID string) kmsg.DescribeGroupsResponseGroup {
	f.t.Helper()
	return ask[*kmsg.DescribeGroupsResponse](f,
		&kmsg.DescribeGroupsRequest{Version: 5, Groups: []string{groupID}}).Groups[0]
}

// pass moves the clock, as the driver's timer would see it.
func (f *fixture) pass(ms int64) {
	f.nowMs += ms
	f.PollCoordinators()
}
