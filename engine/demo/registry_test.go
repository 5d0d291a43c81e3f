package demo

import (
	"slices"
	"testing"

	"kaenlog/engine/demo/golden"
	"kaenlog/engine/internal/text/option"
)

func TestEachNameFindsItsOwnDemo(t *testing.T) {
	for i, d := range definitions {
		if d.position != i+1 {
			t.Errorf("%s has position %d, want %d", d.Name, d.position, i+1)
		}
		for _, word := range append([]string{d.Name, d.Function}, d.Commands...) {
			if found, _ := definitionOf(word); found.position != d.position {
				t.Errorf("%q names both %s and %s", word, found.Name, d.Name)
			}
		}
	}
}

func TestEachGoldenFileBelongsToOneDemo(t *testing.T) {
	var names []string
	for _, spec := range Specs() {
		names = append(names, spec.GoldenName)
	}
	slices.Sort(names)
	if !slices.Equal(names, golden.Names()) {
		t.Errorf("the demos name the golden files %q, but there are %q", names, golden.Names())
	}
}

func TestEachFlagHasAFieldInOptions(t *testing.T) {
	for _, spec := range Specs() {
		for _, f := range spec.Flags {
			var o Options
			o.set(f, option.Value{N: 1, Last: 1, Text: "en"})
			if o == (Options{}) {
				t.Errorf("%s --%s is not stored: add it to Options.set", spec.Name, f.Name)
			}
			if o.value(f) == nil && !o.Story { // a run shows that flag by having a story
				t.Errorf("%s --%s is not in Run.Flags: add it to Options.value", spec.Name, f.Name)
			}
		}
	}
}
