package run

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/storytest"
)

// groupFacts asks the coordinator and the members for their state.
func groupFacts(s *probe, fact func(...any)) {
	coordinator := s.cluster.Coordinator()
	if coordinator == nil {
		return
	}
	for name, topics := range s.topics {
		g, members, leader := coordinator.Group(name), []string{}, any(nil)
		for _, share := range g.Members {
			members = append(members, "consumer:"+share.Member.Name)
		}
		if g.Leader.Run != 0 {
			leader = "consumer:" + g.Leader.Name
		}
		if g.State == group.Dead {
			g.State, g.Generation = group.Empty, 0
		}
		fact("group", name, g.State, g.Generation, leader, slices.Compact(members))
		for _, p := range s.cluster.Metadata().Partitions() {
			offsets, _ := s.cluster.LeaderOf(p).Offsets()
			from := committedOffset(s.Session, name, p)
			if from < 0 {
				from = offsets.Start
			}
			if slices.Contains(topics, p.Topic.Name) {
				fact("lag", name, p.Name(), offsets.HighWatermark-from)
			}
		}
	}
	for _, c := range s.consumers {
		if m, generation := c.Member, any(nil); m != nil {
			if m.Generation >= 0 {
				generation = m.Generation
			}
			fact("member", "consumer:"+c.Name, m.Group, generation, m.Frozen, !m.Ended())
		}
	}
}

// groupFactsOf returns the facts of groupFacts, from the story.
func groupFactsOf(state storytest.State, fact func(...any)) {
	for name, g := range state["groups"] {
		fact("group", name, g["state"], g["generation"], g["leader"], g["members"])
	}
	for _, r := range state["lags"] {
		fact("lag", r["group"], r["partition"], r["lag"])
	}
	for id, m := range state["members"] {
		fact("member", id, m["group"], m["generation"], m["frozen"], state["actors"][id]["up"])
	}
}

// CheckStoryOf is checkStory for a script whose lines end in semicolons.
func CheckStoryOf(t *testing.T, script string) {
	lines := append(strings.Split(script, "; "), "")
	checkStory(t, func(*Session) (line string) {
		line, lines = lines[0], lines[1:]
		return line
	})
}

func (w *scriptWriter) nextInGroup(s *Session) string {
	if len(w.queued) > 0 || w.IntN(6) == 0 {
		return w.next(s)
	}
	name := w.one("k", "m", "n")
	start := "consumer " + name + " --group " + w.one("g", "g", "g", "h") +
		w.sometimes("--auto-commit") + w.sometimes("--instance "+name, "--instance k") +
		w.one("", "", "", w.sometimes("--topic bills"))
	poll, process := "poll --from "+name, "process --from "+name
	w.queued = strings.Split(w.one(start, start, start+";rebalance", "rebalance", "rebalance",
		w.send(), w.send()+";replicate", poll, poll, poll+";"+process, process, "commit --from "+name,
		"commit --from "+name, "freeze "+name, "thaw "+name, "thaw "+name+";"+poll,
		w.one("leave "+name, "restart coordinator"), "wait "+w.one("6s", "46s", "46s", "301s", "8d"),
		w.one("seek earliest --from "+name, "topic orders partitions="+w.one("3", "4"))), ";")
	return w.next(s)
}

func TestTheStoriesOfRandomGroupsAddUpToTheEngine_CI(t *testing.T) {
	scripts := uint64(90)
	if testing.Short() {
		scripts = 6
	}
	for i, assignor := range []string{"range", "roundrobin", "cooperative-sticky"} {
		t.Run(assignor, func(t *testing.T) {
			t.Parallel()
			for seed := uint64(i); seed < scripts; seed += 3 {
				w := &scriptWriter{Rand: rand.New(rand.NewPCG(seed, 1)), left: 60}
				w.queued = []string{"config partitions=" + w.one("2", "3") + w.sometimes("replicas=2") +
					w.sometimes("auto.offset.reset=latest") + w.sometimes("max.poll.interval.ms=30000") +
					" partition.assignment.strategy=" + assignor, "topic bills", w.send()}
				checkStory(t, w.nextInGroup)
			}
		})
	}
}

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
		{oneMember + second, "heartbeat", "error 27", "join again at its next poll"},
		{oneMember + second, "revoke", "give up P0 P1 P2", "eager"},
		{oneMember + second, "assign", "assign", "P0 and P1 for k1; P2 for k2"},
		{oneMember + second, "sync-group", "take P2",
			"P2 moves to consumer k2, which will start at the committed offset, 1."},
		{cooperative + oneMember + second, "revoke", "give up P2", "goes on reading P0 and P1"},
		{cooperative + oneMember + second, "sync-group", "none yet", "must first give up"},
		{"consumer k1 --group g; " + second, "sync-group", "none", "k2 stays idle"},
		{dropped, "evict", "drops k2", "45 seconds without a heartbeat"},
		{dropped, "sync-group", "take P0 P1 P2",
			"P2 moves to consumer k1, which will start at the committed"},
		{dropped + "thaw k2", "thaw", "thawed", "still believes that it owns P2"},
		{dropped + "thaw k2; commit", "offset-commit", "error 25", "not a member"},
		{dropped + "thaw k2; poll", "revoke", "lost P2", "lost its place"},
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

// checkTold looks for an event with this kind and label, and with the text in its sentence.
func checkTold(t *testing.T, script, kind, label, text string) {
	t.Helper()
	events, _ := finalState(t, strings.TrimSuffix(script, "; "))
	var told []string
	if !slices.ContainsFunc(events, func(e storytest.Event) bool {
		if e.Kind == kind {
			told = append(told, fmt.Sprintf("%q, %q", e.Label, e.Text))
		}
		return e.Kind == kind && e.Label == label && strings.Contains(e.Text, text)
	}) {
		t.Errorf("%s: want %q, %q in\n%s", script, label, text, strings.Join(told, "\n"))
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
	if slices.Sort(got); !slices.Equal(got, want) {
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
	if count := len(after) - len(before); count > 22 {
		t.Errorf("it has %d events", count)
	}
}
