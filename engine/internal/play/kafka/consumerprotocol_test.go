package kafka_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/scripts/check/testtier"
)

// The times in the comments were observed on Kafka 4.1.0, with Java's consumer.

// joins returns the command that starts a member of g with the consumer protocol.
func joins(name string, options ...string) string {
	return "consumer " + name + " --group g group.protocol=consumer " +
		strings.Join(options, " ") + ";"
}

// pair starts ann and bob on six partitions with a load, and waits until each has three.
func pair(options ...string) string {
	return "config partitions=6; load 6/s;" + joins("ann", options...) + "wait 3s;" +
		joins("bob", options...) + "wait 8s;"
}

const noHarm = "expect --group g group-state=Stable repeated=0 skipped=;"

func TestConsumerProtocolJoins(t *testing.T) {
	const byRange = "group.remote.assignor=range"
	playOnThreeBrokers(t, map[string]string{
		"the first member does not wait": "send a;" + joins("ann") +
			"wait 1s; expect processed=a generation=1",
		// 5 to 7 s
		"a newcomer waits for two heartbeats": pair() + joins("cat") + "wait 4900ms;" +
			"expect assigned= idle=0 group-state=Reconciling; wait 1s; expect assigned=2,5;" +
			"expect --from ann assigned=0,1; expect --from bob assigned=3,4;" + noHarm,
		"range": pair(byRange) + joins("cat", byRange) + "wait 12s; expect assigned=4,5;" +
			"expect --from bob assigned=2,3;" + noHarm,
		"a member too many is idle": joins("ann") + "wait 1s;" + joins("bob") +
			"wait 6s; expect idle=1;" + noHarm,
		"a new partition needs no metadata refresh": joins("ann") +
			"wait 1s; topic orders partitions=2; wait 1s; send a --partition 1; wait 5s;" +
			"expect assigned=0,1 processed=a generation=2",
		"the brokers set the interval": "config group.consumer.heartbeat.interval.ms=1000;" + pair() +
			joins("cat") + "wait 2500ms; expect assigned=2,5",
	})
}

func TestConsumerProtocolLeaves(t *testing.T) {
	playOnThreeBrokers(t, map[string]string{
		// 1 to 8 s
		"a close": pair() + "leave bob; expect group-state=Assigning members=ann; wait 6s;" +
			"expect --from ann assigned-count=6;" + noHarm,
		// 44 to 47 s, with 7 to 23 repeats
		"a kill": pair() + "kill bob; wait 43s; expect --from ann assigned=0,1,2 lag=0..18; wait 4s;" +
			"expect --from ann assigned-count=6 repeated=7..23",
		"a freeze": "config group.consumer.session.timeout.ms=10000;" + pair() +
			"freeze bob; wait 15s; expect members=ann; thaw bob; wait 1s; expect assigned=; wait 11s;" +
			"expect assigned-count=3 skipped=",
		"a static member returns": "config partitions=2;" + joins("ann") + "wait 3s;" +
			joins("bob", "--instance b") + "wait 8s; leave bob; wait 20s;" +
			joins("bob", "--instance b") + "wait 1s; expect assigned=1 generation=2 members=ann,bob",
		"an empty group changes its protocol": autoCommitting + "leave ann; send b;" + joins("ann") +
			"wait 1s; leave ann; send c; consumer ann --group g; wait 5s; expect processed=a,b,c",
		"only an empty group is reset": "send a;" + joins("ann") + "wait 1s; reset g 0;" +
			"expect error=NON_EMPTY_GROUP; leave ann; reset g 0;" + joins("ann") +
			"wait 1s; expect processed=a,a",
	})
}

func TestConsumerProtocolWithABusyMember(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := map[string]string{}
	for _, style := range []string{"--auto-commit", "--commit after"} {
		// One partition at 11 s, and the other at 61 to 62 s. That depends on the heartbeats' phase.
		scripts["only its own partition waits, "+style] = pair(style) + "rate bob 0; wait 5s;" +
			joins("cat", style) + "wait 6s; expect assigned=2; wait 49s; expect assigned=2;" +
			"expect --from ann assigned=0,1 lag=0..12; rate bob 1000/s; wait 6s; expect assigned=2,5;" +
			noHarm
		// 65 s
		scripts["it owns everything, "+style] = "config partitions=6; load 6/s;" + joins("ann", style) +
			"wait 3s; rate ann 0; wait 5s;" + joins("bob", style) + "wait 55s; expect assigned=;" +
			"rate ann 1000/s; wait 6s; expect assigned=3,4,5;" + noHarm
		// The other member takes over at 18 s, and the slow one has partitions 6 s after its return.
		scripts["it overruns, "+style] = pair(style, "max.poll.interval.ms=15s") +
			"rate bob 0; wait 14s; expect members=ann,bob; wait 6s; expect --from ann assigned-count=6;" +
			"wait 20s; rate bob 1000/s; wait 1s; expect assigned=; wait 5s; expect assigned-count=3;" +
			"expect --group g repeated=1..20 skipped="
		scripts["an empty group takes its late commit, "+style] = "send a;" +
			joins("ann", style, "--rate 0.1/s max.poll.interval.ms=5s") +
			"wait 8s; expect members=; wait 20s; expect processed=a committed=1"
	}
	playOnThreeBrokers(t, scripts)
}

func TestConsumerProtocolOutlivesItsCoordinator(t *testing.T) {
	const unharmed = "expect processed=a,b,c committed=3 generation=1 members=ann"
	auto := "send a;" + joins("ann") + "wait 10s;"
	sync := "send a;" + joins("ann", "--commit after") + "wait 10s;"
	playAll(t, map[string]string{
		"a restart":    auto + "restart coordinator; send b c; wait 1m;" + unharmed,
		"a clean stop": threeCopies + sync + "stop C; send b c; wait 2s;" + unharmed,
		"a kill": threeCopies + sync + "kill C; send b c; wait 6s; expect committed=1; wait 6s;" +
			unharmed,
		"a power cut": threeCopies + sync +
			"crash C; send b; wait 15s; send c; wait 14s; expect processed=a,b; wait 6s;" + unharmed,
		"one replica stops, and returns": oneCopy + auto +
			"stop C; send b c; wait 150s; expect processed=a,b,c; restart C; wait 5s;" + unharmed,
		"more replicas than brokers": "config offsets.topic.replication.factor=3;" + auto +
			"expect processed= members=",
	})
}

func TestConsumerProtocolFaults(t *testing.T) {
	const rule = "fault ConsumerGroupHeartbeat,"
	playOnThreeBrokers(t, map[string]string{
		"lost responses": pair() + rule + "drop-response,every=2;" + joins("cat") +
			"wait 20s; expect assigned=2,5;" + noHarm,
		"a repeated join is fenced until the session expires": pair() +
			rule + "client=cat,drop-response,times=2;" + joins("cat") +
			"load 0; wait 40s; expect assigned=; wait 20s; expect assigned-count=2",
		"fencing loses the positions": "send a;" + joins("ann", "auto.commit.interval.ms=1m") +
			"wait 1s;" + rule + "error=FENCED_MEMBER_EPOCH,once; wait 6s; expect processed=a,a",
		"a stale offset fetch is retried": "send a; fault OffsetFetch,error=STALE_MEMBER_EPOCH,times=2;" +
			joins("ann") + "wait 1s; expect processed=a",
		"so is the commit before a revocation": pair("auto.commit.interval.ms=1m") +
			"fault OffsetCommit,error=STALE_MEMBER_EPOCH,times=2;" + joins("cat") + "wait 12s;" + noHarm,
	})
}

func TestConsumerProtocolExceptions(t *testing.T) {
	static := joins("ann", "--instance a") + "wait 1s;"
	for _, c := range []struct{ script, want string }{
		{static + static, "UnreleasedInstanceIdException UNRELEASED_INSTANCE_ID"},
		{autoCommitting + joins("bob"), "GroupIdNotFoundException GROUP_ID_NOT_FOUND"},
		{static + "consumer bob --group g;",
			"InconsistentGroupProtocolException INCONSISTENT_GROUP_PROTOCOL"},
		{pair("--commit after max.poll.interval.ms=5s") + "rate bob 0; wait 9s; rate bob 99/s;",
			"CommitFailedException UNKNOWN_MEMBER_ID"},
		// The commit is sent while the response with the member's next epoch is on its way.
		{threeCopies + joins("ann", "--commit after") + "wait 1s;" + joins("bob") + "wait 1s;" +
			"fault ConsumerGroupHeartbeat,delay=2s,once; wait 4s; send a;",
			"CommitFailedException STALE_MEMBER_EPOCH"},
	} {
		var got []string
		for _, e := range loopEvents(t, c.script+"wait 10s", run.Options{Story: true}) {
			if threw, ok := e.What.(event.ConsumerThrew); ok {
				got = append(got, threw.Exception+" "+threw.Err.String())
			}
		}
		if !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s: got %v, want %s", c.script, got, c.want)
		}
	}
}

func TestConsumerProtocolMistakesAreExplained(t *testing.T) {
	const classic = "consumer c --group g "
	for script, want := range map[string]string{
		joins("c", "session.timeout.ms=9s"):               "config group.consumer.session.timeout.ms",
		joins("c", "heartbeat.interval.ms=1s"):            "ConfigException",
		joins("c", "partition.assignment.strategy=range"): "group.remote.assignor=",
		joins("c", "group.remote.assignor=sticky"):        "uniform or range",

		classic + "group.remote.assignor=range": "needs group.protocol=consumer",
		"consumer c group.protocol=consumer":    "--group",
		"config mode=step;" + joins("c"):        "mode=kafka",

		"config group.consumer.session.timeout.ms=5000;" + joins("c"): "below group.consumer.session",
		"config group.consumer.session.timeout.ms=9000;" + classic:    "applies only to members with",

		"config session.timeout.ms=9000;" + joins("c"): "only to classic members",
		joins("c") + "fault Heartbeat,delay=1s":        "no member with group.protocol=classic",
		"fault ConsumerGroupHeartbeat,delay=1s":        "no member with group.protocol=consumer",
	} {
		s := run.New(run.Options{})
		s.RunScript([]byte(inKafkaMode(";" + script)))
		got := ""
		for _, err := range s.Errors {
			got += err.Message
		}
		for _, note := range s.Notes {
			got += note.Message
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", script, got, want)
		}
	}
}

func TestConsumerProtocolLeavesNoEventsWhileIdle(t *testing.T) {
	for _, setup := range []string{"", threeCopies} {
		all := loopEvents(t, setup+"send a;"+joins("ann")+"wait 4m", run.Options{Unwatched: true})
		last := all[len(all)-1]
		if last.TimeMs > sim.StartMs+60_000 {
			t.Errorf("%s after %d ms: %#v", setup, last.TimeMs-sim.StartMs, last.What)
		}
	}
}
