package kafkaapi

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/logtest"
)

// wantLine sends a request, and expects one line with this text or, for "", none.
func (f *fixture) wantLine(req kmsg.Request, text string) {
	f.t.Helper()
	f.narration.Reset()
	ask[kmsg.Response](f, req)
	if got := f.narration.String(); !strings.Contains(got, text) ||
		strings.Count(got, "\n") != min(len(text), 1) {
		f.t.Errorf("got %q, want %q", got, text)
	}
}

// changes returns the narration without the lines that have a request's outcome.
func (f *fixture) changes() (text string) {
	for line := range strings.Lines(f.narration.String()) {
		if !strings.Contains(line, "→") {
			text += line
		}
	}
	return text
}

func offsetQueryOf(topic string, timestamp int64) *kmsg.ListOffsetsRequest {
	return &kmsg.ListOffsetsRequest{Version: 1, Topics: []kmsg.ListOffsetsRequestTopic{{Topic: topic,
		Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Timestamp: timestamp}}}}}
}

func TestARefusalHasOneLine(t *testing.T) {
	f := startGroups(t)
	member := f.stableGroup()
	f.wantLine(fetchRequest("t", 40),
		"t-0       till fetches from offset 40 → OFFSET_OUT_OF_RANGE: the log starts at offset 0")
	f.wantLine(fetchRequest("none", 0), "→ UNKNOWN_TOPIC_OR_PARTITION")
	f.wantLine(offsetQueryOf("none", -1), "none      till sends ListOffsets → UNKNOWN_TOPIC_OR_PART")
	f.wantLine(&kmsg.HeartbeatRequest{Group: "g", MemberID: member, Generation: 7},
		"g         "+memberName(member)+" sends Heartbeat → ILLEGAL_GENERATION")
	f.wantLine(&kmsg.DeleteGroupsRequest{Groups: []string{"g", "g"}}, "→ NON_EMPTY_GROUP")
	create, _ := f.faultRequest(kmsg.CreateTopics, 7, "t")
	f.wantLine(create, "CreateTopics → TOPIC_ALREADY_EXISTS: the topic t already exists")
	f.wantLine(commitRequest("g", 0, 1), "cannot commit t-0 → UNKNOWN_MEMBER_ID")
	f.wantLine(joinRequest(9, ""), "") // it only asks for its member id
	f.addFault("ListOffsets,error=6")
	f.wantLine(offsetQueryOf("t", -1), "fault ")
}

func TestAReusedSequenceIsNotCalledARetry(t *testing.T) {
	f := startGroups(t)
	send := func(value string, laterMs int64) kmsg.Request {
		b, _ := batch.Append(nil, batch.Producer{ID: 7},
			[]batch.NewRecord{{Timestamp: logtest.Time + laterMs, Value: []byte(value)}})
		return produceRequest("t", b)
	}
	f.wantLine(send("rice", 0), "APPEND")
	f.wantLine(send("rice", 5), "nothing is written\n")
	f.wantLine(send("soup", 0), "acknowledged but lost")
}

func TestTheNarrationSaysWhereAMemberStartsAndWhy(t *testing.T) {
	where := &kmsg.OffsetFetchRequest{Version: 7, Group: "g",
		Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "t", Partitions: []int32{0}}}}
	withRecords := func() *fixture {
		f := startGroups(t)
		for range 5 {
			f.produce("t", unnumbered())
		}
		return f
	}
	f := withRecords()
	f.commitCode(commitRequest("g", 0, 3))
	f.wantLine(where, "") // not from a member
	f.wantLine(where, memberName(f.stableGroup())+" asks where to start in t-0 → at offset 3, which "+
		"the group committed last; if anyone had processed offsets 3..4 already, that work is repeated")
	f.wantLine(where, "")
	f.wantLine(fetchRequest("t", 3), "")

	for offset, want := range map[int64]string{0: "till starts at offset 0, the earliest\n",
		5: "till starts at offset 5, the latest, and skips offsets 0..4", 2: ""} {
		f = withRecords()
		f.stableGroup()
		f.wantLine(where, "no committed offset, so auto.offset.reset decides")
		f.wantLine(offsetQueryOf("t", -2), "")
		f.wantLine(offsetQueryOf("t", -1), "")
		f.wantLine(fetchRequest("t", offset), want)
		f.wantLine(fetchRequest("t", offset), "")
	}
}

func TestARebalanceHasItsTrueReason(t *testing.T) {
	f := startGroups(t)
	member := f.stableGroup()
	for _, round := range []struct {
		topics string
		owned  []int32
		want   string
	}{
		{"t", []int32{0, 1, 2}, "has joined again"},
		{"t", []int32{0}, "has given up partitions"},
		{"t u", []int32{0}, "has sent a new subscription"},
		{"u t", nil, "has joined again"},
	} {
		join := joinRequest(3, member)
		join.Protocols[0].Metadata = kafkafmt.Subscription{Topics: strings.Fields(round.topics),
			Owned: []kafkafmt.TopicPartitions{{Topic: "t", Partitions: round.owned}}}.Encode()
		f.narration.Reset()
		ask[kmsg.Response](f, syncRequest(ask[*kmsg.JoinGroupResponse](f, join), []int32{0}))
		if !strings.Contains(f.narration.String(), round.want) {
			t.Errorf("%+v:\n%s", round, &f.narration)
		}
	}
}
