package search

import (
	"slices"
	"strings"
)

// shrink returns a trial's script without the lines that a problem does not need, and with the
// expect that shows it.
func shrink(t *trial, p Problem) string {
	without := func(i int) []step { return slices.Delete(slices.Clone(t.steps), i, i+1) }
	for i := len(t.steps) - 1; i >= 0; i = min(i, len(t.steps)) - 1 {
		if t.steps[i].isOptional {
			shorter := t.replay(without(i))
			if shorter.err == nil && shorter.isSettled() && p.evidence(shorter.model) != "" {
				t = shorter
			}
		}
	}
	return t.script() + p.evidence(t.model) + "\n"
}

// replay runs steps in a new trial, whose records get the first names.
func (s *setup) replay(steps []step) *trial {
	t := s.newTrial()
	for _, next := range steps {
		if values, ok := strings.CutPrefix(next.line, "send "); ok {
			next.line = "send " + t.nextValues(len(strings.Fields(values)))
		}
		t.take(next)
	}
	return t
}
