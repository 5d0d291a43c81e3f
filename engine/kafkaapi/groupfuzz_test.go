package kafkaapi

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
)

// FuzzGroups runs four clients in two groups, which remember their member ids and generations. Each
// three bytes are a step: an action, a client and a variation. Steps also move the clock, end
// waits, delete the topic, and restart the broker. The bytes left over choose a setting.
// Invariants:
//  1. It does not panic, every response decodes, and none reports an error of the broker itself.
//  2. Only the leader is sent the members, and they include it and keep to group.max.size.
//  3. A SyncGroup request that need not wait returns the assignment that DescribeGroups reports.
//  4. A commit is stored only if the group is empty, or it is from a member in the current
//     generation.
//  5. OffsetFetch returns just the acknowledged commits that were not deleted, after a crash too.
//  6. Once the clients fall silent, every waiting request is answered and every group is empty.
func FuzzGroups(f *testing.F) {
	f.Add([]byte{stepJoin, 0, 3, stepSync, 0, 5, stepJoin, 1, 9, stepJoin, 1, 9, stepJoin, 0, 3,
		stepSync, 1, 5, stepSync, 0, 5, stepCommit, 1, 7, stepRestart, 0, 0, stepHeartbeat, 1, 4,
		stepLeave, 0, 5, stepTime, 0, 255, stepDeleteOffset, 0, 1, stepDeleteGroup, 0, 0})
	f.Add([]byte{stepJoin, 2, 9, stepSync, 2, 5, stepJoin, 3, 9, stepCommit, 2, 7, stepCommit, 3, 7,
		stepDeleteTopic, 0, 0, stepRestart, 0, 1})
	random := rand.NewChaCha8([32]byte{})
	for i := range 9 {
		script := make([]byte, 3*maxSteps+i%3)
		random.Read(script)
		f.Add(script)
	}
	workspaces := start(f, Config{}).workspaces
	f.Fuzz(func(t *testing.T, script []byte) {
		setting := []string{"max.groups=2", "max.groups.bytes=1500",
			"group.initial.rebalance.delay.ms=3s"}[len(script)%3]
		r := &groupRun{fixture: startGroups(t, "group.max.size=3", setting),
			stored: map[string]map[int32]int64{"g": {}, "h": {}}}
		r.workspaces = workspaces
		for i := 0; i+2 < min(len(script), 3*maxSteps); i += 3 {
			r.step(script[i]%stepKinds, script[i+1], script[i+2])
			r.collect()
			r.checkOffsets()
		}
		for range 10 {
			r.pass(10 * 60_000)
		}
		r.collect()
		for _, id := range []string{"g", "h"} {
			if g := r.describeGroup(id); len(g.Members) > 0 || len(r.waiting) > 0 {
				t.Fatalf("6: %d requests wait; %+v", len(r.waiting), g)
			}
		}
		r.crash()
		r.checkOffsets()
	})
}

const maxSteps = 100

// The actions. The numbers from stepKinds-3 are more joins and syncs, without which little happens.
const (
	stepJoin = iota
	stepSync
	stepHeartbeat
	stepCommit
	stepLeave
	stepTime
	stepDisconnect
	stepDeleteOffset
	stepDeleteGroup
	stepDeleteTopic
	stepRestart
	stepKinds = iota + 3
)

type groupRun struct {
	*fixture
	joined  [2][4]kmsg.JoinGroupResponse // by group and client: what each knows
	waiting []waitingRequest
	stored  map[string]map[int32]int64
	commits int64
}

type waitingRequest struct {
	*exchange
	client *kmsg.JoinGroupResponse
}

// step takes the client from the low bits of who, and from the high ones how it misbehaves. The
// last two clients are one static member.
func (r *groupRun) step(action, who, variation byte) {
	id, client := []string{"g", "h"}[who>>2&7/7], &r.joined[who>>2&7/7][who&3]
	member, generation, n := client.MemberID, client.Generation, int16(variation)
	var instance *string
	if who&3 >= 2 {
		instance = new("static")
	}
	switch who >> 5 {
	case 6:
		generation += int32(variation%3) - 1
	case 7:
		member, generation = "", -1
	}
	switch action {
	case stepJoin, stepKinds - 1, stepKinds - 2:
		req := joinRequest(n%10, member)
		req.Group, req.InstanceID = id, instance
		if variation/10%2 == 1 {
			req.RebalanceTimeoutMillis = 2000 // so that it ends before the session does
		}
		req.Protocols = [][]kmsg.JoinGroupRequestProtocol{req.Protocols, req.Protocols,
			{{Name: "sticky"}, {Name: "range", Metadata: []byte{variation}}},
			{{Name: "sticky"}}}[variation/80]
		r.waiting = append(r.waiting, waitingRequest{r.begin(req), client})
	case stepSync, stepKinds - 3:
		req := syncRequest(client, []int32{int32(variation)}, []int32{1}, []int32{2})
		req.Version, req.Group, req.InstanceID, req.Generation = n%6, id, instance, generation
		r.sync(req)
	case stepHeartbeat:
		r.check(ask[kmsg.Response](r.fixture, &kmsg.HeartbeatRequest{Version: n % 5, Group: id,
			MemberID: member, InstanceID: instance, Generation: generation}))
	case stepCommit:
		r.commits++
		req := commitRequest(id, int32(n/8%4), r.commits)
		req.Version, req.MemberID, req.InstanceID, req.Generation = 2+n%8, member, instance, generation
		r.commit(req)
	case stepLeave:
		r.check(ask[kmsg.Response](r.fixture, &kmsg.LeaveGroupRequest{Version: n % 6, Group: id,
			MemberID: member,
			Members:  []kmsg.LeaveGroupRequestMember{{MemberID: member, InstanceID: instance}}}))
	default:
		r.disturb(action, id, variation)
	}
}

// disturb takes a step that is not a member's.
func (r *groupRun) disturb(action byte, id string, variation byte) {
	switch index := int32(variation % 4); action {
	case stepTime:
		r.pass(int64(variation) * int64(variation))
	case stepDisconnect:
		if len(r.waiting) > 0 {
			r.check(r.waiting[0].response())
			r.waiting = r.waiting[1:]
		}
	case stepDeleteOffset:
		if r.check(ask[kmsg.Response](r.fixture, &kmsg.OffsetDeleteRequest{Group: id,
			Topics: []kmsg.OffsetDeleteRequestTopic{{Topic: "t",
				Partitions: []kmsg.OffsetDeleteRequestTopicPartition{{Partition: index}}}}})) {
			delete(r.stored[id], index)
		}
	case stepDeleteGroup:
		if r.check(ask[kmsg.Response](r.fixture, &kmsg.DeleteGroupsRequest{Groups: []string{id}})) {
			clear(r.stored[id])
		}
	case stepDeleteTopic:
		ask[kmsg.Response](r.fixture,
			&kmsg.DeleteTopicsRequest{Version: 1, TopicNames: []string{"t"}, TimeoutMillis: 1})
		r.create("t")
		clear(r.stored["g"])
		clear(r.stored["h"])
	case stepRestart:
		for _, w := range r.waiting {
			w.response()
		}
		workspaces := r.workspaces
		if r.Clean(); variation%2 == 1 && r.Close() != nil {
			r.t.Fatal("1: the broker cannot stop")
		}
		r.crash()
		r.waiting, r.workspaces = nil, workspaces
	}
}

func (r *groupRun) sync(req *kmsg.SyncGroupRequest) {
	e := r.begin(req)
	if !e.ready() {
		r.waiting = append(r.waiting, waitingRequest{exchange: e})
		return
	}
	synced, g := e.response().(*kmsg.SyncGroupResponse), r.describeGroup(req.Group)
	if r.check(synced) && !slices.ContainsFunc(g.Members,
		func(m kmsg.DescribeGroupsResponseGroupMember) bool {
			return m.MemberID == req.MemberID && slices.Equal(m.MemberAssignment, synced.MemberAssignment)
		}) {
		r.t.Fatalf("3: %+v\n%+v", synced, g)
	}
}

func (r *groupRun) commit(req *kmsg.OffsetCommitRequest) {
	g, _ := must(r.core.Coordinator()).Describe(req.Group)
	if !r.check(ask[kmsg.Response](r.fixture, req)) {
		return
	}
	isSender := func(m group.Member) bool { return m.ID == req.MemberID }
	current := slices.ContainsFunc(g.Members, isSender) && req.Generation == g.Generation
	if len(g.Members) > 0 && !current {
		r.t.Fatalf("4: %+v\n%+v", req, g)
	}
	p := req.Topics[0].Partitions[0]
	r.stored[req.Group][p.Partition] = p.Offset
}

// collect hands the clients the responses that are ready.
func (r *groupRun) collect() {
	r.waiting = slices.DeleteFunc(r.waiting, func(w waitingRequest) bool {
		if !w.ready() {
			return false
		}
		response := w.response()
		succeeded := r.check(response)
		if joined, ok := response.(*kmsg.JoinGroupResponse); ok {
			isSelf := func(m kmsg.JoinGroupResponseMember) bool { return m.MemberID == joined.MemberID }
			leads := succeeded && joined.LeaderID == joined.MemberID
			if leads && !slices.ContainsFunc(joined.Members, isSelf) || len(joined.Members) > 3 ||
				!leads && len(joined.Members) > 0 {
				r.t.Fatalf("2: %+v", joined)
			}
			if *w.client = *joined; !succeeded && joined.ErrorCode != 79 { // MEMBER_ID_REQUIRED
				w.client.MemberID = ""
			}
		}
		return true
	})
}

// check reports whether a response has no error.
func (r *groupRun) check(response kmsg.Response) bool {
	codes := errorCodes(reflect.ValueOf(response))
	if slices.Contains(codes, -1) || slices.Contains(codes, 56) || slices.Contains(codes, 15) {
		r.t.Fatalf("1: %+v\n%s", response, &r.warnings)
	}
	return codes == nil
}

func (r *groupRun) checkOffsets() {
	for id, want := range r.stored {
		if got := r.offsetsOf(id); !maps.Equal(got, want) {
			r.t.Fatalf("5: group %s has %v, want %v\n%s", id, got, want, &r.narration)
		}
	}
}
