package run

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
)

func TestClosingDoneEndsARunInItsCurrentCommand(t *testing.T) {
	const retries = "config mode=kafka\nconsumer ann --fail-on x auto.offset.reset=earliest\nsend x\n"
	for name, script := range map[string]string{
		"many commands":  strings.Repeat("send tea\n", 5000),
		"a wait":         retries + "wait 1d",
		"a wait in load": "config mode=kafka\nload 10/s\nwait 1h",
	} {
		const closeAt = 200 // events
		done := make(chan struct{})
		s := New(Options{Done: done})
		s.AddObserver(func(event.Event) {
			if s.events == closeAt {
				close(done)
			}
		})
		s.RunScript([]byte(script))
		if len(s.Errors) != 1 || s.Errors[0].Code != CodeLimit ||
			s.Errors[0].Message != "the run was cancelled" || s.events > 2*closeAt {
			t.Errorf("%s: %v after %d events", name, s.Errors, s.events)
		}
	}
}

func TestClosingDoneEndsTheReplayForAGoal(t *testing.T) {
	done := make(chan struct{})
	s := Play([]byte(strings.Repeat("send tea\n", 50)), Options{Goal: "send rice", Done: done})
	close(done)
	if again := s.replay(false); len(again.model.Records()) != 1 {
		t.Errorf("the replay sent %d records", len(again.model.Records()))
	}
}
