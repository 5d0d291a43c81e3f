package cluster

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// The group of a random history. Each partition has a backlog, and gets records as fast as one
// member processes them, so a member is idle only when something stops it.
const (
	groupPartitions = 3
	memberRate      = 4          // records a second
	pollRecords     = memberRate // so a poll takes a second

	autoCommitSeconds     = 2
	heartbeatSeconds      = 3
	sessionSeconds        = 15
	requestTimeoutSeconds = 8
)

// probe is a value that Kafka and our engine must agree on.
type probe struct {
	line      int // of its expect command, which only asks for the value
	name      string
	tolerance int64 // the largest difference between two numbers that still agree
}

// groupHistory writes a random script of changes to a group and its brokers, each of which settles
// before the next. It does not ask our engine, so a seed's script is the same for every engine.
type groupHistory struct {
	random        *rand.Rand
	autoCommits   bool
	isCooperative bool

	lines  []string
	probes []probe

	members    []string
	started    int
	downBroker string

	// How many records the changes so far may have skipped and repeated, depending on their timing.
	maySkip, mayRepeat int
}

func newGroupHistory(seed uint64) *groupHistory {
	h := &groupHistory{
		random:        rand.New(rand.NewPCG(seed, 1)),
		autoCommits:   seed%2 == 0,
		isCooperative: seed/2%2 == 0,
	}
	h.begin()
	changes := []func(){h.changeBroker, h.changeBroker, h.changeMembers, h.changeMembers,
		h.changeMembers}
	for _, i := range h.random.Perm(len(changes)) {
		changes[i]()
	}
	h.finish()
	return h
}

func (h *groupHistory) script() string { return strings.Join(h.lines, "\n") + "\n" }

func (h *groupHistory) pick(choices ...string) string {
	return choices[h.random.IntN(len(choices))]
}

func (h *groupHistory) add(format string, args ...any) {
	h.lines = append(h.lines, fmt.Sprintf(format, args...))
}

// probe asks for a value. The expectation may have any value of the right type.
func (h *groupHistory) probe(expectation string, tolerance int) {
	h.add("expect %s", expectation)
	name, _, _ := strings.Cut(expectation, "=")
	h.probes = append(h.probes, probe{len(h.lines), name, int64(tolerance)})
}

func (h *groupHistory) begin() {
	assignor := h.pick("range", "roundrobin", "range,cooperative-sticky")
	if h.isCooperative {
		assignor = "cooperative-sticky"
	}
	h.add("config mode=kafka replicas=3 min.insync.replicas=2 %s=3", offsetsReplication)
	h.add("config partitions=%d partition.assignment.strategy=%s", groupPartitions, assignor)
	h.add("config auto.offset.reset=earliest session.timeout.ms=%d", sessionSeconds*1000)
	h.add("producer till linger.ms=500 request.timeout.ms=%d", requestTimeoutSeconds*1000)
	h.add("load 150/s")
	h.add("wait 2s")
	h.add("load %d/s", groupPartitions*memberRate)
	h.join()
	h.join()
	h.settle(12, heartbeatSeconds)
}

func (h *groupHistory) join() {
	h.started++
	name := fmt.Sprint("m", h.started)
	h.members = append(h.members, name)
	commit := "--commit after"
	if h.autoCommits {
		commit = fmt.Sprint("auto.commit.interval.ms=", autoCommitSeconds*1000)
	}
	h.add("consumer %s --group cooks --rate %d/s max.poll.records=%d request.timeout.ms=%d %s",
		name, memberRate, pollRecords, requestTimeoutSeconds*1000, commit)
}

// remove ends a random member with leave or kill.
func (h *groupHistory) remove(command string) {
	i := h.random.IntN(len(h.members))
	h.add("%s %s", command, h.members[i])
	h.members = slices.Delete(h.members, i, i+1)
}

// uncommitted returns the most records that a healthy member processes between two commits.
func (h *groupHistory) uncommitted() int {
	if h.autoCommits {
		return autoCommitSeconds*memberRate + pollRecords
	}
	return pollRecords
}

func (h *groupHistory) changeMembers() {
	const rebalanceSeconds = 15
	var choices []string
	if len(h.members) < groupPartitions {
		choices = append(choices, "join")
	}
	if len(h.members) > 1 {
		choices = append(choices, "leave", "kill")
	}
	change := h.pick(choices...)
	seconds := rebalanceSeconds
	switch change {
	case "join":
		h.join()
		if h.isCooperative {
			// The owner of a partition that moves works on while it cannot commit.
			h.mayRepeat += heartbeatSeconds*memberRate + pollRecords
		}
	case "leave":
		h.remove("leave")
		if h.autoCommits {
			h.maySkip += pollRecords
		} else {
			h.mayRepeat += pollRecords
		}
	case "kill":
		h.remove("kill")
		h.mayRepeat += h.uncommitted()
		seconds += sessionSeconds
	}
	h.settle(seconds, heartbeatSeconds)
}

// changeBroker ends a broker, or restarts the one that is down.
func (h *groupHistory) changeBroker() {
	const fencingSpreadSeconds = 3 // a broker's heartbeat interval, and a client's longest back-off
	if h.downBroker != "" {
		h.add("restart %s", h.downBroker)
		h.downBroker = ""
		h.settle(25, 1)
		return
	}
	h.downBroker = h.pick("A", "B", "C", "C", "C") // C coordinates
	command := h.pick("stop", "kill", "crash")
	h.add("%s %s", command, h.downBroker)
	if command == "crash" { // Java may ask the silent broker once more
		h.settle(35, fencingSpreadSeconds+requestTimeoutSeconds)
	} else {
		h.settle(18, fencingSpreadSeconds)
	}
}

// settle waits, and asks for the group's state. Timing alone can make a member work for
// spreadSeconds more or less during the wait.
func (h *groupHistory) settle(seconds, spreadSeconds int) {
	h.add("wait %dms", seconds*1000+h.random.IntN(1000))
	h.probeGroup()
	perMember := h.uncommitted() + spreadSeconds*memberRate
	h.probeCommits(len(h.members) * perMember)
}

func (h *groupHistory) probeGroup() {
	h.probe("coordinator=none", 0)
	h.probe("members= --group cooks", 0)
	h.probe("group-state=Stable", 0)
	h.probe("skipped-count=0", h.maySkip)
	h.probe("repeated=0 --group cooks", h.mayRepeat)
}

func (h *groupHistory) probeCommits(tolerance int) {
	for i := range groupPartitions {
		h.probe(fmt.Sprint("committed=0 --partition ", i), tolerance)
	}
}

// finish lets the group catch up, after which its commits do not depend on timing.
func (h *groupHistory) finish() {
	h.add("load 0")
	h.add("rate cooks 1000/s")
	h.add("wait 30s") // hundreds of commits may be needed
	h.probeGroup()
	h.probeCommits(0)
}
