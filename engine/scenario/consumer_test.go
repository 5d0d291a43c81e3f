package scenario_test

import (
	"strings"
	"testing"
)

// A batch of one 1-byte value takes 69 bytes.
func TestWaitingFetches(t *testing.T) {
	for story, script := range map[string]string{
		"a send wakes it": "fetch 0 --max-wait 1s; expect error=PENDING values=; send a; " +
			"expect values=a",
		"min bytes add up": "fetch 0 --min-bytes 138; send a; expect values=; send b; expect values=a,b",
		"max wait returns what there is": "send a; fetch 0 --min-bytes 70; wait 499ms; " +
			"expect error=PENDING; wait 1ms; expect error=NONE values=a",
		"no wait": "fetch 0 --min-bytes 0; expect error=NONE; fetch 0 --min-bytes 9 --max-wait 0ms; " +
			"expect error=NONE",
		"an error does not wait": "fetch 1 --max-wait 1s; expect error=1",
		"a crash loses it":       "fetch 0 --max-wait 1s; restart; expect error=LOST",
		"expect sees the latest": "fetch 0 --max-wait 1s; fetch 0 --min-bytes 70; send a; expect values=",
		"retention ends it": "config retention.ms=0; send a; wait 1ms; fetch 0 --min-bytes 99; retain; " +
			"expect error=1",
		"the high watermark wakes it": "config replicas=2; fetch 0 --max-wait 1s; send a; " +
			"expect values=; replicate; expect values=a",
		// Source: DelayedFetchTest.testFetchWithFencedEpoch, 4.1.0.
		"an election fences it": "config replicas=2; fetch 0 --max-wait 1s; elect B; expect error=74",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestConsumers(t *testing.T) {
	const start = "send a b; send c; consumer k; "
	for story, script := range map[string]string{
		"a commit before processing loses records": start + "poll 2; commit; process 1; consumer k; " +
			"poll; process; expect processed=a,c lost=1 repeated=0",
		"a commit after it repeats them": start + "poll 2; process; consumer k; poll; process; " +
			"expect processed=a,b,a,b,c lost=0 repeated=2 committed=-1 position=3",
		"a position can be inside a batch": start + "poll 1; process; commit; consumer k; poll 1; " +
			"expect values=b position=2 committed=1",
		"polls add up": start + "poll 1; poll 1; process 9; process; expect processed=a,b",
		"groups are independent": start + "poll; commit; consumer other; expect position=0; " +
			"consumer k; expect position=3",
		"a commit outlives the broker": start + "poll; commit; crash; poll; expect error=LOST; " +
			"restart; consumer k; expect position=3",
		"there is a default consumer": "send a; poll; process; expect processed=a",
		"an expired position resets": "config retention.bytes=1; " + start + "roll; send d; retain; " +
			"poll; expect error=NONE values=d",
		"a reused offset is not a repeat": "config fsync=off; send a; poll; process; crash; restart; " +
			"send b; consumer reader; poll; process; expect processed=a,b repeated=0",
		"the position passes an emptied batch": "config delete.retention.ms=0; delete k; roll; " +
			"compact; compact; poll; expect values= position=1",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestTheLogOfCommitsIsCompacted(t *testing.T) {
	const first = "send a; consumer early; poll; commit; consumer busy; "
	const check = "consumer early; expect position=1; show offsets"
	for script, most := range map[string]int{
		first + strings.Repeat("commit; ", 1000) + check:                      200,
		first + strings.Repeat("commit; ", 5) + "compact --offsets; " + check: 2,
	} {
		_, table, _ := strings.Cut(passes(t, script), "> show offsets")
		if n := strings.Count(table, " orders 0"); n < 2 || n > most {
			t.Errorf("%d records, want 2 to %d", n, most)
		}
	}
}

func TestCleaning(t *testing.T) {
	const keys = "send a=1 b=1; roll; send a=2; delete b; roll; send a=3; "
	stories := map[string]string{
		"retention by time": "send a; wait 7d; retain; expect log=a; wait 1ms; retain; " +
			"expect log= log-start=1 segments=1; fetch 0; expect error=1; send b; expect base-offset=1",
		"retention by size": "config retention.bytes=138 segment.bytes=69; send a; send b; send c; " +
			"retain; expect log=b,c",
		"time alone deletes nothing": "send a; roll; wait 30d; expect log=a",
		"a compacted topic does not expire": "config cleanup.policy=compact; send k=1; wait 30d; " +
			"retain; expect log=1; send x; expect error=INVALID_RECORD",
		"unless it also deletes": "config cleanup.policy=compact,delete; send k=1; wait 30d; retain; " +
			"expect log=",
		"the active segment stays": keys + "compact; fetch 0; expect keys=a,b,a offsets=2,3,4",
		"a tombstone goes at its horizon": keys + "wait 2d; compact; wait 86399999ms; compact; " +
			"expect log=2,null,3; wait 1ms; compact; expect log=2,3",
		"young segments stay": "config min.compaction.lag.ms=1000; " + keys + "compact; " +
			"expect log=1,1,2,null,3; wait 1s; compact; expect log=2,null,3",
		"dedup survives": "producer p --idempotent; send k=1; producer q; send k=2; roll; compact; " +
			"restart; resend 1; expect verdict=DUPLICATE base-offset=0 log=2",
		"nothing to swap": "send k=1; compact --crash-after swap; fetch 0; expect values=1",
	}
	for step, log := range map[string]string{"cleaned": "1,1,2,null,3", "swap": "2,null,3",
		"deleted": "2,null,3", "done": "2,null,3"} {
		stories["a crash after "+step] = keys + "compact --crash-after " + step + "; expect log=" + log +
			"; restart; expect log-start=0 log=" + log + "; compact; expect log=2,null,3"
	}
	for story, script := range stories {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}
