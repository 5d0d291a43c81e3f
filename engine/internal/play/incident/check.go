package incident

import (
	"slices"

	"kaenlog/engine/internal/syntax"
)

// Place identifies a choice by its indexes in Incident.Changes.
type Place struct{ Change, Choice int }

// Findings is the result of Incident.Check.
type Findings struct {
	Solutions [][]Place // the choices that meet the goal alone, or else the pairs that do
	Problems  []*Problem
	Warnings  []*Problem // about an early alert, or two choices that cannot run together
}

// Check plays the incident unchanged, and with each choice alone. If none of those meets the goal,
// it plays each pair. It reports these problems:
//
//   - a part that does not parse or run;
//   - a goal that is met without a change, or that no choice or pair meets;
//   - a goal that does not demand acknowledged and handled records;
//   - a choice or a pair that meets the goal by stopping the work;
//   - two changes that replace the same command, and so cannot be combined.
func (in Incident) Check() Findings {
	unchanged, problem := in.try(Choice{})
	if problem != nil {
		return Findings{Problems: []*Problem{problem}}
	}
	c := checker{Incident: in, unchanged: unchanged, closest: unchanged,
		Problems: append(unchanged.goalProblems(), in.overlaps()...)}
	if c.Problems != nil {
		return c.Findings
	}
	if warning := unchanged.earlyAlert(); warning != nil {
		c.Warnings = append(c.Warnings, warning)
	}
	for _, place := range in.places() {
		c.play(place)
	}
	tried := "single choice"
	if c.Problems == nil && !in.IsOneChangeOnly {
		tried += " or pair of choices"
		c.checkPairs()
	}
	if in.IsOneChangeOnly {
		tried += " (data-max-changes is 1)"
	}
	if c.Solutions == nil && c.Problems == nil {
		g := c.closest.missed()[0]
		c.Problems = append(c.Problems, problemAt("goal", g.command.Line,
			"no %s meets the goal: the run that misses the fewest lines ends with %s=%s",
			tried, g.want.Name(), g.value(c.closest.Session)))
	}
	return c.Findings
}

// places returns the choices that have an edit.
func (in Incident) places() (places []Place) {
	for i, choices := range in.Changes {
		for j, choice := range choices {
			if !choice.isEmpty() {
				places = append(places, Place{i, j})
			}
		}
	}
	return places
}

// choiceAt returns the edits of some choices as one.
func (in Incident) choiceAt(places ...Place) (all Choice) {
	for _, p := range places {
		choice := in.Changes[p.Change][p.Choice]
		all.Set += choice.Set + "\n"
		all.Run += choice.Run + "\n"
	}
	return all
}

// checker is a Check in progress.
type checker struct {
	Incident
	Findings
	unchanged *trial
	closest   *trial // of those that miss the goal
}

// play plays one choice or a pair, and adds the outcome to the findings.
func (c *checker) play(places ...Place) {
	about := func(message string) *Problem {
		p := problemAt("change", 1, "%s", message)
		p.Change, p.Choice = places[0].Change, places[0].Choice
		if len(places) > 1 {
			p.With = &places[1]
		}
		return p
	}
	isAlone := len(places) == 1
	t, failure := c.try(c.choiceAt(places...))
	switch {
	case failure != nil && isAlone:
		c.Problems = append(c.Problems, about("the choice fails: "+failure.Message))
	case failure != nil:
		c.Warnings = append(c.Warnings, about("the two cannot run together: "+failure.Message))
	case isAlone && t.Script == c.unchanged.Script:
		c.Problems = append(c.Problems, about("the choice leaves the script as it is"))
	case len(t.missed()) > 0:
		if len(t.missed()) < len(c.closest.missed()) {
			c.closest = t
		}
	case isAlone || !c.hasSingleSolution():
		if problem := t.stoppage(c.unchanged); problem != nil {
			c.Problems = append(c.Problems, about(problem.Message))
		} else {
			c.Solutions = append(c.Solutions, places)
		}
	}
}

func (c *checker) hasSingleSolution() bool { return c.Solutions != nil && len(c.Solutions[0]) == 1 }

// trial is a finished replay that nobody has watched.
type trial struct {
	*Replay
	metAtAlert []*goal
}

func (in Incident) try(choice Choice) (*trial, *Problem) {
	r, problem := in.NewUnwatchedReplay(choice)
	if problem != nil {
		return nil, problem
	}
	r.samplesGoals = choice.isEmpty() // for earlyAlert
	if problem := r.Advance(max(r.alertMs, 1)); problem != nil {
		return nil, problem
	}
	t := &trial{Replay: r}
	for _, g := range r.goals {
		if g.isMet(r.Session) {
			t.metAtAlert = append(t.metAtAlert, g)
		}
	}
	return t, r.Advance(r.lengthMs)
}

// goalProblems checks the goal against the unchanged run.
func (t *trial) goalProblems() (problems []*Problem) {
	for _, g := range t.goals {
		if why := t.Session.WhyNot(g.text()); why != "" {
			problems = append(problems, problemAt("goal", g.command.Line, "%s", why))
		}
	}
	problems = append(problems, t.missingThroughputGoals()...)
	if len(t.missed()) == 0 {
		problems = append(problems, problemAt("goal", 1, "the goal is met without any change"))
	}
	return problems
}

// overlaps reports each command that two changes replace. They may share a line without a command.
func (in Incident) overlaps() (problems []*Problem) {
	for i, line := range syntax.Lines(in.Script) {
		replacers := 0
		for _, choices := range in.Changes {
			if slices.ContainsFunc(choices, func(c Choice) bool { return c.replaces(line) }) {
				replacers++
			}
		}
		if replacers > 1 && !line.IsBlank {
			problems = append(problems, problemAt("script", i+1,
				"two changes replace this line, so they cannot be combined: use data-set for one"))
		}
	}
	return problems
}
