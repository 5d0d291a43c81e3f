package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestARowMarksEachMissedTarget(t *testing.T) {
	for want, r := range map[string]row{
		"| w | 1800 kB |  | 1800 |\n":      {"w", "kB", []float64{1800}, 1800, nil},
		"| w | 5.12 |  | 5 **missed** |\n": {"w", "", []float64{9, 1, 5.123}, 5, nil},
		"| w | 2 ms | 0.5× Kafka; 2× " + release + " | 0.5; 1.05 **missed** |\n": serveRow(
			"w", "ms", [][]float64{{2}, {4}, {1}}, 0.5),
		// Ratios are paired by round, and a release without values is left out.
		"| w | 30 ms | 3× Kafka (2–4) | none |\n": serveRow(
			"w", "ms", [][]float64{{100, 2, 30, 400, 5}, {100, 1, 10, 100, 1}}, 0),
	} {
		if got := r.markdown(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSavingAPartKeepsTheRestOfThePage(t *testing.T) {
	const a, b = "| **a**: old |\n| one | **missed** |\n| two |\n", "| **b** |\n| three |\n"
	const page = "# Title\n\n" + a + b + "\n| another table |\n"
	file := filepath.Join(t.TempDir(), "page.md")
	for part, old := range map[string]string{"a": a, "b": b} {
		err := errors.Join(os.WriteFile(file, []byte(page), 0o644), savePart(file, part, "new\n"))
		if got, _ := os.ReadFile(file); string(got) != strings.Replace(page, old, "new\n", 1) {
			t.Errorf("part %s: %v\n%s", part, err, got)
		}
	}
	if savePart(file, "c", "new\n") == nil {
		t.Error("a part without a heading was saved")
	}
}

func TestTheManualHasAHeadingForEachPart(t *testing.T) {
	page, err := os.ReadFile("../../site/docs/performance.md")
	for name := range parts {
		if n := strings.Count(string(page), heading(name)); n != 1 {
			t.Errorf("%d headings for %s, %v", n, name, err)
		}
	}
}

func TestAnUnknownPartIsNamed(t *testing.T) {
	err := run(t.Context(), []string{"sizes", "nothing"}, t.TempDir())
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
		if _, err := play([]byte(text), scenario.Options{JSON: true}); err != nil {
			t.Error(err)
		}
	}
}
