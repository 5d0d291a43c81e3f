package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// exception corrects a wrong result of a release. Its file is a txtar archive whose comment is the
// reason, which the manual shows, and then any paragraphs of details. Each record that shows the
// result is a member, which holds a unified diff of it.
type exception struct {
	name, reason string
	patches      []txtar.File
}

// correctable matches the records of results, which are all that readRecord is used for.
var correctable = regexp.MustCompile(
	`^v\d+/((stories/)?[\w-]+\.txt|(scenarios|kafka-mode)/[\w-]+\.txtar)$`)

func readExceptions(t *testing.T) (all []exception) {
	paths, err := filepath.Glob("testdata/exceptions/*")
	check(t, err)
	for _, path := range paths {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		comment := string(archive.Comment)
		if strings.Contains(comment, "@@") {
			t.Errorf("%s needs -- RECORD -- above each diff", path)
		}
		reason, _, _ := strings.Cut(comment, "\n\n")
		reason = strings.Join(strings.Fields(reason), " ")
		all = append(all, exception{filepath.Base(path), reason, archive.Files})
	}
	return all
}

// recordName returns the name by which an exception refers to the record at path.
func recordName(path string) string {
	return strings.TrimPrefix(filepath.ToSlash(path), "testdata/")
}

// readRecord returns a record as it was released, and with its exceptions in order of their names.
func readRecord(t *testing.T, path string) (released, corrected string) {
	t.Helper()
	data, err := os.ReadFile(path)
	check(t, err)
	corrected = string(data)
	for _, e := range readExceptions(t) {
		for _, p := range e.patches {
			if p.Name != recordName(path) {
				continue
			}
			if corrected, err = patch(corrected, string(p.Data)); err != nil {
				t.Fatalf("exception %s does not apply to %s: %v", e.name, p.Name, err)
			}
		}
	}
	return string(data), corrected
}

var hunkHeader = regexp.MustCompile(`(?m)^@@.*\n`)

// patch applies a unified diff. Line numbers are ignored, so the old lines of each hunk, with their
// context, must occur exactly once.
func patch(text, hunks string) (string, error) {
	text = "\n" + text // so that only whole lines match
	for _, hunk := range hunkHeader.Split(strings.TrimPrefix(hunks, firstHeader(hunks)), -1) {
		before, after := "\n", "\n"
		for line := range strings.Lines(hunk) {
			switch line[0] {
			case '-':
				before += line[1:]
			case '+':
				after += line[1:]
			case ' ', '\n': // editors strip the space of an empty context line
				line = strings.TrimPrefix(line, " ")
				before, after = before+line, after+line
			default:
				return "", fmt.Errorf("a line must begin with -, +, a space or @@: %q", line)
			}
		}
		switch at := strings.Index(text, before); {
		case before == after:
			return "", fmt.Errorf("a hunk changes nothing:%s", before)
		case at < 0:
			return "", fmt.Errorf("the record does not have these lines:%s", before)
		case at != strings.LastIndex(text, before):
			return "", fmt.Errorf("these lines occur more than once, so add context:%s", before)
		}
		text = strings.Replace(text, before, after, 1)
	}
	return text[1:], nil
}

// firstHeader returns the optional @@ line with which a diff begins.
func firstHeader(hunks string) string {
	if !strings.HasPrefix(hunks, "@@") {
		return ""
	}
	return hunkHeader.FindString(hunks)
}

func TestPatchNeedsExactlyOneMatch(t *testing.T) {
	const text = "tea\nrice\n\ntea\nsoup\n"
	for _, c := range []struct{ hunks, want, problem string }{
		{hunks: "-rice\n+noodles\n", want: "tea\nnoodles\n\ntea\nsoup\n"},
		{hunks: "@@ -9 +9 @@\n-tea\n rice\n@@\n\n tea\n+egg\n", want: "rice\n\ntea\negg\nsoup\n"},
		{hunks: "-tea\n", problem: "more than once"},
		{hunks: "+egg\n", problem: "more than once"},
		{hunks: "-ice\n", problem: "does not have"},
		{hunks: " rice\n", problem: "changes nothing"},
		{hunks: "", problem: "changes nothing"},
		{hunks: "rice\n", problem: "must begin with"},
	} {
		got, err := patch(text, c.hunks)
		if got != c.want || (err == nil) != (c.problem == "") ||
			err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("patch %q = %q, %v; want %q, %q", c.hunks, got, err, c.want, c.problem)
		}
	}
}

func TestAnExceptionFailsOnceTheOldResultIsBack(t *testing.T) {
	for features, want := range map[string][]string{
		"added kept new": nil,
		"new":            {"removed or changed: kept"},
		"kept old":       {"removed or changed: new", "still true, so delete its exception: old"},
	} {
		got := lostFeatures("kept\nold\n", "kept\nnew\n", strings.Fields(features))
		if !slices.Equal(got, want) {
			t.Errorf("with %s: got %q, want %q", features, got, want)
		}
	}
}
