// Command ci installs what the checks need and runs them: `make test`, or with -all
// `make test-all`. Without that flag, TEST_TIER selects the tier.
//
//	go run ./scripts/ci [-all] [-serial] [-only NAME,NAME…] [-list]
//	go run ./scripts/ci quick
//	go run ./scripts/ci kafka
//	go run ./scripts/ci cluster
//	go run ./scripts/ci groups
//	go run ./scripts/ci transactions
//	go run ./scripts/ci bench
//	go run ./scripts/ci fuzz [-time 10s] [-only TARGET,TARGET…]
//
// It stops at the first check that fails, except with -all, and ends with a summary. steps.go lists
// the checks in their order, run.go says which run side by side, and tools.go what is installed.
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

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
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

// otherLists are the checks outside the tiers, by the first argument that selects them.
var otherLists = map[string][]step{"bench": benchmarks, "kafka": kafkaChecks, "groups": groupChecks,
	"transactions": transactionChecks, "cluster": clusterChecks}

// otherList returns the checks of one of otherLists, for the release that KAFKA_VERSION selects.
func otherList(name string) ([]step, error) {
	if err := recording.CheckLiveVersion(); err != nil {
		return nil, err
	}
	switch {
	case recording.LiveVersion() == recording.ReferenceVersion, name == "cluster":
		return otherLists[name], nil
	case name == "kafka":
		return newerKafkaChecks, nil
	}
	return nil, fmt.Errorf("%s runs only with Kafka %s: unset KAFKA_VERSION", name,
		recording.ReferenceVersion)
}

func run(ctx context.Context, args []string, stdout io.Writer) error {
	if len(args) > 0 && args[0] == "fuzz" {
		return fuzz(ctx, args[1:], stdout)
	}
	if len(args) > 0 && args[0] == "quick" {
		return quick(ctx, args[1:], stdout)
	}
	all := slices.Concat(ciChecks, slowChecks)
	isTier := len(args) == 0 || otherLists[args[0]] == nil
	if !isTier {
		var err error
		all, err = otherList(args[0])
		if err != nil {
			return err
		}
		args = args[1:]
	}
	flags := flag.NewFlagSet("ci", flag.ContinueOnError)
	only := flags.String("only", "", "comma-separated checks to run")
	full := flags.Bool("all", false, "run every check and test, and continue after a failure")
	serial := flags.Bool("serial", false, "run one check at a time, and show its output as it comes")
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
	selected := selection{only: *only, full: *full}
	tier, checks, err := selected.resolve()
	if err != nil {
		return err
	}
	if !isTier {
		tier, checks = testtier.CI, *only
	}
	chosen, err := choose(all, checks)
	if err != nil {
		return err
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	strict, _ := strconv.ParseBool(os.Getenv("CI"))
	return runSteps(&session{ctx: ctx, root: root, out: stdout, tier: tier, strict: strict,
		parallel: isTier && !*serial}, chosen)
}

// selection is what the flags ask for.
type selection struct {
	only string
	full bool
}

// resolve returns the tier, and the checks in the form that choose takes. The flag -all
// overrides TEST_TIER.
func (s selection) resolve() (tier testtier.Tier, checks string, err error) {
	switch {
	case s.full:
		return testtier.Full, s.only, nil
	case s.only != "":
		tier, err = testtier.FromEnv(testtier.CI)
		return tier, s.only, err
	}
	tier, err = testtier.FromEnv(testtier.Fast)
	// The full tier has every check.
	byTier := map[testtier.Tier]string{testtier.Fast: fastChecks, testtier.CI: ciTierChecks}
	return tier, byTier[tier], err
}

// choose picks the steps that are named, in the order of all; every one when none is named.
func choose(all []step, only string) ([]step, error) {
	if only == "" {
		return all, nil
	}
	wanted := strings.Split(only, ",")
	var chosen []step
	for _, s := range all {
		if slices.Contains(wanted, s.name) {
			chosen = append(chosen, s)
			wanted = slices.DeleteFunc(wanted, func(w string) bool { return w == s.name })
		}
	}
	if len(wanted) > 0 {
		return nil, fmt.Errorf("unknown check %s: use one of %s", strings.Join(wanted, ", "),
			strings.Join(names(all), ", "))
	}
	return chosen, nil
}

func names(steps []step) []string {
	var all []string
	for _, s := range steps {
		all = append(all, s.name)
	}
	return all
}
