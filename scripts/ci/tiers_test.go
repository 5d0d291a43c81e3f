package main

import (
	"io"
	"os"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestFlagsAndTheEnvironmentSelectTheTier(t *testing.T) {
	for _, row := range []struct {
		env    string
		flags  selection
		tier   testtier.Tier
		checks string
	}{
		{"", selection{}, testtier.Fast, fastChecks},
		{"ci", selection{}, testtier.CI, ciTierChecks},
		{"full", selection{}, testtier.Full, ""},
		{"", selection{only: "go"}, testtier.CI, "go"},
		{"fast", selection{only: "go"}, testtier.Fast, "go"},
		{"fast", selection{full: true}, testtier.Full, ""},
		{"", selection{full: true, only: "node"}, testtier.Full, "node"},
	} {
		t.Setenv(testtier.Variable, row.env)
		tier, checks, err := row.flags.resolve()
		if err != nil || tier != row.tier || checks != row.checks {
			t.Errorf("%+v: got %s, checks %q, error %v", row, tier.Env(), checks, err)
		}
	}
	t.Setenv(testtier.Variable, "all")
	if _, _, err := (selection{}).resolve(); err == nil {
		t.Error("an invalid tier was accepted")
	}
}

func TestChecksOutsideMakeTestGetTheirToolsInTheFastTier(t *testing.T) {
	for checks, want := range map[string]bool{
		fastChecks: true, "npm,build,content": true,
		"npm,gofmt,js": false, "npm,edge": false, "tools,race": false,
	} {
		var steps []step
		for name := range strings.SplitSeq(checks, ",") {
			steps = append(steps, step{name: name, run: func(s *session) error {
				if got := s.needsOnlyFastTools(); got != want {
					t.Errorf("%s: needsOnlyFastTools() = %t, want %t", checks, got, want)
				}
				return nil
			}})
		}
		s := &session{ctx: t.Context(), out: io.Discard, tier: testtier.Fast}
		if err := runSteps(s, steps); err != nil {
			t.Fatal(err)
		}
	}
}

func TestTheChecksCompileTheBuilderAsTheMakefileDoes(t *testing.T) {
	makefile, err := os.ReadFile("../../Makefile")
	if !strings.Contains(string(makefile), "\nQUICK_FLAGS = "+quickFlags+"\n") {
		t.Errorf("make quickFlags equal to QUICK_FLAGS in the Makefile (read error: %v)", err)
	}
}
