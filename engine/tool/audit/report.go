package audit

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// report is the result of an audit, or as much of it as is known so far.
type report struct {
	*settings.Settings
	outcomes []*judge.Outcome // none if there was nothing to search with
	faults   int              // the most that the outcomes have tried
	isFinal  bool             // the outcomes will not change
	remedy   *judge.Remedy    // nil unless it was searched

	asked []search.Problem // by --fail-on, and so shown even if their side was not pasted
}

// ranked lists the problems with the most harmful first.
var ranked = []search.Problem{search.Lost, search.Skipped, search.Failed, search.Duplicated,
	search.Reordered, search.Unavailable, search.Repeated}

// canSearch is also true of an input that only has unread lines, so that the report can ask.
func (r *report) canSearch() bool {
	return r.Refused == "" && (r.Recognised || slices.ContainsFunc(settings.Sides, r.Has))
}

func (r *report) isShown(p search.Problem) bool {
	return judge.IsPasted(r.Settings, p) || slices.Contains(r.asked, p)
}

func (r *report) shownProblems() []search.Problem {
	return slices.DeleteFunc(slices.Clone(ranked),
		func(p search.Problem) bool { return !r.isShown(p) })
}

// outcome returns an empty one for a problem that was not searched.
func (r *report) outcome(p search.Problem) *judge.Outcome {
	for _, o := range r.outcomes {
		if o.Problem == p {
			return o
		}
	}
	return &judge.Outcome{Worst: judge.FirstCase(r.Settings)}
}

func (r *report) group(g judge.Group) (outcomes []*judge.Outcome) {
	for _, o := range r.outcomes {
		if o.Group == g && r.isShown(o.Problem) {
			outcomes = append(outcomes, o)
		}
	}
	return outcomes
}

func (r *report) questions() []judge.Question {
	return judge.Questions(r.Settings, slices.Concat(r.group(judge.Fix), r.group(judge.Undecided)))
}

// shownVerdict returns the one to show. For a problem to fix, it must not rest on a stand-in.
func shownVerdict(o *judge.Outcome) search.Verdict {
	if o.Group == judge.Fix {
		return o.AtBest
	}
	return o.Verdict
}
