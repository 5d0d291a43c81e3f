package demo_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

func TestAScenarioGetsTheFilesThatTheDemoHasAfterEachSection(t *testing.T) {
	lines := []string{"produce", "dedup", "recovery", "produce --acks all --batches 1",
		"dedup --seq 3..5 --pid 0", "recovery --now-ms 0"}
	if testtier.Includes(testtier.CI) {
		lines = append(lines, "produce --acks 0 --batches 64", "produce --acks 2 --now-ms 5",
			"dedup --seq 0..0", "dedup --pid 1001 --now-ms 4611686018427387904",
			"dedup --seq 9000..9999 --pid 9223372036854775806")
	}
	for _, line := range lines {
		spec, o := parseDemoLine(t, line)
		whole, err := demo.DoInMemory(spec, o)
		if err != nil {
			t.Fatal(err)
		}
		var ids []string
		for i, section := range whole.Sections {
			ids = append(ids, section.ID)
			want, err := demo.FilesAfter(spec, o, i+1)
			if err != nil || len(want) == 0 {
				t.Fatalf("%s has %d files after %s: %v", line, len(want), section.ID, err)
			}
			compareFiles(t, "demo "+line+" --until "+section.ID, want)
			if i == len(whole.Sections)-1 {
				compareFiles(t, "demo "+line, want)
			}
		}
		if !slices.Equal(spec.Sections, ids) {
			t.Errorf("%s lists the sections %q, and prints %q", spec.Name, spec.Sections, ids)
		}
	}
}

// parseDemoLine returns the demo and the options of a line, with all optional sections.
func parseDemoLine(t *testing.T, line string) (demo.Spec, demo.Options) {
	words := strings.Fields(line)
	spec, _ := demo.SpecOf(words[0])
	var given []demo.Set
	for pair := range slices.Chunk(words[1:], 2) {
		given = append(given, demo.Set{Name: strings.TrimPrefix(pair[0], "--"), Text: pair[1]})
	}
	for _, f := range spec.Flags {
		if f.Kind == demo.KindBool && f.Golden != "" {
			given = append(given, demo.Set{Name: f.Name, Text: "true"})
		}
	}
	o, err := spec.Parse(given)
	if err != nil {
		t.Fatal(err)
	}
	return spec, o
}

func compareFiles(t *testing.T, script string, want []demo.File) {
	t.Helper()
	s := scenario.Play([]byte(script), scenario.Options{})
	got, err := s.Files()
	isSame := func(a demo.File, b scenario.File) bool {
		return a.Name == b.Name && bytes.Equal(a.Data, b.Data)
	}
	if err != nil || s.Exit() != 0 || !slices.EqualFunc(want, got, isSame) {
		t.Errorf("%s: its %d files differ from the demo's %d (%v, %v)", script, len(got), len(want),
			err, s.Errors())
	}
}
