package incident

import (
	"slices"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/syntax"
)

// Solution is a choice that meets the goal by itself.
type Solution struct{ Change, Choice int }

// Check plays the incident unchanged, and with each choice alone. It reports these problems:
//
//   - a part that does not parse or run;
//   - a goal that is met without a change, or that no choice meets;
//   - a goal that does not demand acknowledged and handled records;
//   - a choice that meets the goal by stopping the work;
//   - two changes that replace the same command, and so cannot be combined.
func (in Incident) Check() (solutions []Solution, problems []*Problem) {
	unchanged, problem := in.try(Choice{})
	if problem != nil {
		return nil, []*Problem{problem}
	}
	problems = append(unchanged.goalProblems(), in.overlaps()...)
	if problems != nil {
		return nil, problems
	}
	closest := unchanged
	for i, choices := range in.Changes {
		for j, choice := range choices {
			if choice.isEmpty() {
				continue
			}
			t, problem := in.tryChoice(choice, unchanged)
			switch {
			case problem != nil:
				problem.Change, problem.Choice = i, j
				problems = append(problems, problem)
			case len(t.missed()) == 0:
				solutions = append(solutions, Solution{i, j})
			case len(t.missed()) < len(closest.missed()):
				closest = t
			}
		}
	}
	if solutions == nil && problems == nil {
		g := closest.missed()[0]
		problems = append(problems, problemAt("goal", g.command.Line,
			"no single choice meets the goal: the run that misses the fewest lines ends with %s=%s",
			g.want.Name(), g.value(closest.Session)))
	}
	return solutions, problems
}

// trial is a finished replay that nobody has watched.
type trial struct {
	*Replay
	metAtAlert []*goal
}

func (in Incident) try(choice Choice) (*trial, *Problem) {
	r, problem := in.prepare(choice, run.Options{Unwatched: true})
	if problem != nil {
		return nil, problem
	}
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

func (in Incident) tryChoice(choice Choice, unchanged *trial) (*trial, *Problem) {
	t, problem := in.try(choice)
	switch {
	case problem != nil:
		return nil, problemAt("change", 1, "the choice fails: %s", problem.Message)
	case t.Script == unchanged.Script:
		return nil, problemAt("change", 1, "the choice leaves the script as it is")
	case len(t.missed()) > 0:
		return t, nil
	}
	return t, t.stoppage(unchanged)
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
