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

// row is a line of the table. The scripts of site/tests/bench print it as JSON.
type row struct {
	What, Unit string
	Values     []float64 // a cost, in each round
	Target     float64   // the upper limit of their median; 0 for none
	Baselines  []baseline
}

// baseline is the cost of something else in the same rounds.
type baseline struct {
	Name   string
	Values []float64
	Target float64 // the upper limit of the row's cost divided by this one; 0 for none
}

func (r row) markdown() string {
	var ratios, targets []string
	result := quantile(r.Values, 0.5)
	if r.Target > 0 {
		targets = append(targets, verdict(result, r.Target))
	}
	for _, b := range r.Baselines {
		each := make([]float64, len(r.Values))
		for round, v := range r.Values {
			each[round] = v / b.Values[round]
		}
		ratio := quantile(each, 0.5)
		text := number(ratio) + "× " + b.Name
		if low, high := number(quantile(each, 0.25)), number(quantile(each, 0.75)); low != high {
			text += " (" + low + "–" + high + ")"
		}
		ratios, targets = append(ratios, text), append(targets, verdict(ratio, b.Target))
	}
	return fmt.Sprintf("| %s | %s | %s | %s |\n", r.What, strings.TrimSpace(number(result)+" "+r.Unit),
		strings.Join(ratios, "; "), strings.Join(targets, "; "))
}

func verdict(value, target float64) string {
	switch {
	case target == 0:
		return "none"
	case value <= target:
		return number(target)
	}
	return number(target) + " **missed**"
}

// number rounds to three digits, or to a whole number if that has more.
func number(v float64) string {
	if v >= 100 {
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.3g", v)
}

func quantile(values []float64, q float64) float64 {
	return slices.Sorted(slices.Values(values))[int(math.Round(q*float64(len(values)-1)))]
}

// heading is how the first line of a part begins.
func heading(part string) string { return "| **" + part + "**" }

// savePart replaces a part's heading and rows in a Markdown file.
func savePart(file, part, text string) error {
	page, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	at := regexp.MustCompile(regexp.QuoteMeta(heading(part)) + `.*\n(\| [^*].*\n)*`).FindIndex(page)
	if at == nil {
		return fmt.Errorf("%s has no line that begins with %q", file, heading(part))
	}
	return os.WriteFile(file, slices.Replace(page, at[0], at[1], []byte(text)...), 0o644)
}

// conditions describes the day and the machine. The CPU and its load are known on Linux only.
func conditions() string {
	facts := []string{time.Now().UTC().Format(time.DateOnly), runtime.Version(),
		fmt.Sprint(runtime.NumCPU(), " cores")}
	cpus, _ := os.ReadFile("/proc/cpuinfo")
	if model := regexp.MustCompile(`model name\s*: (.*)`).FindSubmatch(cpus); model != nil {
		facts = append(facts, string(model[1]))
	}
	if load, err := os.ReadFile("/proc/loadavg"); err == nil {
		lastMinute, _, _ := strings.Cut(string(load), " ")
		facts = append(facts, "load "+lastMinute)
	}
	return strings.Join(facts, ", ")
}
