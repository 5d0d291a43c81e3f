// Package kafkanote says where a scenario goes another way than Kafka would, because the script
// plays the controller. It only observes, and says nothing where Kafka's outcome depends on timing,
// as after all brokers have lost power.
//
// Source: PartitionChangeBuilder.electAnyLeader and maybePopulateTargetElr, and
// ReplicationControlManager.handleBrokerShutdown and electLeader, 4.1.0.
package kafkanote

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/trace"
)

// sessionTimeoutMs is Kafka's default broker.session.timeout.ms, after which it fences a broker.
const sessionTimeoutMs = 9000

// Note is one difference. A run has at most one of each ID.
type Note struct{ ID, Message string }

// Watcher follows one cluster from its start.
//
// Concurrency: one goroutine at a time.
type Watcher struct {
	cluster    *sim.Cluster
	words      narration.Language
	partitions map[*meta.Partition]*state
	downAtMs   map[*sim.Node]int64
	said       map[string]bool
	notes      []Note // of the current step
}

// state is what Kafka would know about a partition.
type state struct {
	committed int64 // the highest high watermark, unless an election has lost records since
	isr, elr  replica.Set
	stopped   replica.Set // have been down, and Kafka may not have taken them back into the ISR
}

// New returns a watcher, whose Observe must get the cluster's events.
func New(c *sim.Cluster, words narration.Language) *Watcher {
	return &Watcher{cluster: c, words: words, partitions: map[*meta.Partition]*state{},
		downAtMs: map[*sim.Node]int64{}, said: map[string]bool{}}
}

func (w *Watcher) of(p *meta.Partition) *state {
	if w.partitions[p] == nil {
		w.partitions[p] = &state{isr: p.ISR}
	}
	return w.partitions[p]
}

func (w *Watcher) say(m message, args ...any) {
	if !w.said[m.id] {
		w.said[m.id] = true
		w.notes = append(w.notes, Note{m.id, w.words.Say(m.en, m.th, args...)})
	}
}

// Observe takes the next event.
func (w *Watcher) Observe(e sim.Event) {
	switch p := e.Partition; what := e.Event.(type) {
	case trace.Published:
		// A log that is being opened publishes its end, before it learns its high watermark.
		if s := w.of(p); e.Node.ID == p.Leader && !s.stopped.Has(p.Leader) {
			s.committed = max(s.committed, what.HighWatermark)
		}
	case sim.Stopped, sim.PowerCut:
		w.downAtMs[e.Node] = w.cluster.NowMs()
		for _, each := range w.cluster.Metadata().Partitions() {
			if w.of(each).stopped |= replica.Of(e.Node.ID); what == (sim.PowerCut{}) {
				w.of(each).elr &^= replica.Of(e.Node.ID)
			}
		}
	case *sim.Fetched:
		w.rejoin(e.Node.Replica(p))
	case sim.ISRChanged:
		w.checkFollowers(p, what.From&^what.To)
		w.followISR(p)
	case sim.Elected:
		s := w.of(p)
		if what.Unclean && !s.elr.Has(p.Leader) {
			s.isr, s.elr = 0, 0
		}
		s.committed, s.stopped = min(s.committed, what.Offset), s.stopped&^replica.Of(p.Leader)
		w.followISR(p)
	}
}

// followISR makes those eligible that leave the ISR below its minimum, until it regains that.
func (w *Watcher) followISR(p *meta.Partition) {
	s := w.of(p)
	if s.elr, s.isr = (s.elr|s.isr&^s.stopped)&^p.ISR, p.ISR; isEnough(p, p.ISR) {
		s.elr = 0
	}
}

func isEnough(p *meta.Partition, isr replica.Set) bool {
	settings := p.Topic.Settings()
	return int64(len(isr.Names())) >= min(settings.MinISR, settings.Replicas)
}

// rejoin notes that Kafka would take a follower back into the ISR, if it would.
func (w *Watcher) rejoin(r *sim.Replica) {
	if r.Reachable() && w.cluster.LeaderOf(r.Partition).Reachable() && w.isComplete(r) {
		w.of(r.Partition).stopped &^= replica.Of(r.ID)
	}
}

func (w *Watcher) isComplete(r *sim.Replica) bool {
	return r.Up() && r.Log().LogEnd() >= w.of(r.Partition).committed
}

// successor returns a follower that Kafka could elect cleanly in place of the leader, or nil.
func (w *Watcher) successor(p *meta.Partition) *sim.Node {
	for _, candidates := range []replica.Set{p.ISR &^ w.of(p).stopped, w.of(p).elr} {
		for _, n := range w.cluster.Nodes() {
			if n.ID != p.Leader && candidates.Has(n.ID) && w.isComplete(n.Replica(p)) {
				return n
			}
		}
	}
	return nil
}

// fenced returns the brokers that Kafka's controller would have given up on by now.
func (w *Watcher) fenced() (all replica.Set) {
	for n, atMs := range w.downAtMs {
		if !n.Up() && w.cluster.NowMs()-atMs >= sessionTimeoutMs {
			all |= replica.Of(n.ID)
		}
	}
	return all
}

// checkFollowers looks at the followers that a leader has been waiting for.
func (w *Watcher) checkFollowers(p *meta.Partition, awaited replica.Set) {
	switch dead := awaited & w.fenced(); {
	case dead == 0:
	case isEnough(p, p.ISR&^w.fenced()):
		w.say(deadFollower, dead.Names()[0])
	case !isEnough(p, (p.ISR|awaited)&^w.fenced()):
		w.say(deadFollowerMinISR, dead.Names()[0])
	}
}

// Restarted is called when a broker has recovered its logs, before it gets its roles.
func (w *Watcher) Restarted(n *sim.Node) {
	for _, r := range n.Replicas() {
		switch next := w.successor(r.Partition); {
		case !r.Leads():
			w.rejoin(r)
		case next == nil:
		case w.isComplete(r):
			w.say(restartedLeader, n.Name, next.Name)
		default:
			w.say(restartedLeaderLoss, n.Name, next.Name)
		}
	}
}

// Electing is called before the script elects a replica.
func (w *Watcher) Electing(r *sim.Replica, allowUnclean bool) {
	p := r.Partition
	switch s, leader := w.of(p), w.cluster.LeaderOf(p); {
	case !r.Up():
	case allowUnclean && leader.Up() && leader != r:
		w.say(electionNotNeeded, leader.Name)
	case s.elr.Has(r.ID) && w.isComplete(r):
		w.say(eligibleLeader, r.Name)
	case (p.ISR & s.stopped).Has(r.ID) && !w.isComplete(r):
		w.say(restartedFollower, r.Name)
	}
}

// EndStep returns the notes on the command that has just run.
func (w *Watcher) EndStep() (notes []Note) {
	fenced := w.fenced()
	for _, p := range w.cluster.Metadata().Partitions() {
		switch leader := w.cluster.LeaderOf(p); {
		case fenced == 0:
		case fenced.Has(p.Leader) && w.successor(p) != nil:
			w.say(noFailover, leader.Name, w.successor(p).Name)
		case leader.Up() && leader.Log().HighWatermark() < leader.Log().LogEnd():
			w.checkFollowers(p, p.ISR)
		}
	}
	notes, w.notes = w.notes, nil
	return notes
}
