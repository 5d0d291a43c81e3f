package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// printEffects reports what a command has set off: elections, fetches by followers, rebalances, and
// the ends of requests that were waiting.
func (s *Session) printEffects() {
	events := s.step.events[s.step.explained:]
	for i, located := range events {
		if s.overflows(0) {
			break
		}
		n, p := located.Node, located.Partition
		switch e := located.Event.(type) {
		case sim.Elected:
			s.printElected(e.Leader.Replica(p), e)
		case sim.ISRChanged:
			s.printISRChanged(s.cluster.LeaderOf(p), e)
		case *sim.Fetched:
			if e.IsNews() {
				s.printFetched(n.Replica(p), e)
			}
		case replica.Truncated:
			if e.Reason == replica.ToHighWatermark { // printFetched reports the others
				s.printAt(n.Replica(p), "broker", cutsToWatermark, e.From, e.To)
			}
		case trace.Published:
			if r := n.Replica(p); r.Leads() && s.isReplicated() {
				s.printAt(r, "broker", raises, e.HighWatermark)
			}
		case trace.ProducerExpired:
			if r := n.Replica(p); r.Leads() {
				s.printAt(r, "window", expires, e.Producer)
			}
		case sim.ProduceEnded:
			s.printProduceEnded(e.Request)
		case sim.FetchEnded:
			s.printFetchEnded(e.Fetch)
		case sim.GroupEvent:
			s.printGroupEvent(e, events[i+1:])
		case sim.MemberEvent:
			s.printMemberEvent(e, events[i+1:])
		case sim.Committed:
			s.printCommitted(e)
		case sim.CoordinatorRestarted:
			s.printCoordinatorRestarted(e)
		case sim.Positioned:
			if e.Late {
				s.printPositioned(e)
			}
		}
		s.printTxnEvent(located)
	}
	s.step.explained = len(s.step.events)
}

// printRoll says so if the command has started a new segment.
func (s *Session) printRoll(r *sim.Replica) {
	for e := range s.eventsAt(r, s.step.request) {
		if e, ok := e.(trace.Rolled); ok {
			s.printAt(r, "disk", rolled, sim.Segment{Base: e.Base}.Name())
		}
	}
	s.printProducerState(r, s.step.request)
}

// printProducerState reports the snapshots and expiries among the step's events from index from on.
func (s *Session) printProducerState(r *sim.Replica, from int) {
	for e := range s.eventsAt(r, from) {
		switch e := e.(type) {
		case trace.SnapshotWritten:
			s.printAt(r, "snapshot", savesSnapshot, e.File, e.Producers)
		case trace.SnapshotLoaded:
			s.printAt(r, "snapshot", loadsSnapshot, e.File, e.Producers)
		case trace.ProducerExpired:
			s.printAt(r, "window", expires, e.Producer)
		}
	}
}
