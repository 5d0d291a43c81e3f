package search

import "kaenlog/engine/internal/text/narration"

// Verdict is the answer to a Query.
type Verdict struct {
	Problem   Problem
	Found     bool
	Faults    int // that it needs, or else the most that were tried
	Histories int // that were played for it, up to the first that shows it

	subject subject
	index   int // of that history in its level
}

// Finding is a history that shows a problem.
type Finding struct {
	Script  string // it ends with an expect that shows the problem
	Story   string // its faults, in a sentence
	IsFresh bool   // it needs a producer's first batch, or a group without a commit
}

// Finding replays the history and shrinks it, which costs as much as some ten histories. It is
// empty unless the problem was found.
func (v Verdict) Finding(l narration.Language) Finding {
	if !v.Found {
		return Finding{}
	}
	s := newSetup(v.subject)
	h := v.history(s)
	t := s.play(h)
	if v.Problem == Unavailable {
		return Finding{Script: t.outageScript, Story: tellOutage(l, v.Faults, len(t.model.Brokers))}
	}
	return Finding{shrink(t, v.Problem), h.tell(l, t.targets), h.isFresh}
}

// IsOfBrokers reports whether the problem was found with at least one fault, and all of its faults
// hit brokers.
func (v Verdict) IsOfBrokers() bool {
	if !v.Found || v.Faults == 0 {
		return false
	}
	return v.history(newSetup(v.subject)).count(kind.isOfBroker) == v.Faults
}

// history returns the one that shows the problem.
func (v Verdict) history(s *setup) history {
	for i, h := range s.histories(v.Faults, v.Problem.focus(v.Faults)) {
		if i == v.index {
			return h
		}
	}
	return history{}
}

// carefulFaults saves every audit a search, which a test repeats.
var carefulFaults = map[Problem]int{
	Lost: 3, Duplicated: 2, Reordered: 2, Repeated: 1, Unavailable: 2,
	Skipped: MaxFaults + 1, Failed: MaxFaults + 1,
}

// CarefulFaults returns the fewest faults that a problem needs with careful settings, or
// MaxFaults+1 if no search finds it. These are Java's defaults with three replicas,
// min.insync.replicas=2, auto.offset.reset=earliest and a commit after the work.
func CarefulFaults(p Problem) int { return carefulFaults[p] }
