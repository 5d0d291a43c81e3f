package run

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"kaenlog/engine/internal/view/model"
)

// faultHistory is a random script in Kafka mode. A line that cannot run when its turn comes is left
// out, so any part of the faults is a history too.
type faultHistory struct{ setup, faults []string }

// faultWriter makes histories. Its waits are often shorter than a round trip or an election.
type faultWriter struct {
	scriptWriter
	sessionMs int
}

func newFaultWriter(seed int) *faultWriter {
	return &faultWriter{Rand: rand.New(rand.NewPCG(uint64(seed), 0))}
}

// survivable returns a history in which Kafka promises to lose nothing, unless the given settings
// of the cluster and the producer say otherwise.
func (w *faultWriter) survivable(cluster, producer string) faultHistory {
	config := "config mode=kafka replicas=3 min.insync.replicas=2" +
		w.sometimes("partitions=2", "partitions=3") + w.sometimes("network.latency.ms=0",
		"network.latency.ms=3", "network.latency.ms=20")
	if w.sessionMs = 9000; w.IntN(2) == 0 {
		w.sessionMs = 3000
		config += " broker.session.timeout.ms=3000 broker.heartbeat.interval.ms=700" +
			" replica.lag.time.max.ms=" + w.one("1500", "5000")
	}
	h := faultHistory{setup: []string{config + cluster, "producer till" + producer}}
	if w.IntN(2) == 0 {
		h.setup = append(h.setup, "consumer kitchen --group cooks", "wait 4s")
	}
	steps := 4 + w.IntN(14)
	fatal := w.IntN(steps + 1)
	for i := range steps {
		if w.IntN(3) > 0 {
			h.add(w.traffic(), w.moment())
		}
		if i == fatal {
			h.add(w.fatalFault(), w.wait())
		} else {
			h.add(w.mildFault(), w.wait())
		}
	}
	return h
}

// reckless returns a history with any settings, and any number of any faults.
func (w *faultWriter) reckless() faultHistory {
	h := w.survivable(w.sometimes("replicas=1", "replicas=2")+w.sometimes("min.insync.replicas=1")+
		w.sometimes("unclean.leader.election.enable=true", "eligible.leader.replicas.version=0")+
		w.sometimes("flush.messages=1", "flush.messages=3")+w.sometimes("replica.fetch.max.bytes=1")+
		w.one("", " segment.bytes=300 log.retention.check.interval.ms=2000 "+
			w.one("cleanup.policy=compact", "retention.ms=8000", "retention.bytes=300")), w.settings())
	for range 8 {
		w.insert(&h, w.one(w.fatalFault(), w.fatalFault(), "elect --unclean", "restart "+w.broker(),
			"producer "+w.one("till", "bar")+w.settings(), "topic orders partitions=3",
			"consumer "+w.one("kitchen", "grill")+w.one("", " --group cooks", " --group cooks")+
				w.sometimes("--rate 1/s")+w.sometimes("--commit before", "max.poll.records=1")+
				w.sometimes("auto.offset.reset=earliest", "auto.offset.reset=none"),
			w.one("kill", "leave")+" "+w.one("kitchen", "grill"),
			w.one("tear 9", "flip 70", "flip 7")+" --on "+w.broker())+";"+w.wait())
	}
	return h
}

// insert puts lines at a random place among the faults, unless their waits would prolong a burst.
func (w *faultWriter) insert(h *faultHistory, lines string) {
	var more faultHistory
	more.add(lines)
	at := w.IntN(len(h.faults))
	if !slices.Contains(h.faults[max(at-4, 0):at], "load 200/s") {
		h.faults = slices.Insert(h.faults, at, more.faults...)
	}
}

// add takes lines that are separated by semicolons.
func (h *faultHistory) add(lines ...string) {
	h.faults = append(h.faults,
		strings.FieldsFunc(strings.Join(lines, ";"), func(r rune) bool { return r == ';' })...)
}

func (w *faultWriter) settings() string {
	return w.one("", "", " acks=0", " acks=1", " enable.idempotence=false") +
		w.sometimes("retries=0", "retries=1", "request.timeout.ms=1000 delivery.timeout.ms=3000") +
		w.sometimes("batch.size=1", "buffer.memory=32768 max.block.ms=500")
}

func (w *faultWriter) broker() string { return w.one("A", "B", "C") }

func (w *faultWriter) moment() string { return fmt.Sprintf("wait %dms", w.IntN(8<<w.IntN(5))) }

func (w *faultWriter) wait() string {
	ms := []int{w.IntN(4), w.IntN(1000), w.IntN(w.sessionMs), w.sessionMs + w.IntN(w.sessionMs/2),
		w.IntN(5 * w.sessionMs)}[w.IntN(5)]
	if w.IntN(200) == 0 { // beyond the delivery timeout, and perhaps that of a controlled shutdown
		ms = 120_000 + w.IntN(200_000)
	}
	return w.one("", w.moment(), fmt.Sprintf("wait %dms", ms), fmt.Sprintf("wait %dms", ms))
}

func (w *faultWriter) records() string {
	line := "send"
	for range 1 + w.IntN(3) {
		w.values++
		line += fmt.Sprintf(" %sv%d", w.one("a=", "b=", "c=", "d=", ""), w.values)
	}
	return line
}

func (w *faultWriter) traffic() string {
	if w.IntN(8) == 0 { // several batches are in flight when the fault comes
		return "load 200/s;wait 30ms;" + w.mildFault() + ";wait 20ms;load 0"
	}
	return w.records() + w.one("", w.sometimes("--drop ack", "--drop request"))
}

func (w *faultWriter) mildFault() string {
	b := w.broker()
	return w.one("stop "+b, "stop "+b, "restart "+b, "restart "+b, "restart "+b, "isolate "+b,
		"isolate "+b+" --controller", "heal", "heal", "elect --preferred", "restart controller",
		w.one("crash controller", "restart controller"),
		"fault "+w.one("Produce", "Produce", "Fetch", "Metadata", "InitProducerId")+","+
			w.one("drop-request", "drop-response")+","+w.one("once", "times=3"))
}

// fatalFault ends one broker's process, takes its page cache or its disk, or both.
func (w *faultWriter) fatalFault() string {
	b := w.broker()
	back := w.one("", ";"+w.wait()+";restart "+b+w.sometimes("--blank"))
	return w.one("kill "+b+back, "crash "+b+back, "crash "+b+" --keep "+fmt.Sprint(w.IntN(300))+back,
		"restart "+b+" --blank", w.records()+" --crash-after "+w.one("page-cache", "publish", "answer"))
}

// lines yields the history as a session can run it, and then brings everybody back and waits until
// the cluster has settled. The caller runs each line.
func (h faultHistory) lines(s *Session) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		more := true
		run := func(lines ...string) {
			for _, line := range lines {
				more = more && (s.cluster != nil && s.WhyNot(line) != "" || yield(line))
			}
		}
		run(slices.Concat(h.setup, h.faults, []string{"load 0", "fault off", "heal"})...)
		if s.model.ControllerDown {
			run("restart controller")
		}
		for round := 0; round < 30 && (round == 0 || !isSettled(s.model)); round++ {
			for _, b := range s.model.Brokers {
				if !b.Up {
					run("restart " + b.Name)
				}
			}
			run("wait 12s")
		}
	}
}

func isSettled(m *model.Model) bool {
	for _, p := range m.Partitions {
		for _, l := range p.Replicas {
			if !l.Up || l.Stopping || !p.ISR.Has(l.ID) || l.HighWatermark != p.Leader.End {
				return false
			}
		}
		for _, c := range m.Consumers {
			if !c.Ended() && c.Group.Lag(p) != 0 {
				return false
			}
		}
	}
	return m.Sends.Waiting() == 0
}

// shrink leaves out faults for as long as the history still fails.
func (h faultHistory) shrink(fails func(faultHistory) bool) faultHistory {
	for before := -1; before != len(h.faults); {
		before = len(h.faults)
		for i := before - 1; i >= 0; i-- {
			less := faultHistory{h.setup, slices.Concat(h.faults[:i], h.faults[i+1:])}
			keepsLoading := h.faults[i] == "load 0" && slices.Contains(h.faults[:i], "load 200/s")
			if !keepsLoading && fails(less) {
				h = less
			}
		}
	}
	return h
}
