package compat

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// recording is the release whose record this run writes, or "". Every record stays in force, so a
// release records only what the older records lack.
var recording = os.Getenv("RECORD_RELEASE")

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func splitLines(text string) []string {
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// versionsOf returns the paths that match a pattern in each release, from the oldest release on.
func versionsOf(t *testing.T, pattern string) (paths []string) {
	t.Helper()
	releases, err := filepath.Glob(filepath.Join("testdata", "v*"))
	check(t, err)
	slices.SortFunc(releases, func(a, b string) int {
		return cmp.Compare(versionOf(t, a), versionOf(t, b))
	})
	for _, release := range releases {
		found, err := filepath.Glob(filepath.Join(release, pattern))
		check(t, err)
		paths = append(paths, found...)
	}
	return paths
}

// recorded is versionsOf for a pattern that at least one release must match.
func recorded(t *testing.T, pattern string) []string {
	t.Helper()
	paths := versionsOf(t, pattern)
	if len(paths) == 0 {
		t.Fatalf("no release has %s", pattern)
	}
	return paths
}

// inForce returns the records of a release that match a pattern, by their file names. Each is the
// release's own, or else that of the newest release before it.
func inForce(t *testing.T, release, pattern string) map[string]string {
	t.Helper()
	paths := map[string]string{}
	for _, path := range versionsOf(t, pattern) {
		if versionOf(t, path) <= versionOf(t, release) {
			paths[filepath.Base(path)] = path
		}
	}
	return paths
}

// versionOf returns the number of the release that a path in testdata belongs to.
func versionOf(t *testing.T, path string) (version int) {
	t.Helper()
	_, err := fmt.Sscanf(recordName(path), "v%d", &version)
	check(t, err)
	return version
}

// olderRecords returns a file, with its exceptions, of each release before the one being recorded.
func olderRecords(t *testing.T, name string) (texts []string) {
	t.Helper()
	for _, path := range versionsOf(t, name) {
		if !strings.HasPrefix(recordName(path), recording+"/") {
			_, corrected := readRecord(t, path)
			texts = append(texts, corrected)
		}
	}
	return texts
}

// record records a file, unless an older record has the same one.
func record(t *testing.T, name string, data []byte) {
	t.Helper()
	if recording != "" && !slices.Contains(olderRecords(t, name), string(data)) {
		writeRecord(t, name, data)
	}
}

// recordLines records the lines of a list that no older record has.
func recordLines(t *testing.T, name string, lines []string) {
	t.Helper()
	if recording == "" {
		return
	}
	older := splitLines(strings.Join(olderRecords(t, name), ""))
	var added []byte
	for _, line := range lines {
		if !slices.Contains(older, line) {
			added = append(added, line+"\n"...)
		}
	}
	writeRecord(t, name, added)
}

// needsSample reports whether to record a data directory. Its times and ids differ in every run, so
// it cannot be compared with an older one. RECORD_AGAIN lists those whose format has changed.
func needsSample(t *testing.T, name string) bool {
	hasChanged := slices.Contains(strings.Split(os.Getenv("RECORD_AGAIN"), ","), name)
	return recording != "" && (hasChanged || len(versionsOf(t, name)) == 0)
}

// writeRecord writes a file of the release being recorded, unless it is empty. It never overwrites.
func writeRecord(t *testing.T, name string, data []byte) {
	t.Helper()
	if len(data) == 0 {
		return
	}
	path := filepath.Join("testdata", recording, name)
	if exists(path) {
		t.Fatalf("%s exists: the record of a release never changes", path)
	}
	check(t, os.MkdirAll(filepath.Dir(path), 0o755))
	check(t, os.WriteFile(path, data, 0o644))
}
