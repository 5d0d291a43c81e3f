// Package search plays histories of faults on a simulated cluster in Kafka mode, fewest faults
// first, until one shows a problem. It knows no answers: the model judges each history.
package search

import (
	"errors"
	"iter"
	"slices"

	"kaenlog/engine/internal/audit/settings"
)

// MaxFaults bounds a search. Each fault multiplies the histories by some tens.
const MaxFaults = 3

// Verdict is what a search has found out about a problem.
type Verdict struct {
	Problem   Problem
	Histories int // that were judged for it
	Completed int // those of them with up to Faults, while it has no Finding

	// Faults is the number in the Finding. Without one, it is the most with which all histories have
	// been played, or -1.
	Faults  int
	Finding *Finding
}

// Finding is a history that shows a problem.
type Finding struct {
	Script  string // it ends with an expect that shows the problem
	Story   string // its faults, in a sentence
	IsFresh bool   // it needs a producer's first batch, or a group without a commit
}

// Search is one in progress.
type Search struct {
	Verdicts []*Verdict
	Warnings []settings.Warning // where the simulation departs from the settings
	Err      error              // a failure of the simulation, which has ended the search

	setup     *setup
	maxFaults int
}

// New prepares a search with settings that the client does not refuse.
func New(s *settings.Settings, maxFaults int, problems ...Problem) *Search {
	search := &Search{setup: newSetup(s), maxFaults: maxFaults}
	search.Warnings = search.setup.warnings
	for _, p := range problems {
		search.Verdicts = append(search.Verdicts, &Verdict{Problem: p, Faults: -1})
	}
	return search
}

// Progress counts the histories with one number of faults.
type Progress struct{ Faults, Done, Total int }

// Steps runs the search, and yields after each history that it plays, once Verdicts includes it.
func (s *Search) Steps() iter.Seq[Progress] {
	return func(yield func(Progress) bool) {
		for n := 0; n <= s.maxFaults; n++ {
			s.tryOutage(n)
			progress := Progress{Faults: n}
			for range s.setup.histories(n) {
				progress.Total++
			}
			for h := range s.setup.histories(n) {
				if progress.Done++; s.try(h) && !yield(progress) || s.Err != nil {
					return
				}
			}
			for _, v := range s.open(func(Problem) bool { return true }) {
				v.Faults, v.Completed = n, v.Histories
			}
		}
	}
}

func (s *Search) open(isWanted func(Problem) bool) []*Verdict {
	return slices.DeleteFunc(slices.Clone(s.Verdicts),
		func(v *Verdict) bool { return v.Finding != nil || !isWanted(v.Problem) })
}

// try plays a history if it bears on an open problem, and reports whether it has.
func (s *Search) try(h history) bool {
	open := s.open(h.bearsOn)
	if len(open) == 0 {
		return false
	}
	hasConsumer := slices.ContainsFunc(open, func(v *Verdict) bool { return v.Problem.IsOfConsumer() })
	t := s.setup.play(h, hasConsumer)
	s.Err = errors.Join(s.Err, t.err)
	for _, v := range open {
		if v.Histories++; t.err == nil && v.Problem.evidence(t.model) != "" {
			v.Faults = len(h.faults)
			v.Finding = &Finding{shrink(t, v.Problem), h.tell(t), h.isFresh}
		}
	}
	return true
}

func (s *Search) tryOutage(brokers int) {
	for _, v := range s.open(func(p Problem) bool { return p == Unavailable }) {
		v.Histories++
		if v.Finding, s.Err = s.setup.outage(brokers); v.Finding != nil {
			v.Faults = brokers
		}
	}
}
