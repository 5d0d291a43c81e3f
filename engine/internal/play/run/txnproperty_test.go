package run

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/scripts/check/testtier"
)

// txnModel is a transaction as its application knows it, from the outcomes of its calls alone.
type txnModel struct {
	values []string
	sends  []int // their numbers, for resend

	asked              bool // its commit has been called, and may have taken effect
	committed, aborted bool // the call has succeeded; committed also once any of it was read
}

// txnHistory draws commands for transactional producers and the things around them.
type txnHistory struct {
	*clusterHistory
	delays bool

	names   []string
	current map[*step.Transactor]*txnModel
	all     []*txnModel
	owner   map[string]*txnModel      // by value; nil for a plain producer's
	noted   map[*meta.Partition]int64 // the offset up to which committed is known
	fetched event.Fetch               // the last
	counts  map[string]int            // of the interesting things, in all histories

	// Each txn offsets has a position of its own, which is its index here.
	offsetOwners []*txnModel
	sending      map[*step.Transactor]int64
	sentOffsets  []int64 // those that were accepted, in that order
	lateOffsets  bool    // so the order in the log may be another
}

func (h *txnHistory) watch(e event.Event) {
	switch e := e.What.(type) {
	case event.Message:
		if f, ok := e.Body.(event.Fetch); ok {
			h.fetched = f
		}
	case event.TxnChanged:
		if e.Cause == txn.Fenced {
			h.counts["a fence"]++
		} else if e.Cause == txn.TimedOut {
			h.counts["a timeout"]++
		}
	case event.Call:
		h.counts[fmt.Sprintf("%s gets %s", e.Kind, e.Outcome())]++
		p := h.inStepMode().producers[e.Name].Txn
		switch t := h.current[p]; {
		case e.Awaits != "":
		case e.Err != kerr.None && e.Kind == event.CallCommit && !e.Sent && t != nil:
			t.asked = false
		case e.Err != kerr.None:
		case e.Kind == event.CallBegin:
			h.current[p] = &txnModel{}
			h.all = append(h.all, h.current[p])
		case e.Kind == event.CallOffsets:
			h.sentOffsets = append(h.sentOffsets, h.sending[p])
		case e.Kind == event.CallCommit:
			t.committed = true
		case e.Kind == event.CallAbort:
			t.aborted = true
		}
	}
}

func (h *txnHistory) start(name string) {
	if !slices.Contains(h.names, name) {
		h.names = append(h.names, name)
	}
	h.do("producer %s --transactional --id %s", name, strings.Replace(name, "spare", "till", 1))
}

// faultOf returns one of some options now and then, or --delay if the history has delays.
func (h *txnHistory) faultOf(options ...string) string {
	if h.delays && h.chance(20) {
		return "--delay"
	} else if h.chance(20) {
		return pick(h.clusterHistory, options...)
	}
	return ""
}

func (h *txnHistory) sendValues(name string, t *txnModel, fault string) {
	c, command := h.clusterHistory, "send"
	for range pick(c, 2, 1, 3) {
		h.values++
		value := fmt.Sprint("v", h.values)
		command += fmt.Sprintf(" %s=%s", pick(c, value, "a", "b"), value)
		if h.owner[value] = t; t != nil {
			t.values = append(t.values, value)
		}
	}
	p, before := pick(c, h.cluster.Metadata().Partitions()...), len(h.inStepMode().step.Sends())
	h.do("%s --from %s %s %s", command, name, pick(c, "--topic "+p.Topic.Name, naming(p)), fault)
	if t != nil && len(h.inStepMode().step.Sends()) > before {
		t.sends = append(t.sends, len(h.inStepMode().step.Sends()))
	}
}

func (h *txnHistory) producerStep(name string) {
	c, p := h.clusterHistory, h.inStepMode().producers[name].Txn
	t, drops := h.current[p], []string{"--drop ack", "--drop request"}
	endFaults := append(drops, "--crash-after prepare", "--crash-after marker")
	switch action := pick(c, "send", "commit", "send", "commit", "send", "abort", "offsets",
		"resend"); {
	case p.Waiting != nil:
		h.repair()
	case p.Phase == event.Fatal:
		h.start(name)
	case p.Phase == event.Ready:
		h.do("txn begin --from %s", name)
		h.sendValues(name, h.current[p], "")
	case action == "commit":
		t.asked = true
		h.do("txn commit --from %s %s", name, h.faultOf(endFaults...))
	case action == "abort" || p.Phase == event.Abortable && h.chance(70):
		h.do("txn abort --from %s %s", name, h.faultOf(endFaults...))
	case action == "offsets":
		h.sending[p], h.offsetOwners = int64(len(h.offsetOwners)), append(h.offsetOwners, t)
		fault := h.faultOf(drops...)
		h.lateOffsets = h.lateOffsets || fault == "--delay"
		h.do("seek %d", h.sending[p])
		h.do("txn offsets --from %s %s", name, fault)
	case action == "resend" && len(t.sends) > 0:
		h.do("resend %d", pick(c, t.sends...))
	default:
		h.sendValues(name, t, h.faultOf(append(drops, "--crash-after page-cache --keep 30",
			"--crash-after sync")...))
	}
}

func (h *txnHistory) brokerStep() {
	c := h.clusterHistory
	p := pick(c, h.cluster.Metadata().Partitions()...)
	n, actions := pick(c, h.replicas(p)...), []string{"crash", "elect", "isolate", "roll"}
	if h.cleaning {
		actions = append(actions, "compact", "compact", "compact", "retain")
	}
	switch action := pick(c, actions...); {
	case !n.Up():
		h.do("restart %s", n.Name)
	case action == "crash":
		h.do("crash %s --keep %d", n.Name, pick(c, 0, 30))
	case action == "elect" && h.isReplicated() && p.ISR.Has(n.ID):
		h.do("elect %s %s", n.Name, naming(p))
	case action == "isolate" && h.isReplicated() && !n.Isolated:
		h.do("isolate %s", n.Name)
	case action == "retain":
		h.retained = true
		h.do("retain %s %s", n.Name, naming(p))
	case action == "compact":
		h.compacted = true
		h.do("roll %s %s", n.Name, naming(p))
		h.do("compact %s %s %s", n.Name, naming(p),
			pick(c, "", "", "", "--crash-after "+pick(c, strings.Split(event.SwapSteps, "|")...)))
	default:
		h.do("roll %s %s", n.Name, naming(p))
	}
}

// repair ends every fault of the brokers.
func (h *txnHistory) repair() {
	for _, n := range h.cluster.Nodes() {
		if n.Isolated {
			h.do("heal %s", n.Name)
		}
		if !n.Up() {
			h.do("restart %s", n.Name)
		}
	}
	h.do("replicate")
}

func (h *txnHistory) step() {
	c := h.clusterHistory
	switch action := pick(c, "producer", "producer", "deliver", "producer", "producer", "broker",
		"producer", "repair", "producer", "broker", "producer", "repair", "other"); {
	case action == "deliver" && h.inStepMode().step.Delayed() > 0:
		h.do("deliver")
	case action == "broker":
		h.brokerStep()
	case action == "repair":
		h.repair()
	case action != "other":
		h.producerStep(pick(c, h.names...))
	case h.chance(30):
		h.start(pick(c, "spare", "cart", "till"))
	case h.chance(30):
		h.sendValues("plain", nil, "")
	default:
		h.do("%s", pick(c, "restart coordinator", "wait 20s", "wait 61s", "compact --offsets"))
	}
}

// tookEffect notes that something of a transaction was read.
func (h *txnHistory) tookEffect(t *txnModel, what any) {
	if t != nil {
		if t.committed = true; !t.asked || t.aborted {
			h.failf("torn: %v was read, but its transaction has not committed", what)
		}
	}
}

// checkReader reads a partition as a read_committed consumer, and returns where that stops.
func (h *txnHistory) checkReader(p *meta.Partition) (lastStable int64) {
	if h.do("fetch earliest --isolation read_committed %s", naming(p)); h.fetched.State != event.Done {
		return -1
	}
	f, read := h.fetched, map[string]bool{}
	for r := range f.Records(f.End()) {
		if value := string(r.Value); !r.IsMarker && !r.IsDropped {
			if h.tookEffect(h.owner[value], value); read[value] && !h.retained {
				h.failf("once: %s was read twice", value)
			}
			read[value] = true
		} else if !r.IsMarker {
			h.counts["a reader drops a record"]++
		}
	}
	last := map[string]int64{} // the offset of each key that compaction may keep
	for offset, e := range h.committed[p] {
		if t := h.owner[e.value]; t == nil || t.asked && !t.aborted {
			last[e.key] = max(last[e.key], offset)
		}
	}
	for offset, e := range h.committed[p] {
		t, cleaned := h.owner[e.value], offset < f.Offset || h.compacted && offset < last[e.key]
		if t != nil && t.committed && offset < f.LastStable && !cleaned && !read[e.value] {
			h.failf("torn: %s at %d of %s has committed, but was not read", e.value, offset, p.Name())
		}
	}
	return f.LastStable
}

// noteLog remembers what a leader has below its high watermark, before any cleaning.
func (h *txnHistory) noteLog(p *meta.Partition) {
	if offsets, _ := h.cluster.LeaderOf(p).Offsets(); offsets.HighWatermark <= h.noted[p] {
		return
	}
	leader := h.read(h.cluster.LeaderOf(p))
	h.noted[p] = leader.HighWatermark
	for offset, e := range leader.records {
		if offset < leader.HighWatermark {
			h.committed[p][offset] = e
		}
	}
}

func (h *txnHistory) checkOffset() int64 {
	first := h.cluster.Leader().Partition
	offset := committedOffset(h.Session, h.inStepMode().consumers["reader"].Group, first)
	if offset >= 0 {
		h.tookEffect(h.offsetOwners[offset], fmt.Sprint("the offset ", offset))
	}
	return offset
}

// checkSettled lets every transaction end, and reads everything.
func (h *txnHistory) checkSettled() {
	for range 2 { // a call that has waited may open one more
		h.repair()
		h.do("wait 61s")
	}
	h.repair()
	h.eachPartition(h.noteLog)
	offset, stored := h.checkOffset(), map[string]bool{}
	for range 2 { // the first round may learn of commits that got no answer
		h.eachPartition(func(p *meta.Partition) {
			if stable, end := h.checkReader(p), h.cluster.LeaderOf(p).Log().LogEnd(); stable != end {
				h.failf("hanging: %s is stable up to %d of %d", p.Name(), stable, end)
			}
			for _, e := range h.committed[p] {
				stored[e.value] = true
			}
		})
	}
	for _, t := range h.all {
		for _, value := range t.values {
			if t.committed && !stored[value] {
				h.failf("torn: %s has committed, but is in no log", value)
			}
		}
	}
	for _, sent := range slices.Backward(h.sentOffsets) {
		if h.offsetOwners[sent].committed {
			if h.counts["an offset commits"]++; offset < 0 || offset != sent && !h.lateOffsets {
				h.failf("torn: the offset is %d, but %d has committed last", offset, sent)
			}
			break
		}
	}
}

func runTxnHistory(t *rapid.T, version int, delays bool, counts map[string]int) *txnHistory {
	c := &clusterHistory{probe: newProbe(Options{}), t: t,
		committed: map[*meta.Partition]map[int64]entry{}}
	h := &txnHistory{clusterHistory: c, delays: delays, counts: counts, owner: map[string]*txnModel{},
		current: map[*step.Transactor]*txnModel{}, sending: map[*step.Transactor]int64{},
		noted: map[*meta.Partition]int64{}}
	h.onEvent = h.watch
	// As in Kafka, a follower that is away for longer than delete.retention.ms can miss a marker.
	replicas, markersMs := pick(c, 1, 2, 3), 86_400_000
	if h.cleaning = h.chance(50); replicas == 1 {
		markersMs = 10_000
	}
	h.do("config transaction.version=%d replicas=%d min.insync.replicas=%d partitions=%d "+
		"snapshots=%t", version, replicas, pick(c, 1, 2), pick(c, 2, 1), h.chance(50))
	h.do("config segment.bytes=%d retention.bytes=%d delete.retention.ms=%d "+
		"replica.fetch.max.bytes=%d", pick(c, 1000, 250), pick(c, 400, 0), markersMs, pick(c, 1000, 1))
	h.do("topic bills")
	h.eachPartition(func(p *meta.Partition) { h.committed[p] = map[int64]entry{} })
	h.do("producer plain")
	h.do("consumer reader")
	for _, name := range []string{"till", "cart"}[:pick(c, 1, 2)] {
		h.start(name)
	}
	for steps := pick(c, 30, 15, 50); steps > 0 && h.fault == ""; steps-- {
		h.step()
		if h.eachPartition(h.noteLog); h.chance(30) {
			h.checkReader(pick(c, h.cluster.Metadata().Partitions()...))
		}
		h.checkOffset()
	}
	if h.fault == "" {
		h.checkSettled()
	}
	h.failIfDifferent(h.checkExpectations())
	return h
}

// The invariants, by the first word of their message. They hold with fsync and clean elections,
// under version 2 also with delayed requests:
//   - torn: a read_committed reader gets nothing of a transaction, nor does its offset count,
//     unless its producer has asked to commit it and has not aborted it. Once it has committed, or
//     any of it was read, the reader gets all of it below the last stable offset that cleaning has
//     left.
//   - once: no record is read twice, unless retention has made a replica forget its producers.
//   - hanging: once the faults end and the timeouts pass, every log is stable up to its end.
func TestRandomTransactionsKeepTheInvariants(t *testing.T) {
	testtier.Require(t, testtier.CI)
	counts := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		version := rapid.SampledFrom([]int{2, 1}).Draw(t, "version")
		if h := runTxnHistory(t, version, version == 2, counts); h.fault != "" {
			t.Fatalf("%s\n# failure.klog\n%s", h.fault, h.script())
		}
	})
	t.Log(counts)
	if flag.Lookup("rapid.seed").Value.String() != "1" || !testtier.Includes(testtier.Full) {
		return // only the default run is known to reach them all
	}
	for _, what := range []string{"a fence", "a timeout", "a reader drops a record",
		"an offset commits", "commit gets NONE", "commit gets PENDING", "commit gets PRODUCER_FENCED",
		"commit gets INVALID_TXN_STATE", "abort gets NONE", "send gets PENDING"} {
		if counts[what] == 0 {
			t.Errorf("in no history: %s", what)
		}
	}
}

func TestRandomDelaysTearATransactionUnderVersion1(t *testing.T) {
	testtier.Require(t, testtier.CI)
	histories := rapid.Custom(func(t *rapid.T) *txnHistory {
		return runTxnHistory(t, 1, true, map[string]int{})
	})
	for seed := range 5000 {
		if h := histories.Example(seed); strings.HasPrefix(h.fault, "torn") {
			t.Logf("history %d: %s\n%s", seed, h.fault, h.script())
			return
		} else if h.fault != "" {
			t.Fatalf("%s\n%s", h.fault, h.script())
		}
	}
	t.Error("no history tore a transaction")
}
