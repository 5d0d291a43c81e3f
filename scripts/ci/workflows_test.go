package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// oldestActions has each action's first major version that runs on Node 24. GitHub's runners no
// longer have Node 20, and actionlint does not report the versions that were built for it.
//
// Source: runs.using in each action's action.yml, or its release notes.
var oldestActions = map[string]int{
	"actions/checkout":              5,
	"actions/configure-pages":       6,
	"actions/deploy-pages":          5,
	"actions/setup-go":              6,
	"actions/setup-node":            5,
	"actions/setup-python":          6,
	"actions/upload-pages-artifact": 5, // a composite action, which calls upload-artifact
}

func TestWorkflowsUseActionsThatRunOnASupportedNode(t *testing.T) {
	files, err := filepath.Glob("../../.github/workflows/*.yml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no workflows: %v", err)
	}
	uses := regexp.MustCompile(`\buses: *([^@\s]+)(?:@v(\d+))?`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range uses.FindAllStringSubmatch(string(text), -1) {
			action := match[1]
			major, _ := strconv.Atoi(match[2]) // 0 if the workflow names no version tag
			oldest, isKnown := oldestActions[action]
			if !isKnown {
				t.Errorf("%s: add %s to oldestActions", filepath.Base(file), action)
			} else if major < oldest {
				t.Errorf("%s: use %s@v%d or later", filepath.Base(file), action, oldest)
			}
		}
	}
}

func TestTheHostedJobsTogetherRunWhatCIDoes(t *testing.T) {
	workflow, err := os.ReadFile("../../.github/workflows/ci.yml")
	if err != nil {
		t.Fatal(err)
	}
	var commands, checks []string
	for line := range strings.Lines(string(workflow)) {
		command, isJob := strings.CutPrefix(strings.TrimSpace(line), "command: ")
		if only, isRest := strings.CutPrefix(command, "go run ./scripts/ci -rest -only "); isRest {
			checks = append(checks, strings.Split(only, ",")...)
		} else if isJob {
			commands = append(commands, command)
		}
	}
	if want := []string{"make test", "make lint"}; !slices.Equal(commands, want) {
		t.Errorf("the jobs run %q, want %q", commands, want)
	}
	for check := range strings.SplitSeq(ciTierChecks, ",") {
		if !slices.Contains(checks, check) {
			t.Errorf("no job runs the CI tier's check %s", check)
		}
	}
}
