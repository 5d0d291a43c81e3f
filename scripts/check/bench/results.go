package main

import (
	"fmt"
	"math"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
)

// tolerance is how many times the last release's cost a row may have.
const tolerance = 1.1

// row is a line of the report. The scripts of site/tests/bench print it as JSON.
type row struct {
	What, Unit string
	Values     []float64 // a cost, in each round
	Released   []float64 // the last release's in the same run; nil if it could not be measured

	// Goal is the upper limit of the median, or 0. Without one, the only target is the tolerance.
	Goal float64

	// GoalRatio, unless it is 0, sets Goal to that many times the release's median.
	GoalRatio float64

	Baseline *baseline
}

// baseline is the cost of something else in the same rounds: Kafka, or a tenth of the work.
type baseline struct {
	Name   string
	Values []float64
}

// ratios divides costs round by round. Lists of different lengths have no pairs, as when the course
// has gained a chapter or an incident's choice, so only their medians are compared.
func ratios(values, others []float64) []float64 {
	if len(values) != len(others) {
		values, others = []float64{median(values)}, []float64{median(others)}
	}
	each := make([]float64, len(values))
	for round, v := range values {
		each[round] = v / others[round]
		if v == others[round] { // also if both are 0
			each[round] = 1
		}
	}
	return each
}

func median(values []float64) float64 { return quantile(values, 0.5) }

// ratioText writes the median of some ratios, and their quartiles if those differ.
func ratioText(each []float64) string {
	text := number(median(each)) + "×"
	low, high := number(quantile(each, 0.25)), number(quantile(each, 0.75))
	if low != high {
		text += " (" + low + "–" + high + ")"
	}
	return text
}

// goal describes the row's goal, and reports whether it is met. The text is "" if there is none.
func (r row) goal() (text string, isMet bool) {
	if r.Goal == 0 {
		return "", false
	}
	text = r.quantity(r.Goal)
	if r.GoalRatio > 0 {
		text += ", " + number(r.GoalRatio) + "× " + releaseName()
	}
	return text, median(r.Values) <= r.Goal
}

// hasRegressed reports whether the row is worse than the last release by more than the tolerance.
// A goal that is a fixed figure leaves room for new features, so a row may grow up to it.
func (r row) hasRegressed() bool {
	isWithinGoal := r.Goal > 0 && median(r.Values) <= r.Goal
	return r.Released != nil && !isWithinGoal && median(ratios(r.Values, r.Released)) > tolerance
}

// The verdicts. Only a regression is news, so only it is emphasized.
const (
	regression = "**REGRESSION**"
	goalOpen   = "goal open"
	onTarget   = "ok"
	noTarget   = "no target"
)

func (r row) verdict() string {
	goal, isMet := r.goal()
	switch {
	case r.hasRegressed():
		return regression
	case goal != "" && !isMet:
		return goalOpen
	case goal == "" && r.Released == nil:
		return noTarget
	}
	return onTarget
}

func (r row) quantity(v float64) string { return strings.TrimSpace(number(v) + " " + r.Unit) }

// comparison writes the ratio to the last release. A round that cost the release nothing has no
// ratio, so it then writes the release's own figure.
func (r row) comparison() string {
	switch {
	case r.Released == nil:
		return ""
	case slices.Contains(r.Released, 0):
		return "was " + r.quantity(median(r.Released))
	}
	return ratioText(ratios(r.Values, r.Released))
}

func (r row) markdown() string {
	result := r.quantity(median(r.Values))
	if b := r.Baseline; b != nil {
		result += ", " + ratioText(ratios(r.Values, b.Values)) + " " + b.Name
	}
	goal, _ := r.goal()
	return fmt.Sprintf("| %s | %s | %s | %s | %s |\n",
		r.What, result, r.comparison(), goal, r.verdict())
}

// summary counts the verdicts of a run, and lists its regressions.
func summary(rows []row) string {
	counts, list := map[string]int{}, ""
	for _, r := range rows {
		counts[r.verdict()]++
		if r.hasRegressed() {
			list += fmt.Sprintf("REGRESSION: %s: %s, and %s in %s\n", r.What,
				r.quantity(median(r.Values)), r.quantity(median(r.Released)), release)
		}
	}
	return fmt.Sprintf("regressions: %d; open goals: %d; ok: %d; without a target: %d\n%s",
		counts[regression], counts[goalOpen], counts[onTarget], counts[noTarget], list)
}

// number rounds to three digits, or to a whole number if that has more.
func number(v float64) string {
	if v >= 100 {
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.3g", v)
}

// quantile interpolates between the two nearest values, so that the quartiles of only three rounds
// still lie on both sides of the median.
func quantile(values []float64, q float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	whole, fraction := math.Modf(q * float64(len(sorted)-1))
	index := int(whole)
	if fraction == 0 {
		return sorted[index]
	}
	return (1-fraction)*sorted[index] + fraction*sorted[index+1]
}

// conditions describes the day and the machine. The CPU is known on Linux only.
func conditions() string {
	facts := []string{time.Now().UTC().Format(time.DateOnly), runtime.Version(),
		fmt.Sprint(runtime.NumCPU(), " cores")}
	cpus, _ := os.ReadFile("/proc/cpuinfo")
	if model := regexp.MustCompile(`model name\s*: (.*)`).FindSubmatch(cpus); model != nil {
		facts = append(facts, string(model[1]))
	}
	return strings.Join(facts, ", ")
}

// load returns the last minute's load average as an addition to conditions, or "" if it is unknown.
func load() string {
	averages, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return ""
	}
	lastMinute, _, _ := strings.Cut(string(averages), " ")
	return ", load " + lastMinute
}
