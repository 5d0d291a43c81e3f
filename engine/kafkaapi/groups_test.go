package kafkaapi

import (
	"math"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"weak"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestTheBrokerCoordinatesEveryGroupInAnInternalTopic(t *testing.T) {
	f := startGroups(t)
	one := ask[*kmsg.FindCoordinatorResponse](f, &kmsg.FindCoordinatorRequest{CoordinatorKey: "g"})
	batched := ask[*kmsg.FindCoordinatorResponse](f,
		&kmsg.FindCoordinatorRequest{Version: 6, CoordinatorKeys: []string{"a", "b"}}).Coordinators
	if one.ErrorCode != 0 || one.Host != "here" || one.Port != 1 || len(batched) != 2 ||
		batched[1].Key != "b" || batched[1].Host != "here" {
		t.Error(one, batched)
	}
	if topic := f.describe("__consumer_offsets"); !topic.IsInternal || len(topic.Partitions) != 1 {
		t.Errorf("%+v", topic)
	}
}

func TestWithoutRoomForItsTopicTheCoordinatorIsNotAvailable(t *testing.T) {
	f := startGroups(t)
	f.disk.FailAt(0, syscall.ENOSPC, 0)
	for _, want := range []int16{15, 0} {
		r := ask[*kmsg.FindCoordinatorResponse](f, &kmsg.FindCoordinatorRequest{})
		if r.ErrorCode != want {
			t.Errorf("got %+v, want code %d", r, want)
		}
	}
	f.wantWarning("the group coordinator cannot start")
}

func TestAFirstJoinGetsAnIDFromVersion4(t *testing.T) {
	for version := range int16(10) {
		f := startGroups(t)
		r := ask[*kmsg.JoinGroupResponse](f, joinRequest(version, ""))
		if version >= 4 {
			if r.ErrorCode != 79 || r.Generation != -1 || (r.Protocol == nil) != (version >= 7) {
				t.Errorf("version %d: %+v", version, r)
			}
			r = ask[*kmsg.JoinGroupResponse](f, joinRequest(version, r.MemberID))
		}
		if r.ErrorCode != 0 || r.Generation != 1 || r.LeaderID != r.MemberID || *r.Protocol != "range" ||
			len(r.Members) != 1 || !strings.HasPrefix(r.MemberID, "till-") {
			t.Errorf("version %d: %+v", version, r)
		}
	}
}

func TestAJoinWaitsForTheGroupAndASyncForTheLeader(t *testing.T) {
	f := startGroups(t)
	first := f.stableGroup()
	join := f.begin(joinRequest(3, ""))
	beat := ask[*kmsg.HeartbeatResponse](f,
		&kmsg.HeartbeatRequest{Group: "g", MemberID: first, Generation: 1})
	if join.ready() || beat.ErrorCode != 27 {
		t.Fatal("no rebalance:", beat)
	}
	leader := ask[*kmsg.JoinGroupResponse](f, joinRequest(3, first))
	sync := f.begin(syncRequest(join.response().(*kmsg.JoinGroupResponse)))
	if sync.ready() {
		t.Fatal("the follower does not wait:", sync.response())
	}
	ask[kmsg.Response](f, syncRequest(leader, []int32{0, 1}, []int32{2}))
	synced, g := sync.response().(*kmsg.SyncGroupResponse), f.describeGroup("g")
	i := slices.IndexFunc(g.Members, func(m kmsg.DescribeGroupsResponseGroupMember) bool {
		return m.MemberID != first
	})
	m := g.Members[i]
	if g.State != "Stable" || m.ClientHost != "/127.0.0.1" || m.ClientID != "till" ||
		len(m.MemberAssignment) == 0 || !slices.Equal(m.MemberAssignment, synced.MemberAssignment) {
		t.Errorf("%+v\n%+v", g, synced)
	}
}

func TestInVersion0TheRebalanceTimeoutIsTheSessionTimeout(t *testing.T) {
	f := startGroups(t)
	first := ask[*kmsg.JoinGroupResponse](f, joinRequest(0, ""))
	ask[kmsg.Response](f, syncRequest(first))
	join := f.begin(joinRequest(0, ""))
	f.pass(9999)
	ask[kmsg.Response](f, &kmsg.HeartbeatRequest{Group: "g", MemberID: first.MemberID, Generation: 1})
	early := join.ready()
	if f.pass(1); early || !join.ready() {
		t.Errorf("answered before 10 s: %t; after: %t", early, join.ready())
	}
}

func TestAWaitThatIsCutShortKeepsTheMember(t *testing.T) {
	f := startGroups(t)
	first := f.stableGroup()
	left := f.begin(joinRequest(3, "")).response().(*kmsg.JoinGroupResponse)
	leader := ask[*kmsg.JoinGroupResponse](f, joinRequest(3, first))
	if left.ErrorCode != 16 || left.Generation != -1 || len(leader.Members) != 2 {
		t.Error(left, leader)
	}
}

// A server counts on this: it does not charge a waiting request for its payload.
func TestAWaitingRequestDoesNotKeepItsPayload(t *testing.T) {
	f := startGroups(t)
	first := f.stableGroup()
	waits := 0
	handle := func(req kmsg.Request) {
		input, conn := payload(req), f.conn
		pointer := weak.Make(&input[0])
		conn.Wait = func(<-chan struct{}, int64) bool {
			if runtime.GC(); pointer.Value() != nil {
				t.Errorf("%T keeps it", req)
			}
			waits++
			return false
		}
		f.Handle(&conn, input)
	}
	handle(joinRequest(3, ""))
	joined := ask[*kmsg.JoinGroupResponse](f, joinRequest(3, first))
	for _, m := range joined.Members {
		if joined.MemberID = m.MemberID; m.MemberID != first {
			handle(syncRequest(joined, []int32{0}))
		}
	}
	if waits != 2 {
		t.Errorf("%d requests waited", waits)
	}
}

func TestSyncVersion5NeedsTheProtocol(t *testing.T) {
	f := startGroups(t)
	req := syncRequest(ask[*kmsg.JoinGroupResponse](f, joinRequest(3, "")))
	req.Protocol = nil
	refused := ask[*kmsg.SyncGroupResponse](f, req)
	req.Version = 4
	if old := ask[*kmsg.SyncGroupResponse](f, req); refused.ErrorCode != 23 || old.ErrorCode != 0 {
		t.Error(refused, old)
	}
}

func TestLeaveReportsAnUnknownMemberOnTopBeforeVersion3(t *testing.T) {
	f := startGroups(t)
	member := f.stableGroup()
	old := ask[*kmsg.LeaveGroupResponse](f, &kmsg.LeaveGroupRequest{Group: "g", MemberID: "x"})
	r := ask[*kmsg.LeaveGroupResponse](f, &kmsg.LeaveGroupRequest{Version: 5, Group: "g",
		Members: []kmsg.LeaveGroupRequestMember{{MemberID: "x"}, {MemberID: member}}})
	if old.ErrorCode != 25 || r.ErrorCode != 0 || r.Members[0].ErrorCode != 25 ||
		r.Members[1].ErrorCode != 0 || f.describeGroup("g").State != "Empty" {
		t.Error(old, r)
	}
}

func TestGroupsAreListedByStateAndType(t *testing.T) {
	f := startGroups(t)
	f.stableGroup()
	f.commitCode(commitRequest("e", 0, 1))
	for filters, want := range map[string]string{"/": "e g", "STABLE/": "g", "empty dead/": "e",
		"x/": "", "/Classic share": "e g", "/consumer": ""} {
		states, types, _ := strings.Cut(filters, "/")
		var ids []string
		for _, g := range ask[*kmsg.ListGroupsResponse](f, &kmsg.ListGroupsRequest{Version: 5,
			StatesFilter: strings.Fields(states), TypesFilter: strings.Fields(types)}).Groups {
			ids = append(ids, g.Group)
		}
		if got := strings.Join(ids, " "); got != want {
			t.Errorf("%s lists %q, want %q", filters, got, want)
		}
	}
}

func TestAMissingGroupIsAnErrorFromDescribeVersion6(t *testing.T) {
	f := startGroups(t)
	req := &kmsg.DescribeGroupsRequest{Version: 5, Groups: []string{"x"},
		IncludeAuthorizedOperations: true}
	old := ask[*kmsg.DescribeGroupsResponse](f, req).Groups[0]
	req.Version = 6
	r := ask[*kmsg.DescribeGroupsResponse](f, req).Groups[0]
	if old.State != "Dead" || old.ErrorCode != 0 || old.AuthorizedOperations != 3400 ||
		r.State != "Dead" || r.ErrorCode != 69 || r.AuthorizedOperations != math.MinInt32 {
		t.Errorf("%+v\n%+v", old, r)
	}
}

func TestDeleteGroupsAnswersOnceForEachGroup(t *testing.T) {
	f := startGroups(t)
	f.stableGroup()
	f.commitCode(commitRequest("e", 0, 1))
	var codes []int16
	for _, g := range ask[*kmsg.DeleteGroupsResponse](f,
		&kmsg.DeleteGroupsRequest{Groups: []string{"e", "g", "e", "x"}}).Groups {
		codes = append(codes, g.ErrorCode)
	}
	if !slices.Equal(codes, []int16{0, 68, 69}) || len(f.offsetsOf("e")) > 0 {
		t.Error(codes, f.offsetsOf("e"))
	}
}

func TestAShareConsumerIsRefusedWithAHint(t *testing.T) {
	f := startGroups(t)
	r := ask[*kmsg.ShareGroupHeartbeatResponse](f, &kmsg.ShareGroupHeartbeatRequest{Version: 1})
	if r.ErrorCode != 35 || !strings.Contains(*r.ErrorMessage, "share groups") {
		t.Error(r)
	}
	f.wantWarning("use an ordinary consumer")
}

func TestTheLongestClientIDGetsAResponseThatDecodes(t *testing.T) {
	f := startGroups(t)
	req := joinRequest(3, "")
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(strings.Repeat("c", math.MaxInt16)))
	input := formatter.AppendRequest(nil, req, 7)[4:]
	checkResponse(t, input, must(f.Handle(&f.conn, input)))
	f.describeGroup("g")
	f.crash()
}

func TestReachingALimitWarnsOfItsSetting(t *testing.T) {
	join := func(f *fixture) int16 {
		return ask[*kmsg.JoinGroupResponse](f, joinRequest(3, "")).ErrorCode
	}
	commit := func(f *fixture) int16 {
		req := commitRequest("h", 0, 1)
		req.Topics[0].Partitions[0].Metadata = new(strings.Repeat("m", 4000))
		return f.commitCode(req)
	}
	for setting, refused := range map[string]func(*fixture) int16{
		"group.min.session.timeout.ms=11s": join,
		"group.max.session.timeout.ms=9s":  join,
		"group.max.size=1":                 func(f *fixture) int16 { join(f); return join(f) },
		"max.groups=1":                     func(f *fixture) int16 { join(f); return commit(f) },
		"max.groups.bytes=3000":            commit,
		"offset.metadata.max.bytes=3999":   commit,
	} {
		f := startGroups(t, setting)
		if name, _, _ := strings.Cut(setting, "="); refused(f) == 0 {
			t.Errorf("%s refuses nothing", setting)
		} else {
			f.wantWarning(name)
		}
	}
}

func TestAFaultRuleCanNameAGroup(t *testing.T) {
	f := startGroups(t)
	f.addFault("OffsetCommit,group=a,error=16")
	f.addFault("DescribeGroups,group=a,error=16")
	f.addFault("DescribeGroups,error=15")
	a, b := f.commitCode(commitRequest("a", 0, 1)), f.commitCode(commitRequest("b", 0, 1))
	if a != 16 || b != 0 {
		t.Error(a, b)
	}
	r := ask[*kmsg.DescribeGroupsResponse](f, &kmsg.DescribeGroupsRequest{Groups: []string{"b", "a"}})
	if r.Groups[0].ErrorCode != 15 || r.Groups[1].ErrorCode != 16 {
		t.Error(r)
	}
	want := "fault     till sends OffsetCommit in group a → fails with NOT_COORDINATOR\nfault "
	if !strings.HasPrefix(f.narration.String(), want) {
		t.Error(&f.narration)
	}
}
