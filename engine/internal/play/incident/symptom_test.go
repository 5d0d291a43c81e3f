package incident

import (
	"strings"
	"testing"
)

// lunchRush is healthy for 10 seconds. Then orders arrive faster than they are cooked.
func lunchRush(symptom, alert string) Incident {
	return Incident{
		Script: `config mode=kafka auto.offset.reset=earliest
			consumer cook --rate 3/s # @cook
			load 1/s
			wait 10s
			load 6/s
			wait 10s`,
		Goal: symptom + `
			expect acknowledged-count=68..99 # Orders are taken.
			expect handled-count=66..99 # Orders are cooked.`,
		Alert:   alert,
		Changes: [][]Choice{{{}, {Set: "@cook --rate 20/s"}}},
	}
}

func TestCheckWarnsOfAnAlertBeforeTheSymptom(t *testing.T) {
	const late = "expect max-latency=0s..2s # No order waits."
	for _, test := range []struct{ name, symptom, alert, want string }{
		{"while all is well", late, "5s", "at 5s, but expect max-latency=0s..2s first breaks at 14s"},
		{"at the start", late, "0s", "first breaks at 14s"},
		{"just too early", late, "13900ms", "first breaks at 14s"},
		{"with only counts that have still to rise", "", "15s", "the goal shows no symptom"},
		{"at the time that the warning names", late, "14s", ""},
		{"later", late, "18s", ""},
		{"at the end", "", "20s", ""},
	} {
		found := lunchRush(test.symptom, test.alert).Check()
		for _, p := range found.Problems {
			t.Errorf("%s: %s", test.name, p.Message)
		}
		wantAlertWarning(t, test.name, found, test.want)
	}
}

func TestALineThatRecoversByItselfIsNoSymptom(t *testing.T) {
	in := lunchRush("expect lag=0..20 # Few orders wait.", "18s")
	in.Script += "\nload 0\nwait 30s\nleave cook # @leave\nload 1/s\nwait 10s"
	in.Goal = strings.Replace(in.Goal, "handled-count=66", "handled-count=76", 1)
	in.Changes = [][]Choice{{{}, {Run: "@leave"}}}
	wantAlertWarning(t, "during the rush", in.Check(), "the goal shows no symptom")
}

func TestANumberThatFallsBelowItsLimitIsASymptom(t *testing.T) {
	for alert, want := range map[string]string{"0s": "first breaks at 10s", "12s": ""} {
		in := lunchRush("expect --group cooks members-count=1 # A cook is there.", alert)
		in.Script = strings.NewReplacer("consumer cook", "consumer cook --group cooks",
			"load 6/s", "leave cook").Replace(in.Script)
		wantAlertWarning(t, alert, in.Check(), want)
	}
}

// wantAlertWarning expects one warning with some words, or none if they are empty.
func wantAlertWarning(t *testing.T, name string, found Findings, want string) {
	t.Helper()
	var got []string
	for _, p := range found.Warnings {
		got = append(got, p.Part+": "+p.Message)
	}
	isRight := len(got) == 0 && want == "" || len(got) == 1 && want != "" &&
		strings.HasPrefix(got[0], "alert: ") && strings.Contains(got[0], want)
	if !isRight {
		t.Errorf("%s: the warnings are %q, want %q", name, got, want)
	}
}
