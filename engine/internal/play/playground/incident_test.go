package playground

import (
	"strings"
	"testing"
)

func TestAnIncidentReportsItsProgressAndRestartsForAnotherChoice(t *testing.T) {
	const script = "config mode=kafka\nload 1/s # @load\nwait 25s\n"
	engine := New(nil)
	for i, call := range []struct{ run, want string }{
		{"", `{"progress":40}`},
		{"", `{"progress":80}`},
		{"@load load 2/s", `{"progress":40}`},
		{"@load load 2/s", `{"progress":80}`},
		{"@load load 2/s", `"holds":true`},
		{"@load stop B", `{"refusal":`},
		{"", `{"progress":40}`},
		{"", `{"progress":80}`},
		{"", `"holds":false`},
	} {
		answer, _ := engine([]byte(script), map[string]string{
			"incident": "replay",
			"goal":     "expect acknowledged-count=50 # Fifty orders.",
			"alert":    "5s",
			"run":      call.run,
		})
		if !strings.Contains(string(answer), call.want) {
			t.Fatalf("answer %d lacks %s: %.200s", i, call.want, answer)
		}
	}
}

func TestAVerdictComesInSlicesAndWithoutAStory(t *testing.T) {
	engine := New(nil)
	for run, holds := range map[string]string{"@load load 2/s": "true", "@load load 3/s": "false"} {
		for _, want := range []string{`{"progress":50}`, `{"goal":{"holds":` + holds + `}}`} {
			answer, _ := engine([]byte("config mode=kafka\n# @load\nwait 20s\n"), map[string]string{
				"incident": "verdict",
				"goal":     "expect acknowledged-count=40 # Forty orders.",
				"alert":    "5s",
				"run":      run,
			})
			if string(answer) != want {
				t.Errorf("with %s: got %.200s, want %s", run, answer, want)
			}
		}
	}
}
