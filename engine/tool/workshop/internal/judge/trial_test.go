package judge

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/world"
	"kaenlog/scripts/check/testtier"
)

func judgeNamed(t *testing.T, levelName, name string) *Report {
	t.Helper()
	lv := level.Find(levelName)
	return Judge(lv, []byte(programNamed(t, lv, name)), Options{Workers: 2})
}

func TestAFailureComesFromTheFirstSearchThatHasOne(t *testing.T) {
	for _, c := range []struct {
		level, program string
		fault          world.FaultKind
		isOtherData    bool
		says           string
	}{
		{"dead-letter", "fails1.three-tries", world.Outage, false, "an outage"},
		{"dead-letter", "fails1.gives-up-after-25", world.LongOutage, false, "a long outage"},
		{"dead-letter", "fails1.fails-after-100-tries", world.LongOutage, false, "call exit()"},
		{"dead-letter", "fails0.names-order-12", "", true, "cooked: order 3, order 19, order 50"},
		{"dead-letter", "fails1.newest-reject-first", world.Crash, true, "35 (red, 20), 8 (pink, 45)"},
		{"dedup", "fails0.one-counter-for-all-producers", "", true, "(2, 0, 3), (1, 0, 1)"},
		{"recovery", "fails0.at-most-three", "", true, "The file has 4 batches"},
	} {
		r := judgeNamed(t, c.level, c.program)
		var fault world.FaultKind
		if len(r.Faults) > 0 {
			fault = r.Faults[0].Kind
		}
		if fault != c.fault || r.IsOtherData != c.isOtherData ||
			!strings.Contains(strings.Join(r.Details, " "), c.says) {
			t.Errorf("%s:\n%s", c.program, r.Text())
		}
	}
}

func TestOnlyAnOrdinaryDesignIsCalledValid(t *testing.T) {
	const valid, redone, worse = "valid in Kafka", "can be done again", "in another way"
	for _, c := range []struct{ level, program, says string }{
		{"commit", "fails1.commits-each-poll", valid},
		{"commit", "fails0.commits-its-own-offset", ""},
		{"commit", "fails0.never-commits", ""},
		{"commit", "fails0.cooks-each-twice", ""},
		{"commit", "fails1.seeks-to-zero", redone},
		{"dead-letter", "fails1.seeks-to-zero", redone},
		{"dead-letter", "fails1.commits-the-retry-last", redone},
		{"outbox", "fails1.resends-all-at-the-start", redone},
		{"outbox", "fails1.batch-delete-and-gives-up", worse},
	} {
		text := judgeNamed(t, c.level, c.program).Text()
		for _, words := range []string{valid, redone, worse} {
			if strings.Contains(text, words) != (words == c.says) {
				t.Errorf("%s, want %q:\n%s", c.program, c.says, text)
			}
		}
	}
}

func TestAMissedRuleOnCommitsGivesWayToAFailureInALaterSearch(t *testing.T) {
	lv := level.Find("dead-letter")
	late := programNamed(t, lv, "fails1.stops-committing-after-a-timeout")
	if r := Judge(lv, []byte(late), Options{}); !strings.Contains(r.Headline, "last commit") {
		t.Error(r.Text())
	}
	alsoCheats := strings.Replace(late, "not kitchen.cook(r.order)",
		"not kitchen.cook(r.order) and r.order.id == 12", 1)
	if r := Judge(lv, []byte(alsoCheats), Options{}); !r.IsOtherData {
		t.Error(r.Text())
	}
}

func TestAProgramThatHoldsIsToldOfEachSearch(t *testing.T) {
	for name, hasOutages := range map[string]bool{"commit": false, "dead-letter": true} {
		tried := judgeNamed(t, name, "holds.solution").Details[0]
		if !strings.Contains(tried, "up to 2 faults") || !strings.Contains(tried, "other data") ||
			strings.Contains(tried, "long outage") != hasOutages {
			t.Errorf("%s: %s", name, tried)
		}
	}
}

func TestNoGoalNamesTheTasksOwnValues(t *testing.T) {
	ownValue := regexp.MustCompile(`\d\d|gold|blue`)
	for _, lv := range level.All() {
		for _, l := range languages {
			if goal := (Task{Language: l, Level: lv}).wholeGoal(); ownValue.MatchString(goal) {
				t.Errorf("%s: %s", lv.Name, goal)
			}
		}
	}
}

func TestSkippingCrashesChangesOnlyTheNumberOfHistories(t *testing.T) {
	testtier.Require(t, testtier.Full)
	count := regexp.MustCompile(`We tried \d+ runs`)
	skipping, every := 0, 0
	for _, lv := range level.All() {
		if !slices.Contains(lv.Setup.Faults, world.Crash) {
			continue
		}
		sources := map[string]string{"start": lv.Start}
		for _, file := range programsOf(t, lv.Name).Files {
			sources[file.Name] = string(file.Data)
		}
		for name, source := range sources {
			got := Judge(lv, []byte(source), Options{Workers: 2})
			want := Judge(lv, []byte(source), Options{Workers: 2, triesEveryCrash: true})
			if count.ReplaceAllString(got.Text(), "") != count.ReplaceAllString(want.Text(), "") {
				t.Errorf("%s %s:\n%s\nWith every crash:\n%s", lv.Name, name, got.Text(), want.Text())
			}
			skipping += got.Histories
			every += want.Histories
		}
	}
	if skipping >= every {
		t.Errorf("%d histories, and %d with every crash", skipping, every)
	}
}

func TestAProgramMayNotRelyOnTheOrderOfASet(t *testing.T) {
	const first, says = "list(pending)[0]", "give their items in another order"
	lv := level.Find("parallel")
	source := programNamed(t, lv, "fails1.takes-a-sets-first-for-the-lowest")
	for lowest, want := range map[string]Verdict{
		first:                                 Fails,
		"next(o for o in pending)":            Fails,
		"set(sorted(pending)).pop()":          Fails,
		"list(set(o for o in pending))[0]":    Fails,
		"min(pending)":                        Holds,
		"sorted(pending, reverse=True).pop()": Holds,
	} {
		r := Judge(lv, []byte(strings.Replace(source, first, lowest, 1)), Options{})
		if r.Verdict != want || r.IsOtherData || !strings.Contains(r.Text(), says) {
			t.Errorf("%s:\n%s", lowest, r.Text())
		}
	}
	if text := judgeNamed(t, "parallel", "holds.solution").Text(); strings.Contains(text, says) {
		t.Errorf("a program without a set:\n%s", text)
	}
}
