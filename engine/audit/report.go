package audit

import (
	"slices"
	"strings"

	"kaenlog/engine/cli"
	"kaenlog/engine/internal/audit/judge"
	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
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

// warnings adds those about values that the search cannot play.
func (r *report) warnings() []settings.Warning {
	all := slices.Clone(r.Warnings)
	if !r.canSearch() {
		return all
	}
	for _, p := range r.Parts {
		adjusted := judge.FirstCase(r.Settings).With(p).Config().Adjusted()
		for _, k := range r.ShownKeys(p) {
			if text := adjusted[k.Name]; text != "" {
				w := settings.Warning{Setting: k.Name, Position: p.Values[k.Name].Position,
					Message: r.Language.Say("The search uses {0}={1}, the nearest that it can play.",
						"การค้นหาใช้ {0}={1} ซึ่งเป็นค่าใกล้สุดที่จำลองได้", k.Name, text)}
				isExplained := k.Name == settings.MinISR && text == p.Text(settings.Replicas)
				if !isExplained && !slices.Contains(all, w) {
					all = append(all, w)
				}
			}
		}
	}
	return all
}

// idsOf lists those of some problems whose outcome passes a test.
func (r *report) idsOf(problems []search.Problem, test func(*judge.Outcome) bool) string {
	var ids []string
	for _, p := range search.Problems {
		if slices.Contains(problems, p) && test(r.outcome(p)) {
			ids = append(ids, string(p))
		}
	}
	return strings.Join(ids, ", ")
}

// exit returns the exit status, and the lines for standard error.
func (r *report) exit(isStrict bool) (status int, stderr string) {
	switch found := r.idsOf(r.asked, func(o *judge.Outcome) bool { return o.Found }); {
	case r.Refused != "":
		return cli.ExitFailed, complaint("the client would refuse these settings")
	case !r.Recognised:
		return cli.ExitFailed, complaint("no setting was recognised")
	case found != "":
		status, stderr = cli.ExitFailed, complaint("found "+found)
	}
	problems := r.asked
	if problems == nil {
		problems = r.shownProblems()
	}
	undecided := r.idsOf(problems, func(o *judge.Outcome) bool { return o.Group == judge.Undecided })
	switch {
	case undecided == "":
		return status, stderr
	case isStrict:
		return cli.ExitFailed, stderr + complaint("cannot tell: "+undecided)
	}
	return status, stderr + complaint("cannot tell: "+undecided+" (--strict makes this an error)")
}
