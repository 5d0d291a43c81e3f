package kafkaapi

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// scripts/check/referee/wire compares the consumer protocol's answers with Kafka's. These tests are
// of what Kafka does not have: narration, warnings and limits.

type consumerRequest = kmsg.ConsumerGroupHeartbeatRequest

// consumerJoin subscribes to the topic t.
func consumerJoin(groupID, memberID string) *consumerRequest {
	return &consumerRequest{Version: 1, Group: groupID, MemberID: memberID,
		RebalanceTimeoutMillis: 10_000, SubscribedTopicNames: []string{"t"},
		Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
}

// beat sends a heartbeat, and turns it into the next one of a member that follows the answer.
func (f *fixture) beat(req *consumerRequest) *kmsg.ConsumerGroupHeartbeatResponse {
	f.t.Helper()
	r := ask[*kmsg.ConsumerGroupHeartbeatResponse](f, req)
	req.MemberEpoch = max(r.MemberEpoch, 0)
	if r.Assignment != nil || req.MemberEpoch == 0 {
		req.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{}
	}
	if r.Assignment != nil {
		for _, t := range r.Assignment.Topics {
			req.Topics = append(req.Topics, kmsg.ConsumerGroupHeartbeatRequestTopic(t))
		}
	}
	return r
}

func (f *fixture) describeConsumers(groupID string) kmsg.ConsumerGroupDescribeResponseGroup {
	f.t.Helper()
	return ask[*kmsg.ConsumerGroupDescribeResponse](f,
		&kmsg.ConsumerGroupDescribeRequest{Groups: []string{groupID}}).Groups[0]
}

// handoverStory returns the narration of a group's life, without the wording of its errors.
func handoverStory(f *fixture) (story string) {
	a, b := consumerJoin("g", "a"), consumerJoin("g", "xq3vT0bbQ0K1u8Zr7b/b+Q")
	b.InstanceID = new("static")
	for _, member := range []*consumerRequest{a, b, b, a, b, a, b, a, b} {
		f.beat(member)
	}
	ask[kmsg.Response](f, &kmsg.OffsetFetchRequest{Version: 7, Group: "g",
		Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "t", Partitions: []int32{2}}}})
	commit := commitRequest("g", 0, 1)
	commit.MemberID, commit.Generation = "a", 1
	f.commitCode(commit)
	b.MemberEpoch = -2
	f.beat(b)
	for range 2 {
		f.pass(30_000)
		f.beat(a)
	}
	a.SubscribedTopicNames = []string{}
	f.beat(a)
	f.pass(10_000)
	f.beat(a)
	for line := range strings.Lines(f.narration.String()) {
		if strings.Contains(line, "→") && strings.Contains(line, ":") {
			line = line[:strings.Index(line, ":")] + "\n"
		}
		story += strings.TrimPrefix(line, "g         ")
	}
	return story
}

func TestAHandoverIsNarratedWithoutItsRoutineHeartbeats(t *testing.T) {
	want := `till-a joins the group
the group is in epoch 1, because till-a has joined; the broker assigns with uniform
the target of till-a is t-0..2
till-a gets t-0..2
the group is stable in epoch 1
till-7bbQ joins the group
the group is in epoch 2, because till-7bbQ has joined; the broker assigns with uniform
the target of till-a is t-0..1
the target of till-7bbQ is t-2
till-7bbQ waits for t-2, which another member must give up first
till-a must give up t-2, and keeps t-0..1
till-a has given up t-2
till-7bbQ gets t-2
the group is stable in epoch 2
till-7bbQ asks where to start in t-2 → the group has no committed offset, ` +
		`so auto.offset.reset decides
till-a cannot commit t-0 in epoch 1 → STALE_MEMBER_EPOCH
the static member till-7bbQ leaves, but keeps its partitions for its session
till-7bbQ is removed: no heartbeat within its session timeout
the group is in epoch 3, because a member was removed; the broker assigns with uniform
the target of till-a is t-0..2
till-a gets t-2
the group is stable in epoch 3
the group is in epoch 4, because till-a has sent a new subscription; the broker assigns with uniform
the target of till-a is empty
till-a must give up t-0..2
till-a is removed: it did not give up its partitions within the rebalance timeout
till-a sends a heartbeat in epoch 3 → UNKNOWN_MEMBER_ID
`
	if got := handoverStory(startGroups(t)); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	f := start(t, Config{Thai: true, Partitions: 3})
	f.create("t")
	for line := range strings.Lines(handoverStory(f)) {
		if !strings.ContainsFunc(line, func(r rune) bool { return unicode.Is(unicode.Thai, r) }) {
			t.Errorf("not in Thai: %s", line)
		}
	}
}

func TestThePartitionsOfADeletedTopicAreCounted(t *testing.T) {
	f, a := startGroups(t), consumerJoin("g", "a")
	f.beat(a)
	ask[kmsg.Response](f,
		&kmsg.DeleteTopicsRequest{Version: 1, TopicNames: []string{"t"}, TimeoutMillis: 1})
	f.beat(a)
	if !strings.HasSuffix(f.narration.String(), "must give up 3 partitions whose topic is deleted\n") {
		t.Error(&f.narration)
	}
}

func TestAMemberOfTheOtherProtocolIsRefusedWithAWarning(t *testing.T) {
	f := startGroups(t)
	f.stableGroup()
	r := f.beat(consumerJoin("g", "a"))
	if r.ErrorCode != 69 || !strings.Contains(*r.ErrorMessage, "group.protocol") {
		t.Error(r)
	}
	f.wantWarning("group.protocol")

	f = startGroups(t)
	f.beat(consumerJoin("g", "a"))
	if r := ask[*kmsg.JoinGroupResponse](f, joinRequest(9, "")); r.ErrorCode != 23 {
		t.Error(r)
	}
	f.wantWarning("group.protocol")
}

func TestAnAdminClientsFirstQuestionAboutAClassicGroupPrintsNothing(t *testing.T) {
	f := startGroups(t)
	f.stableGroup()
	f.narration.Reset()
	if g := f.describeConsumers("g"); g.ErrorCode != 69 || f.narration.Len()+f.warnings.Len() > 0 {
		t.Error(g, &f.narration, &f.warnings)
	}
}

func TestAPatternFindsTopicsThatAreCreatedLater(t *testing.T) {
	f, a := startGroups(t), consumerJoin("g", "a")
	a.SubscribedTopicNames, a.SubscribedTopicRegex = nil, new(`eu|eu-[a-z]{1,249}`)
	f.beat(a)
	for i, topic := range []string{"eu-west", "eu"} {
		f.create(topic)
		f.create(topic + "2")
		f.pass(5000)
		if r := f.beat(a); len(a.Topics) != i+1 {
			t.Errorf("after %s: %+v", topic, r.Assignment)
		}
		f.crash()
	}
}

func TestAnInvalidOrCostlyPatternIsRefusedWithItsReason(t *testing.T) {
	for pattern, want := range map[string]string{
		"(\n\x1bc":                             "missing closing )",
		strings.Repeat("a", maxPatternBytes+1): "more than 1024 bytes",
		"(.*a.*b){1000}":                       "more than 2048 terms",
	} {
		f, a := startGroups(t), consumerJoin("g", "a")
		a.SubscribedTopicRegex = &pattern
		r := f.beat(a)
		line := strings.TrimSuffix(f.narration.String(), "\n")
		if r.ErrorCode != 128 || !strings.Contains(*r.ErrorMessage, want) ||
			!strings.Contains(line, want) || strings.ContainsFunc(line, unicode.IsControl) {
			t.Errorf("%.20q: error %d, %q", pattern, r.ErrorCode, line)
		}
	}
}

func TestTheLimitsOnGroupsApplyToTheConsumerProtocol(t *testing.T) {
	large := consumerJoin("g", "b")
	large.SubscribedTopicNames = []string{strings.Repeat("t", 9000)}
	for setting, row := range map[string]struct {
		second *consumerRequest
		code   int16
	}{
		"group.max.size=1":      {consumerJoin("g", "b"), 81},
		"max.groups=1":          {consumerJoin("h", "b"), 44},
		"max.groups.bytes=8000": {large, 44},
	} {
		f, a := startGroups(t, setting), consumerJoin("g", "a")
		f.beat(a)
		if r := f.beat(row.second); r.ErrorCode != row.code || f.beat(a).MemberEpoch != 1 {
			t.Errorf("%s: %+v", setting, r)
		}
		f.wantWarning(strings.Split(setting, "=")[0])
	}
}

func TestTheLimitsOnRequestsApplyToTheConsumerProtocol(t *testing.T) {
	f := startGroups(t)
	f.beat(consumerJoin("g", "a"))
	names, owned := consumerJoin("g", "b"), consumerJoin("g", "b")
	names.SubscribedTopicNames = make([]string, maxEntries+1)
	owned.Topics = []kmsg.ConsumerGroupHeartbeatRequestTopic{{Partitions: make([]int32, maxEntries)}}
	repeats := &kmsg.ConsumerGroupDescribeRequest{Groups: slices.Repeat([]string{"g"}, maxEntries)}
	for req, want := range map[kmsg.Request]error{names: errEntries, owned: errEntries,
		repeats: errRepeats} {
		if _, err := f.Handle(&f.conn, payload(req)); !errors.Is(err, want) {
			t.Errorf("%T: got %v, want %v", req, err, want)
		}
	}
}
