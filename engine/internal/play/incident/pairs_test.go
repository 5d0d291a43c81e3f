package incident

import (
	"strings"
	"testing"
)

// slowCookAndTill is an incident that needs both a faster cook and a till that sends sooner.
func slowCookAndTill() Incident {
	in := slowCook()
	in.Script = strings.Replace(in.Script, "load", "producer till linger.ms=3000 # @till\nload", 1)
	in.Changes = append(in.Changes, []Choice{{}, {Set: "@till linger.ms=0"}})
	return in
}

func TestCheckFindsAFixOfTwoChanges(t *testing.T) {
	wantOnlySolution(t, slowCookAndTill(), Place{1, 2}, Place{2, 1})
}

func TestAPairThatTheReaderCannotSelectIsNoFix(t *testing.T) {
	in := slowCookAndTill()
	in.IsOneChangeOnly = true
	onlyProblem(t, in, "no single choice (data-max-changes is 1) meets")

	in = slowCookAndTill()
	in.Changes[1][2].Set += "\n@till !acks"
	in.Changes[2][1].Set += " acks=1"
	onlyProblem(t, in, "no single choice or pair")
}

func TestAPairMustNotStopTheWork(t *testing.T) {
	in := slowCookAndTill()
	in.Goal = strings.ReplaceAll(in.Goal, "=15..", "=10..")
	in.Changes[2][1].Run = "@load load 1.2/s"
	if p := onlyProblem(t, in, "doing less work"); p.With == nil {
		t.Error("the problem names only one choice")
	}
}

func TestCheckWarnsOfAPairThatCannotRun(t *testing.T) {
	for _, pair := range [][2]Choice{
		{{Set: "@cook group.protocol=consumer"}, {Set: "@cook session.timeout.ms=10000"}},
		{{Run: "@alert kill cook"}, {Run: "@alert leave cook"}},
	} {
		in := slowCook()
		in.Script = strings.Replace(in.Script, "consumer cook",
			"config group.initial.rebalance.delay.ms=0\nconsumer cook --group cooks", 1)
		in.Changes = append(in.Changes, []Choice{{}, pair[0]}, []Choice{{}, pair[1]})
		found := in.Check()
		if found.Problems != nil || len(found.Warnings) != 1 {
			t.Fatalf("with %v: got %+v", pair, found)
		}
		if w := found.Warnings[0]; w.Change != 2 || *w.With != (Place{3, 1}) {
			t.Errorf("%q is about change %d and %v", w.Message, w.Change, w.With)
		}
	}
}
