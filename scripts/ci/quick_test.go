package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

// tested describes a package that has tests and depends on deps.
func tested(name string, deps ...string) goPackage {
	p := goPackage{ImportPath: modulePrefix + name, TestGoFiles: []string{"a_test.go"}}
	for _, dep := range deps {
		p.Deps = append(p.Deps, modulePrefix+dep)
	}
	return p
}

func TestQuickChoosesTheTestsNearAnEdit(t *testing.T) {
	packages := []goPackage{
		tested("engine/model"),
		{ImportPath: "kaenlog/engine/story", Deps: []string{"kaenlog/engine/model"}},
		tested("engine/run", "engine/story", "engine/model", "engine/mode"),
		tested("engine/cli", "engine/run", "engine/story", "engine/model", "engine/mode"),
		{ImportPath: "kaenlog/engine/mode", XTestGoFiles: []string{"a_test.go"},
			XTestImports: []string{"kaenlog/engine/run"}},
		{ImportPath: "kaenlog/engine/helper"},
		{ImportPath: "kaenlog/engine/other", XTestGoFiles: []string{"a_test.go"},
			XTestImports: []string{"kaenlog/engine/helper"}},
	}
	repo := fstest.MapFS{
		"site/tests/unit/a.test.js":    {Data: []byte(`import { a } from "../../ui/a.js";`)},
		"site/tests/unit/b.test.js":    {Data: []byte(`await import("../../ui/deleted.js");`)},
		"site/tests/browser/a.spec.js": {},
		"site/ui/a.js": {Data: []byte(`/** @import { T } from "./page.js" */
			export { b } from "./b.js";`)},
		"site/ui/b.js": {Data: []byte(`import "./a.js";`)},
	}
	goTests := func(names ...string) quickPlan {
		var plan quickPlan
		for _, name := range names {
			plan.packages = append(plan.packages, "kaenlog/engine/"+name)
		}
		return plan
	}
	a, b := "tests/unit/a.test.js", "tests/unit/b.test.js"
	wholeSite := quickPlan{build: true, nodeTests: []string{a, b}, browser: true}
	for file, want := range map[string]quickPlan{
		"engine/story/story.go":        goTests("run"),
		"engine/model/model.go":        goTests("model", "run"),
		"engine/run/run.go":            goTests("cli", "mode", "run"),
		"engine/mode/mode.go":          goTests("mode", "run"),
		"engine/run/run_test.go":       goTests("run"),
		"engine/run/testdata/a/b.klog": goTests("run"),
		"engine/helper/helper.go":      goTests("other"),
		"site/ui/b.js":                 {build: true, nodeTests: []string{a}},
		"site/ui/deleted.js":           {build: true, nodeTests: []string{b}},
		"site/tests/unit/b.test.js":    {build: true, nodeTests: []string{b}},
		"site/tests/browser/a.spec.js": {build: true, specs: []string{"tests/browser/a.spec.js"}},
		"site/ui/page.js":              wholeSite,
		"site/content/en/index.md":     wholeSite,
		"site/content/guides/a.json": {build: true, content: true, browser: true,
			nodeTests: wholeSite.nodeTests},
		"wasm/lesson/main.go":         wholeSite,
		"site/docs/serve.md":          wholeSite,
		"scripts/check/bench/main.go": {untested: []string{"scripts/check/bench/main.go"}},
	} {
		got, err := planQuick([]string{file}, packages, repo)
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, %v; want %+v", file, got, err, want)
		}
	}
}

func TestAnEditOfTheStoryOrOfStepModeRunsTheTestsInPlayRun(t *testing.T) {
	testtier.Require(t, testtier.CI)
	s := &session{ctx: t.Context(), root: "../.."}
	packages, err := s.listPackages()
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{"view/story/story.go", "play/step/edited.go"} {
		plan, err := planQuick([]string{"engine/internal/" + file}, packages, os.DirFS(s.root))
		if err != nil || !slices.Contains(plan.packages, "kaenlog/engine/internal/play/run") {
			t.Errorf("%s: got %+v, %v", file, plan, err)
		}
	}
}

func TestEditedFilesAreThoseOfTheLastCommitInACleanTree(t *testing.T) {
	s := &session{ctx: t.Context(), root: t.TempDir(), out: &bytes.Buffer{}}
	git := func(args ...string) {
		t.Helper()
		identity := []string{"git", "-c", "user.name=test", "-c", "user.email=test@example.org",
			"-c", "commit.gpgsign=false"}
		if _, err := s.ask(program(append(identity, args...)...)); err != nil {
			t.Fatal(err)
		}
	}
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(s.root, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(want ...string) {
		t.Helper()
		got, err := s.editedFiles()
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
	git("init")
	for i, name := range []string{"first.go", "second.go"} {
		write(name, fmt.Sprint(i))
		git("add", name)
		git("commit", "-m", name)
	}
	expect("second.go")
	write("first.go", "edited")
	write("new ไฟล์.go", "")
	expect("first.go", "new ไฟล์.go")
}
