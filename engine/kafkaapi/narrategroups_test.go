package kafkaapi

import (
	"strings"
	"testing"
	"unicode"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
)

// rebalanceStory has a second member join and expire, and returns the narration. The members are
// called A and B in it.
func rebalanceStory(f *fixture) string {
	first := f.stableGroup()
	join := f.begin(joinRequest(3, ""))
	leader := ask[*kmsg.JoinGroupResponse](f, joinRequest(3, first))
	second := join.response().(*kmsg.JoinGroupResponse)
	ask[kmsg.Response](f, syncRequest(leader, []int32{0, 2}, nil))
	ask[kmsg.Response](f, syncRequest(second))
	f.pass(9000)
	commit := commitRequest("g", 0, 1)
	commit.MemberID, commit.Generation = first, 2
	f.commitCode(commit)
	f.pass(1000)
	commit.MemberID = second.MemberID
	f.commitCode(commit)
	ask[kmsg.Response](f, &kmsg.LeaveGroupRequest{Version: 5, Group: "g",
		Members: []kmsg.LeaveGroupRequestMember{{MemberID: first, Reason: new("closing")}}})
	ask[kmsg.Response](f, &kmsg.DeleteGroupsRequest{Groups: []string{"g"}})
	return strings.NewReplacer(memberName(first), "A", memberName(second.MemberID), "B",
		"g         ", "").Replace(f.narration.String())
}

func TestARebalanceIsNarrated(t *testing.T) {
	want := `A joins the group
a rebalance begins, because A has joined
generation 1 has 1 member; the leader A assigns with range
A gets t-0..2
B joins the group
a rebalance begins, because B has joined
generation 2 has 2 members; the leader A assigns with range
B gets t-0, t-2
A gets no partition
B is removed: no heartbeat within its session timeout
a rebalance begins, because a member was removed
B cannot commit t-0 in generation 2 → UNKNOWN_MEMBER_ID: the group has no such member
A leaves the group ("closing")
generation 3 has no members
the group is deleted with its offsets
`
	if got := rebalanceStory(startGroups(t)); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	f := start(t, Config{Thai: true, Partitions: 3})
	f.create("t")
	for line := range strings.Lines(rebalanceStory(f)) {
		if !strings.ContainsFunc(line, func(r rune) bool { return unicode.Is(unicode.Thai, r) }) {
			t.Errorf("not in Thai: %s", line)
		}
	}
}

func TestALargeGroupsAssignmentTakesFewLines(t *testing.T) {
	f := startGroups(t, "group.initial.rebalance.delay.ms=1s")
	first := f.begin(joinRequest(3, ""))
	for range 99 {
		f.begin(joinRequest(3, ""))
	}
	f.narration.Reset()
	f.pass(1000)
	f.pass(1000) // the delay starts again if members have joined
	ask[kmsg.Response](f, syncRequest(first.response().(*kmsg.JoinGroupResponse)))
	if got := f.narration.String(); strings.Count(got, "\n") != 10 ||
		!strings.Contains(got, "has 100 members") || !strings.Contains(got, "92 more") {
		t.Error(got)
	}
}

func TestPartitionsAreListedInRanges(t *testing.T) {
	got := startGroups(t).partitionList([]kafkafmt.TopicPartitions{
		{Topic: "a", Partitions: []int32{5, 2, 0, 1, 1}}, {Topic: "none"},
		{Topic: "b", Partitions: []int32{0, 2, 4, 6, 8, 9}}, {Topic: "c", Partitions: []int32{0}}})
	if want := "a-0..2, a-5, b-0, b-2, b-4, b-6 and 3 more"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAClientsTextCannotForgeOrFloodALine(t *testing.T) {
	f, text := startGroups(t), "{0}\n\x1b[2J"+strings.Repeat("x", 5000)
	join := joinRequest(9, "")
	join.Group, join.InstanceID, join.Reason, join.Protocols[0].Name = text, &text, &text, text
	sync := syncRequest(ask[*kmsg.JoinGroupResponse](f, join))
	sync.Group, sync.GroupAssignment = text, []kmsg.SyncGroupRequestGroupAssignment{{
		MemberID: sync.MemberID, MemberAssignment: kafkafmt.EncodeAssignment(
			[]kafkafmt.TopicPartitions{{Topic: text, Partitions: []int32{0}}})}}
	commit := commitRequest(text, 0, 1)
	commit.MemberID = text
	for _, req := range []kmsg.Request{sync, join, commit, &kmsg.LeaveGroupRequest{Version: 5,
		Group: text, Members: []kmsg.LeaveGroupRequestMember{{InstanceID: &text, Reason: &text}}}} {
		ask[kmsg.Response](f, req)
	}
	lines := strings.Split(strings.TrimSuffix(f.narration.String(), "\n"), "\n")
	for _, line := range lines {
		if len(lines) < 7 || len(line) > 400 || !strings.HasPrefix(line, `"{0}\n`) ||
			strings.ContainsFunc(line, unicode.IsControl) {
			t.Errorf("of %d lines: %.500q", len(lines), line)
		}
	}
}
