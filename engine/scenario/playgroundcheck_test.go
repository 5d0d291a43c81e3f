package scenario_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

func TestTheCheckTellsTheGoalUpToItsUnmetLine(t *testing.T) {
	type answer struct {
		Script string
		Story  json.RawMessage
		Goal   struct {
			Check struct {
				First int
				Lines string
				Story json.RawMessage
			}
		}
	}
	const goal = "expect segments=1\nsend \"khao soi\"\n\nexpect log-end=2 # Two.\nfetch 0\n"
	for _, c := range []struct{ script, goal, lines string }{
		{"send tea\n", goal, "send \"khao soi\"\nfetch 0\n"},
		{"", goal, "send \"khao soi\"\n"},
		{"send tea\nroll\n", goal, ""},
		{"send tea\n", "crash\nroll\nrestart", "crash\n"}, // roll cannot run
		{"send tea\n", "show log\nexpect log=tea", ""},
		{"send tea\n", "fetch 0\nfecth 0", ""},
		{"resend\n", goal, ""},
		{"sned tea\n", goal, ""},
	} {
		storyOf := func(script string) []byte { return askPlayground[answer](t, script, nil).Story }
		got := askPlayground[answer](t, c.script, request{"goal": c.goal})
		switch check := got.Goal.Check; {
		case got.Script != c.script || !bytes.Equal(got.Story, storyOf(c.script)):
			t.Errorf("%q: the check has changed the reader's run", c)
		case check.Lines != c.lines || (check.Story == nil) != (c.lines == ""):
			t.Errorf("%q: the check has the lines %q", c, check.Lines)
		case c.lines != "" && (check.First != strings.Count(c.script, "\n") ||
			!bytes.Equal(check.Story, storyOf(c.script+c.lines))):
			t.Errorf("%q: the check starts at step %d of %s", c, check.First, check.Story)
		}
	}
}
