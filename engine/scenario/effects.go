package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// printEffects reports what a command has set off: elections, fetches by followers, and the ends of
// requests that were waiting.
func (s *Session) printEffects() {
	for _, located := range s.step.events[s.step.explained:] {
		n := located.Node
		switch e := located.Event.(type) {
		case sim.Elected:
			s.printElected(e)
		case sim.ISRChanged:
			s.printISRChanged(e)
		case *sim.Fetched:
			if isNews(e) {
				s.printFetched(n, e)
			}
		case replica.Truncated:
			if e.Reason == replica.ToHighWatermark { // printFetched reports the others
				s.printOn(n, "broker", cutsToWatermark, e.From, e.To)
			}
		case trace.Published:
			if n == s.cluster.Leader().Node && s.isReplicated() {
				s.printOn(n, "broker", raises, e.HighWatermark)
			}
		case trace.ProducerExpired:
			if n == s.cluster.Leader().Node {
				s.print("window", expires, e.Producer)
			}
		case sim.ProduceEnded:
			s.printProduceEnded(e.Request.Batches[0])
		case sim.FetchEnded:
			s.printFetchEnded(n, e.Fetch)
		}
	}
}

// isNews is false for the fetches with which a follower finds that it is up to date.
func isNews(e *sim.Fetched) bool { return e.Changed || e.Err != nil }

// printRoll says so if the command has started a new segment.
func (s *Session) printRoll() {
	for _, e := range s.step.events {
		if e, ok := e.Event.(trace.Rolled); ok {
			s.print("disk", rolled, sim.Segment{Base: e.Base}.Name())
		}
	}
	s.printProducerState(0)
}

// printProducerState reports the snapshots and expiries among the step's events from index from on.
func (s *Session) printProducerState(from int) {
	for _, e := range s.step.events[from:] {
		switch e := e.Event.(type) {
		case trace.SnapshotWritten:
			s.print("snapshot", savesSnapshot, e.File, e.Producers)
		case trace.SnapshotLoaded:
			s.print("snapshot", loadsSnapshot, e.File, e.Producers)
		case trace.ProducerExpired:
			s.print("window", expires, e.Producer)
		}
	}
}
