package story_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/view/storytest"
)

// Story.Replay checks of every script, also the random ones, that each step has one key event.

func lastStepOf(t *testing.T, script string, o run.Options) []storytest.Event {
	t.Helper()
	s := play(script, o)
	if s.Exit() != 0 {
		t.Fatalf("%s: %v", script, s.Errors)
	}
	steps := storyOf(t, s).Steps
	return steps[len(steps)-1]
}

func TestTheKeyEventOfTheLastCommand(t *testing.T) {
	const (
		till   = "producer till --idempotent; "
		pair   = "config replicas=2; "
		split  = "config partitions=2; send table1=tea; "
		member = "send tea; consumer k --group g; poll; "
		open   = "producer till --transactional; txn begin; send tea; "
	)
	for _, c := range []struct{ script, kind, text string }{
		{"producer till", "start", "till starts"},
		{"send tea", "append", "at offset 0, and the log grows by 71 bytes"},
		{"send tea tea", "append", "appends 2 × tea at"},
		{"send tea tea rice", "append", "appends tea, tea and rice at"},
		{"config fsync=off; send tea", "produce", "without waiting for the disk"},
		{"config fsync=off; send tea; fsync", "fsync", "copies tea"},
		{"send tea --drop ack", "produce", "drops the ack"},
		{"send tea --drop ack; resend", "append", "appends tea again"},
		{"send tea --drop request; resend", "append", "the only copy"},
		{till + "send tea; resend", "duplicate", "recognises the retry of tea"},
		{till + "send tea; send rice --seq 0", "duplicate", "mistakes rice for a retry of tea"},
		{"config snapshots=on; " + till + "send rice --seq 1", "append", "accepts seq 1"},
		{till + "send tea; send rice --epoch 1", "append", "Epoch 1 starts a new window"},
		{"send tea --acks 2", "refuse", "acks must be"},
		{"send tea --crash-after receive", "crash", "before it writes tea"},
		{"send tea --crash-after page-cache", "crash", "with its copy of tea"},
		{"send tea --crash-after sync", "crash", "safe on disk, but producer app gets no ack"},
		{"send k=a; roll; compact --crash-after swap", "crash", "leaving a .swap file"},
		{"send tea; crash; tear 9; restart", "truncate", "is lost"},

		{split + "send table1=soup", "append", "same partition: soup lands behind tea in P1"},
		{split + "send soup", "append", "Without a key"},
		{split + "topic orders partitions=3; send table1=soup", "append", "in P0, but tea went to P1"},
		{split + "poll", "fetch", "reads tea"},

		{"consumer kitchen; send tea; fetch 0 --from kitchen", "fetch", "kitchen reads tea"},
		{"consumer kitchen; send tea; fetch 0 --from kitchen; poll", "fetch", "kitchen reads tea"},
		{open + "consumer k --isolation read_committed; fetch 0 --from k", "fetch", "k gets nothing"},
		{"send tea; send rice; fetch 0 --max-bytes 99", "fetch", "gets only tea"},
		{"config index.interval.bytes=1; send a; send b; lookup 1", "lookup", "straight to offset 1"},
		{"send tea; fetch 1", "fetch", "offset 1 is the end of the log"},
		{"send tea; fetch 2", "fetch", "the log ends at offset 1"},
		{"send tea; wait 8d; retain; fetch 0", "fetch", "the log starts at offset 1"},
		{"fetch 0 --max-wait 1s; wait 2s", "fetch", "max wait of 1 second is over"},
		{"fetch 0 --max-wait 1s; send tea", "fetch", "gets tea at once"},
		{"send tea; poll; commit", "offset-commit", "commits offset 1"},
		{"send tea; poll; commit; consumer reader", "skip", "has committed past tea"},
		{"send tea; poll; process; seek 0; poll; process", "process", "gone back to an earlier offset"},

		{pair + "send tea --acks all", "park", "holds the ack back"},
		{pair + "send tea --acks all; replicate", "produce", "so broker A sends the ack"},
		{pair + "send tea --acks 1; replicate", "high-watermark", "Every in-sync replica has tea"},
		{"config replicas=3; send tea; isolate C; replicate", "replica-fetch",
			"still waits for broker C"},
		{pair + "crash A; elect B; send tea --acks all", "produce", "Only broker B is in sync"},
		{"send tea; poll; process", "process", "stays in the log"},
		{"send a b c; poll 1; process; commit; consumer reader", "seek", "2 behind the end"},
		{member + "process", "process", "only after a commit"},
		{member + "commit; process", "process", "stays in the log"},
		{member + "send rice soup; commit", "offset-commit", "the lag there is now 2"},
		{member + "freeze k; wait 1m", "evict", "drops consumer k"},
		{member + "consumer k2 --group g; rebalance", "sync-group", "k2 stays idle"},
		{open + "txn commit", "transaction", "commit is complete"},
		{open + "wait 2m", "txn-timeout", "aborts it"},

		{"wait 1s", "clock", "After 1 second, the log is empty"},
		{"send tea; wait 1d; wait 7d", "clock", "After 7 days, tea is 8 days old"},
		{"send tea --drop ack; wait 29s", "clock", "app still has no ack for tea"},
		{"fetch 0 --max-wait 1s; wait 200ms", "clock", "the fetch still waits"},
		{"crash; wait 1s", "clock", "A is still down"},
		{pair + "isolate B; wait 3s", "clock", "After 3 seconds, broker B cannot fetch"},
		{member + "freeze k; wait 44s", "clock", "k is silent but still a member"},
		{member + "wait 2m", "clock", "polls may be 5 minutes apart"},
		{member + "process; wait 2m", "clock", "heartbeats still keep"},
		{member + "consumer k2 --group g; poll; wait 9s", "clock", "waits for consumer k to poll"},
		{open + "wait 59s", "clock", "still open: its timeout is 1 minute"},
	} {
		step := lastStepOf(t, c.script, run.Options{})
		key := step[slices.IndexFunc(step, func(e storytest.Event) bool { return e.Key })]
		if key.Kind != c.kind || !strings.Contains(key.Text, c.text) {
			t.Errorf("%s: %s %q; want %s %q", c.script, key.Kind, key.Text, c.kind, c.text)
		}
	}
}

func TestAllButTheKeyEventOfAPlainCommandIsRoutine(t *testing.T) {
	for _, script := range []string{
		"send tea",
		"consumer k",
		"send tea; poll; commit",
		"config partitions=3; send tea; consumer k; poll",
	} {
		for _, e := range lastStepOf(t, script, run.Options{}) {
			if !e.Key && e.Weight != 0 {
				t.Errorf("%s: %q weighs %d", script, e.Text, e.Weight)
			}
		}
	}
}

func TestAThaiDurationHasAThaiUnit(t *testing.T) {
	e := lastStepOf(t, "wait 8d", run.Options{Thai: true})[0]
	if e.Label != "+8 วัน" || !strings.HasPrefix(e.Text, "ผ่านไป 8 วัน ") {
		t.Errorf("%q, %q", e.Label, e.Text)
	}
}
