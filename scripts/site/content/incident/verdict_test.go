package incident

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
	"kaenlog/wasm/httpapi"
)

// singleChoiceScripts returns the script of each choice by its name, and the unchanged one.
func singleChoiceScripts(t *testing.T, in *Incident) map[string]string {
	scripts := map[string]string{"no change": in.Script}
	for name, choice := range in.choicesByName() {
		scripts[name] = changedScript(t, in, choice)
	}
	return scripts
}

func changedScript(t *testing.T, in *Incident, choices ...Choice) string {
	script, err := in.scriptWith(choices...)
	if err != nil {
		t.Fatal(err)
	}
	return script
}

// missedGoals plays a script. It fails the test for any error but a missed goal, so also if the
// script needs more operations than the edge worker allows.
func missedGoals(t *testing.T, in *Incident, script string) []*scenario.Error {
	options := scenario.Options{MaxOperations: httpapi.EdgeOperations}
	missed := scenario.Play([]byte(script+in.GoalText("en")), options).Errors()
	for _, err := range missed {
		if err.Code != scenario.CodeExpect {
			t.Errorf("%s: %v\n%s", in.Name, err, script)
		}
	}
	return missed
}

func TestKafkaPlaysEveryChoiceThatSolvesAnIncident(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, in := range courseIncidents(t) {
		if in.Kafka.Tempting == "" || slices.Contains(in.Kafka.Fixes, in.Kafka.Tempting) {
			t.Errorf("%s needs a tempting choice that is wrong", in.Name)
		}
		for name, script := range singleChoiceScripts(t, in) {
			missed := missedGoals(t, in, script)
			if (len(missed) == 0) != slices.Contains(in.Kafka.Fixes, name) {
				t.Errorf("%s has the fixes %v, but %s misses %v", in.Name, in.Kafka.Fixes, name, missed)
			}
		}
	}
}

func TestEachVerdictSurvivesEachVariation(t *testing.T) {
	testtier.Require(t, testtier.Full) // plays over a thousand scripts
	for _, in := range courseIncidents(t) {
		t.Run(in.Name, func(t *testing.T) {
			for name, script := range singleChoiceScripts(t, in) {
				for what, varied := range variations(script) {
					missed := missedGoals(t, in, varied)
					if (len(missed) == 0) != slices.Contains(in.Kafka.Fixes, name) {
						t.Errorf("the verdict on %s changes with %s: it misses %v", name, what, missed)
					}
				}
			}
		})
	}
}

// Our brokers start at once, but a real one can need 15 s.
func TestNothingDependsOnABrokerWithin20SecondsOfItsRestart(t *testing.T) {
	const margin = 20 * time.Second
	for _, in := range courseIncidents(t) {
		for name, script := range singleChoiceScripts(t, in) {
			var readyAt time.Duration
			lines := timeline(script)
			for i, line := range lines {
				if (line.endsBroker() || i == len(lines)-1) && line.at < readyAt {
					t.Errorf("%s with %s needs a restarted broker at %v", in.Name, name, line.at)
				}
				if line.verb == "restart" {
					readyAt = line.at + margin
				}
			}
		}
	}
}

// A reader may bring the same two choices to every incident, and take those that it offers.
func TestAnyTwoChoicesRunTogetherAndSolveAtMostThreeIncidents(t *testing.T) {
	testtier.Require(t, testtier.Full) // plays hundreds of scripts
	incidents := courseIncidents(t)
	offered := map[string]Choice{}
	for _, in := range incidents {
		maps.Copy(offered, in.choicesByName())
	}
	names := slices.Sorted(maps.Keys(offered))
	for i, a := range names {
		for _, b := range names[:i] {
			var solved []string
			for _, in := range incidents {
				if eitherOrBothSolve(t, in, a, b) {
					solved = append(solved, in.Name)
				}
			}
			if len(solved) > 3 {
				t.Errorf("%s and %s solve %v", a, b, solved)
			}
		}
	}
}

func eitherOrBothSolve(t *testing.T, in *Incident, a, b string) bool {
	choices := in.choicesByName()
	first, hasFirst := choices[a]
	second, hasSecond := choices[b]
	change, _, _ := strings.Cut(a, "=")
	canCombine := hasFirst && hasSecond && !strings.HasPrefix(b, change+"=")
	bothSolve := canCombine && len(missedGoals(t, in, changedScript(t, in, first, second))) == 0
	return bothSolve || slices.Contains(in.Kafka.Fixes, a) || slices.Contains(in.Kafka.Fixes, b)
}
