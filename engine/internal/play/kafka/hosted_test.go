package kafka_test

import (
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
)

// The setups have one partition, which A leads. C coordinates.
const (
	threeCopies = "config replicas=3 min.insync.replicas=2 offsets.topic.replication.factor=3;"
	oneCopy     = "config replicas=3 min.insync.replicas=2 offsets.topic.replication.factor=1;"

	autoCommitting = "send a; consumer ann --group g; wait 10s;"
	committingSync = "send a; consumer ann --group g --commit after; wait 10s;"
)

// playAll plays scripts that check themselves with expect.
func playAll(t *testing.T, scripts map[string]string) {
	for name, script := range scripts {
		t.Run(name, func(t *testing.T) { loopEvents(t, script, run.Options{}) })
	}
}

func TestAGroupOutlivesItsCoordinator(t *testing.T) {
	const unharmed = "expect processed=a,b,c committed=3 generation=1 members=ann"
	playAll(t, map[string]string{
		"a clean stop": threeCopies + committingSync +
			"expect coordinator=C; stop C; send b; wait 1s; send c; wait 1s; expect coordinator=A;" +
			unharmed,
		"a kill holds up commits until the broker is fenced": threeCopies + committingSync +
			"kill C; send b c; wait 6s; expect committed=1; wait 6s;" + unharmed,
		"a power cut blocks commitSync for the request timeout": threeCopies + committingSync +
			"crash C; send b; wait 15s; send c; wait 14s; expect processed=a,b; wait 6s;" + unharmed,
		"a power cut does not block an auto-commit": threeCopies + autoCommitting +
			"crash C; send b; wait 15s; send c; wait 1s; expect processed=a,b,c committed=1; wait 20s;" +
			unharmed,
		"a short session ends the wait for a silent broker": threeCopies +
			"config session.timeout.ms=12000;" + committingSync + "crash C; send b c; wait 15s;" + unharmed,
		"a zombie cannot commit": threeCopies + committingSync +
			"isolate C --controller; send b c; wait 20s; expect coordinator=A;" + unharmed,
		"the preferred leader takes the groups back": threeCopies + committingSync +
			"restart C; send b; wait 1m; expect coordinator=A; wait 4m; send c; wait 1s;" +
			"expect coordinator=C;" + unharmed,
		"one replica stops, and returns": oneCopy + autoCommitting +
			"stop C; send b c; wait 150s; expect coordinator=none processed=a,b,c committed=1;" +
			"restart C; wait 5s;" + unharmed,
	})
}

func TestTheOffsetsLogFollowsTheRulesOfReplication(t *testing.T) {
	const underMinISR = threeCopies + "topic orders min.insync.replicas=1;" + autoCommitting +
		"stop A; stop B; send b;"
	playAll(t, map[string]string{
		"more replicas than brokers": "config offsets.topic.replication.factor=3;" + autoCommitting +
			"wait 1m; expect coordinator=none acknowledged=a processed= members=",
		"two replicas are on C and A": "config replicas=3 offsets.topic.replication.factor=2" +
			" unclean.leader.election.enable=true; stop C; wait 1s; expect coordinator=A; stop A;" +
			"wait 1s; expect coordinator=none leader=B",
		"a commit that has timed out counts once it is replicated": underMinISR +
			"wait 1m; expect processed=a,b committed=1 members=ann; kill ann; restart A; wait 5s;" +
			"expect committed=2",
		"no rebalance ends below the minimum ISR": underMinISR +
			"consumer bob --group h; wait 30s; expect processed= assigned=; restart A; wait 10s;" +
			"expect processed=a,b",
		"a blank disk loses the only copy": oneCopy + autoCommitting +
			"restart C --blank; wait 30s; expect processed=a,a",
		"a consumer without a group needs the coordinator too": oneCopy +
			"stop C; send a; consumer solo; wait 20s; expect processed=; restart C; wait 5s;" +
			"expect processed=a",
	})
}

func TestClosingAConsumerOfAHostedGroup(t *testing.T) {
	const uncommitted = autoCommitting + "send b; wait 1s; expect committed=1;"
	playAll(t, map[string]string{
		"takes no time": threeCopies + uncommitted +
			"leave ann; expect members= committed=2; crash C; wait 15s; expect members= committed=2",
		"waits for the next coordinator": threeCopies + uncommitted +
			"kill C; leave ann; wait 5s; expect members=ann; wait 7s; expect members= committed=2",
		"gives up after 30 s": oneCopy + uncommitted +
			"stop C; wait 3s; leave ann; wait 31s; restart C; wait 5s; expect members=ann committed=1",
		"does not look for a coordinator only to leave": threeCopies + committingSync +
			"kill C; wait 1s; leave ann; wait 40s; expect members=ann; wait 20s; expect members=",
	})
}

func TestAPollLooksAfterTheGroupFirst(t *testing.T) {
	playAll(t, map[string]string{
		"each poll spends its timeout on the search": oneCopy +
			"consumer ann --group g max.poll.records=1; wait 5s; stop C; wait 5s; send a b c d e;" +
			"wait 250ms; expect processed=a,b,c",
		"a new leader is not followed without a coordinator": oneCopy +
			"topic orders min.insync.replicas=1;" + autoCommitting +
			"stop C; wait 5s; stop A; send b; wait 20s; expect acknowledged=a,b processed=a;" +
			"restart C; wait 5s; expect processed=a,b",
		"nor during a rebalance": threeCopies +
			"config partition.assignment.strategy=cooperative-sticky;" + autoCommitting +
			"consumer bob --group g; wait 5s; kill bob; consumer cat --group g; wait 5s; stop A; send b;" +
			"wait 20s; expect --group g processed=a; wait 25s; expect --group g processed=a,b",
	})
}

func TestCommitSyncThrowsEachMinuteWithoutACoordinator(t *testing.T) {
	script := oneCopy + committingSync + "stop C; wait 3s; load 1/s; wait 150s"
	var thrownMs []int64
	for _, e := range loopEvents(t, script, run.Options{Unwatched: true}) {
		threw, ok := e.What.(event.ConsumerThrew)
		if ok && threw.Exception == event.CommitTimeoutException && !threw.Fatal {
			thrownMs = append(thrownMs, e.TimeMs)
		}
	}
	if len(thrownMs) != 2 || (thrownMs[1]-thrownMs[0])/1000 != 60 {
		t.Errorf("it throws at %v", thrownMs)
	}
}

func TestIdleHostedGroupsLeaveNoEvents(t *testing.T) {
	for _, setup := range []string{threeCopies, "config offsets.topic.replication.factor=3;"} {
		all := loopEvents(t, setup+autoCommitting+"consumer solo; wait 4m", run.Options{Unwatched: true})
		last := all[len(all)-1]
		if last.TimeMs > sim.StartMs+60_000 {
			t.Errorf("%s after %d ms: %#v", setup, last.TimeMs-sim.StartMs, last.What)
		}
	}
}
