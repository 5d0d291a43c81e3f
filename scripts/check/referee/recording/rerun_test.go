package recording

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestARerunIsReadAsWrittenAndOnlyForItsInput(t *testing.T) {
	dir := t.TempDir()
	want := []Change{{`3 expect log="a b"`, "", "x -> y\n"}, {"4 send: value", "ชา", "\xff"}}
	written := Reruns{}
	written.Set("course/changed", "input", want)
	written.Set("same", "input", nil)
	if err := written.Write(filepath.Join(dir, "reruns")); err != nil {
		t.Fatal(err)
	}
	read, err := ReadReruns(os.DirFS(dir), "reruns")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, input string
		changes     []Change
		hasRun      bool
	}{
		{"course/changed", "input", want, true},
		{"same", "input", nil, true},
		{"same", "edited input", nil, false},
		{"unknown", "input", nil, false},
	} {
		changes, hasRun := read.Get(c.name, c.input)
		if hasRun != c.hasRun || !slices.Equal(changes, c.changes) {
			t.Errorf("%s, %s: got %q, %v", c.name, c.input, changes, hasRun)
		}
	}
}

func TestADamagedRerunIsReportedByLine(t *testing.T) {
	for text, want := range map[string]string{
		"a input 1\nb\n":              "reruns:2",
		"a input 1\n  \"key\": 1\n":   "reruns:2",
		"  \"key\": \"1\" -> \"2\"\n": "reruns:1",
	} {
		_, err := ReadReruns(fstest.MapFS{"reruns": {Data: []byte(text)}}, "reruns")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error at %s", text, err, want)
		}
	}
}
