package story_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/view/storytest"
)

const threeBrokers = "config mode=kafka replicas=3 partitions=3 min.insync.replicas=2; "

func TestTheLagNeverMovesAgainstItsTrend(t *testing.T) {
	_, state := finalState(t, threeBrokers+"consumer k --group g --rate 4/s max.poll.records=2; "+
		"load 6/s; wait 30s; load 2/s; wait 30s")
	seen := map[any]bool{}
	for second := 1; second < 60; second++ {
		before := state["samples"][fmt.Sprint(second-1)]
		now := state["samples"][fmt.Sprint(second)]
		moved := number(now, "lag") - number(before, "lag")
		trend := now["trend"]
		seen[trend] = true
		if trend == "rising" && moved < 0 || trend == "falling" && moved > 0 {
			t.Errorf("%v follows %v", now, before)
		}
	}
	if !seen["rising"] || !seen["falling"] {
		t.Errorf("got only %v", seen)
	}
}

func TestAMarkNamesTheSettingThatChanged(t *testing.T) {
	_, state := finalState(t, threeBrokers+"wait 1s; producer p; wait 1s; producer p retries=0; "+
		"producer p retries=0 acks=1")
	for _, want := range []string{"p starts", "p: retries=0", "p: acks=1"} {
		if len(state.Where("marks", "label", want)) != 1 {
			t.Errorf("got %v, want %s", state["marks"], want)
		}
	}
}

func TestAutoCommitMakesNoTrend(t *testing.T) {
	_, state := finalState(t, threeBrokers+
		"consumer k --group g --rate 9/s; wait 5s; load 7/s; wait 30s")
	var most int64
	for _, sample := range state["samples"] {
		most = max(most, number(sample, "lag"))
		if sample["trend"] != "steady" {
			t.Errorf("got %v", sample)
		}
	}
	if most < 20 {
		t.Errorf("the lag only reaches %d between commits", most)
	}
}

func TestAPowerCutDoesNotChangeTheLag(t *testing.T) {
	const start = threeBrokers + "consumer k --group g; load 3/s; wait 20s"
	_, before := finalState(t, start)
	_, after := finalState(t, start+"; crash A")
	if !reflect.DeepEqual(before["lags"], after["lags"]) {
		t.Errorf("the lags go from %v to %v", before["lags"], after["lags"])
	}
}

func TestSilentSecondsHaveSamplesWhereverWaitsEnd(t *testing.T) {
	const start = threeBrokers + "consumer k --group g; load 3/s; wait 5s; crash A; wait 1s; load 0"
	_, whole := finalState(t, start+"; wait 28s")
	_, parts := finalState(t, start+strings.Repeat("; wait 700ms", 40))
	got := len(whole["samples"])
	if got != 34 ||
		number(whole["samples"]["33"], "oldestWaitingMs") < 28000 {
		t.Errorf("%d samples, ending in %v", got, whole["samples"]["33"])
	}
	for table := range whole {
		if !reflect.DeepEqual(whole[table], parts[table]) {
			t.Errorf("%s is %v after one wait, and %v after many", table, whole[table], parts[table])
		}
	}
}

func TestTheLagIsNotNegativeWhileANewLeaderCatchesUp(t *testing.T) {
	for _, fault := range []string{
		"kill A; wait 12s",
		"kill A; kill B; kill C; wait 12s; " +
			"restart A; restart B; restart C; wait 5s",
	} {
		events, _ := finalState(t, threeBrokers+
			"consumer k --group g; load 3/s; wait 7100ms; "+fault)
		state := storytest.State{}
		for _, e := range events {
			state.Apply(e.Changes)
			for _, row := range state["lags"] {
				if number(row, "lag") < 0 {
					t.Fatalf("%s: got %v", fault, row)
				}
			}
		}
	}
}

func TestADeadBrokersCopiesStayAsCommittedAsTheyWere(t *testing.T) {
	const lone = "config mode=kafka; send tea; wait 1s; kill A"
	for script, want := range map[string]bool{
		lone:                          true,
		lone + "; wait 12s":           true,
		lone + "; restart A; wait 1m": true,
		threeBrokers + "kill B; kill C; send tea --partition 0; wait 1s; kill A": false,
	} {
		if _, state := finalState(t, script); state["copies"]["c1"]["committed"] != want {
			t.Errorf("%s: got %v", script, state["copies"])
		}
	}
}

func TestTotalsAndMarksShowWhatConsumersSkipOrRepeat(t *testing.T) {
	const start = threeBrokers + "send a b c d e f --partition 0; "
	const cook = "consumer k --group g --rate 1/s auto.offset.reset=earliest"
	for script, want := range map[string]string{
		start + "wait 1s": "<nil> skipped, <nil> twice, 0 marks",
		start + cook + "; wait 5500ms; leave k; wait 1s":      "4 skipped, 0 twice, 1 marks",
		start + cook + "; wait 5500ms; " + cook + "; wait 1m": "0 skipped, 2 twice, 0 marks",
	} {
		_, state := finalState(t, script)
		totals := state["totals"]["all"]
		got := fmt.Sprintf("%v skipped, %v twice, %d marks", totals["skipped"], totals["processedTwice"],
			len(state.Where("marks", "kind", "skip")))
		if got != want {
			t.Errorf("%s: got %s, want %s", script, got, want)
		}
	}
}

func TestALossThatGoesOnHasOneMark(t *testing.T) {
	const start = threeBrokers + "producer p acks=%d; load 1/s; wait 2s; "
	for script, want := range map[string]int{
		fmt.Sprintf(start, 1) + "isolate A --controller; wait 25s": 1,
		fmt.Sprintf(start, 0) + "send tea; wait 5ms; wait 2s":      0, // tea is only on its way
	} {
		_, state := finalState(t, script)
		got := state.Where("marks", "kind", "lost")
		if len(got) != want {
			t.Errorf("%s: got %v, want %d", script, got, want)
		}
	}
}

func TestRoutineTrafficTakesOneEventASecond(t *testing.T) {
	s := run.Play([]byte("config mode=kafka replicas=3 partitions=3\nconsumer k --group g\nwait 5s\n"+
		"load 10/s\nwait 1m"), run.Options{Story: true})
	events := len(storyOf(t, s).Steps[4])
	size := len(s.JSON())
	if events > 62 || size > 600*3000 {
		t.Errorf("600 records take %d events and %d bytes", events, size)
	}
}
