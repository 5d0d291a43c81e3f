package scenario

import "kaenlog/engine/internal/play/sim"

// shortestFetchLine is less than any line that printFetched writes.
const shortestFetchLine = 50

// foresee applies the output limit while the cluster runs. Events are printed only afterwards, and
// one command can repeat markers and fetches until they fill the memory. It counts no more than
// they will print, so a command whose output fits is never stopped.
func (s *Session) foresee(e sim.Event) {
	switch what := e.Event.(type) {
	case sim.Parked:
		s.foreseeMarker(what.Request)
	case *sim.Message:
		if what.Request != nil {
			s.foreseeMarker(what)
		}
	case *sim.Fetched:
		if what.IsNews() {
			s.step.foreseen += shortestFetchLine
		}
	case sim.FetchEnded:
		for r := range recordsOf(what.Fetch) {
			if r.isDropped && !r.isMarker {
				s.step.foreseen += len(r.value) + 1
			} else if !r.isMarker {
				s.step.foreseen += len(r.key) + len(r.value) + len("  0    \n")
			}
		}
	}
	if int64(len(s.text)+len(s.steps)+s.step.foreseen) > s.options.MaxBytes {
		s.step.overflow = true
		s.cluster.Abandon()
	}
}

func (s *Session) foreseeMarker(m *sim.Message) {
	if _, ok := m.Body.(*sim.WriteMarker); ok {
		for _, line := range s.narrator().Lines(sim.Event{Event: m}) {
			s.step.foreseen += len(line.Text)
		}
	}
}
