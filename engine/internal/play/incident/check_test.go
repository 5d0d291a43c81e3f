package incident

import (
	"slices"
	"strings"
	"testing"
)

// slowCook is an incident in which two records arrive each second, and one is processed.
func slowCook() Incident {
	return Incident{
		Script: `config mode=kafka auto.offset.reset=earliest
			consumer cook --rate 1/s # @cook
			load 2/s # @load
			wait 5s
			# @alert
			wait 5s`,
		Goal: `expect max-latency=0s..2s # No order waits.
			expect acknowledged-count=15..99 # Orders are taken.
			expect handled-count=15..99 # Orders are cooked.`,
		Alert: "5s",
		Changes: [][]Choice{
			{{}, {Run: "@alert load 0"}},
			{{Set: "@cook --rate 0.5/s"}, {}, {Set: "@cook --rate 5/s"}},
		},
	}
}

func TestCheckFindsTheChoicesThatSolveAnIncident(t *testing.T) {
	in := slowCook()
	in.Script += "\nexpect max-latency=4s..9s" // the symptom, which a fix removes
	wantOnlySolution(t, in, Place{Change: 1, Choice: 2})
}

func wantOnlySolution(t *testing.T, in Incident, want ...Place) {
	t.Helper()
	found := in.Check()
	for _, p := range slices.Concat(found.Problems, found.Warnings) {
		t.Error(p.Message)
	}
	if len(found.Solutions) != 1 || !slices.Equal(found.Solutions[0], want) {
		t.Errorf("the solutions are %v, want %v", found.Solutions, want)
	}
}

func TestCheckReportsAMistakeInTheTextAtItsLine(t *testing.T) {
	for _, test := range []struct {
		old, new, part string
		line           int
		want           string
	}{
		{"load 2/s", "lode 2/s", "script", 3, "lode"},
		{"# @alert", "leave nobody # @alert", "script", 5, "nobody"},
		{"# @alert", "expect failed-count=7 # @alert", "script", 5, "expected 7"},
		{"load 2/s", "load 0\nwait 21m", "script", 4, "too long"},
		{"max-latency=0s..2s", "latency=2s", "goal", 1, "does not parse"},
		{"max-latency=0s..2s", "log=tea", "goal", 1, "one number"},
		{"max-latency=0s..2s", "lag=0 repeated=0", "goal", 1, "one number"},
		{"expect max-latency=0s..2s", "wait 1s", "goal", 1, "one number"},
		{" # Orders are taken.", "", "goal", 2, "label"},
		{"handled-count", "--group other handled-count", "goal", 3, "other"},
		{"handled-count=15", "handled-count=0", "goal", 1, "expect handled-count"},
		{"acknowledged-count", "log-count", "goal", 1, "expect acknowledged-count"},
		{"--rate 1/s", "--rate 9/s", "goal", 1, "without any change"},
		{"handled-count=15", "handled-count=30", "goal", 3, "ends with handled-count=20"},
		{"0s..2s", "0s..1ms", "goal", 1, "no single choice"},
		{"acknowledged-count=15", "acknowledged-count=5", "change", 1, "before the alert"},
	} {
		in := slowCook()
		in.Script = strings.Replace(in.Script, test.old, test.new, 1)
		in.Goal = strings.Replace(in.Goal, test.old, test.new, 1)
		p := onlyProblem(t, in, test.want)
		if p.Part != test.part || p.Line != test.line {
			t.Errorf("%q is at line %d of the %s", p.Message, p.Line, p.Part)
		}
	}
}

func TestCheckReportsABadChoice(t *testing.T) {
	for choice, want := range map[Choice]string{
		{Set: "@cook acks=1"}:     "the choice fails",
		{Run: "@alert stop B"}:    "the choice fails",
		{Set: "@cook --rate 1/s"}: "leaves the script as it is",

		{Run: "@load load 1.6/s", Set: "@cook --rate 5/s"}: "doing less work",
	} {
		in := slowCook()
		in.Changes = append(in.Changes, []Choice{{}, choice})
		p := onlyProblem(t, in, want)
		if p.Change != 2 || p.Choice != 1 {
			t.Errorf("%q is about choice %d of change %d", p.Message, p.Choice, p.Change)
		}
	}
}

func TestCheckReportsStoppedWorkThatTheGoalDoesNotCount(t *testing.T) {
	for run, want := range map[string]string{
		"@alert kill auditor":         "handled-count of group auditors",
		"@alert load 0 --topic audit": "acknowledged-count of topic audit",
	} {
		in := slowCook()
		in.Script = strings.Replace(in.Script, "consumer cook", `topic audit
			load 0.5/s --topic audit
			consumer auditor --group auditors --topic audit
			consumer cook`, 1)
		in.Changes = [][]Choice{{{}, {Set: "@cook --rate 5/s", Run: run}}}
		onlyProblem(t, in, want)
	}
}

func TestCheckReportsChangesThatCannotBeCombined(t *testing.T) {
	in := slowCook()
	in.Changes = append(in.Changes,
		[]Choice{{}, {Run: "@load load 3/s"}},
		[]Choice{{}, {Run: "@load load 4/s"}, {Run: "@alert restart"}})
	onlyProblem(t, in, "two changes replace")
}

func TestCheckNeedsKafkaModeAndAnAlertWithinTheScript(t *testing.T) {
	in := slowCook()
	for alert, want := range map[string]string{"": "invalid", "19:12": "invalid", "11s": "ends"} {
		in.Alert = alert
		onlyProblem(t, in, want)
	}
	in.Script = "send tea\nwait 20s"
	onlyProblem(t, in, "mode=kafka")
}

func onlyProblem(t *testing.T, in Incident, want string) *Problem {
	t.Helper()
	problems := in.Check().Problems
	if len(problems) != 1 {
		t.Fatalf("got %d problems, want one with %q", len(problems), want)
	}
	if !strings.Contains(problems[0].Message, want) {
		t.Errorf("got %q, want %q", problems[0].Message, want)
	}
	return problems[0]
}
