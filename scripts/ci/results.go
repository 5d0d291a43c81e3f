package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
)

const (
	slowestCount = 10 // the slowest tests that a run lists
	failureCount = 10 // the failed tests that it lists
	reasonLines  = 6  // of each failure
)

// testResult is how one test ended.
type testResult struct {
	Check   string // the check that ran it
	Name    string // its package or file, and its name
	Seconds float64
	Failed  bool
	Reason  string // of a failure, if the test runner says it
}

// testResults collects the results of all tests of a run.
//
// Concurrency: both lanes may add to it.
type testResults struct {
	mu  sync.Mutex
	all []testResult
}

func (t *testResults) add(one testResult) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.all = append(t.all, one)
}

// addReport adds the tests in a file that a reporter in site/tests/reporters wrote. Each line is a
// result in JSON.
func (t *testResults) addReport(check, path string) error {
	report, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	for line := range bytes.Lines(report) {
		one := testResult{Check: check}
		if err := json.Unmarshal(line, &one); err != nil {
			return fmt.Errorf("reading test results: %w", err)
		}
		t.add(one)
	}
	return nil
}

// printSlowest lists the slowest tests. It prints nothing if no test ran.
func (t *testResults) printSlowest(out io.Writer) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.all) == 0 {
		return
	}
	slowest := slices.SortedStableFunc(slices.Values(t.all), func(a, b testResult) int {
		return cmp.Compare(b.Seconds, a.Seconds)
	})
	fmt.Fprintf(out, "\n== slowest tests ==\n")
	for _, one := range slowest[:min(len(slowest), slowestCount)] {
		fmt.Fprintf(out, "%7.1f s  %-8s %s\n", one.Seconds, one.Check, one.Name)
	}
}

// printFailures lists the first tests that failed, so that the end of a long log says what to fix.
func (t *testResults) printFailures(out io.Writer) {
	t.mu.Lock()
	defer t.mu.Unlock()
	failures := slices.DeleteFunc(slices.Clone(t.all), func(one testResult) bool {
		return !one.Failed
	})
	if len(failures) == 0 {
		return
	}
	fmt.Fprintf(out, "\n== failed tests: %d ==\n", len(failures))
	for _, one := range failures[:min(len(failures), failureCount)] {
		fmt.Fprintf(out, "%-8s %s\n", one.Check, one.Name)
		lines := strings.FieldsFunc(one.Reason, func(r rune) bool { return r == '\n' })
		for _, line := range lines[:min(len(lines), reasonLines)] {
			fmt.Fprintf(out, "    %.200s\n", line)
		}
	}
}
