package run

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

// told plays a script, in which "; " also ends a line.
func told(script string, o Options) *Session {
	o.Story = true
	return Play([]byte(strings.ReplaceAll(script, "; ", "\n")), o)
}

// finalState returns the events of a script, and the state that they end in.
func finalState(t *testing.T, script string) (events []storytest.Event, state storytest.State) {
	t.Helper()
	s := told(script, Options{})
	story := storyOf(t, s)
	err := story.Replay(func(_ int, now storytest.State) error {
		state = now
		return nil
	})
	if err != nil || s.Exit() != 0 {
		t.Fatalf("%s: %v %v", script, err, errorsOf(s))
	}
	return slices.Concat(story.Steps...), state
}

func TestACommandIsImpossibleExactlyIfItFails(t *testing.T) {
	testtier.Require(t, testtier.CI)
	names := []string{"config", "expect", "show", "describe", "logs"}
	for _, script := range []string{"", "send tea; crash; tear 1; restart --no-truncate",
		"config replicas=2 partitions=2; send tea; crash A; elect B",
		"consumer a --group g; consumer b --group g; consumer c --group g; rebalance; freeze b; " +
			"leave c",
		"config mode=kafka replicas=2; consumer k --group g; consumer m; kill m; stop B; kill A; " +
			"wait 15s; crash controller"} {
		var result struct {
			Story struct {
				Commands []struct{ Line, Name, Impossible string }
			}
		}
		if err := json.Unmarshal(told(script, Options{}).JSON(), &result); err != nil {
			t.Fatal(err)
		}
		for _, c := range result.Story.Commands {
			names = append(names, c.Name)
			got := ""
			for _, err := range told(script+"; "+c.Line, Options{}).Errors {
				got += err.Message
			}
			if got != c.Impossible && (c.Name != "lookup" || c.Impossible != "") {
				t.Errorf("after %q, %s gets %q, but the story says %q", script, c.Line, got, c.Impossible)
			}
		}
	}
	for _, name := range syntax.CommandNames() {
		if !slices.Contains(names, name) {
			t.Errorf("add samples to the row of %s in syntax/commands.go", name)
		}
	}
}

func TestTheStoryHasALimitOfItsOwn(t *testing.T) {
	script := strings.Repeat("send tea; ", 20) + "expect log-end=20"
	limit := int64(len(told(script, Options{JSON: true}).out.Steps()) * 3 / 2)
	s := told(script, Options{JSON: true, MaxBytes: limit})
	story := storyOf(t, s)
	if s.Exit() != 0 || story.Complete || len(story.Steps) == 0 || len(story.Steps) >= 20 {
		t.Errorf("errors %v; the story has %d steps", errorsOf(s), len(story.Steps))
	}
	if diagram, complete := s.Mermaid(); complete || !strings.HasSuffix(diagram, "is left out\n") {
		t.Errorf("the diagram does not say that it is cut short:\n%s", diagram)
	}
	s = told("send "+strings.Repeat("x ", 3000), Options{MaxBytes: 100_000})
	if story := storyOf(t, s); s.Exit() != 0 || story.Complete || len(story.Steps) != 0 {
		t.Errorf("one large step: errors %v, and %d steps", errorsOf(s), len(story.Steps))
	}
}
