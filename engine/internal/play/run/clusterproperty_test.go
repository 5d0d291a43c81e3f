package run

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/scripts/check/testtier"
)

// clusterHistory draws commands that suit the cluster's state, and checks it after each one.
type clusterHistory struct {
	*probe
	t     *rapid.T
	lines []string
	fault string // the first broken invariant

	fsync, unclean, cleaning, snapshots bool
	retained, compacted                 bool

	values    int
	requests  map[*sim.Batch]bool                 // acks=all; removed once their ack is checked
	committed map[*meta.Partition]map[int64]entry // what a leader has had below its high watermark
}

type entry struct{ key, value string } // the value of a tombstone is "null"

// replicaLog is a broker's records by offset.
type replicaLog struct {
	event.Offsets
	records map[int64]entry
}

func (h *clusterHistory) failf(format string, args ...any) {
	if h.fault == "" {
		h.fault = fmt.Sprintf(format, args...)
	}
}

func (h *clusterHistory) do(format string, args ...any) {
	line := strings.TrimSpace(fmt.Sprintf(format, args...))
	h.lines = append(h.lines, line)
	refusal, difference := h.runLine(line)
	if refusal != nil || h.Errors != nil {
		h.failf("error: %v %s", refusal, errorsOf(h.Session))
	}
	h.failIfDifferent(difference)
}

func (h *clusterHistory) failIfDifferent(difference error) {
	if difference != nil {
		h.failf("model: after line %d: %v", len(h.lines), difference)
	}
}

func (h *clusterHistory) isReplicated() bool { return len(h.cluster.Nodes()) > 1 }

func (h *clusterHistory) chance(percent int) bool {
	return rapid.IntRange(0, 99).Draw(h.t, "percent") >= 100-percent
}

func pick[T any](h *clusterHistory, from ...T) T { return rapid.SampledFrom(from).Draw(h.t, "one") }

func (h *clusterHistory) replicas(p *meta.Partition) (all []*sim.Replica) {
	for _, n := range h.cluster.Nodes() {
		all = append(all, n.Replica(p))
	}
	return all
}

func (h *clusterHistory) eachPartition(check func(*meta.Partition)) {
	for _, p := range h.cluster.Metadata().Partitions() {
		check(p)
	}
}

// naming returns the options that name a partition.
func naming(p *meta.Partition) string {
	return fmt.Sprintf("--topic %s --partition %d", p.Topic.Name, p.Index)
}

func (h *clusterHistory) read(n *sim.Replica) replicaLog {
	offsets, _ := n.Offsets()
	batches, err := n.Batches()
	if err != nil || offsets.Start > offsets.HighWatermark || offsets.HighWatermark > offsets.End {
		h.failf("offsets: %s has %+v, %v", n.Name, offsets, err)
	}
	log := replicaLog{offsets, map[int64]entry{}}
	for r := range recordsFrom(batches, offsets.Start) {
		log.records[r.Offset] = entry{string(r.Key), literal.Quote(r.Value)}
	}
	return log
}

// latest returns each key's last value below an offset, leaving out the deleted keys.
func (l replicaLog) latest(below int64) map[string]string {
	state := map[string]string{}
	for offset := l.Start; offset < below; offset++ {
		if e, ok := l.records[offset]; ok && e.value == "null" {
			delete(state, e.key)
		} else if ok {
			state[e.key] = e.value
		}
	}
	return state
}

func (h *clusterHistory) send(p *meta.Partition) {
	command := "delete " + pick(h, "a", "b", "c")
	if !h.chance(15) {
		command = "send"
		for range pick(h, 1, 1, 2, 3) {
			h.values++
			command += fmt.Sprintf(" %s=v%d", pick(h, "a", "b", "c"), h.values)
		}
	}
	command += " --from " + pick(h, "safe", "safe", "plain") + " --acks " + pick(h, "all", "all", "1")
	command += " " + pick(h, "--topic "+p.Topic.Name, "--topic "+p.Topic.Name, naming(p))
	if len(h.inStepMode().step.Sends()) > 0 && h.chance(25) {
		command = fmt.Sprint("resend ", max(1, len(h.inStepMode().step.Sends())-pick(h, 0, 0, 1, 2, 6)))
	}
	fault := ""
	if h.chance(15) {
		fault = pick(h, "--drop ack", "--crash-after page-cache --keep 30", "--crash-after sync",
			"--crash-after publish", "--crash-after answer")
	}
	h.do("%s %s", command, fault)
	for _, b := range h.last.batches {
		if b.Acks == partition.AcksAll {
			h.requests[b] = true
		}
	}
}

func (h *clusterHistory) compact(n *sim.Replica, which string) {
	before, crash := h.read(n), ""
	if h.chance(25) {
		h.do("fsync %s", n.Name) // so that the crash loses nothing else
		crash = "--crash-after " + pick(h, strings.Split(event.SwapSteps, "|")...)
	}
	h.do("compact %s %s %s", n.Name, which, crash)
	after := h.read(n)
	h.compacted = true
	for _, below := range []int64{before.HighWatermark, before.End} {
		if before.Offsets != after.Offsets || !maps.Equal(before.latest(below), after.latest(below)) {
			h.failf("compaction: %s had %v, and has %v", n.Name, before, after)
		}
	}
	for offset, e := range after.records {
		if before.records[offset] != e {
			h.failf("compaction: %s has a new record at %d", n.Name, offset)
		}
	}
}

func (h *clusterHistory) step() {
	partitions := h.cluster.Metadata().Partitions()
	p := pick(h, partitions...)
	n, which := pick(h, h.replicas(p)...), pick(h, naming(p), naming(p), "--topic "+p.Topic.Name, "")
	lacks := func(p *meta.Partition) bool { return !p.ISR.Has(n.ID) }
	several := h.isReplicated()
	actions := []string{"send", "fetch", "send", "fetch", "fetch", "elect", "replicate", "crash",
		"restart", "isolate", "wait", "roll"}
	if h.cleaning {
		actions = append(actions, "compact", "compact", "roll", "retain")
	}
	if len(partitions) > 1 && len(partitions) < 4 {
		actions = append(actions, "topic")
	}
	switch action := pick(h, actions...); {
	case !n.Up() && h.chance(70):
		h.do("restart %s", n.Name)
	case action == "topic" && len(h.cluster.Metadata().Topics()) == 1 && h.chance(70):
		h.do("topic bills min.insync.replicas=%d segment.bytes=150", pick(h, 1, 2))
	case action == "topic":
		h.do("topic %s partitions=%d", p.Topic.Name, len(p.Topic.Partitions())+1)
	case action == "wait":
		h.do("wait %s", pick(h, "1s", "20s", "31s"))
	case action == "replicate":
		h.do("replicate %s", which)
	case action == "isolate" && several && n.Isolated:
		h.do("heal %s", n.Name)
	case action == "isolate" && several:
		h.do("isolate %s", n.Name)
	case action == "send", !n.Up():
		h.send(p)
	case action == "fetch" && !n.Leads():
		h.do("replicate %s %s", n.Name, which)
	case action == "elect" && several && !slices.ContainsFunc(partitions, lacks):
		h.do("elect %s %s", n.Name, which)
	case action == "elect" && several && !lacks(p):
		h.do("elect %s %s", n.Name, naming(p))
	case action == "elect" && several && h.unclean:
		h.do("elect %s --unclean %s", n.Name, which)
	case action == "crash":
		h.do("crash %s --keep %d", n.Name, pick(h, 0, 0, 30, 100))
	case action == "compact":
		h.compact(n, which)
	case action == "retain":
		h.retained = true
		h.do("retain %s %s", n.Name, which)
	case action == "restart":
		h.do("restart %s", n.Name)
	case action == "roll":
		h.do("roll %s %s", n.Name, naming(p))
	}
}

// checkDurability holds with fsync and clean elections.
func (h *clusterHistory) checkDurability(p *meta.Partition) {
	if h.committed[p] == nil {
		h.committed[p] = map[int64]entry{}
	}
	leader, committed := h.read(h.cluster.LeaderOf(p)), h.committed[p]
	for offset, e := range leader.records {
		if _, known := committed[offset]; !known && offset < leader.HighWatermark {
			committed[offset] = e
		}
	}
	for r := range h.requests {
		if r.State == event.Pending || r.Partition != p {
			continue
		}
		delete(h.requests, r)
		for it := r.Records.Records(); it.Next() && r.Response != nil &&
			r.Result.Code == kerr.None; {
			offset := r.Result.BaseOffset + int64(it.Record().OffsetDelta)
			if got := committed[offset]; got.value != literal.Quote(it.Record().Value) {
				h.failf("lost: %s acknowledged offset %d, which has %v", p.Name(), offset, got)
			}
		}
	}
	last := map[string]int64{}
	for offset, e := range committed {
		last[e.key] = max(last[e.key], offset)
	}
	for offset, e := range committed {
		got, isThere := leader.records[offset]
		excused := h.retained && offset < leader.Start ||
			h.compacted && (offset < last[e.key] || e.value == "null")
		if got != e && (isThere || !excused) {
			h.failf("lost: %v was committed at %d, and the leader has %v", e, offset, got)
		}
	}
}

func (h *clusterHistory) checkAgreement(p *meta.Partition) {
	seen := map[int64]entry{}
	for _, n := range h.replicas(p) {
		log := h.read(n)
		for offset, e := range log.records {
			if offset >= log.HighWatermark {
				continue
			}
			if other, ok := seen[offset]; ok && other != e {
				h.failf("agreement: offset %d is %v on %s, and %v elsewhere", offset, e, n.Name, other)
			}
			seen[offset] = e
		}
	}
}

// checkOnce holds while producers are remembered: with snapshots, and without retention, which
// can make a follower start again with no producer state.
func (h *clusterHistory) checkOnce(p *meta.Partition) {
	copies := map[string]int{}
	for _, e := range h.committed[p] {
		copies[e.value]++
	}
	for _, one := range h.inStepMode().step.Sends() {
		for _, b := range one.Batches {
			for it := b.Records.Records(); b.Records.HasProducerID() && it.Next(); {
				value := it.Record().Value
				if n := copies[string(value)]; value != nil && (n > 1 || n > 0 && b.Partition != p) {
					h.failf("once: %s is committed %d times in %s", value, n, p.Name())
				}
			}
		}
	}
}

// converge brings every broker back, and checks that they all catch up.
func (h *clusterHistory) converge() {
	for _, n := range h.cluster.Nodes() {
		if h.isReplicated() {
			h.do("heal %s", n.Name)
		}
	}
	h.do("wait 1m") // the waiting requests end, and may crash their broker
	for _, n := range h.cluster.Nodes() {
		h.do("restart %s", n.Name)
	}
	h.eachPartition(func(p *meta.Partition) { h.do("send z=end --from plain --acks 1 %s", naming(p)) })
	h.do("replicate")
	h.eachPartition(func(p *meta.Partition) {
		end := h.cluster.LeaderOf(p).Log().LogEnd()
		for _, n := range h.replicas(p) {
			if log := h.read(n); log.HighWatermark != end || !p.ISR.Has(n.ID) {
				h.failf("convergence: %s has %+v, and %s ends at %d", n.Name, log.Offsets, p.Name(), end)
			}
		}
	})
}

// runClusterHistory stops at the first broken invariant.
func runClusterHistory(t *rapid.T, truncation string) *clusterHistory {
	h := &clusterHistory{probe: newProbe(Options{}), t: t, requests: map[*sim.Batch]bool{},
		committed: map[*meta.Partition]map[int64]entry{}}
	h.fsync, h.unclean = !h.chance(15), h.chance(15)
	h.cleaning, h.snapshots = h.chance(60), h.chance(60)
	safe := h.fsync && !h.unclean
	h.do("config replicas=%d min.insync.replicas=%d truncation=%s fsync=%t snapshots=%t",
		pick(h, 2, 3, 3, 1), pick(h, 1, 2), truncation, h.fsync, h.snapshots)
	h.do("config segment.bytes=%d replica.fetch.max.bytes=%d retention.bytes=%d retention.ms=%d "+
		"delete.retention.ms=10000", pick(h, 100, 250, 1000), pick(h, 1000, 1), pick(h, -1, 200, 0),
		pick(h, -1, 30000))
	h.do("config partitions=%d", pick(h, 1, 2, 1, 3))
	h.do("producer plain")
	h.do("producer safe --idempotent")
	for steps := pick(h, 10, 30, 60); steps > 0 && h.fault == ""; steps-- {
		if h.step(); safe {
			h.eachPartition(h.checkDurability)
			h.eachPartition(h.checkAgreement)
		}
	}
	if h.fault == "" {
		h.converge()
		if safe {
			h.eachPartition(h.checkDurability)
		}
		h.eachPartition(h.checkAgreement)
	}
	if safe && h.snapshots && !h.retained {
		h.eachPartition(h.checkOnce)
	}
	h.failIfDifferent(h.checkExpectations())
	return h
}

func (h *clusterHistory) script() string { return strings.Join(h.lines, "\n") }

// The invariants of each partition, by the first word of their message:
//   - offsets: always, log start <= high watermark <= log end, and every log can be read.
//   - lost: with fsync and clean elections, a record acknowledged with acks=all is committed, and a
//     committed record stays on the leader unless retention or compaction may remove it.
//   - agreement: replicas agree on the offsets that they retain below their high watermarks.
//     Without fsync or with unclean elections, that holds once they have caught up.
//   - compaction: always, also with a crash, it only removes, and keeps each key's last value.
//   - once: an idempotent batch is committed at most once, and only in its own partition.
//   - convergence: always, healed brokers catch up and rejoin the ISR.
//   - model: always, and in the other kinds of history too: see probe.
func TestRandomClustersKeepTheInvariants(t *testing.T) {
	testtier.Require(t, testtier.CI)
	rapid.Check(t, func(t *rapid.T) {
		if h := runClusterHistory(t, "epoch"); h.fault != "" {
			t.Fatalf("%s\n# failure.klog\n%s", h.fault, h.script())
		}
	})
}

func TestRandomClustersLoseRecordsUnderTheOldTruncationRule(t *testing.T) {
	testtier.Require(t, testtier.CI)
	histories := rapid.Custom(func(t *rapid.T) *clusterHistory {
		return runClusterHistory(t, "high-watermark")
	})
	for seed := range 5000 {
		if h := histories.Example(seed); strings.Contains(h.fault, "was committed at") {
			t.Logf("history %d: %s\n%s", seed, h.fault, h.script())
			return
		} else if strings.HasPrefix(h.fault, "model") {
			t.Fatalf("%s\n%s", h.fault, h.script())
		}
	}
	t.Error("no history lost a committed record")
}
