package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"
)

// siteLane lists the checks that run beside the others, because few checks keep two cores busy.
// A lane runs one check at a time: two go commands at once would compile the same packages twice,
// and two browser suites would only slow each other down. This lane usually finishes last, so it
// ends with the checks that keep both cores busy.
var siteLane = []string{"js", "node", "webkit", "edge", "generators", "firefox", "browser"}

// fastSiteSetup lists the checks that start the site's lane in the fast tier. The installs mostly
// wait for the network, and after `make serve` the build compiles little. So the Go tests, which
// need none of them, can start to compile at once.
var fastSiteSetup = []string{"tools", "npm", "build", "content"}

func (s *session) isInSiteLane(check string) bool {
	return slices.Contains(siteLane, check) || s.isFast() && slices.Contains(fastSiteSetup, check)
}

// dependents lists, for a check, the later ones that use what it leaves behind.
var dependents = map[string][]string{
	"npm": {"js", "node", "browser", "firefox", "webkit", "generators", "edge", "clients",
		"producers", "install"},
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
	s.steps, s.results = steps, &testResults{}
	r := &schedule{session: s, begin: time.Now(), ended: map[string]chan struct{}{},
		outcomes: make([]outcome, len(steps))}
	lanes := map[bool][]int{}
	for i, one := range steps {
		r.ended[one.name] = make(chan struct{})
		lane := s.parallel && s.isInSiteLane(one.name)
		lanes[lane] = append(lanes[lane], i)
	}
	slices.SortStableFunc(lanes[true], func(a, b int) int {
		return slices.Index(siteLane, steps[a].name) - slices.Index(siteLane, steps[b].name)
	})
	r.buffered = len(lanes) > 1
	var running sync.WaitGroup
	for _, lane := range lanes {
		running.Go(func() {
			for _, i := range lane {
				r.run(i)
			}
		})
	}
	running.Wait()
	s.results.printSlowest(s.out)
	s.results.printFailures(s.out)
	return errors.Join(summarize(s.out, r.outcomes, time.Since(r.begin)), context.Cause(s.ctx))
}

// schedule is the state that the lanes share.
type schedule struct {
	session  *session
	begin    time.Time
	buffered bool // a check's output is printed when it ends, so that two never mix
	ended    map[string]chan struct{}

	mu       sync.Mutex // guards outcomes and the session's output
	outcomes []outcome
}

// run waits for what step i depends on, runs it and records its outcome.
func (r *schedule) run(i int) {
	one := r.session.steps[i]
	defer close(r.ended[one.name])
	for _, earlier := range r.session.steps[:i] {
		if slices.Contains(dependents[earlier.name], one.name) {
			<-r.ended[earlier.name]
		}
	}
	if !r.start(i) {
		return
	}
	own, output := *r.session, &bytes.Buffer{}
	own.check = one.name
	if r.buffered {
		own.out = output
	}
	start := time.Now()
	err := one.run(&own)
	o := outcome{one, passed, time.Since(start), err}
	if errors.Is(err, errMissingTool) && !own.strict {
		o.state = skipped
	} else if err != nil {
		o.state = failed
		fmt.Fprintf(own.out, "%s: %v\n", one.name, err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.outcomes[i] = o
	if output.Len() > 0 {
		fmt.Fprintf(r.session.out, "\n-- %s: output --\n%s", one.name, output)
	}
	fmt.Fprintf(r.session.out, "-- %s: %s after %.1f s, %.0f s total --\n", one.name, o.state,
		o.took.Seconds(), time.Since(r.begin).Seconds())
}

// start announces step i, or records why it does not run and returns false.
func (r *schedule) start(i int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	one := r.session.steps[i]
	if err := r.session.obstacle(one, r.outcomes); err != nil {
		r.outcomes[i] = outcome{step: one, state: notRun, err: err}
		return false
	}
	fmt.Fprintf(r.session.out, "\n== %s: %s (%d of %d) ==\n", one.name, one.what, i+1,
		len(r.session.steps))
	return true
}

// obstacle says why a step must not run after these outcomes, or returns nil.
func (s *session) obstacle(next step, earlier []outcome) error {
	if s.ctx.Err() != nil {
		return errors.New("interrupted")
	}
	for _, o := range earlier {
		if o.state == failed && (!s.isFull() || slices.Contains(dependents[o.name], next.name)) {
			return errors.New(o.name + " failed")
		}
	}
	return nil
}

// summarize prints the outcomes, and returns the failures among them.
func summarize(out io.Writer, outcomes []outcome, took time.Duration) error {
	var failures []error
	var untested strings.Builder
	count := map[string]int{}
	fmt.Fprintf(out, "\n== summary ==\n")
	for _, o := range outcomes {
		count[o.state]++
		what := o.what
		switch o.state {
		case failed:
			failures = append(failures, fmt.Errorf("%s: %w", o.name, o.err))
		case skipped:
			fmt.Fprintf(&untested, "\n!!! NOT TESTED: %s (%s): %v\n\n", o.name, o.what, o.err)
		case notRun:
			what += fmt.Sprintf(" (%v)", o.err)
		}
		fmt.Fprintf(out, "%-8s %7.1f s  %-12s %s\n", o.state, o.took.Seconds(), o.name, what)
	}
	fmt.Fprintf(out, "%.0f s total\n%s%d passed, %d failed, %d skipped", took.Seconds(),
		untested.String(), count[passed], count[failed], count[skipped])
	if count[notRun] > 0 {
		fmt.Fprintf(out, ", %d not run", count[notRun])
	}
	fmt.Fprintln(out)
	return errors.Join(failures...)
}
