package run

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

// transactionFacts asks the logs, the coordinator and the producers for their state.
func transactionFacts(s *Session, fact func(...any)) {
	if !s.cluster.HasTransactions() {
		return
	}
	for _, p := range s.cluster.Metadata().Partitions() {
		for _, n := range s.cluster.Nodes() {
			fact("stable", n.Name+"/"+p.Name(), n.Replica(p).LastStable())
		}
		leader := s.cluster.LeaderOf(p)
		offsets, _ := leader.Offsets()
		batches, _ := leader.Batches()
		lastStable := leader.LastStable()
		for i, outcome := range isolation.Outcomes(batches) {
			if outcome != isolation.Aborted && batches[i].BaseOffset() < lastStable {
				for r := range recordsFrom(batches[i:i+1], offsets.Start) {
					fact("readable", p.Name(), literal.Quote(r.Value))
				}
			}
		}
	}
	for _, t := range s.cluster.Coordinator().Transactions() {
		fact("transaction", t.ID, t.State, t.Producer.ID, t.Producer.Epoch)
		for _, each := range t.Partitions {
			if p := s.cluster.PartitionOf(each); p != nil {
				fact("unmarked", t.ID, p.Name())
			} else {
				fact("unmarked", t.ID, "offsets")
			}
		}
	}
	for _, p := range s.inStepMode().producers {
		if t := p.Txn; t != nil && t.ID != txn.NoProducer.ID {
			fact("producer", "producer:"+p.Name, t.ID, t.Epoch, t.Phase == event.InTransaction,
				t.Phase == event.Abortable, t.Phase == event.Fatal)
		}
	}
	fact("held", s.inStepMode().step.Delayed())
}

// transactionFactsOf returns the facts of transactionFacts, from the story.
func transactionFactsOf(state storytest.State, fact func(...any)) {
	if state["producers"] == nil {
		return
	}
	for id, r := range state["replicas"] {
		fact("stable", id, r["lastStable"])
	}
	for _, r := range state["records"] {
		if r["unreadable"] == nil && r["hidden"] == nil {
			var value []byte
			if text, ok := r.Data("value").(string); ok {
				value = []byte(text)
			}
			fact("readable", r["partition"], literal.Quote(value))
		}
	}
	for id, t := range state["transactions"] {
		fact("transaction", id, t["state"], t["producerId"], t["epoch"])
		for _, p := range t["partitions"].([]any) {
			if !slices.Contains(t["marked"].([]any), p) {
				fact("unmarked", id, p)
			}
		}
		if t["offsets"] == "added" {
			fact("unmarked", id, "offsets")
		}
	}
	for id, p := range state["producers"] {
		if status := p["status"]; p["epoch"] != nil {
			fact("producer", id, state["actors"][id]["producerId"], p["epoch"], status == "open",
				status == "failed", status == "fenced")
		}
	}
	fact("held", len(state["held"]))
}

func (w *scriptWriter) nextInTransaction(s *Session) string {
	if len(w.queued) > 0 || w.IntN(3) == 0 {
		return w.next(s)
	}
	name := w.one("p", "p", "p", "q")
	from, at := " --from "+name, w.sometimes("--partition 0", "--topic bills")
	fault := w.sometimes("--delay", "--delay", "--drop ack", "--drop request")
	w.values++
	send := fmt.Sprintf("send %s=v%d%s%s", w.one("a", "b", "c"), w.values, at, from)
	end := "txn " + w.one("commit", "commit", "abort") + from
	start := "producer " + name + " --transactional" + w.sometimes("--id p")
	level := w.one("", " --isolation read_committed", " --isolation read_committed")
	call := w.one(send, send+fault, end, end+fault, end+" --crash-after "+w.one("prepare", "marker"),
		"txn offsets"+from+fault)
	switch t := s.inStepMode().producers[name].Txn; {
	case t == nil || t.Phase == event.Fatal:
		call = start
	case t.Phase == event.Ready:
		call = "txn begin" + from + ";" + send
	case t.Phase != event.InTransaction:
		call = w.one("txn abort"+from, "heal;restart A;replicate")
	}
	w.queued = strings.Split(w.one(call, call, call, call, call, call, w.one(start, "deliver"),
		"deliver", "consumer "+w.one("k", "m")+w.sometimes("--group g")+level,
		"poll"+w.sometimes("1")+";process"+w.sometimes("--sms", "--to bills"),
		"replicate;fetch 0"+at+level+w.sometimes("--max-wait 20s"),
		w.one("wait 61s", "restart coordinator", "wait 8d", "roll;compact")), ";")
	return w.next(s)
}

func TestTheStoriesOfRandomTransactionsAddUpToTheEngine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := uint64(50)
	if !testtier.Includes(testtier.Full) {
		scripts = 4
	}
	for version := range uint64(2) {
		t.Run(fmt.Sprint("version ", version+1), func(t *testing.T) {
			t.Parallel()
			for seed := version; seed < scripts; seed += 2 {
				w := &scriptWriter{Rand: rand.New(rand.NewPCG(seed, 2)), left: 70}
				w.queued = []string{fmt.Sprint(w.config(), " transaction.version=", version+1),
					"topic bills", "consumer k", "producer q --transactional", "producer p --transactional"}
				checkStory(t, w.nextInTransaction)
			}
		})
	}
}
