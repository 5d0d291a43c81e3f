package compat

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/scripts/check/testtier"
)

// sampleStride is the distance between the scripts that the fast tier plays.
const sampleStride = 25

// outdatedExpectations lists the scripts whose expect lines describe a default of 1.1.0. They must
// still run to their end.
var outdatedExpectations = []string{
	// Step mode had no snapshots.
	"v2/scenarios/restart-narrows-window.txtar",
	"v3/scenarios/restart-narrows-window.txtar",
	"v4/scenarios/shop-restart-narrows-window.txtar",
	// Kafka mode's coordinator was outside the brokers.
	"v4/kafka-mode/engine-broker-flipped-epoch.txtar",
	"v4/kafka-mode/engine-consumer-lost-heartbeats.txtar",
}

// recordedScripts returns the archives of a script and its exit status, in both modes.
func recordedScripts(t *testing.T) []string {
	return slices.Concat(recorded(t, "scenarios/*.txtar"), recorded(t, "kafka-mode/*.txtar"))
}

func TestASampleOfTheScriptsKeepsItsExitStatus(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	for chunk := range slices.Chunk(recordedScripts(t), sampleStride) {
		k.requireExitStatus(t, chunk[0], "")
	}
}

func TestEveryScriptKeepsItsExitStatus(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	for _, path := range recordedScripts(t) {
		t.Run(recordName(path), func(t *testing.T) {
			t.Parallel()
			k.requireExitStatus(t, path, "--lang th")
			k.requireExitStatus(t, path, "--format json --story")
		})
	}
}

// requireExitStatus plays a recorded script. Status 0 means that it parsed, that each command was
// carried out, and that each of its expectations held.
func (k klog) requireExitStatus(t *testing.T, path, flags string) {
	t.Helper()
	archive, err := txtar.ParseFile(path)
	check(t, err)
	script, want := archive.Files[0].Data, strings.TrimSpace(string(archive.Files[1].Data))
	if slices.Contains(outdatedExpectations, recordName(path)) {
		k.requireOnlyExpectationsToFail(t, script)
		want = "1"
	}
	out, status := k.pipe(t, script, "", "play - "+flags)
	if fmt.Sprint(status) != want {
		t.Errorf("klog play %s %s: exit status %d, want %s. The output ends with:\n%s",
			recordName(path), flags, status, want, out[max(0, len(out)-2000):])
	}
}

// requireOnlyExpectationsToFail plays a script without its expect lines.
func (k klog) requireOnlyExpectationsToFail(t *testing.T, script []byte) {
	t.Helper()
	commands := regexp.MustCompile(`(?m)^expect .*`).ReplaceAll(script, nil)
	if out, status := k.pipe(t, commands, "", "play -"); status != 0 {
		t.Errorf("without its expectations, the script exits with status %d:\n%s", status, out)
	}
}
