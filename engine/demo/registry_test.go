package demo

import (
	"slices"
	"testing"

	"kaenlog/engine/demo/golden"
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

func TestAFlagWithoutAFieldKeepsItsValue(t *testing.T) {
	spec := Spec{Name: "scratch", Flags: []Flag{
		{Name: "copies", JSON: "copies", Kind: KindInt, Default: "2", Max: 9},
		{Name: "loud", JSON: "loud", Kind: KindBool, Default: "false"},
	}}
	options, err := spec.Parse([]Set{{Name: "loud", Text: "yes"}})
	if err != nil {
		t.Fatal(err)
	}
	if flags := options.extraFlags(); flags.Int("copies") != 2 || !flags.Bool("loud") {
		t.Errorf("got %v, want copies=2 and loud=true", flags)
	}
}
