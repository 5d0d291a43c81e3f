package scenario_test

import (
	"bytes"
	"reflect"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestAGoalIsAnsweredAndChangesNothing(t *testing.T) {
	for _, c := range []struct{ script, goal, want string }{
		{"send tea", "resend\nexpect log=tea,tea", `{"holds":true,"unmet":null}`},
		{"send tea", "expect log-end=2\nexpect log-end=3",
			`{"holds":false,"unmet":{"code":"expect","text":"log-end: expected 2, got 1"}}`},
		{"", "resend", `{"holds":false,"unmet":{"code":"impossible",`},
		{"send tea", "expect log-end=2\nexpct", `{"holds":false,"unmet":{"code":"syntax",`},
		{"send tea", "config fsync=off", `{"holds":false,"unmet":{"code":"syntax",`},
		{"expect log-end=1", "expect log-end=0", `{"holds":false,"unmet":{"code":"script",`},
		{"sned", "expect log-end=0", `{"holds":false,"unmet":{"code":"script",`},
	} {
		plain := scenario.Play([]byte(c.script), scenario.Options{JSON: true})
		asked := scenario.Play([]byte(c.script), scenario.Options{JSON: true, Goal: c.goal})
		rest, ok := bytes.CutPrefix(asked.JSON(), bytes.TrimSuffix(plain.JSON(), []byte("}")))
		if !ok || !strings.HasPrefix(string(rest), `,"goal":`+c.want) {
			t.Errorf("%q with the goal %q adds %s, want %s", c.script, c.goal, rest, c.want)
		}
		got, _ := asked.Files()
		if want, _ := plain.Files(); !reflect.DeepEqual(got, want) {
			t.Errorf("the goal %q changed the files of %q", c.goal, c.script)
		}
	}
}
