package run

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/scripts/check/testtier"
)

// groupHistory draws commands for members and the things around them.
type groupHistory struct {
	*clusterHistory
	careful   bool  // members process what they have polled before they commit
	timeoutsS []int // the session timeout and the poll interval

	options map[string]string // with which each name starts
	groups  map[string]*groupModel
	runs    map[event.Consumer]*client.Member // also those that have ended
	held    map[*client.Member][]place        // polled, and not processed yet
	fetches []event.Fetch                     // of the current poll
	counts  map[string]int                    // of the interesting things, in all histories
}

var memberNames = []string{"ann", "bob", "cat", "dan"}

func (h *groupHistory) countIf(happens bool, what string) {
	if happens {
		h.counts[what]++
	}
}

// members returns those that have not ended.
func (h *groupHistory) members() (all []*client.Member) {
	for _, c := range h.inStepMode().step.Members() {
		all = append(all, c.Member)
	}
	return all
}

func (h *groupHistory) start(name string) {
	if h.options[name] == "" {
		h.options[name] = fmt.Sprintf("--group %s --topic %s",
			pick(h.clusterHistory, "g", "g", "g", "g", "g", "other"),
			pick(h.clusterHistory, h.cluster.Metadata().Topics()...).Name)
		if h.chance(50) {
			h.options[name] += " --instance " + pick(h.clusterHistory, "shared", name)
		}
	}
	h.do("consumer %s %s %s", name, h.options[name], pick(h.clusterHistory, "", "", "--auto-commit"))
}

func (h *groupHistory) poll(m *client.Member, most string) {
	h.fetches = nil
	h.do("poll %s --from %s", most, m.Name)
	for _, f := range h.fetches {
		p := h.partitionNamed(f.Partition)
		for offset := f.Offset; offset < m.Positions[p]; offset++ {
			h.held[m] = append(h.held[m], place{p, offset})
		}
	}
	if h.careful && m.AutoCommit && !m.Ended() {
		h.process(m)
	}
}

func (h *groupHistory) process(m *client.Member) {
	h.do("process --from %s", m.Name)
	for _, record := range h.held[m] {
		h.countIf(h.group(m.Group).processed[record], "a record is processed again")
		h.group(m.Group).processed[record] = true
	}
	delete(h.held, m)
}

func (h *groupHistory) commit(m *client.Member) {
	if h.careful {
		h.process(m)
	}
	h.do("commit --from %s", m.Name)
}

// stall has the group go on without a member, which then commits. Single steps rarely do all that.
func (h *groupHistory) stall(m *client.Member) {
	h.poll(m, "")
	if m.Ended() {
		return
	}
	h.do("freeze %s", m.Name)
	if name := pick(h.clusterHistory, memberNames...); name != m.Name {
		if m.InstanceID != "" && h.chance(30) { // its successor
			h.options[name] = h.options[m.Name]
		}
		h.start(name)
	}
	h.do("rebalance")
	h.do("wait %ds", 1+pick(h.clusterHistory, h.timeoutsS...))
	h.do("thaw %s", m.Name)
	h.commit(m)
}

func (h *groupHistory) memberStep(m *client.Member) {
	switch action := pick(h.clusterHistory, "poll", "commit", "freeze", "poll", "commit", "poll",
		"process", "stall", "leave"); {
	case m.Frozen:
		if h.chance(50) {
			if h.do("thaw %s", m.Name); h.chance(50) {
				h.commit(m)
			}
		}
	case action == "stall":
		h.stall(m)
	case action == "poll":
		h.poll(m, pick(h.clusterHistory, "", "1", "2"))
	case action == "process":
		h.process(m)
	case action == "commit":
		h.commit(m)
	default:
		h.do("%s %s", action, m.Name)
	}
}

func (h *groupHistory) step() {
	c, members := h.clusterHistory, h.members()
	p, n := pick(c, h.cluster.Metadata().Partitions()...), pick(c, h.cluster.Nodes()...)
	switch action := pick(c, "member", "rebalance", "wait", "member", "start", "member", "send",
		"member", "rebalance", "wait", "member", "start", "coordinator", "grow", "broker"); {
	case action == "start" || len(members) == 0:
		h.start(pick(c, memberNames...))
	case action == "member":
		h.memberStep(pick(c, members...))
	case action == "rebalance":
		h.do("rebalance")
	case action == "wait":
		timeoutMs := 1000 * pick(c, h.timeoutsS...)
		h.do("wait %dms", pick(c, timeoutMs+1, timeoutMs, timeoutMs-1, timeoutMs/2, 1))
	case action == "coordinator":
		h.do("restart coordinator")
	case action == "grow" && len(p.Topic.Partitions()) < 6:
		h.do("topic %s partitions=%d", p.Topic.Name, len(p.Topic.Partitions())+1)
	case !n.Up():
		h.do("restart %s", n.Name)
	case action == "broker":
		h.do("crash %s", n.Name)
	default:
		h.do("send a=1 b=2 c=3 d=4 --topic %s", p.Topic.Name)
		h.do("replicate")
	}
}

// settle ends every fault, and gives the groups the time to notice.
func (h *groupHistory) settle() {
	for _, n := range h.cluster.Nodes() {
		h.do("restart %s", n.Name)
	}
	h.do("replicate")
	for _, m := range h.members() {
		if m.Frozen {
			h.do("thaw %s", m.Name)
		}
	}
	for range 3 {
		h.do("rebalance")
		for range 2 * slices.Max(h.timeoutsS) / slices.Min(h.timeoutsS) { // nobody times out
			h.do("wait %dms", 600*slices.Min(h.timeoutsS))
			h.do("rebalance")
		}
	}
}

// checkSettled has each member read to the end.
func (h *groupHistory) checkSettled(name string) {
	g, owners, read := h.groups[name], map[*meta.Partition]int{}, map[string]bool{}
	for _, m := range h.members() {
		if m.Group != name {
			continue
		}
		if m.State != event.Stable || m.Generation != g.generation || !slices.Contains(g.members, m) {
			h.failf("settled: %s is %s in generation %d of %d", m.Name, m.State, m.Generation,
				g.generation)
		}
		for _, p := range m.Owned {
			owners[p]++
		}
		read[m.Topic] = true
		h.poll(m, "")
		h.process(m)
	}
	h.eachPartition(func(p *meta.Partition) {
		if owners[p] > 1 || read[p.Topic.Name] && owners[p] == 0 && !g.replaced {
			h.failf("settled: %s has %d owners in %s", p.Name(), owners[p], name)
		} else if owners[p] == 1 {
			h.countIf(true, "a partition settles")
			h.checkProcessed(g, p, h.cluster.LeaderOf(p).Log().LogEnd())
		}
	})
	if h.careful && len(read) > 0 {
		h.do("expect lost=0 --group %s", name)
	}
}

func runGroupHistory(t *rapid.T, counts map[string]int) *groupHistory {
	c := &clusterHistory{probe: newProbe(Options{}), t: t}
	h := &groupHistory{clusterHistory: c, careful: !c.chance(25), counts: counts,
		timeoutsS: pick(c, []int{10, 20}, []int{20, 10}), options: map[string]string{},
		groups: map[string]*groupModel{}, held: map[*client.Member][]place{},
		runs: map[event.Consumer]*client.Member{}}
	h.onEvent = h.watch
	h.do("config replicas=%d partitions=%d partition.assignment.strategy=%s session.timeout.ms=%d000 "+
		"max.poll.interval.ms=%d000", pick(c, 1, 1, 2), pick(c, 3, 4, 2, 1),
		pick(c, "cooperative-sticky", "range", "roundrobin"), h.timeoutsS[0], h.timeoutsS[1])
	h.do("producer till --acks all")
	h.do("send a=1 b=2 c=3 d=4")
	h.do("replicate")
	if h.chance(25) {
		h.do("topic bills partitions=2")
	}
	for _, name := range memberNames[:pick(c, 2, 1, 3)] {
		h.start(name)
	}
	for steps := pick(c, 60, 30, 10); steps > 0 && h.fault == ""; steps-- {
		h.step()
		h.checkStoredOffsets()
	}
	if h.fault == "" {
		h.settle()
		for _, name := range slices.Sorted(maps.Keys(h.groups)) {
			h.checkSettled(name)
		}
	}
	h.failIfDifferent(h.checkExpectations())
	return h
}

// The invariants of each group, by the first word of their message:
//   - generation: it rises by one. A restart goes back to the last that was assigned, or empty.
//   - owners: no partition has two in one generation, but for two runs of a static member. An
//     owner has subscribed to its topic.
//   - hand-over: nobody is assigned a partition that another member owned when it joined.
//   - commit: one is accepted only from a member of the current generation, for its partitions.
//   - stored: a committed offset is that of the last accepted commit, also after a restart.
//   - lost: if members process before they commit, every record below a committed offset has been
//     processed, and in the end every record.
//   - settled: once the faults end, every running member is in the current generation, and each
//     partition has one owner. After a static member's restart it may have none, as in Kafka.
func TestRandomGroupsKeepTheInvariants(t *testing.T) {
	testtier.Require(t, testtier.CI)
	counts := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		if h := runGroupHistory(t, counts); h.fault != "" {
			t.Fatalf("%s\n# failure.klog\n%s", h.fault, h.script())
		}
	})
	t.Log(counts)
	if flag.Lookup("rapid.seed").Value.String() != "1" || !testtier.Includes(testtier.Full) {
		return // only the default run is known to reach them all
	}
	for _, what := range []string{"a session expires", "a rebalance times out", "a poll interval ends",
		"a static member returns to a stable group", "a member is fenced",
		"a member loses its partitions", "a member gives up some and keeps the rest",
		"a leader sees new partitions", "a restart undoes a generation", "a restart loses a request",
		"a restart follows a commit", "an automatic commit", "a commit gets NONE",
		"a commit gets UNKNOWN_MEMBER_ID", "a commit gets ILLEGAL_GENERATION",
		"a commit gets FENCED_INSTANCE_ID", "a record is processed again", "a partition settles"} {
		if counts[what] == 0 {
			t.Errorf("in no history: %s", what)
		}
	}
}
