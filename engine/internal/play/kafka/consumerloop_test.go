package kafka_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/scripts/check/testtier"
)

// loopEvents plays the commands between semicolons in Kafka mode, and returns what has happened.
func loopEvents(t *testing.T, script string, o run.Options) (all []event.Event) {
	t.Helper()
	play(t, inKafkaMode("auto.offset.reset=earliest;"+script), o, func(e event.Event) {
		if e.What != (event.Paused{}) {
			e.Logs = nil // the end of a wait lists them early
			all = append(all, e)
		}
	})
	return all
}

func TestAConsumersExceptions(t *testing.T) {
	const strict = "consumer c auto.offset.reset=none;"
	const manual = "send a; consumer c --group g enable.auto.commit=false"
	for want, script := range map[string]string{
		"NoOffsetForPartitionException": strict,
		"OffsetOutOfRangeException":     strict + "seek 5",
		"LogTruncationException":        strict + "seek 0; send a; wait 1s; crash A; restart A",
		"CommitFailedException": manual +
			" --rate 0/s max.poll.interval.ms=5000; wait 9s; rate c 1/s",
		"RebalanceInProgressException": manual +
			"; fault OffsetCommit,error=REBALANCE_IN_PROGRESS,once",
		"TimeoutException":            manual + "; fault OffsetCommit,drop-request",
		"GroupAuthorizationException": manual + "; fault JoinGroup,error=GROUP_AUTHORIZATION_FAILED",
		"KafkaException":              manual + "; fault Fetch,error=CORRUPT_MESSAGE",
		"FencedInstanceIdException": manual +
			" --instance i; wait 5s; consumer d --group g --instance i",
		"InconsistentGroupProtocolException": manual +
			"; consumer d --group g partition.assignment.strategy=roundrobin",
	} {
		var got []string
		for _, e := range loopEvents(t, script+"; wait 70s", run.Options{Unwatched: true}) {
			if threw, ok := e.What.(event.ConsumerThrew); ok {
				got = append(got, threw.Exception)
			}
		}
		if !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %v, want %s", script, got, want)
		}
	}
}

func TestIdleConsumersLeaveNoEvents(t *testing.T) {
	all := loopEvents(t, "config replicas=3 partitions=3; consumer c --group g; consumer d;"+
		"send a; wait 10m; expect processed=a", run.Options{Unwatched: true})
	last := all[len(all)-1]
	if last.TimeMs > sim.StartMs+60_000 {
		t.Errorf("after %d ms: %#v", last.TimeMs-sim.StartMs, last.What)
	}
}

// randomGroupHistory returns a script with random faults in a group that commits only finished
// work. It then ends the faults, and expects the group to catch up.
func randomGroupHistory(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(words string) string {
		all := strings.Split(words, "|")
		return all[r.IntN(len(all))]
	}
	start := func(name string) string {
		return "consumer " + name + " --group g" + pick("| --rate 2/s| --rate 0/s") +
			pick("|| --instance "+name) + pick("| max.poll.records=2") +
			pick("| enable.auto.commit=false| auto.commit.interval.ms=0")
	}
	lines := []string{"config replicas=3 partitions=3 min.insync.replicas=2 session.timeout.ms=6000",
		"config max.poll.interval.ms=9000 network.latency.ms=" + pick("0|1|40"),
		"config partition.assignment.strategy=" + pick("range|roundrobin|cooperative-sticky"),
		start("x"), start("y"), start("z"), "load 2/s"}
	for range 10 {
		name := pick("x|y|z")
		wait := pick("wait 2s|wait 2s;wait 5s|wait 30ms")
		rule := fmt.Sprintf("fault %s,%s,%s", pick("Fetch|ListOffsets|OffsetForLeaderEpoch|JoinGroup|"+
			"SyncGroup|Heartbeat|LeaveGroup|OffsetCommit|OffsetFetch"),
			pick("drop-request|drop-response|delay=4s|error=UNKNOWN_TOPIC_OR_PARTITION"),
			pick("once|every=2|always"))
		lines = append(lines, wait, pick(strings.Join([]string{start(name), rule, "restart coordinator",
			"rate " + name + pick(" 0/s| 5/s"), "freeze " + name + ";" + wait + ";thaw " + name,
			"restart " + pick("A|B|C") + ";wait 2s"}, "|")))
	}
	return strings.Join(lines, ";") + ";fault off;load 0;rate x 99/s;rate y 99/s;rate z 99/s;" +
		"wait 40s;load 3/s;wait 2s;load 0;wait 6s;" +
		"expect --group g group-state=Stable members=x,y,z lag=0 skipped="
}

func TestAGroupRecoversAndSkipsNothing(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for seed := range uint64(8) {
		script := randomGroupHistory(seed)
		whole := loopEvents(t, script, run.Options{Story: true})
		split := loopEvents(t, strings.ReplaceAll(script, "wait 2s", "wait 1s;wait 1s"),
			run.Options{Unwatched: true})
		for i := range whole {
			if !reflect.DeepEqual(whole[i], split[i]) {
				t.Fatalf("%s\nwith long waits: %#v\nwith short ones: %#v", script, whole[i], split[i])
			}
		}
	}
}
