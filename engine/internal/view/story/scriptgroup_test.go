package story_test

import (
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/internal/view/storytest"
)

const (
	// One member that has committed all of a, b and c, which are in P0, P1 and P2.
	oneMember = "config partitions=3; send a --partition 0; send b --partition 1; " +
		"send c --partition 2; consumer k1 --group g; poll; process; commit; "
	second      = "consumer k2 --group g; rebalance; "
	cooperative = "config partition.assignment.strategy=cooperative-sticky; "
	// k2 has d, which it has not committed, and k1 has taken its partition.
	dropped = oneMember + second + "send d --partition 2; poll; freeze k2; wait 46s; poll --from k1; "
)

func TestAnEventOfAGroupOrAKeyGivesItsReason(t *testing.T) {
	for _, c := range []struct{ script, kind, label, text string }{
		{"config partitions=3; send table1=a", "produce", "a", "hash of the key table1 picks"},
		{"config partitions=3; send k=a; send k=b", "produce", "b", "the same key, k"},
		{"config partitions=3; send a", "produce", "a", "P0: without a key"},
		{"config partitions=3; send k=a --partition 1", "produce", "a", "to broker A, with acks=1"},
		{"config partitions=3; send table1=a table2=b", "produce", "a, b", "each key's hash"},
		{"send table2=a; topic orders partitions=3; send table2=b", "produce", "b", "no longer P0"},
		{oneMember, "sync-group", "take P0 P1 P2", "at the beginning: nothing is committed"},
		{oneMember, "offset-commit", "commit 1 1 1", "1 in P0, 1 in P1 and 1 in P2"},
		{oneMember + second, "park", "waits", "k2 waiting until k1 has joined again"},
		{oneMember + second, "heartbeat", "rebalancing (error 27)", "join again at its next poll"},
		{oneMember + second, "revoke", "give up P0 P1 P2", "eager"},
		{oneMember + second, "assign", "assign", "P0 and P1 for k1; P2 for k2"},
		{oneMember + second, "sync-group", "take P2",
			"P2 moves to consumer k2, which will start at the committed offset, 1."},
		{cooperative + oneMember + second, "revoke", "give up P2", "goes on reading P0 and P1"},
		{cooperative + oneMember + second, "sync-group", "none yet", "must first give up"},
		{"consumer k1 --group g; " + second, "sync-group", "none", "k2 stays idle"},
		{dropped, "evict", "drops k2", "no heartbeat for 45 seconds"},
		{dropped, "sync-group", "take P0 P1 P2",
			"P2 moves to consumer k1, which will start at the committed"},
		{dropped + "thaw k2", "thaw", "thawed", "still believes that it owns P2"},
		{dropped + "thaw k2; commit", "offset-commit", "not a member (error 25)", "UNKNOWN_MEMBER"},
		{dropped + "thaw k2; poll", "revoke", "lost P2", "finds that it has lost P2"},
		{dropped + "process --from k1; thaw k2; process", "process", "redo d", "k1 has taken over"},
		{dropped + "thaw k2; process; process --from k1", "process", "redo d", "k2 did that work"},
		{oneMember + "seek earliest; poll; process", "process", "redo a, b, c", "gone back"},
		{oneMember + "wait 301s", "poll-timeout", "no poll", "not polled for 5 minutes"},
		{oneMember + "wait 301s; commit", "refuse", "no commit", "out of the group"},
		{oneMember + "leave k1", "group", "empty", "committed offsets stay"},
		{oneMember + "consumer k1 --group g; poll", "park", "waits", "until the old k1"},
		{oneMember + "restart coordinator", "start", "start", "commits back from its disk"},
	} {
		checkTold(t, c.script, c.kind, c.label, c.text)
	}
}

func TestADroppedMemberOnlyBelievesInItsPartition(t *testing.T) {
	_, state := finalState(t, dropped+"thaw k2")
	var got []string
	for _, a := range state.Where("assignments", "partition", "orders-2") {
		m := state["members"][a.Text("actor")]
		got = append(got, fmt.Sprintln(a["actor"], a["standing"], m["status"], m["lag"]))
	}
	want := []string{"consumer:k1 owned active 1\n", "consumer:k2 stale out 0\n"}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAMembersPollTellsEmptyFetchesOnlyIfItFindsNothing(t *testing.T) {
	for script, want := range map[string]int{"poll": 3, "send d --partition 1; poll": 0} {
		events, _ := finalState(t, oneMember+script)
		empty := slices.DeleteFunc(events, func(e storytest.Event) bool { return e.Label != "nothing" })
		if len(empty) != want {
			t.Errorf("%s: %d empty fetches, want %d", script, len(empty), want)
		}
	}
}

func TestARebalanceOfThreeMembersIsShortEnoughToWatch(t *testing.T) {
	script := oneMember + second + "consumer k3 --group g"
	before, _ := finalState(t, script)
	after, _ := finalState(t, script+"; rebalance")
	count := len(after) - len(before)
	if count > 22 {
		t.Errorf("it has %d events", count)
	}
}
