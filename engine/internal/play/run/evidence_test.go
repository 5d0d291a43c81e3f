package run

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestMetricsShowAnOutageAndItsEnd(t *testing.T) {
	const script = `config mode=kafka replicas=3 offsets.topic.replication.factor=3
		consumer ann --group g --rate 0/s auto.offset.reset=earliest
		load 2/s
		wait 10s
		kill B
		wait 20s
		restart B`
	_, history := evidenceOf(storyOf(t, playWithEvidence(strings.Split(script, "\n"))))
	for _, want := range []struct {
		id            string
		highest, last int64
	}{
		{"under-replicated/", 2, 0},
		{"follower-lag/B", 40, 0},
		{"follower-lag/A", 0, 0},
		{"partition-lag/orders-0", 60, 60},
		{"rebalances/g", 1, 1},
	} {
		values := history[want.id]
		if slices.Max(values) != want.highest || values[len(values)-1] != want.last {
			t.Errorf("got %v, want %+v", values, want)
		}
	}
	if history.sum("partition-in/orders-0") != 60 {
		t.Errorf("partition-in is %v, want 60 in all", history["partition-in/orders-0"])
	}
	if history["slowest-ack/"][15] < 4000 {
		t.Errorf("slowest-ack is %v, and leaves out the waiting sends", history["slowest-ack/"])
	}
}

func TestASlowFollowerFetchesLessOftenThanAnIdleOne(t *testing.T) {
	script := []string{"config mode=kafka replicas=3", "load 3/s", "slow B 4s", "wait 20s"}
	_, history := evidenceOf(storyOf(t, playWithEvidence(script)))
	seconds := int64(len(history["follower-fetches/A"]) - 1)
	leader := history.sum("follower-fetches/A")
	slow := history.sum("follower-fetches/B")
	healthy := history.sum("follower-fetches/C")
	if leader != 0 || slow == 0 || slow > seconds/4 || healthy < 2*seconds-1 {
		t.Errorf("in %d s, A, B and C fetch %d, %d and %d times", seconds, leader, slow, healthy)
	}
}

func TestIdleFetchesDoNotFillAStory(t *testing.T) {
	entriesAfter := func(wait string) int {
		s := playWithEvidence([]string{"config mode=kafka replicas=2 network.latency.ms=80", wait})
		return s.story.Count()
	}
	if short, long := entriesAfter("wait 2m"), entriesAfter("wait 20m"); long > short {
		t.Errorf("the story grows from %d to %d entries", short, long)
	}
}

func TestALogLineSaysWhetherTheApplicationWroteIt(t *testing.T) {
	script := []string{"config mode=kafka auto.offset.reset=earliest", "send tea bad",
		"consumer ann --group g --fail-on bad"}
	own := regexp.MustCompile("^(Metadata|Sent|Processed|Committed|Could not process)")
	state, _ := evidenceOf(storyOf(t, playWithEvidence(script)))
	for _, line := range state["logLines"] {
		if line["application"] != own.MatchString(line.Text("text")) {
			t.Errorf("wrong origin: %v", line)
		}
	}
}

func TestEachJoinAndLeaveIsOneRebalanceInEitherProtocol(t *testing.T) {
	for _, protocol := range []string{"classic", "consumer"} {
		member := " --group g group.protocol=" + protocol
		script := []string{
			"config mode=kafka partitions=4",
			"consumer ann" + member, "wait 15s",
			"consumer bob" + member, "wait 15s",
			"leave ann", "wait 15s",
		}
		_, history := evidenceOf(storyOf(t, playWithEvidence(script)))
		counts := history["rebalances/g"]
		if counts[13] != 1 || counts[28] != 2 || counts[43] != 3 {
			t.Errorf("%s: got %v, want one more every 15 seconds", protocol, counts)
		}
	}
}

func TestAStoryHasEvidenceOnlyOnRequest(t *testing.T) {
	for _, hasEvidence := range []bool{false, true} {
		s := Play([]byte("config mode=kafka"), Options{JSON: true, Story: true, Evidence: hasEvidence})
		state, _ := evidenceOf(storyOf(t, s))
		hasTopics := len(state["topicPartitions"]) > 0
		if hasTopics != hasEvidence {
			t.Errorf("with Evidence: %v, the topics are %v", hasEvidence, state["topicPartitions"])
		}
	}
}
