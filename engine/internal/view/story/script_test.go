package story_test

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/view/storytest"
)

// The tests of this package play scripts. Those that compare a story with the simulator's own
// state are in play/run.

// play plays a script, in which "; " also ends a line.
func play(script string, o run.Options) *run.Session {
	o.Story = true
	return run.Play([]byte(strings.ReplaceAll(script, "; ", "\n")), o)
}

// finalState returns the events of a script, and the state that they end in.
func finalState(t *testing.T, script string) (events []storytest.Event, state storytest.State) {
	t.Helper()
	s := play(script, run.Options{})
	story := storyOf(t, s)
	err := story.Replay(func(_ int, now storytest.State) error {
		state = now
		return nil
	})
	if err != nil || s.Exit() != 0 {
		t.Fatalf("%s: %v %v", script, err, s.Errors)
	}
	return slices.Concat(story.Steps...), state
}

func storyOf(t testing.TB, s *run.Session) storytest.Story {
	_, story, _ := bytes.Cut(s.JSON(), []byte(`,"story":`))
	return storytest.Parse(t, story)
}

func number(r storytest.Row, field string) int64 {
	n, _ := strconv.ParseInt(r.Text(field), 10, 64)
	return n
}

// checkTold looks for an event with this kind and label, and with the text in its sentence.
func checkTold(t *testing.T, script, kind, label, text string) {
	t.Helper()
	events, _ := finalState(t, strings.TrimSuffix(script, "; "))
	var told []string
	if !slices.ContainsFunc(events, func(e storytest.Event) bool {
		if e.Kind == kind {
			told = append(told, fmt.Sprintf("%q, %q", e.Label, e.Text))
		}
		return e.Kind == kind && e.Label == label && strings.Contains(e.Text, text)
	}) {
		t.Errorf("%s: want %q, %q in\n%s", script, label, text, strings.Join(told, "\n"))
	}
}
