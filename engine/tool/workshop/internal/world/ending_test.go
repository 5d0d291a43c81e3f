package world

import (
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"
)

// patient has a goal: the key 1 in the table "done".
func patient() *Setup {
	setup := *app
	setup.IsGoalMet = func(r *Run) bool {
		_, isThere, _ := r.DB.Saved("done").Get(starlark.MakeInt(1))
		return isThere
	}
	return &setup
}

func pollsIn(r *Run) (count int) {
	for _, e := range r.Events {
		if e.Call == "consumer.poll" {
			count++
		}
	}
	return count
}

func TestARunWaitsForItsGoal(t *testing.T) {
	const loop = "consumer.seek(5)\nturn = 0\nwhile True:\n  consumer.poll()\n  turn += 1\n  "
	for body, want := range map[string]int{
		"db.put('done', 1, 1)":                                4,
		"if turn == 49: db.put('done', 1, 1)":                 52,
		"if turn == 50: db.put('done', 1, 1)":                 50,
		"if turn == 1: db.begin(); db.put('done', 1, 1)":      50,
		"if turn in (40, 80): db.put('other', turn, 1)":       130,
		"if turn > 2: [db.get('done', 1) for _ in range(30)]": 50,
	} {
		r := replay(t, patient(), loop+body)
		if got := pollsIn(r); got != want || r.Ending != Waiting {
			t.Errorf("%s: %d polls, want %d; stopped by %v", body, got, want, r.Stop)
		}
	}
	if r := replay(t, patient(), loop+"while turn > 2: db.get('done', 1)"); r.Ending != Stuck {
		t.Error("steps do not count in the wait")
	}
}

func TestTheGoalIsJudgedWithTheFaultsSoFar(t *testing.T) {
	setup := patient()
	var seen []int
	setup.IsGoalMet = func(r *Run) bool {
		seen = append(seen, len(r.Faults))
		return len(r.Faults) > 0
	}
	replay(t, setup, drain+"pass", Fault{Freeze, 20, 0})
	if !slices.Equal(seen, []int{0, 1, 1}) {
		t.Errorf("judged with %v faults", seen)
	}
}

func TestALongOutageRenewsTheLimitsAtEachTimeout(t *testing.T) {
	const retry = firstOrder + "tries = 0\nwhile not bank.charge(o):\n  tries += 1\n  "
	for body, want := range map[string]Ending{
		"[db.get('t', 1) for _ in range(3)]":                    Finished,
		"[x for x in range(100)]":                               Finished,
		"while tries == 1000: pass":                             Stuck,
		"[db.get('t', 1) for _ in range(1000) if tries == 500]": Stuck,
	} {
		r := replay(t, app, retry+body+"\nprint(tries)", Fault{LongOutage, 2, 0})
		hasOutlasted := slices.ContainsFunc(r.Events, func(e Event) bool { return e.Text == "1024" })
		if r.Ending != want || hasOutlasted != (want == Finished) {
			t.Errorf("%s: ending %d, stopped by %v", body, r.Ending, r.Stop)
		}
	}
}

// In each program, "!" marks the calls before which a crash is tried.
func TestACrashIsTriedOnlyWhereItLeavesANewState(t *testing.T) {
	shop := &Setup{Uses: []string{"shop", "db"}, Faults: app.Faults, Data: app.Data}
	for setup, programs := range map[*Setup][]string{
		app: {
			"!r = consumer.poll()[0]; consumer.seek(0); consumer.commit(1); !consumer.commit(1); " +
				"cooks.start(r); cooks.wait(); !kitchen.cook(r.order); !bank.charge(r.order); " +
				"!producer.send('t', r.order); !consumer.poll()",
			"!db.put('t', 1, 1); !db.put('t', 1, 1); db.begin(); db.put('t', 2, 1); db.commit(); " +
				"!db.begin(); db.delete('t', 1); db.put('t', 1, 1); db.commit(); !db.get('t', 1)",
		},
		shop: {"!o = shop.receive(); !shop.confirm(o); !shop.confirm(o); db.get('t', 1)"},
		broker: {"!b = network.receive(); log.append(b); !log.sync(); !log.sync(); " +
			"network.refuse(b); network.ack(b, 0); !log.batches()"},
	} {
		for _, marked := range programs {
			var want, got []int
			for i, call := range strings.Split(marked, "; ") {
				if call[0] == '!' {
					want = append(want, i+1)
				}
			}
			for _, fault := range replay(t, setup, strings.ReplaceAll(marked, "!", "")).Next {
				if fault.Kind == Crash {
					got = append(got, fault.Call)
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s: crashes before the calls %v", marked, got)
			}
		}
	}
}
