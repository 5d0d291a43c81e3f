package kafkaapi

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// FuzzConsumerProtocol runs four members of one group, of which two share an instance id. Each two
// bytes are a step: a member with an action, and a variation. Steps also lose responses, move the
// clock, change the topics, send classic joins and cut the power.
// Invariants:
//  1. It does not panic, every response decodes, and none reports an error of the broker itself.
//  2. No two members of the group believe that they own the same partition.
//  3. A power cut changes nothing that ConsumerGroupDescribe reports.
//  4. After four rounds of heartbeats, the group is stable and owns all partitions of its topic.
//  5. Once the members fall silent, the group is empty.
func FuzzConsumerProtocol(f *testing.F) {
	random := rand.NewChaCha8([32]byte{})
	for range 8 {
		script := make([]byte, 2*maxSteps)
		random.Read(script)
		f.Add(script)
	}
	workspaces := start(f, Config{}).workspaces
	f.Fuzz(func(t *testing.T, script []byte) {
		r := &consumerRun{fixture: startGroups(t, "group.max.size=3")}
		for _, id := range []string{"a", "b", "c", "d"} {
			r.members = append(r.members, consumerJoin("g", id))
		}
		r.members[2].InstanceID, r.members[3].InstanceID = new("static"), new("static")
		for i := 0; i+1 < min(len(script), 2*maxSteps); i += 2 {
			r.workspaces = workspaces
			r.act(r.members[script[i]%4], script[i]/4%20, int(script[i+1]))
			r.countOwned()
		}
		r.checkConvergence()
		r.pass(45_000)
		if g := r.describeConsumers("g"); len(g.Members) > 0 {
			t.Fatalf("5: %+v", g)
		}
	})
}

type consumerRun struct {
	groupRun
	members []*consumerRequest // the next heartbeat of each
}

func (r *consumerRun) act(m *consumerRequest, action byte, n int) {
	switch action {
	case 0, 1:
		m.MemberEpoch = int32(-1 - n%2)
		r.check(r.beat(m))
	case 2:
		m.SubscribedTopicNames = [][]string{{}, {"t"}, {"u"}, {"t", "u"}}[n%4]
	case 3:
		m.SubscribedTopicRegex = &[]string{"", "t|u", "u", "("}[n%4]
	case 4:
		m.ServerAssignor = &[]string{"range", "uniform"}[n%2]
	case 5:
		r.check(r.beat(new(*m))) // the response is lost
	case 6:
		r.pass(int64(n * n))
	case 7:
		r.create("u")
		ask[kmsg.Response](r.fixture, &kmsg.CreatePartitionsRequest{TimeoutMillis: 1,
			Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: "u", Count: int32(n % 9)}}})
	case 8:
		r.disturb(stepDeleteTopic, "g", 0)
	case 9:
		before := r.describeConsumers("g")
		r.disturb(stepRestart, "g", byte(n))
		if after := r.describeConsumers("g"); before.ErrorCode == 0 && !reflect.DeepEqual(before, after) {
			r.t.Fatalf("3: %+v\nbecame %+v", before, after)
		}
	case 10:
		joined := r.begin(joinRequest(3, "")).response().(*kmsg.JoinGroupResponse)
		r.check(joined)
		ask[kmsg.Response](r.fixture, &kmsg.LeaveGroupRequest{Group: "g", MemberID: joined.MemberID})
	default:
		r.check(r.beat(m))
	}
}

// countOwned counts the partitions that the group's members believe they own.
func (r *consumerRun) countOwned() int {
	owned := map[[2]any]bool{}
	for _, described := range r.describeConsumers("g").Members {
		m := r.members[described.MemberID[0]-'a']
		for _, t := range m.Topics {
			for _, index := range t.Partitions {
				if owned[[2]any{t.TopicID, index}] {
					r.t.Fatalf("2: partition %d of %s\n%s", index, m.MemberID, &r.narration)
				}
				owned[[2]any{t.TopicID, index}] = true
			}
		}
	}
	return len(owned)
}

func (r *consumerRun) checkConvergence() {
	// A member that has forgotten its epoch cannot return before its session ends.
	for _, m := range r.members {
		m.SubscribedTopicNames, m.SubscribedTopicRegex = []string{"t"}, new("")
		if m.MemberEpoch == 0 || !r.check(r.beat(m)) {
			ask[kmsg.Response](r.fixture, &kmsg.LeaveGroupRequest{Group: "g", MemberID: m.MemberID})
		}
	}
	for _, m := range slices.Repeat(r.members, 4) {
		r.check(r.beat(m))
	}
	if g := r.describeConsumers("g"); g.State != "Stable" || r.countOwned() != 3 {
		r.t.Fatalf("4: %+v\n%s", g, &r.narration)
	}
}
