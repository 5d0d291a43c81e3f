package api

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
)

var askFiles = demo.Set{Name: "files", Text: "true"}

func mustDemo(t *testing.T, a *API, name string, given ...demo.Set) Result {
	t.Helper()
	r, err := a.Demo(name, given)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func namesOf(files []demo.File) []string {
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	return names
}

func TestDemoFilesChangeNothingElse(t *testing.T) {
	for _, spec := range demo.Specs() {
		a := New()
		plain := mustDemo(t, a, spec.Name, goldenSet(spec)...)
		asked := mustDemo(t, a, spec.Name, append(goldenSet(spec), askFiles)...)
		if plain.Files != nil || len(asked.Files) == 0 || !slices.IsSorted(namesOf(asked.Files)) {
			t.Errorf("%s: files %q, then %q", spec.Name, namesOf(plain.Files), namesOf(asked.Files))
		}
		if !bytes.Equal(plain.JSON, asked.JSON) || !bytes.Equal(plain.Text, asked.Text) {
			t.Errorf("%s: the option changed the output", spec.Name)
		}
		for _, other := range []demo.Set{{Name: "dir", Text: "/a/../b/"}, {Name: "dir", Text: "b"},
			{Name: "story", Text: "true"}, {Name: "lang", Text: "en"}} {
			got := mustDemo(t, a, spec.Name, append(goldenSet(spec), askFiles, other)...)
			if !reflect.DeepEqual(got.Files, asked.Files) {
				t.Errorf("%s with %v: other files: %q", spec.Name, other, namesOf(got.Files))
			}
		}
	}
}

func TestFilesIsNoFlag(t *testing.T) {
	for _, line := range []string{"produce-demo --files", "play --files script"} {
		if r := New().RunLine(line); r.Exit != 2 || !strings.Contains(r.Stderr, "unknown flag") {
			t.Errorf("%s: exit %d, %s", line, r.Exit, r.Stderr)
		}
	}
}

func TestPlayFiles(t *testing.T) {
	for script, logs := range map[string]int{"send a": 1, "send a\nexpect log-end=9": 1, "sned a": 0} {
		plain, err := Play([]byte(script), nil)
		if err != nil || plain.Files != nil {
			t.Fatalf("%q: %v, files %q", script, err, namesOf(plain.Files))
		}
		asked, err := Play([]byte(script), []demo.Set{askFiles})
		if err != nil || asked.Files == nil || !bytes.Equal(plain.JSON, asked.JSON) {
			t.Fatalf("%q: %v, %s", script, err, asked.JSON)
		}
		if got := strings.Count(strings.Join(namesOf(asked.Files), " "), ".log"); got != logs {
			t.Errorf("%q: files %q", script, namesOf(asked.Files))
		}
	}
}
