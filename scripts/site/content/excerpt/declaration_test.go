package excerpt

import (
	"strings"
	"testing"
	"testing/fstest"
)

const (
	method = "// Add adds.\nfunc (s *Set[K]) Add(k K) {\n\ts.keys[k] = true\n}\n"
	set    = "// Set is a set.\ntype Set[K comparable] struct{ keys map[K]bool }\n"
	group  = "// The sizes.\nconst (\n\tSmall, Tiny = 1, 0\n\tLarge = 2 // or more\n)\n"
	plain  = "// Add is not the method.\nfunc Add() {} // even this\n"
)

func indexOf(code string) *Index {
	return NewIndex(fstest.MapFS{
		"engine/in/sets/a.go":      {Data: []byte("package sets\n\n" + code)},
		"engine/in/sets/a_test.go": {Data: []byte("package sets\n\n// T tests.\nfunc T() {}\n")},
	})
}

func TestANameFindsTheWholeDeclarationWithItsDocComment(t *testing.T) {
	index := indexOf(method + "\n// Not a doc comment.\n\n" + set + "\n" + group + "\n" + plain)
	for name, want := range map[string]struct {
		line int
		code string
	}{
		"Set.Add": {3, method}, "Set": {10, set}, "Tiny": {13, group}, "Large": {13, group},
		"Add": {19, plain},
	} {
		d, err := index.Find("in/sets." + name)
		if err != nil || d.File != "engine/in/sets/a.go" || d.Line != want.line || d.Code != want.code {
			t.Errorf("%s: got %+v, %v", name, d, err)
		}
		if err := d.CheckFits(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestANameThatIsNotThereIsAnError(t *testing.T) {
	for name, want := range map[string]string{
		"in/sets":            "want PACKAGE.NAME",
		"sets.Set":           "there is no package engine/sets",
		"in/sets.Set.Remove": "engine/in/sets does not declare Set.Remove",
		"in/sets.Add":        "does not declare Add",
		"in/sets.T":          "does not declare T",
	} {
		_, err := indexOf(method + set).Find(name)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}

func TestADeclarationMustFitAPage(t *testing.T) {
	function := func(body string) string { return "// F works.\nfunc F() {\n" + body + "}\n" }
	comment := func(columns int) string { return "\t//" + strings.Repeat("é", columns-6) + "\n" }
	for code, want := range map[string]string{
		function(strings.Repeat("\tF()\n", 32)): "",
		function(strings.Repeat("\tF()\n", 33)): "a.go:3 has 36 lines with its doc comment",
		function(comment(80)):                   "",
		function(comment(81)):                   "a.go:5 has 81 columns",
		"func F() {}\n":                         "a.go:3 has no doc comment",
	} {
		d, err := indexOf(code).Find("in/sets.F")
		if err != nil {
			t.Fatal(err)
		}
		err = d.CheckFits()
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q, for\n%s", err, want, code)
		}
	}
}
