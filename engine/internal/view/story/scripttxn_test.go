package story_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
)

const (
	begun     = "producer till --transactional; txn begin; "
	teaIsOpen = begun + "send tea; "
	version1  = "config transaction.version=1; "
	takeOver  = "producer spare --transactional --id till; "
	// A commit that is still on its way while the next transaction is open.
	lateCommit    = teaIsOpen + "txn commit --delay; txn begin; send rice; deliver; "
	readCommitted = "fetch 0 --isolation read_committed"
	// Offset 1 of the consumer k is pending.
	pending = "send order; consumer k; poll; " + begun + "txn offsets; "
)

func TestAnEventOfATransactionGivesItsReason(t *testing.T) {
	const compacts = "config cleanup.policy=compact; " + begun + "send k=tea; txn abort; roll; compact"
	for _, c := range []struct{ script, kind, label, text string }{
		{teaIsOpen, "check-txn", "add P0", "so that a marker will come"},
		{version1 + teaIsOpen, "add-partitions", "add P0", "where a marker must go"},
		{version1 + teaIsOpen, "check-txn", "in txn?", "checks that the transaction includes P0"},
		{teaIsOpen, "high-watermark", "HW 1", "with tea keeps the last stable offset at 0"},
		{begun + "txn commit", "begin", "empty txn", "never heard of"},
		{teaIsOpen + "txn commit", "end-txn", "ok, epoch 1", "epoch 1 for its next transaction"},
		{teaIsOpen + "txn commit", "high-watermark", "stable 2", "read_committed can read tea"},
		{teaIsOpen + "txn commit --drop ack", "end-txn", "ok", "decided to commit already"},
		{teaIsOpen + "txn abort", "append", "+ abort", "tea stays in the log"},
		{teaIsOpen + "txn commit --crash-after marker", "start", "start", "its decision to commit"},
		{teaIsOpen + "txn commit --crash-after marker", "append", "+ commit", "does no harm"},
		{teaIsOpen + "crash; txn commit", "write-marker", "commit marker", "A, which is down"},
		{teaIsOpen + "wait 61s", "txn-timeout", "timeout", "after 1 minute"},
		{teaIsOpen + "wait 61s", "clock", "+1 s", "After 61 seconds"},
		{teaIsOpen + "producer app --transactional; txn begin; send rice; wait 61s", "txn-timeout",
			"timeout",
			"of producer app times out"},
		{teaIsOpen + takeOver, "fence", "fence, abort", "aborts what producer till left open"},
		{begun + takeOver, "fence", "epoch 1", "shuts out producer till and its epoch 0"},
		{teaIsOpen + takeOver + "txn commit --from till", "txn-failed", "fenced", "spare has replaced"},
		{version1 + lateCommit, "transaction", "will commit", "the late commit ends the"},
		{version1 + lateCommit + "topic bills; send 60 --topic bills; txn abort", "transaction",
			"aborted", "is torn"},
		{lateCommit, "end-txn", "fenced (error 90)", "refused with PRODUCER_FENCED: its epoch"},
		{teaIsOpen + "send b --delay; txn abort; deliver", "produce", "old epoch (error 47)",
			"is refused"},
		{"send tea --delay; deliver", "produce", "late tea", "reaches broker A at last"},
		{teaIsOpen + "fetch 0", "fetch", "tea", "tea may still be aborted"},
		{teaIsOpen + readCommitted, "fetch", "nothing", "cannot pass the open transaction"},
		{teaIsOpen + readCommitted + " --max-wait 5s", "park", "waits", "cannot pass the open"},
		{teaIsOpen + "txn abort; " + readCommitted, "filter", "drop tea", "gets nothing"},
		{teaIsOpen + "txn commit; fetch 1", "fetch", "marker", "only a marker"},
		{version1 + pending, "add-offsets", "add offsets", "will include offsets of k"},
		{pending + "txn commit", "transaction", "mark offsets", "makes offset 1 count"},
		{pending + "txn abort", "transaction", "mark offsets", "drops the pending offsets"},
		{pending + "seek 0; commit; txn commit", "transaction", "mark offsets", "a later commit wins"},
		{pending + "consumer k --isolation read_committed", "unstable", "no position", "may still move"},
		{"send a; poll; process --sms; seek 0; poll; process --sms", "effect", "SMS again", "only what"},
		{compacts, "compact", "compact", "removes tea: its transaction was aborted"},
	} {
		checkTold(t, c.script, c.kind, c.label, c.text)
	}
}

func TestARecordSaysWhyReadCommittedHidesIt(t *testing.T) {
	const rice = "producer app; send rice; "
	for script, want := range map[string]string{
		teaIsOpen + rice: "rice behind-open, tea open",
		teaIsOpen + rice + "txn abort --from till":  "abort marker, tea aborted",
		teaIsOpen + rice + "txn commit --from till": "commit marker",
		// A restarted leader forgets that the marker has yet to be replicated.
		"config replicas=2; " + teaIsOpen + "replicate; crash B; txn commit":            "tea open",
		"config replicas=2; " + teaIsOpen + "replicate; crash B; txn commit; restart A": "",
		// The commit is complete, but the power cut takes its marker.
		"config fsync=off; " + teaIsOpen + "fsync; txn commit; crash; restart": "tea open",
	} {
		_, state := finalState(t, strings.TrimSuffix(script, "; "))
		var got []string
		for _, r := range state["records"] {
			if why, ok := r["hidden"].(map[string]any); ok {
				got = append(got, fmt.Sprint(r["name"], " ", why["code"]))
			}
		}
		slices.Sort(got)
		if strings.Join(got, ", ") != want {
			t.Errorf("%s: got %q, want %s", script, got, want)
		}
	}
}

func TestAnAssignmentSaysWhereATransactionStoppedItsPoll(t *testing.T) {
	const reader = "send a; " + teaIsOpen + "consumer k --isolation read_committed"
	for script, want := range map[string]string{
		reader:                                 "<nil>",
		reader + "; poll":                      "1",
		reader + " --group g; rebalance; poll": "1",
		reader + "; poll; consumer k":          "<nil>",
		reader + "; txn commit; poll":          "<nil>",
		teaIsOpen + "consumer k; poll":         "<nil>",
	} {
		_, state := finalState(t, script)
		row := state["assignments"]["consumer:k/orders-0"]
		got := fmt.Sprint(row["heldAt"])
		if row == nil || got != want {
			t.Errorf("%s: got %v, want heldAt %s", script, row, want)
		}
	}
}

func TestAProducerIsAZombieBeforeItKnows(t *testing.T) {
	_, state := finalState(t, teaIsOpen+takeOver+"txn begin")
	till := state["producers"]["producer:till"]
	spare := state["producers"]["producer:spare"]
	if till["zombie"] != true || till["status"] != "open" || spare["zombie"] != false ||
		state["transactions"]["till"]["producer"] != "producer:spare" {
		t.Errorf("got %v, %v and %v", till, spare, state["transactions"])
	}
}

func TestAnOffsetIsPendingUntilItsMarker(t *testing.T) {
	for line, want := range map[string][2]int{
		"wait 1s":             {1, 0},
		"restart coordinator": {1, 0},
		"txn commit":          {0, 1},
		"txn abort":           {0, 0},
		"wait 61s":            {0, 0},
	} {
		_, state := finalState(t, pending+line)
		got := [2]int{len(state["pendingCommits"]), len(state["commits"])}
		if got != want {
			t.Errorf("after %s: %d pending and committed, want %d", line, got, want)
		}
	}
}

func TestMermaidDrawsAHeldRequestWhenItArrives(t *testing.T) {
	got, _ := play(lateCommit, run.Options{}).Mermaid()
	for _, line := range []string{
		"Note right of p1: commit is held up",
		"p3->>p2: commit marker",
		"p1->>p3: late commit",
		"p3--xp1: fenced #40;error 90#41;",
	} {
		var found bool
		_, got, found = strings.Cut(got, "  "+line+"\n")
		if !found {
			t.Fatalf("%q is missing, or out of order", line)
		}
	}
}
