package main

import (
	"os"
	"slices"
	"strings"
	"testing"
)

func TestTheHostedJobsTogetherRunWhatCIDoes(t *testing.T) {
	workflow, err := os.ReadFile("../../.github/workflows/ci.yml")
	if err != nil {
		t.Fatal(err)
	}
	var commands, checks []string
	for line := range strings.Lines(string(workflow)) {
		command, isJob := strings.CutPrefix(strings.TrimSpace(line), "command: ")
		if only, isPart := strings.CutPrefix(command, "go run ./scripts/ci -only "); isPart {
			checks = append(checks, strings.Split(only, ",")...)
		} else if isJob {
			commands = append(commands, command)
		}
	}
	if want := []string{"make lint"}; !slices.Equal(commands, want) {
		t.Errorf("the jobs run %q, want %q", commands, want)
	}
	for check := range strings.SplitSeq(ciTierChecks, ",") {
		if !slices.Contains(checks, check) {
			t.Errorf("no job runs the CI tier's check %s", check)
		}
	}
}
