// Package kafkanote says where a scenario goes another way than Kafka would, because the script
// plays the controller or has edited a frame. It only observes, and says nothing where Kafka's
// outcome depends on timing, as after all brokers have lost power. Kafka mode has a controller and
// no edited frames, and so no notes.
//
// Source: PartitionChangeBuilder.electAnyLeader and maybePopulateTargetElr, and
// ReplicationControlManager.handleBrokerShutdown and electLeader, 4.1.0.
package kafkanote

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/trace"
)

// sessionTimeoutMs is Kafka's default broker.session.timeout.ms, after which it fences a broker.
const sessionTimeoutMs = 9000

// Note is one difference. A run has at most one of each ID, apart from those in frameMessages.
type Note struct{ ID, Message string }

// Watcher follows one cluster from its start.
//
// Concurrency: one goroutine at a time.
type Watcher struct {
	model      *model.Model
	words      narration.Language
	partitions map[*model.Partition]*state
	downAtMs   map[*model.Broker]int64
	said       map[string]bool
	notes      []Note // of the current step
	payload    []byte // of the last edited frame
}

// state is what Kafka would know about a partition.
type state struct {
	committed int64 // the highest high watermark, unless an election has lost records since
	isr, elr  replica.Set
	stopped   replica.Set // have been down, and Kafka may not have taken them back into the ISR
}

// New returns a watcher, whose Observe must get each event after the model.
func New(m *model.Model, words narration.Language) *Watcher {
	return &Watcher{
		model:      m,
		words:      words,
		partitions: map[*model.Partition]*state{},
		downAtMs:   map[*model.Broker]int64{},
		said:       map[string]bool{},
	}
}

func (w *Watcher) of(p *model.Partition) *state {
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
func (w *Watcher) Observe(e event.Event) {
	if w.model.Settings.KafkaMode {
		return
	}
	n, p := w.model.Broker(e.Broker), w.model.Partition(e.Partition)
	switch what := e.What.(type) {
	case trace.Published:
		// A log that is being opened publishes its end, before it learns its high watermark.
		if s := w.of(p); n.ID == p.Leader.ID && !s.stopped.Has(p.Leader.ID) {
			s.committed = max(s.committed, what.HighWatermark)
		}
	case event.Stopped, event.PowerCut:
		w.downAtMs[n] = w.model.NowMs
		_, isCrash := what.(event.PowerCut)
		for _, each := range w.model.Partitions {
			if w.of(each).stopped |= replica.Of(n.ID); isCrash {
				w.of(each).elr &^= replica.Of(n.ID)
			}
		}
	case event.FrameRefused:
		switch what.Outcome {
		case event.FrameClosed:
			w.checkUnreadable(what.Why)
		case event.FrameAnswered:
			w.checkRefusedEntry(what.Why)
		}
	case event.ProduceHandled:
		if what.Edited.IsEdited {
			w.checkHandled(what)
		}
	case event.Replicated:
		w.rejoin(p.Replicas[n.ID])
	case event.ISRChanged:
		w.checkFollowers(p, what.From&^what.To)
		w.followISR(p)
	case event.Elected:
		s := w.of(p)
		if what.Unclean && !s.elr.Has(p.Leader.ID) {
			s.isr, s.elr = 0, 0
		}
		s.committed, s.stopped = min(s.committed, what.Offset), s.stopped&^replica.Of(p.Leader.ID)
		w.followISR(p)
	}
}

// followISR makes those eligible that leave the ISR below its minimum, until it regains that.
func (w *Watcher) followISR(p *model.Partition) {
	s := w.of(p)
	if s.elr, s.isr = (s.elr|s.isr&^s.stopped)&^p.ISR, p.ISR; isEnough(p, p.ISR) {
		s.elr = 0
	}
}

func isEnough(p *model.Partition, isr replica.Set) bool {
	return len(isr.Names()) >= p.MinISR()
}

// rejoin notes that Kafka would take a follower back into the ISR, if it would.
func (w *Watcher) rejoin(r *model.Log) {
	if r.Reachable() && r.Partition.Leader.Reachable() && w.isComplete(r) {
		w.of(r.Partition).stopped &^= replica.Of(r.ID)
	}
}

func (w *Watcher) isComplete(r *model.Log) bool {
	return r.Up && r.End >= w.of(r.Partition).committed
}

// successor returns a follower that Kafka could elect cleanly in place of the leader, or nil.
func (w *Watcher) successor(p *model.Partition) *model.Broker {
	for _, candidates := range []replica.Set{p.ISR &^ w.of(p).stopped, w.of(p).elr} {
		for _, n := range w.model.Brokers {
			if n.ID != p.Leader.ID && candidates.Has(n.ID) && w.isComplete(p.Replicas[n.ID]) {
				return n
			}
		}
	}
	return nil
}

// fenced returns the brokers that Kafka's controller would have given up on by now.
func (w *Watcher) fenced() (all replica.Set) {
	for n, atMs := range w.downAtMs {
		if !n.Up && w.model.NowMs-atMs >= sessionTimeoutMs {
			all |= replica.Of(n.ID)
		}
	}
	return all
}

// checkFollowers looks at the followers that a leader has been waiting for.
func (w *Watcher) checkFollowers(p *model.Partition, awaited replica.Set) {
	switch dead := awaited & w.fenced(); {
	case dead == 0:
	case isEnough(p, p.ISR&^w.fenced()):
		w.say(deadFollower, dead.Names()[0])
	case !isEnough(p, (p.ISR|awaited)&^w.fenced()):
		w.say(deadFollowerMinISR, dead.Names()[0])
	}
}

// Restarted is called in step mode when a broker has recovered its logs, before it gets its roles.
func (w *Watcher) Restarted(n *model.Broker) {
	for _, p := range w.model.Partitions {
		r := p.Replicas[n.ID]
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

// Electing is called in step mode before the script elects a replica.
func (w *Watcher) Electing(r *model.Log, allowUnclean bool) {
	p := r.Partition
	switch s, leader := w.of(p), p.Leader; {
	case !r.Up:
	case allowUnclean && leader.Up && leader != r:
		w.say(electionNotNeeded, leader.Name)
	case s.elr.Has(r.ID) && w.isComplete(r):
		w.say(eligibleLeader, r.Name)
	case (p.ISR & s.stopped).Has(r.ID) && !w.isComplete(r):
		w.say(restartedFollower, r.Name)
	}
}

// EndStep returns the notes on the command that has just run.
func (w *Watcher) EndStep() (notes []Note) {
	if !w.model.Settings.KafkaMode {
		w.checkLeaders()
	}
	notes, w.notes = w.notes, nil
	return notes
}

// checkLeaders looks for leaders that are dead, or that wait for a dead follower.
func (w *Watcher) checkLeaders() {
	fenced := w.fenced()
	for _, p := range w.model.Partitions {
		switch leader := p.Leader; {
		case fenced == 0:
		case fenced.Has(p.Leader.ID) && w.successor(p) != nil:
			w.say(noFailover, leader.Name, w.successor(p).Name)
		case leader.Up && leader.HighWatermark < leader.End:
			w.checkFollowers(p, p.ISR)
		}
	}
}
