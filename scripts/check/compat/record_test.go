package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/diff"
)

const root = "../../.."

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// recorded returns the paths that match a pattern in the folder of any version. There must be one.
func recorded(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join("testdata", "v*", pattern))
	if len(paths) == 0 {
		t.Fatalf("no version has %s (%v)", pattern, err)
	}
	return paths
}

// recordName returns a path without testdata, as in v3/state.
func recordName(path string) string {
	return strings.TrimPrefix(filepath.ToSlash(path), "testdata/")
}

// copyOf returns a copy of a directory, which the test may change.
func copyOf(t *testing.T, dir string) string {
	temp := t.TempDir()
	check(t, os.CopyFS(temp, os.DirFS(dir)))
	return temp
}

// clientsOf returns what the clients of a stored directory knew when its broker was killed.
func clientsOf[T any](t *testing.T, stored string) (clients T) {
	data, err := os.ReadFile(stored + "-clients.json")
	check(t, err)
	check(t, json.Unmarshal(data, &clients))
	return clients
}

// requireEqual fails unless got is the file that says what a stored directory holds.
func requireEqual(t *testing.T, path string, got []byte) {
	t.Helper()
	want, err := os.ReadFile(path)
	check(t, err)
	if difference := diff.Diff(path, want, "today", got); difference != nil {
		t.Errorf("the stored data does not open as it was written:\n%s", difference)
	}
}

// facts are the lines of such a file.
type facts []string

func (f *facts) add(format string, args ...any) { *f = append(*f, fmt.Sprintf(format, args...)) }

// sorted returns each fact once, on a line of its own.
func (f facts) sorted() []byte {
	lines := slices.Compact(slices.Sorted(slices.Values(f)))
	return []byte(strings.Join(lines, "\n") + "\n")
}
