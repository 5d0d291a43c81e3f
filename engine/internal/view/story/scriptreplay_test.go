package story_test

import (
	"slices"
	"testing"
)

func TestOnlyARepeatThatTheScriptAskedForIsAReplay(t *testing.T) {
	const (
		done   = "send a b; consumer k; poll; process; "
		member = "send a b; consumer k --group g; rebalance; poll; process; commit; "
		kafka  = "config mode=kafka; consumer k --group g; wait 4s; send a b; wait 6s; "
		again  = "poll; process; "
	)
	for _, c := range []struct {
		name, script      string
		replayed, harmful int
	}{
		{"a seek", done + "seek 1; " + again, 1, 0},
		{"two seeks", done + "seek 0; poll; seek 0; " + again, 2, 0},
		{"a crash", done + "consumer k; " + again, 0, 2},
		{"a crash after a replay", done + "seek 0; " + again + "consumer k; " + again, 0, 2},
		{"a crash after a seek ahead", done + "seek latest; consumer k; " + again, 0, 2},
		{"a duplicate", "send a --drop ack; resend; consumer k; seek 0; " + again, 0, 2},
		{"another member", member + "seek 0; commit; leave k; consumer j --group g; rebalance; " +
			again, 4, 0},
		{"a reset", kafka + "leave k; reset g earliest; consumer k --group g; wait 10s; ", 2, 0},
	} {
		_, state := finalState(t, c.script)
		replayed, harmful := 0, 0
		for _, read := range state["reads"] {
			if read["replayed"] == true {
				replayed++
			} else if read["repeated"] == true {
				harmful++
			}
		}
		if replayed != c.replayed || harmful != c.harmful {
			t.Errorf("%s: got %d replayed and %d harmful, want %d and %d",
				c.name, replayed, harmful, c.replayed, c.harmful)
		}
	}
}

func TestARecordIsSentAgainOnlyIfItsFirstCopyCounts(t *testing.T) {
	const (
		bill = "consumer b; poll; process; send bill --topic bills; "
		txn  = "producer b --transactional; txn begin; "
		tea  = "topic bills; send tea; "
	)
	for script, want := range map[string]int{
		"send a --drop ack; send a":         1,
		"send a --drop ack; resend; send a": 0,
		"send a --drop request; send a":     0,
		"send a; send a":                    0,
		tea + "producer b; " + bill + bill:  1,
		tea + txn + bill + txn + bill:       0,
	} {
		_, state := finalState(t, script)
		got := 0
		for _, record := range state["records"] {
			if record["sentAgain"] == true {
				got++
			}
		}
		if got != want {
			t.Errorf("%s: %d records are sent again, want %d", script, got, want)
		}
	}
}

func TestAReplayWeighsLessThanARepeatAfterACrash(t *testing.T) {
	var weights []int
	for _, cause := range []string{"seek 0", "consumer k"} {
		events, _ := finalState(t, "send a; consumer k; poll; process; "+cause+"; poll; process")
		weights = append(weights, events[len(events)-1].Weight)
	}
	if want := []int{3, 6}; !slices.Equal(weights, want) {
		t.Errorf("got the weights %v, want %v", weights, want)
	}
}
