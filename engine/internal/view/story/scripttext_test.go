package story_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/view/storytest"
)

func TestAnEventHasAShortLabelAndGivesItsReason(t *testing.T) {
	const till, compact = "producer till --idempotent; ", "; roll; compact"
	const forgetful = "config snapshots=off; " + till
	for _, c := range []struct{ script, kind, label, text string }{
		{till + "send bill=90 table1=tea --drop request", "produce", "bill=90, tea",
			"Producer till sends bill=90 and tea (seq 0..1) to broker A"},
		{`send "broker down" --acks 0`, "high-watermark", "HW 1", "broker down is stored"},
		{"producer producer; send a", "produce", "ack", "so the producer knows"},
		{"send tea rice soup cake pie", "append", "+ 5 records", "tea, rice and 3 more"},
		{"send stir-fried-noodles", "append", "+ stir-fried-…", "stir-fried-noodles"},
		{"send a --drop ack; wait 31s", "clock", "+1 s", "After 31 seconds, a is 31 seconds old"},
		{"topic orders partitions=2", "create", "+ partition", "gets 1 new partition"},
		{"delete table1", "append", "+ table1=null", "the tombstone for table1"},
		{till + "send a; send b --seq 5", "produce", "out of order (error 45)",
			"SEQUENCE_NUMBER: seq 5 leaves a gap"},
		{till + "send a; send b --seq 5", "refuse", "refused", "seq 5 leaves a gap"},
		{till + strings.Repeat("send a; ", 6), "append", "+ a", "pushes seq 0 out of its window"},
		{till + "send a; roll; send b; restart", "start", "start", "it remembers 2 batches."},
		{forgetful + "send a; roll; send b; restart", "start", "start", "it remembers 1 batch."},
		{forgetful + "send a; roll; producer app; send b; restart", "start", "start",
			"remembers no producer"},
		{"config fsync=off; send a", "produce", "ack", "without waiting for the disk"},
		{"send a --acks 0", "high-watermark", "HW 1", "with acks=0 broker A sends no ack"},
		{"send a --drop ack; resend", "produce", "ack", "the new copy of a, at offset 1"},
		{"send a --crash-after page-cache --keep 40", "crash", "power off", "only 40 bytes"},
		{"send a; roll", "roll", "roll", "closes its segment"},
		{"config segment.bytes=100; send a; send b", "roll", "roll: full", "69 bytes would exceed"},
		{"config segment.bytes=100 replicas=2; send a; send b; replicate", "roll", "roll: full",
			"B starts a new segment at offset 1: 69 + 69 bytes"},
		{"send a; wait 8d; send b", "roll", "roll: too old", "older than segment.ms, 7 d"},
		{"send a; wait 8d; retain", "roll", "roll", "retention can delete only a closed segment"},
		{"send a; wait 8d; retain", "delete", "delete", "older than 7 days"},
		{"send k=tea k=rice" + compact, "compact", "compact", "its key, k, has the newer value rice"},
		{"send k=tea; delete k" + compact, "compact", "compact", "a tombstone has deleted its key"},
		{"delete k" + compact + "; wait 25h; compact", "compact", "compact", "delete.retention.ms"},
		{till + "send k=a; producer app; send k=b" + compact, "compact", "compact", "header stays"},
		{"send a; wait 6d; retain", "keep", "keeps all", "is 6 days old, and the limit is 7 days"},
		{"send k=a; compact", "keep", "keeps all", "roll first"},
		{"send k=a" + compact + "; compact", "compact", "compact", "nothing to remove"},
		{"send k=a" + compact + " --crash-after cleaned; restart", "compact", "discard", ".cleaned"},
		{"send a b; poll 1; commit; poll; commit; compact --offsets", "compact", "compact",
			"keeps 1 commit, and removes 1 older one"},
		{"fetch 0 --min-bytes 100; send a", "high-watermark", "HW 1", "only 69 of its 100 bytes"},
		{"fetch 0 --min-bytes 100; send a; wait 1s", "fetch", "a", "max wait is over"},
		{"fetch 0 --min-bytes 100; send a; send b", "fetch", "a, b", "138 bytes reach min bytes"},
		{"send a; fetch 0 --max-bytes 10", "fetch", "a", "69 bytes exceed max bytes, 10"},
		{"delete k; resend; fetch 0", "fetch", "k=null, k=null", "that the tombstone for k at"},
		{"producer p --transactional; txn begin; delete k; txn abort; fetch 0 --isolation read_committed",
			"filter", "drop k=null", "drops the aborted tombstone for k"},
		{"send a b; fetch 1", "fetch", "b", "skips a to read b"},
		{"send tea; resend; poll; process 1; process", "process", "redo tea", "in the log twice"},
		{"send tea; poll; process; consumer reader; poll; process", "process", "redo tea",
			"no commit covered that work"},
	} {
		events, _ := finalState(t, c.script)
		slices.Reverse(events)
		e := events[slices.IndexFunc(events, func(e storytest.Event) bool { return e.Kind == c.kind })]
		if e.Label != c.label || !strings.Contains(e.Text, c.text) {
			t.Errorf("%s: %q, %q; want %q, %q", c.script, e.Label, e.Text, c.label, c.text)
		}
	}
}

func TestAnErrorOfTheCoordinatorBeginsWithOneArticle(t *testing.T) {
	events, _ := finalState(t, "consumer k --group g; rebalance; freeze k; wait 1m; thaw k; poll")
	refusal := events[slices.IndexFunc(events, func(e storytest.Event) bool {
		return strings.Contains(e.Text, "UNKNOWN_MEMBER_ID")
	})]
	if !strings.HasPrefix(refusal.Text, "The coordinator answers consumer k") {
		t.Errorf("got %q", refusal.Text)
	}
}
