package story

import (
	"kaenlog/engine/internal/view/model"
)

// The changes to a consumer's rows that both modes make.

// resetConsumer prepares the rows of a consumer for its next run.
func (s *Story) resetConsumer(e *entry, a *actor) {
	if a.reader.reads == nil {
		a.reader = reader{reads: map[model.Read]*read{}, responses: map[*partition]*entry{}}
		return
	}
	s.forgetPolled(e, a)
	s.endMembership(e, a)
	s.forgetPositions(e, a)
	a.reader.hasSought = false
}

func (s *Story) forgetPositions(e *entry, a *actor) {
	for _, p := range s.model.Partitions {
		s.hide(e, assignment(a, s.partitions[p.Name]))
	}
}

// showWork reports what a consumer has just processed, and returns the repeated records.
func (s *Story) showWork(e *entry, a *actor) (repeated []*record) {
	for _, work := range s.model.Consumer(a.name).Done {
		r := a.reader.reads[work.Read]
		if work.RepeatsRecord() {
			repeated = append(repeated, s.record(work.Record))
		}
		if before := work.Before; before.Times == 1 {
			first := model.Read{Record: work.Record, Offset: before.Offset}
			if earlier := s.consumer(before.By.Name).reader.reads[first]; earlier != r {
				s.set(e, earlier.row(), "repeated", true)
			}
		}
		r.processed++
		e.concern(s.record(work.Record))
		s.set(e, r.row(), "polled", false, "processed", r.processed, "repeated", work.RepeatsRecord())
	}
	return repeated
}
