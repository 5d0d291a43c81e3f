// Command ci installs what the checks need and runs them: `make test`, and with -all
// `make test-all`.
//
//	go run ./scripts/ci [-all] [-only NAME,NAME…] [-list]
//	go run ./scripts/ci kafka
//	go run ./scripts/ci groups
//	go run ./scripts/ci transactions
//	go run ./scripts/ci bench
//	go run ./scripts/ci fuzz [-time 10s] [-only TARGET,TARGET…] [-workers N] [-list]
//
// It stops at the first check that fails, except with -all, and ends with a summary. steps.go lists
// the checks in their order; tools.go says what is installed, and how.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"kaenlog/scripts/internal/tree"
)

// step is one check: a name for -only, what it is in words, and how it runs.
type step struct {
	name, what string
	run        func(*session) error
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:], os.Stdout)
	stop()
	switch {
	case errors.Is(err, flag.ErrHelp):
	case errors.Is(err, errUsage):
		os.Exit(2)
	case err != nil:
		fmt.Fprintln(os.Stderr, "ci:", strings.ReplaceAll(err.Error(), "\n", "\n    "))
		os.Exit(1)
	}
}

// errMissingTool marks a check that cannot run on this machine. It is skipped, or fails in CI.
var errMissingTool = errors.New("missing tool")

var errUsage = errors.New("usage error")

// otherLists are the checks outside the two tiers, by the first argument that selects them.
var otherLists = map[string][]step{"bench": benchmarks, "kafka": kafkaChecks, "groups": groupChecks,
	"transactions": transactionChecks}

func run(ctx context.Context, args []string, stdout io.Writer) error {
	if len(args) > 0 && args[0] == "fuzz" {
		return fuzz(ctx, args[1:], stdout)
	}
	byDefault, all := fastChecks, slices.Concat(fastChecks, slowChecks)
	if len(args) > 0 && otherLists[args[0]] != nil {
		byDefault, all, args = otherLists[args[0]], otherLists[args[0]], args[1:]
	}
	flags := flag.NewFlagSet("ci", flag.ContinueOnError)
	only := flags.String("only", "", "comma-separated checks to run")
	full := flags.Bool("all", false, "run every check and test, and continue after a failure")
	list := flags.Bool("list", false, "list the checks without running them")
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return err
	} else if err != nil {
		return errUsage
	}
	if *list {
		for _, s := range all {
			fmt.Fprintf(stdout, "%-12s %s\n", s.name, s.what)
		}
		return nil
	}
	if !*full && *only == "" {
		all = byDefault
	}
	chosen, err := choose(all, *only)
	if err != nil {
		return err
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	strict, _ := strconv.ParseBool(os.Getenv("CI"))
	return runSteps(&session{ctx: ctx, root: root, out: stdout, full: *full, strict: strict}, chosen)
}

// choose picks the steps that are named, in the order of all; every one when none is named.
func choose(all []step, names string) ([]step, error) {
	if names == "" {
		return all, nil
	}
	wanted := strings.Split(names, ",")
	var chosen []step
	for _, s := range all {
		if slices.Contains(wanted, s.name) {
			chosen = append(chosen, s)
			wanted = slices.DeleteFunc(wanted, func(w string) bool { return w == s.name })
		}
	}
	if len(wanted) > 0 {
		return nil, fmt.Errorf("unknown check %s: see -list", strings.Join(wanted, ", "))
	}
	return chosen, nil
}

// dependents lists, for a check, the later ones that use what it leaves behind.
var dependents = map[string][]string{
	"npm": {"js", "node", "browser", "firefox", "webkit", "generators", "edge", "clients",
		"install"},
	"build": {"node", "browser", "firefox", "webkit", "generators", "install"},
}

// The states in which a check can end.
const (
	passed  = "passed"
	failed  = "FAILED"
	skipped = "SKIPPED"
	notRun  = "not run"
)

// outcome is how a check ended. Unless it passed, err says why.
type outcome struct {
	step
	state string
	took  time.Duration
	err   error
}

// runSteps runs the steps, prints how each ended, and returns all failures.
func runSteps(s *session, steps []step) error {
	var outcomes []outcome
	begin := time.Now()
	for i, one := range steps {
		if err := s.obstacle(one, outcomes); err != nil {
			outcomes = append(outcomes, outcome{step: one, state: notRun, err: err})
			continue
		}
		fmt.Fprintf(s.out, "\n== %s: %s (%d of %d) ==\n", one.name, one.what, i+1, len(steps))
		start := time.Now()
		err := one.run(s)
		o := outcome{one, passed, time.Since(start), err}
		if errors.Is(err, errMissingTool) && !s.strict {
			o.state = skipped
		} else if err != nil {
			o.state = failed
			fmt.Fprintf(s.out, "%s: %v\n", one.name, err)
		}
		fmt.Fprintf(s.out, "-- %s: %s after %.1f s, %.0f s total --\n", one.name, o.state,
			o.took.Seconds(), time.Since(begin).Seconds())
		outcomes = append(outcomes, o)
	}
	return errors.Join(summarize(s.out, outcomes, time.Since(begin)), context.Cause(s.ctx))
}

// obstacle says why a step must not run after these outcomes, or returns nil.
func (s *session) obstacle(next step, earlier []outcome) error {
	if s.ctx.Err() != nil {
		return errors.New("interrupted")
	}
	for _, o := range earlier {
		if o.state == failed && (!s.full || slices.Contains(dependents[o.name], next.name)) {
			return errors.New(o.name + " failed")
		}
	}
	return nil
}

// summarize prints the outcomes, and returns the failures among them.
func summarize(out io.Writer, outcomes []outcome, took time.Duration) error {
	var failures []error
	var untested string
	count := map[string]int{}
	fmt.Fprintf(out, "\n== summary ==\n")
	for _, o := range outcomes {
		count[o.state]++
		what := o.what
		switch o.state {
		case failed:
			failures = append(failures, fmt.Errorf("%s: %w", o.name, o.err))
		case skipped:
			untested += fmt.Sprintf("\n!!! NOT TESTED: %s (%s): %v\n\n", o.name, o.what, o.err)
		case notRun:
			what += fmt.Sprintf(" (%v)", o.err)
		}
		fmt.Fprintf(out, "%-8s %7.1f s  %-12s %s\n", o.state, o.took.Seconds(), o.name, what)
	}
	fmt.Fprintf(out, "%.0f s total\n%s%d passed, %d failed, %d skipped", took.Seconds(), untested,
		count[passed], count[failed], count[skipped])
	if count[notRun] > 0 {
		fmt.Fprintf(out, ", %d not run", count[notRun])
	}
	fmt.Fprintln(out)
	return errors.Join(failures...)
}
