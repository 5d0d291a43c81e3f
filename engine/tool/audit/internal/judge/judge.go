// Package judge turns searches into an answer: what to fix, what cannot be told, and what is also
// true of careful settings. Its tables only choose what to try. Each claim comes from a search.
package judge

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Group is where a problem stands in the answer. It is "" for one that stands nowhere.
type Group string

// The groups.
const (
	Fix       Group = "fix"        // it takes fewer faults than with careful settings, in any case
	Undecided Group = "undecided"  // the verdict changes with a value that the input does not tell
	Careful   Group = "careful"    // careful settings have it too, or the client has no remedy
	AsWritten Group = "as-written" // it was not found, but that rests on values in source code
)

// Outcome is the answer for one problem.
type Outcome struct {
	search.Verdict // for the worst case, with defaults standing in for open values

	Group       Group
	Worst       Case
	AtBest      search.Verdict // with careful values for the open ones
	HasNoRemedy bool           // in the client of the worst case

	// ShortRetries is the producer that leaves Failed undecided although its values are known.
	ShortRetries *settings.Part

	Written []settings.Written // only for AsWritten

	// Only for Fix.
	Culprit Case
	Causes  []string // among settings.Measures
	Lines   []scan.Position
}

// Judge answers for one input.
type Judge struct {
	Settings *settings.Settings
	Searcher *search.Searcher
	Err      error // of a search, after which no result counts
}

// IsPasted reports whether the input has a side that a problem is about.
func IsPasted(s *settings.Settings, p search.Problem) bool {
	switch {
	case p.IsOfConsumer():
		return s.Has(scan.Consumer)
	case p == search.Lost, p == search.Unavailable:
		return s.Has(scan.Producer) || s.Has(scan.Topic)
	}
	return s.Has(scan.Producer)
}

// spread has a problem's probes for the ways in which open values can turn out.
type spread struct{ read, best, worst *probe }

func newSpread(p search.Problem, cases []Case) spread {
	return spread{newProbe(p, cases, asRead), newProbe(p, cases, after()),
		newProbe(p, cases, atWorst(p))}
}

func (s spread) probes() []*probe { return []*probe{s.read, s.best, s.worst} }

func (s spread) isAlwaysWorse() bool {
	return s.read.isWorseThanCareful() && s.best.isWorseThanCareful() && s.worst.isWorseThanCareful()
}

func (s spread) varies() bool {
	return s.read.needed() != s.best.needed() || s.read.needed() != s.worst.needed()
}

// Assess returns an outcome for each of some problems.
func (j *Judge) Assess(problems []search.Problem, maxFaults int) []*Outcome {
	var all, fixable []spread
	var probes []*probe
	for i, p := range problems {
		cases := casesFor(j.Settings, p)
		all = append(all, newSpread(p, cases))
		fixable = append(fixable, newSpread(p, withRemedy(cases, p)))
		probes = slices.Concat(probes, all[i].probes(), fixable[i].probes())
	}
	j.run(maxFaults, probes...)
	var outcomes []*Outcome
	for i := 0; i < len(problems) && j.Err == nil; i++ {
		outcomes = append(outcomes, j.outcomeOf(all[i], fixable[i]))
	}
	return outcomes
}

func (j *Judge) outcomeOf(all, fixable spread) *Outcome {
	o := &Outcome{Verdict: all.read.Verdict, Worst: all.read.worst, AtBest: all.best.Verdict}
	if !o.Found {
		o.Worst = all.worst.worst
	}
	isPasted := IsPasted(j.Settings, o.Problem)
	switch {
	case fixable.isAlwaysWorse():
		if isPasted {
			o.Group, o.AtBest, o.Culprit = Fix, fixable.best.Verdict, fixable.best.worst
			o.Causes = j.causes(fixable.best, nil)
			o.Lines = linesOf(o.Culprit, o.Causes)
		}
	case all.varies() && !all.isAlwaysWorse(), fixable.varies():
		o.Group = Undecided
	case o.Found && isPasted:
		o.Group, o.HasNoRemedy = Careful, all.isAlwaysWorse()
	case o.Problem == search.Failed && o.Faults > 0:
		if i := slices.IndexFunc(all.read.cases, hasShortRetries); i >= 0 {
			o.Group, o.ShortRetries = Undecided, all.read.cases[i].Producer
		}
	}
	if o.Group == "" && !o.Found {
		o.Written = writtenValues(j.Settings, o.Problem)
		if o.Written != nil {
			o.Group = AsWritten
		}
	}
	return o
}

// electionMs is about how long a client takes to find a new leader once a session has ended.
const electionMs = 1000

// hasShortRetries reports whether a producer can use up its retries while a partition has no
// leader. Sarama, kafka-go and KafkaJS can, but the simulated producer does not, so Failed is
// undecided for them.
func hasShortRetries(c Case) bool {
	return c.Producer.RetriesMayEndWithin(c.Topic.Number(settings.BrokerSession) + electionMs)
}

// linesOf returns those of a case that some measures correct, and the same lines of equal parts.
func linesOf(c Case, measures []string) (lines []scan.Position) {
	isListed := map[scan.Position]bool{}
	for _, measure := range measures {
		for _, first := range c.Parts() {
			if first.Changes(measure) == nil {
				continue
			}
			for _, p := range first.Equal {
				for _, at := range p.Causes(measure) {
					if !isListed[at] {
						isListed[at] = true
						lines = append(lines, at)
					}
				}
			}
		}
	}
	return lines
}
