package main

import (
	"io"
	"math"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestARegressionStandsOutFromAnOpenGoal(t *testing.T) {
	one := func(v float64) []float64 { return []float64{v} }
	for name, c := range map[string]struct {
		row  row
		want string
	}{
		"within the tolerance": {row{Values: one(109), Released: one(100)}, onTarget},
		"beyond it":            {row{Values: one(111), Released: one(100)}, regression},
		"without the release":  {row{Values: one(111)}, noTarget},
		"nothing, as before":   {row{Values: one(0), Released: one(0)}, onTarget},
		"a known miss":         {row{Values: one(202), Released: one(202), Goal: 150}, goalOpen},
		"a miss that grows":    {row{Values: one(230), Released: one(202), Goal: 150}, regression},
		"growing up to a goal": {row{Values: one(20), Released: one(16), Goal: 20}, onTarget},
	} {
		if got := c.row.verdict(); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestARowShowsItsRatiosAndItsGoal(t *testing.T) {
	for want, r := range map[string]row{
		"| w | 5.12 kB |  | 5 kB | goal open |\n": {What: "w", Unit: "kB",
			Values: []float64{9, 1, 5.123}, Goal: 5},
		"| w | 2 ms, 0.5× Kafka | 2× |  | **REGRESSION** |\n": serveRow(
			"w", "ms", [][]float64{{4}, {2}, {1}}),
		// Ratios are paired by round, and a release without values is left out.
		"| w | 30 ms, 3× (2–4) Kafka |  |  | no target |\n": serveRow(
			"w", "ms", [][]float64{{100, 1, 10, 100, 1}, {100, 2, 30, 400, 5}}),
	} {
		if got := r.markdown(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestARowShowsTheReleasesFigureIfARoundHasNoRatio(t *testing.T) {
	r := row{What: "late", Unit: "%", Values: []float64{2, 3, 4}, Released: []float64{0, 1, 2}}
	if got, want := r.markdown(), "| late | 3 % | was 1 % |  | **REGRESSION** |\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestListsOfDifferentLengthsAreComparedByTheirMedians(t *testing.T) {
	long, short := []float64{9, 1, 4}, []float64{1, 3}
	got := slices.Concat(ratios(long, short), ratios(short, long))
	if want := []float64{2, 0.5}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestQuartilesLieOnBothSidesOfTheMedian(t *testing.T) {
	for want, each := range map[string][]float64{
		"2×":               {2},
		"1.2× (1–1.3)":     {1.4, 0.8, 1.2},
		"2.5× (1.75–3.25)": {1, 2, 3, 4},
		// A ratio is infinite in a round that cost the release nothing.
		"2× (1.5–+Inf)": {1, 2, math.Inf(1)},
	} {
		if got := ratioText(each); got != want {
			t.Errorf("%v: got %q, want %q", each, got, want)
		}
	}
}

func TestTheSummaryListsOnlyRegressions(t *testing.T) {
	got := summary([]row{
		{What: "known", Values: []float64{9}, Released: []float64{9}, Goal: 5},
		{What: "new", Unit: "ms", Values: []float64{3}, Released: []float64{2}},
	})
	want := "regressions: 1; open goals: 1; ok: 0; without a target: 0\n" +
		"REGRESSION: new: 3 ms, and 2 ms in " + release + "\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRowsAreMatchedWithTheReleasesByName(t *testing.T) {
	const ours = "the largest (`a.html`), gzip: 3.0 kB (target 4)\nnew: 1.0 kB\n"
	const theirs = "gone: 7 lines (target 8)\nthe largest (`b.html`), gzip: 5.0 kB (target 6)\n"
	rows, err := withRelease([]string{ours, theirs}, parseSizes)
	if err != nil || len(rows) != 2 || rows[0].Goal != 4 ||
		!slices.Equal(rows[0].Released, []float64{5}) || rows[1].Released != nil {
		t.Errorf("got %v, %v", rows, err)
	}
	rows, err = withRelease([]string{ours, "unreadable"}, parseSizes)
	if err != nil || len(rows) != 2 || rows[0].Released != nil {
		t.Errorf("with a release that fails: got %v, %v", rows, err)
	}
	if _, err := withRelease([]string{"unreadable", theirs}, parseSizes); err == nil {
		t.Error("a failure of this tree was ignored")
	}
}

func TestAGoalMayBeARatioToTheRelease(t *testing.T) {
	for ms, want := range map[float64]string{8: onTarget, 9: goalOpen, 12: regression} {
		rows, _ := withRelease([]string{"ours", "theirs"}, func(built string) ([]row, error) {
			values := map[string][]float64{"ours": {ms}, "theirs": {10}}
			return []row{{What: "a press", Unit: "ms", GoalRatio: 0.8, Values: values[built]}}, nil
		})
		if goal, _ := rows[0].goal(); goal != "8 ms, 0.8× "+releaseName() || rows[0].verdict() != want {
			t.Errorf("%v ms: the goal is %q, and the verdict %q", ms, goal, rows[0].verdict())
		}
	}
}

func TestEachSourceHasItsOwnWorstLevel(t *testing.T) {
	levels := []costs{
		{ms: [][]float64{{1}, {2}}}, {ms: [][]float64{{5}, {3}}}, {ms: [][]float64{{4}, {9}}},
	}
	worst, inThisTree := worstLevels(levels, func(c costs) [][]float64 { return c.ms })
	if !slices.Equal(slices.Concat(worst...), []float64{5, 9}) || inThisTree != 1 {
		t.Errorf("got %v and level %d, want [[5] [9]] and level 1", worst, inThisTree)
	}
}

func TestAnUnknownPartIsNamed(t *testing.T) {
	err := run(t.Context(), "sizes,nothing", t.TempDir())
	if err == nil || !strings.Contains(err.Error(), `"nothing"`) {
		t.Errorf("got %v", err)
	}
}

func TestSubjectsTakeTurnsInAChangingOrder(t *testing.T) {
	var order []float64
	got, err := sample(t.Context(), 9, []float64{1, 2}, func(v float64) (cost, error) {
		order = append(order, v)
		return cost{v, 10 * v}, nil
	})
	if err != nil || !slices.Equal(got.ms[0], slices.Repeat([]float64{1}, 9)) ||
		!slices.Equal(got.memory[1], slices.Repeat([]float64{20}, 9)) {
		t.Errorf("got %v, %v", got, err)
	}
	seen := map[[2]float64]bool{}
	for round := range slices.Chunk(order, 2) {
		seen[[2]float64(round)] = true
	}
	if len(seen) != 2 || !seen[[2]float64{1, 2}] || !seen[[2]float64{2, 1}] {
		t.Errorf("the order was %v", order)
	}
	_, err = sample(t.Context(), 1, []error{nil, io.EOF},
		func(err error) (cost, error) { return cost{}, err })
	if err != io.EOF {
		t.Errorf("got %v, want the subject's error", err)
	}
}

func TestOnlyTheLastRunOfAGoBenchmarkCounts(t *testing.T) {
	got, err := lastResult("BenchmarkA \t42\t25000000 ns/op\t218022 B/op\t2930 allocs/op\n" +
		"BenchmarkA \t202\t5500000 ns/op\t217027 B/op\t2924 allocs/op\nPASS\n")
	if got != (cost{5.5, 2924}) || err != nil {
		t.Errorf("got %v, %v", got, err)
	}
	if _, err := lastResult("PASS\n"); err == nil {
		t.Error("a benchmark that did not run has a result")
	}
}

func TestTheScriptsMeetTheirExpectations(t *testing.T) {
	for _, text := range []string{script(100), threeBrokers, quietHour, underLoad(1)} {
		if s := scenario.Play([]byte(text), scenario.Options{}); s.Exit() != 0 {
			t.Error(s.Errors())
		}
	}
}
