package kafka_test

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
)

// playOnThreeBrokers plays scripts in a cluster whose broker C coordinates.
func playOnThreeBrokers(t *testing.T, scripts map[string]string) {
	for name, script := range scripts {
		scripts[name] = threeCopies + script
	}
	playAll(t, scripts)
}

// On Kafka 4.1.0, bob gets a partition after 59 s, or after 40 s with commitSync.
func TestEachRoundTripOfACooperativeRebalanceCostsAPoll(t *testing.T) {
	backlog := func(options string) string {
		options = " --group g --rate 1/s max.poll.records=10" + options + ";"
		return "config partitions=2 partition.assignment.strategy=cooperative-sticky;" +
			"load 200/s; wait 1s; load 0; consumer ann" + options + "wait 15s; consumer bob" + options
	}
	const handOver = "expect assigned-count=0; wait 4s; expect assigned-count=1"
	playOnThreeBrokers(t, map[string]string{
		"auto-commit": backlog("") + "wait 57s;" + handOver,
		"commitSync":  backlog(" --commit after") + "wait 37s;" + handOver,
		"eager":       backlog(" partition.assignment.strategy=range") + "wait 6s;" + handOver,
	})
}

func TestAssignorLists(t *testing.T) {
	const first = "config partitions=4; consumer ann --group g; wait 5s;"
	playOnThreeBrokers(t, map[string]string{
		"the default uses range": first + "consumer bob --group g; wait 5s; expect assigned=2,3",
		"the default admits a cooperative member": first +
			"consumer bob --group g partition.assignment.strategy=cooperative-sticky; wait 10s;" +
			"expect members=ann,bob assigned-count=2",
		"the favourite wins": "config partition.assignment.strategy=roundrobin,range;" + first +
			"consumer bob --group g; wait 5s; expect assigned=1,3",
	})
}

func TestTheLargestGroupHasRoomForAllAssignors(t *testing.T) {
	topic := strings.Repeat("t", 32)
	script := "config partition.assignment.strategy=range,roundrobin,cooperative-sticky;" +
		"topic " + topic
	for run := range 36 { // a new run kills the last of its name, which stays in the group
		script += fmt.Sprintf("; consumer c%031d --group g --instance i%031d --topic %s; wait 10ms",
			run%12, run, topic)
	}
	playOnThreeBrokers(t, map[string]string{
		"36 members": script + "; expect members-count=36; wait 2m; expect group-state=Stable",
	})
}

func TestOffsetsExpire(t *testing.T) {
	const setup = "config offsets.retention.minutes=1;"
	playOnThreeBrokers(t, map[string]string{
		"once the group has been empty for long enough": setup + autoCommitting +
			"wait 70s; leave ann; wait 59s; expect committed=1; wait 2s; expect committed=-1;" +
			"consumer ann --group g; wait 5s; expect processed=a,a",
		"not while a consumer without a group commits": setup +
			"send a; consumer solo; wait 62s; kill solo; wait 30s; expect committed=1",
	})
}

func TestResettingOffsets(t *testing.T) {
	const read = "send a b c; consumer ann --group g; wait 10s;"
	const again = "consumer ann --group g; wait 5s;"
	playOnThreeBrokers(t, map[string]string{
		"is refused with members": read + "reset g earliest; expect error=NON_EMPTY_GROUP committed=3",
		"is refused until a dead member expires": read +
			"kill ann; reset g 0; expect committed=3; wait 46s; reset g 0; expect committed=0",
		"to an offset": read + "leave ann; reset g 1; expect error=NONE committed=1;" + again +
			"expect processed=a,b,c,b,c",
		"beyond the end": read + "leave ann; send d; wait 1s; reset g 99; expect committed=4;" + again +
			"expect skipped=d",
	})
	playAll(t, map[string]string{
		"survives the coordinator": threeCopies + read +
			"leave ann; reset g 1; crash C; wait 15s; expect committed=1",
		"needs the partition's leader": oneCopy + read +
			"leave ann; kill A; reset g 0; expect error=LEADER_NOT_AVAILABLE committed=3",
		"needs a coordinator": threeCopies + read +
			"leave ann; kill C; reset g 1; expect error=COORDINATOR_NOT_AVAILABLE",
		"needs enough in-sync replicas": threeCopies + read +
			"leave ann; stop A; stop B; reset g 1; expect error=COORDINATOR_NOT_AVAILABLE committed=3",
		"times out behind a very slow follower": threeCopies + read +
			"leave ann; slow A 20s; wait 2s; reset g 1; expect error=COORDINATOR_NOT_AVAILABLE",
		"reaches a follower that is a little slow": threeCopies + read +
			"leave ann; slow A 2s; wait 2s; reset g 1; kill C; wait 15s; expect committed=1",
		"needs its replicas": threeCopies + read +
			"leave ann; isolate C; reset g 1; expect error=COORDINATOR_NOT_AVAILABLE",
	})
}

func TestARecordThatFails(t *testing.T) {
	const setup = "config partitions=2; topic orders-dlt partitions=1; send a bad b --partition 0;" +
		"consumer ann --group g --fail-on bad"
	const later = "; wait 10s; send c --partition 1; wait 10s;"
	playOnThreeBrokers(t, map[string]string{
		"holds up only its partition": setup + later + "expect processed=a,c skipped= lag=2",
		"is not committed by commitSync": setup + " --commit after --rate 5/s" + later +
			"expect processed=a,c lag=2; consumer ann --group g; wait 50s; expect processed=a,c,bad,b",
		"can be passed by a seek during its work": setup + " --rate 0.2/s; wait 10s;" +
			"seek 2 --partition 0; wait 20s; expect processed=a,b skipped=bad",
		"is lost with its backlog by a commit before the work": setup + " --commit before; wait 5s;" +
			"send c --partition 0; wait 5s; leave ann; expect lag=0 skipped=bad,b,c lost=3",
		"is skipped": setup + " --on-error skip" + later + "expect processed=a,b,c skipped=bad lag=0",
		"becomes a dead letter": setup + " --on-error dead-letter" + later +
			"expect processed=a,b,c skipped= lag=0; expect --topic orders-dlt log=bad",
		"is not committed before its dead letter is acknowledged": setup + " --on-error dead-letter;" +
			"fault Produce,topic=orders-dlt,error=NOT_ENOUGH_REPLICAS" + later +
			"expect processed=a lag=4; fault off; wait 10s; expect lag=0",
		"may be a tombstone": "send k=a; delete k; send k=b; consumer ann --fail-on null; wait 5s;" +
			"expect processed=a position=1",
	})
}

func TestRetryingARecordDoesNotFetchItsBacklogAgain(t *testing.T) {
	attempts := 0
	for _, e := range loopEvents(t, "consumer ann --fail-on n1; load 5/s; wait 10s", run.Options{}) {
		switch what := e.What.(type) {
		case event.ProcessingFailed:
			attempts = what.Attempt
		case event.Message:
			if fetch, ok := what.Body.(event.Fetch); ok && len(fetch.Batches) > 1 {
				t.Fatalf("after %d attempts, a fetch returns %d batches", attempts, len(fetch.Batches))
			}
		}
	}
	if attempts != 10 {
		t.Errorf("got %d attempts, want one each second", attempts)
	}
}

func TestAFailedCommitBeforeTheWorkLeavesItToTheNextOwner(t *testing.T) {
	dropped := func(options string) string {
		return "send a; consumer ann --group g --commit before " + options + "; wait 5s;" +
			"freeze ann; send b; wait 50s; thaw ann; wait 20s; send c; wait 1s;"
	}
	const once = "expect --group g processed=a,b,c repeated=0 skipped= lost=0"
	playOnThreeBrokers(t, map[string]string{
		"classic protocol":  dropped("") + once,
		"consumer protocol": dropped("group.protocol=consumer") + once,
		"static member":     dropped("--instance i") + once,
		"error handler":     dropped("--fail-on x --on-error skip") + once,
	})
}
