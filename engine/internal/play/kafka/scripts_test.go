package kafka_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
	"kaenlog/scripts/check/testtier"
)

// play runs a script, and passes each event to observe. Any error fails the test, and so does an
// expectation that is not met.
func play(t *testing.T, script string, o run.Options, observe func(event.Event)) {
	t.Helper()
	s := run.New(o)
	s.AddObserver(observe)
	s.RunScript([]byte(script))
	if len(s.Errors) == 0 {
		return
	}
	for _, err := range s.Errors {
		t.Errorf("line %d: %s", err.Line, err.Message)
	}
	if o.Unwatched {
		t.Fatalf("the script:\n%s", script)
	}
	t.Fatalf("the transcript:\n%s", s.Text())
}

// inKafkaMode returns the script for what follows "config mode=kafka". A semicolon ends a line.
func inKafkaMode(rest string) string {
	return "config mode=kafka " + strings.ReplaceAll(rest, ";", "\n")
}

func readScript(t *testing.T, path string) string {
	t.Helper()
	script, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(script)
}

// Each script checks itself with its expect lines.
func TestKafkaModeScripts(t *testing.T) {
	testtier.Require(t, testtier.CI)
	paths, _ := filepath.Glob("testdata/*.klog")
	if paths == nil {
		t.Fatal("found no scripts")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			script := readScript(t, path)
			if !strings.Contains(script, "\nexpect ") {
				t.Error("the script expects nothing")
			}
			var watched, unwatched int
			play(t, script, run.Options{JSON: true, Story: true}, func(event.Event) { watched++ })
			play(t, script, run.Options{Unwatched: true}, func(event.Event) { unwatched++ })
			if watched != unwatched {
				t.Errorf("%d events if watched, and %d if not", watched, unwatched)
			}
		})
	}
}
