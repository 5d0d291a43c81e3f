package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/tree"
)

// fuzz is `make fuzz`: it runs each fuzz target in turn, and goes on after one that fails.
func fuzz(ctx context.Context, args []string, stdout io.Writer) error {
	flags := flag.NewFlagSet("ci fuzz", flag.ContinueOnError)
	each := flags.String("time", "10s", "how long each target runs")
	only := flags.String("only", "", "comma-separated targets to run")
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return err
	} else if err != nil {
		return errUsage
	}
	if flags.NArg() > 0 {
		return fmt.Errorf("fuzz takes no arguments, got %q: use -only", flags.Arg(0))
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	s := &session{ctx: ctx, root: root, out: stdout, tier: testtier.Full}
	list, err := s.ask(onGoCode("go", "test", "-vet=off", "-list=^Fuzz"))
	if err != nil {
		return err
	}
	chosen, err := choose(fuzzSteps(list, *each), *only)
	if err != nil {
		return err
	}
	return runSteps(s, chosen)
}

// fuzzSteps returns a step for each target in the output of `go test -list`, which prints a
// package's targets and then a line "ok PACKAGE TIME".
func fuzzSteps(list, duration string) []step {
	var steps []step
	var targets []string
	for line := range strings.Lines(list) {
		switch fields := strings.Fields(line); {
		case strings.HasPrefix(line, "Fuzz"):
			targets = append(targets, fields[0])
		case strings.HasPrefix(line, "ok "):
			for _, target := range targets {
				steps = append(steps, fuzzStep(fields[1], target, duration))
			}
			targets = nil
		}
	}
	return steps
}

// fuzzStep limits the minimizing of each new input, whose default minute would use up a short run.
func fuzzStep(pkg, target, duration string) step {
	return step{target, pkg, func(s *session) error {
		return s.show(program("go", "test", "-vet=off", "-run=^$", "-timeout=0", "-fuzz=^"+target+"$",
			"-fuzztime="+duration, "-fuzzminimizetime=100x", pkg))
	}}
}
