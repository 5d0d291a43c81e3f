package incident

import (
	"slices"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/syntax"
)

// throughputGoals must be part of every goal, or else doing no work would avoid most harm.
var throughputGoals = []string{"acknowledged-count", "handled-count"}

// leastThroughputPercent is how much of the unchanged run's work a solution must still do.
const leastThroughputPercent = 90

// Solution is a choice that meets the goal by itself.
type Solution struct{ Change, Choice int }

// Check plays the incident unchanged, and with each choice alone. It reports these problems:
//
//   - a part that does not parse or run;
//   - a goal that is met without a change, or with no choice;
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
	for i, choices := range in.Changes {
		for j, choice := range choices {
			solves, problem := in.checkChoice(choice, unchanged)
			if problem != nil {
				problem.Change, problem.Choice = i, j
				problems = append(problems, problem)
			} else if solves {
				solutions = append(solutions, Solution{i, j})
			}
		}
	}
	if solutions == nil && problems == nil {
		problems = append(problems, problemAt("goal", 1, "no single choice meets the goal"))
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
	for _, name := range throughputGoals {
		demands := func(g *goal) bool { return g.want.Name() == name && g.least() > 0 }
		if !slices.ContainsFunc(t.goals, demands) {
			problems = append(problems, problemAt("goal", 1, "the goal could be met by stopping the "+
				"work: add a line such as expect %s=100..9999", name))
		}
	}
	if t.firstMissed() == nil {
		problems = append(problems, problemAt("goal", 1, "the goal is met without any change"))
	}
	return problems
}

func (in Incident) checkChoice(choice Choice, unchanged *trial) (solves bool, _ *Problem) {
	if choice.isEmpty() {
		return false, nil
	}
	t, problem := in.try(choice)
	switch {
	case problem != nil:
		return false, problemAt("change", 1, "the choice fails: %s", problem.Message)
	case t.Script == unchanged.Script:
		return false, problemAt("change", 1, "the choice leaves the script as it is")
	case t.firstMissed() != nil:
		return false, nil
	}
	return true, t.stoppage(unchanged)
}

// stoppage returns a problem if the run has met the goal with less work, or could have.
func (t *trial) stoppage(unchanged *trial) *Problem {
	for _, g := range t.goals {
		name := g.want.Name()
		if !slices.Contains(throughputGoals, name) || g.least() == 0 {
			continue
		}
		before, after := g.number(unchanged.Session), g.number(t.Session)
		if 100*after < leastThroughputPercent*before {
			return problemAt("change", 1, "the choice meets the goal by doing less work: %s is %d, "+
				"but %d without it. Raise that goal", name, after, before)
		}
		if t.alertMs < t.lengthMs && slices.Contains(t.metAtAlert, g) {
			return problemAt("change", 1, "with this choice, %s is reached before the alert, so the "+
				"work could stop there. Raise that goal, or send records after the alert", name)
		}
	}
	return nil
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
