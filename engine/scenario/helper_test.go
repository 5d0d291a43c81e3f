package scenario_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// play plays a script, in which ";" also ends a line.
func play(script string, o scenario.Options) *scenario.Session {
	return scenario.Play([]byte(strings.ReplaceAll(script, "; ", "\n")), o)
}

// passes plays a script that must have no errors, and returns its transcript.
func passes(t *testing.T, script string) string {
	t.Helper()
	s := play(script, scenario.Options{})
	if s.Exit() != 0 {
		t.Errorf("%v in\n%s", s.Errors(), s.Text())
	}
	return s.Text()
}
