package judge

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/level"
)

// historiesPerWorker sets how many histories are played before a trial looks at their outcomes. It
// reads those in order, so the number of workers cannot change its result.
const historiesPerWorker = 16

// trial takes an entry through its level's searches, until it knows what to say.
//
// Its caller plays the upcoming histories of the current search, wherever it likes, and records
// their outcomes.
type trial struct {
	entry
	searches []*search
	index    int // of the current search
	hasEnded bool
	err      error

	// shown is the most severe failure among those with the fewest faults, in the first search that
	// has any. A level.LateCommit gives way to any other.
	shown   outcome
	shownIn *search

	// Of all histories that were played.
	worst      level.Severity
	redoesWork bool
}

func newTrial(e entry, limit int) *trial {
	t := &trial{entry: e}
	for _, p := range e.players() {
		if p.Name == level.SetOrder && !e.program.UsesSets() {
			continue // it would repeat the first search
		}
		t.searches = append(t.searches, newSearch(p, limit))
	}
	return t
}

func (t *trial) current() *search { return t.searches[t.index] }

func (t *trial) played() (sum int) {
	for _, s := range t.searches {
		sum += s.played
	}
	return sum
}

func (t *trial) isCutShort() bool {
	return slices.ContainsFunc(t.searches, func(s *search) bool { return s.isCutShort })
}

// run plays the whole trial on goroutines.
func (t *trial) run(workers int) {
	for !t.hasEnded {
		s := t.current()
		t.record(s.playAll(s.upcoming(workers*historiesPerWorker), workers))
	}
}

// record takes the outcomes of the upcoming histories, in their order.
func (t *trial) record(outcomes []outcome) {
	s := t.current()
	for _, o := range outcomes {
		s.extend(o)
		if t.weigh(o) {
			t.hasEnded = true
			return
		}
	}
	switch {
	case s.done < len(s.current):
	case t.knowsEnough():
		t.hasEnded = true
	case s.deepen():
	case t.index+1 < len(t.searches):
		t.index++
	default:
		t.hasEnded = true
	}
}

// weigh notes an outcome, and reports whether no later one could change the report.
func (t *trial) weigh(o outcome) (isDecisive bool) {
	if o.err != nil {
		t.err = o.err
		return true
	}
	t.worst = max(t.worst, o.severity)
	t.redoesWork = t.redoesWork || o.redoesWork

	isAsSimple := t.shownIn == t.current() && len(o.faults) == len(t.shown.faults)
	if t.shown.severity > level.LateCommit && !isAsSimple {
		return o.severity > level.Strict
	}
	if o.severity > t.shown.severity {
		t.shown, t.shownIn = o, t.current()
	}
	return o.severity == level.Damage
}

// knowsEnough follows the last history that has some number of faults. A failure that takes a fault
// and is only level.Strict is not enough, because the report says whether there is a worse one.
func (t *trial) knowsEnough() bool {
	failsWithoutFault := t.shownIn != nil && len(t.shown.faults) == 0
	return t.worst > level.Strict || failsWithoutFault
}
