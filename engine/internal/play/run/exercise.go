package run

import (
	"slices"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
)

// maxTriedRecords is how many of an exercise's own records, and of its keys, Check tries.
const maxTriedRecords = 12

// Exercise is a lesson in which the reader continues a script: see scenario.Exercise.
type Exercise struct{ Setup, Script, Goal, Solution, Commands string }

// Problem is a mistake in an Exercise.
type Problem struct {
	Part    string
	Line    int
	Message string
}

// Check returns an exercise's problems: see scenario.Exercise.Check.
func (e Exercise) Check() (problems []Problem) {
	c := checker{NewRules(narration.Language{}, e.Setup, e.Commands), e.Goal}
	script, solution := wholeLines(e.Script), wholeLines(e.Solution)
	if why := c.Mistake(); why != "" {
		return []Problem{{"commands", 1, why}}
	}
	if problems = c.failures("setup", ""); problems != nil {
		return problems
	}
	problems = append(c.failures("script", script), c.failures("solution", solution)...)
	switch {
	case e.Goal == "" && solution != "":
		return append(problems, Problem{"solution", 1, "the solution has no goal: add one"})
	case e.Goal == "" || problems != nil:
		return problems
	}
	first := c.try(script)
	if first != nil && first.Code == CodeSyntax {
		return []Problem{{"goal", first.Line, "the goal does not parse: " + first.Message}}
	}
	if solution != "" {
		if u := c.try(solution); u != nil {
			problems = append(problems,
				Problem{"goal", u.Line, "the solution does not reach the goal: " + u.Message})
		}
	}
	switch {
	case first == nil:
		return append(problems, Problem{"goal", 1, "the goal already passes after the script alone"})
	case c.try("") == nil:
		return append(problems, Problem{"goal", 1, "the goal passes once the reader deletes the " +
			"script: move its lines to the setup, or expect what they do"})
	}
	return append(problems, c.shortcuts(script, solution)...)
}

type checker struct {
	Rules
	goal string
}

func (c checker) play(own string) *Session {
	return Play([]byte(c.setup+own), Options{Unwatched: true})
}

// try returns nil if the reader's part meets the goal.
func (c checker) try(own string) *unmet {
	s := c.play(own)
	return s.tryGoal(c.goal, func() *Session { return s })
}

// failures returns the errors of the setup, or of a part that follows it.
func (c checker) failures(part, own string) (problems []Problem) {
	errs, before := c.Forbidden(syntax.Lines(own), c.SetupLines+1), c.SetupLines
	if errs == nil {
		errs = Play([]byte(c.setup+own), Options{}).Errors // the output has a limit too
	}
	if part == "setup" {
		before = 0
	}
	for _, err := range errs {
		problems = append(problems,
			Problem{part, max(err.Line-before, 1), "the " + part + " fails: " + err.Message})
	}
	return problems
}

// shortcuts reports the first use of each command that meets the goal, but is not the solution.
func (c checker) shortcuts(script, solution string) (problems []Problem) {
	settled := map[string]bool{intended(script, solution): true}
	for _, start := range slices.Compact([]string{script, ""}) {
		for _, use := range c.uses(start, script+solution+c.goal) {
			line := syntax.Lines(use)[0]
			if settled[line.Name] || onlyLooks(line.Name) || c.whyNot(line) != "" ||
				c.try(start+use) != nil {
				continue
			}
			settled[line.Name] = true
			where, advice := " after the script", "expect more, or leave "+line.Name+" out of commands"
			if start == "" {
				where = " alone"
			}
			if solution == "" {
				advice += "; if that is the answer, give it as the solution"
			}
			problems = append(problems,
				Problem{"goal", 1, "the goal is met by `" + use + "`" + where + ": " + advice})
		}
	}
	return problems
}

// uses returns the ordinary uses that can run after start. Their records come from a text.
func (c checker) uses(start, text string) []string {
	records, keys := []string{"tea"}, []string(nil)
	add := func(all *[]string, item string) {
		if len(*all) < maxTriedRecords && !slices.Contains(*all, item) {
			*all = append(*all, item)
		}
	}
	for _, command := range Commands(syntax.Lines(c.setup + text)) {
		for _, r := range command.Batch {
			if add(&records, syntax.RecordText(r.Key, r.Value)); r.Key != nil {
				add(&keys, literal.Quote(r.Key))
			}
		}
		for _, v := range command.Values {
			if v.IsRecords() {
				for _, item := range items(v.Text, syntax.MaxBrief) {
					add(&records, item)
				}
			}
		}
	}
	s := c.play(start)
	isConfigurable := s.cluster == nil
	_ = s.start() // an empty disk in memory cannot fail
	names := func(kind string) []string {
		if kind == "key" {
			return slices.Clone(keys)
		}
		return s.names(kind)
	}
	return slices.DeleteFunc(syntax.Names(names).Uses(records), func(use string) bool {
		line := syntax.Lines(use)[0]
		if line.Name == "config" {
			return !isConfigurable
		}
		return line.Command == nil || s.WhyNot(use) != ""
	})
}

// intended returns the name of the command if a solution is one ordinary use of it, alone or after
// the script, and else "".
func intended(script, solution string) string {
	acting := func(text string) []*command {
		return slices.DeleteFunc(Commands(syntax.Lines(text)),
			func(c *command) bool { return onlyLooks(c.Name()) })
	}
	start, all := acting(script), acting(solution)
	isSame := func(a, b *command) bool { return slices.Equal(a.Echo, b.Echo) }
	if len(all) > len(start) && slices.EqualFunc(start, all[:len(start)], isSame) {
		all = all[len(start):]
	}
	if len(all) == 1 && all[0].IsOrdinary() {
		return all[0].Name()
	}
	return ""
}
