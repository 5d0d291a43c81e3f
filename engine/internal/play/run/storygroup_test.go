package run

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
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
	for _, c := range s.inStepMode().consumers {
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

func TestTheStoriesOfRandomGroupsAddUpToTheEngine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := uint64(90)
	if !testtier.Includes(testtier.Full) {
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
