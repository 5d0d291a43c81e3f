package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/site/pack/toolchain"
)

// goTest runs go test with the flags of the session's tier, and collects the tests' results. Later
// flags in args override those of the tier.
func (s *session) goTest(env []string, args ...string) error {
	// Beside the browsers, a package may get a quarter of a core, so the timeout is generous.
	flags := []string{"-vet=off", "-timeout=30m"}
	tierEnv, err := s.tierEnv()
	if err != nil {
		return err
	}
	// A test that measures memory counts allocations, or collects the garbage itself.
	env = slices.Concat([]string{toolchain.LessGC}, tierEnv, env)
	args = slices.Concat(flags, args)
	fmt.Fprintf(s.out, "$ go test %s\n", strings.Join(args, " "))
	cmd := s.cmd(command{env: env, args: append([]string{"go", "test", "-json"}, args...)})
	report := newGoReport(s.out, s.check, s.results)
	cmd.Stdout, cmd.Stderr = report, report
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}

// goEvent is a line of `go test -json`.
type goEvent struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// goReport reads the output of `go test -json`. It prints a line for each package that passes and
// the output of each package that fails, and records the result of each top-level test.
type goReport struct {
	out     io.Writer
	check   string
	results *testResults

	unread   []byte              // the start of a line
	output   map[string][]string // by package
	subtests map[string]float64  // by top-level test: the seconds of its direct subtests
}

func newGoReport(out io.Writer, check string, results *testResults) *goReport {
	return &goReport{out: out, check: check, results: results, output: map[string][]string{},
		subtests: map[string]float64{}}
}

// Write implements io.Writer.
func (r *goReport) Write(data []byte) (int, error) {
	r.unread = append(r.unread, data...)
	for {
		line, rest, isComplete := bytes.Cut(r.unread, []byte("\n"))
		if !isComplete {
			return len(data), nil
		}
		r.unread = rest
		var event goEvent
		if err := json.Unmarshal(line, &event); err != nil {
			fmt.Fprintf(r.out, "%s\n", line) // a message of the go command itself
			continue
		}
		r.handle(event)
	}
}

// progressLine matches the lines that go test prints only because -json implies -v.
var progressLine = regexp.MustCompile(`^\s*(=== (RUN|PAUSE|CONT|NAME)|--- (PASS|SKIP):) `)

func (r *goReport) handle(e goEvent) {
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "output":
		if !progressLine.MatchString(e.Output) {
			r.output[e.Package] = append(r.output[e.Package], e.Output)
		}
	case "pass", "fail":
		if e.Test == "" {
			r.endPackage(e)
		} else {
			r.endTest(e)
		}
	}
}

// endPackage prints all the output of a failed package, and not only that of its failed tests. A
// test that times out has no result, and go test cannot tell which parallel test printed a line.
func (r *goReport) endPackage(e goEvent) {
	lines := r.output[e.Package]
	delete(r.output, e.Package)
	if e.Action == "pass" && len(lines) > 0 {
		lines = lines[len(lines)-1:]
	}
	fmt.Fprint(r.out, strings.Join(lines, ""))
}

func (r *goReport) endTest(e goEvent) {
	path := strings.Split(e.Test, "/")
	name := strings.TrimPrefix(e.Package, modulePrefix) + " " + path[0]
	switch len(path) {
	case 1:
		// The time that go test reports for a test leaves out its parallel subtests.
		r.results.add(testResult{Check: r.check, Name: name, Failed: e.Action == "fail",
			Seconds: max(e.Elapsed, r.subtests[name])})
	case 2:
		r.subtests[name] += e.Elapsed
	}
}
