package guide

import (
	"slices"

	"kaenlog/scripts/site/content/source"
)

// split shares a scenario's lines out among the steps of the first story, and reports whether they
// list its commands. The lines before the first step's become the setup.
func split(lines script, steps []*step, errs *source.Errors) bool {
	if i := slices.IndexFunc(steps[1:], func(s *step) bool { return s.startsStory }); i >= 0 {
		steps = steps[:i+1]
	}
	start := findStart(lines, steps)
	if start < 0 {
		errs.Add(steps[0].run[0].Pos, "the scenario has no line %q", steps[0].run[0].text)
		return false
	}
	steps[0].setup, lines = lines[:start], lines[start:]
	hasDeparted := false
	for i, s := range steps {
		before, written, isPastEnd := lines, s.run, false
		s.run = nil
		for j, want := range written {
			switch {
			case len(lines) == 0:
				s.run, isPastEnd = append(s.run, want), true
			case lines[0].equals(want):
				n := 1 + countPassive(lines[1:], slices.Concat(written[j+1:], runs(steps[i+1:])))
				s.run, lines = append(s.run, lines[:n]...), lines[n:]
			default:
				errs.Add(want.Pos, "found %q, but the scenario continues with %q at %s", want.text,
					lines[0].text, lines[0].Pos)
				return false
			}
		}
		if isPastEnd && i == 0 {
			errs.Add(s.Pos, "the first step runs past the scenario's end")
			return false
		}
		if !hasDeparted && (isPastEnd || s.control != "") {
			s.departs, s.rest, hasDeparted = true, before, true
		}
	}
	if len(lines) > 0 {
		errs.Add(steps[len(steps)-1].Pos, "the steps stop before %q at %s", lines[0].text, lines[0].Pos)
	}
	return len(lines) == 0
}

// findStart returns the line from which the scenario agrees longest with the steps, or -1.
func findStart(lines script, steps []*step) int {
	start, longest, all := -1, 0, runs(steps)
	for i := range lines {
		rest, n := lines[i:], 0
		for n < len(all) && len(rest) > 0 && rest[0].equals(all[n]) {
			n++
			rest = rest[1+countPassive(rest[1:], all[n:]):]
		}
		if n > longest {
			start, longest = i, n
		}
	}
	return start
}

// countPassive counts the leading passive lines, up to one that the steps list next.
func countPassive(lines, next script) (n int) {
	for n < len(lines) && lines[n].isPassive() && (len(next) == 0 || !lines[n].equals(next[0])) {
		n++
	}
	return n
}

func runs(steps []*step) (all script) {
	for _, s := range steps {
		all = append(all, s.run...)
	}
	return all
}
