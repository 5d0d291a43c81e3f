package run

import (
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/scripts/check/testtier"
)

// forEachGroupScript runs a subtest for each script of package step's TestGroups.
func forEachGroupScript(t *testing.T, check func(t *testing.T, script string)) {
	archive, err := txtar.ParseFile("../step/testdata/groups.txtar")
	if err != nil || len(archive.Files) == 0 {
		t.Fatalf("found no scripts: %v", err)
	}
	for _, file := range archive.Files {
		script := strings.TrimSpace(string(file.Data))
		t.Run(file.Name, func(t *testing.T) { check(t, script) })
	}
}

func TestTheModelOfEachGroupScriptMatchesTheCluster(t *testing.T) {
	forEachGroupScript(t, func(t *testing.T, script string) {
		if err := CheckModelOf(script); err != nil {
			t.Error(err)
		}
	})
}

func TestTheStoryOfEachGroupScriptAddsUpToTheEngine(t *testing.T) {
	testtier.Require(t, testtier.Full) // lower tiers have the course and random groups
	forEachGroupScript(t, func(t *testing.T, script string) {
		CheckStoryOf(t, strings.ReplaceAll(script, "\n", "; "))
	})
}
