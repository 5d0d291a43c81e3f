// Package testtier reads TEST_TIER, the switch that adds slower tests to a run. The Node and
// browser tests read the same variable. site/docs/contributing.md#tiers describes the tiers.
package testtier

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync/atomic"
)

// Variable is the name of the environment variable.
const Variable = "TEST_TIER"

// Tier is a set of tests. Each tier includes those before it.
type Tier int

// The tiers.
const (
	Fast Tier = iota
	CI
	Full
)

var names = []string{"fast", "ci", "full"}

// Env returns the entry of an environment that selects the tier.
func (t Tier) Env() string { return Variable + "=" + names[t] }

// FromEnv returns the tier that the environment selects, or fallback if it selects none.
func FromEnv(fallback Tier) (Tier, error) {
	name := os.Getenv(Variable)
	if name == "" {
		return fallback, nil
	}
	index := slices.Index(names, name)
	if index < 0 {
		return fallback, fmt.Errorf("invalid %s %q: use one of %s", Variable, name,
			strings.Join(names, ", "))
	}
	return Tier(index), nil
}

// Includes reports whether this run has the tests of a tier. It panics on an invalid TEST_TIER,
// because a run that silently left tests out would pass.
//
// It reads the variable on each call: Go's test cache does not see a read before the tests start.
func Includes(tier Tier) bool {
	current, err := FromEnv(Fast)
	if err != nil {
		panic(err)
	}
	return current >= tier
}

// Skipper is the part of testing.TB that Require uses.
type Skipper interface {
	Helper()
	Skipf(format string, args ...any)
}

var hasSkipped atomic.Bool

// Require skips a test unless this run includes its tier.
func Require(t Skipper, tier Tier) {
	t.Helper()
	if !Includes(tier) {
		hasSkipped.Store(true)
		t.Skipf("set %s to run this test", tier.Env())
	}
}

// HasSkipped reports whether Require has skipped a test of this package.
func HasSkipped() bool { return hasSkipped.Load() }
