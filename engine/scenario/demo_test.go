package scenario_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// Package demo tests that the files are the demo's.
func TestAScriptContinuesWhereADemoHasStopped(t *testing.T) {
	for _, script := range []string{
		"demo dedup --until resend; expect log-end=10 verdict=DUPLICATE base-offset=7; " +
			"resend 3; expect verdict=DUPLICATE base-offset=4; send tea; expect base-offset=10",
		"demo dedup --until window; expect acknowledged-count=7 partition=0,0,0; " +
			"resend; expect verdict=DUPLICATE acknowledged-count=10",
		"demo dedup --until semantics; send tea --drop ack; resend; expect verdict=DUPLICATE log=tea",
		"demo dedup --until gap; expect error=OUT_OF_ORDER_SEQUENCE_NUMBER; send a b c; resend 6; " +
			"expect verdict=APPEND base-offset=13",
		"demo dedup; expect log-end=8 segments=8; resend 8; expect verdict=DUPLICATE",
		"demo recovery; crash; tear 5; restart; resend; expect verdict=APPEND base-offset=14",

		// The replica check of the produce demo ends, and a batch keeps its acks.
		"demo produce --until acks; resend 6; expect error=NONE base-offset=12; " +
			"restart; resend 6; expect error=NONE; resend 7; expect error=INVALID_REQUIRED_ACKS",
		"demo produce; producer till --idempotent; send tea; expect error=NONE base-offset=13",

		// Snapshots and fencing stay off.
		"demo dedup --until window; send a --epoch 1; send b --epoch 0 --seq 1; expect verdict=APPEND",
		"demo dedup --until window; roll; producer p; send a; restart; resend 5; " +
			"expect error=OUT_OF_ORDER_SEQUENCE_NUMBER",

		// No later producer gets the demo's id.
		"demo dedup --until window --seq 0..0; producer p --idempotent; send a; expect verdict=APPEND",
		"demo dedup --until window --seq 0..0 --pid 1001; producer p --idempotent; " +
			"producer q --transactional; txn begin; send a; expect verdict=APPEND",
		"demo dedup --pid 9223372036854775806; producer p --idempotent; producer q --idempotent; " +
			"send a; resend; expect verdict=DUPLICATE",

		"# a comment may come first\n\nDEMO Produce --UNTIL Offsets --batches 1; expect log-end=2",
	} {
		passes(t, script)
	}
}

func TestADemoPrintsWhatItLeaves(t *testing.T) {
	const want = `> demo dedup --until resend
  demo      dedup has run to the end of its section resend
    batch  records   seq  sent  written
        1        2  0..1     1        1
        2        2  2..3     1        1
        3        2  4..5     1        1
        4        1  6..6     1        1
        5        3  7..9     2        1
  broker    has log end 10 and 1 segment; snapshots and fencing are off
  window    [0..1 2..3 4..5 6..6 7..9]
  producer  app continues with id 1000 at seq 10, acks=1
`
	if got := passes(t, "demo dedup --until resend"); got != want {
		t.Errorf("got\n%s", got)
	}
	if got := passes(t, "demo produce"); !strings.Contains(got, "counts batches from 0") {
		t.Errorf("got\n%s", got)
	}
}

func TestADemosEventsAreTheSetupOfTheStory(t *testing.T) {
	var result struct {
		Story struct {
			Setup []struct {
				Table string
				Set   struct{ Name string }
			}
			Steps [][]struct{ Kind, Label string }
		}
	}
	s := play("demo produce --until offsets; resend 1", scenario.Options{JSON: true, Story: true})
	if err := json.Unmarshal(s.JSON(), &result); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, change := range result.Story.Setup {
		if change.Table == "records" && change.Set.Name != "" {
			names = append(names, change.Set.Name)
		}
	}
	steps := result.Story.Steps
	if !slices.Equal(slices.Compact(names), []string{"batch 1", "batch 2", "batch 3"}) ||
		len(steps[0]) != 1 || steps[0][0].Kind != "setup" || steps[1][0].Label != "retry batch 1" {
		t.Errorf("the records are %q, and the steps %v", names, steps)
	}
}

func TestCompletionKnowsEachDemosSectionsAndFlags(t *testing.T) {
	for line, want := range map[string]string{
		"demo ":                   "produce dedup recovery --until --acks --batches --pid --seq --now-ms",
		"demo recovery ":          "--until --now-ms",
		"demo recovery --until ":  "torn-tail restart",
		"demo dedup --until res":  "resend restart",
		"demo produce --until re": "",
	} {
		if got := strings.Join(play("", scenario.Options{}).Complete(line), " "); got != want {
			t.Errorf("%q: got %q", line, got)
		}
	}
}

func TestThePlaygroundsSwitchesShowWhatADemoHasSet(t *testing.T) {
	type answer struct {
		Refusal, Script string
		Controls        struct {
			On, Locked []string
			States     []controlState
		}
	}
	for script, want := range map[string]string{
		"demo produce":              "fsync-setting epochs txn-v2",
		"demo dedup --until window": "idempotent fsync-setting epochs txn-v2",
		"# limits\ndemo dedup":      "idempotent fsync-setting small-segments epochs txn-v2",
	} {
		controls := askPlayground[answer](t, script, nil).Controls
		if got := strings.Join(controls.On, " "); got != want {
			t.Errorf("%q has %s on", script, got)
		}
		if !slices.Contains(controls.States[0].Ready, "retry") {
			t.Errorf("%q cannot retry the demo's last batch", script)
		}
		for _, name := range []string{"idempotent", "snapshots", "replicas", "read-committed"} {
			isOn := slices.Contains(controls.On, name)
			flip := request{"edit": "switch", "name": name, "on": map[bool]string{false: "true"}[isOn]}
			a := askPlayground[answer](t, script, flip)
			isLocked := name != "read-committed"
			if slices.Contains(controls.Locked, name) != isLocked || (a.Refusal != "") != isLocked ||
				!isLocked && !strings.HasPrefix(a.Script, script) {
				t.Errorf("%q locks %q, and %s gives %+v", script, controls.Locked, name, a)
			}
		}
	}
	undone := askPlayground[answer](t, "demo dedup\n", request{"edit": "undo"})
	if undone.Script != "" || len(undone.Controls.Locked) > 0 {
		t.Errorf("Undo leaves %+v", undone)
	}
}
