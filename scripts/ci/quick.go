package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/tree"
)

// quickPlan is what `make quick` runs for a set of edited files.
type quickPlan struct {
	packages  []string // Go packages to test
	build     bool     // whether to build the site
	content   bool     // whether to check the course's scripts
	nodeTests []string // Node test files, relative to site/
	specs     []string // browser test files, relative to site/
	browser   bool     // whether to run the browser tests of the fast tier
	untested  []string // edited files for which the plan has no test
}

// quick is `make quick`: it runs the fast tests that are nearest to the edited files.
func quick(ctx context.Context, args []string, stdout io.Writer) error {
	if len(args) > 0 {
		return fmt.Errorf("quick takes no arguments, got %q", args[0])
	}
	root, err := tree.Root()
	if err != nil {
		return err
	}
	s := &session{ctx: ctx, root: root, out: stdout, tier: testtier.Fast, parallel: true}
	files, err := s.editedFiles()
	if err != nil {
		return fmt.Errorf("make quick asks git what was edited; without git, run make test: %w", err)
	}
	fmt.Fprintf(s.out, "edited: %s\n", strings.Join(files, " "))
	packages, err := s.listPackages()
	if err != nil {
		return err
	}
	plan, err := planQuick(files, packages, os.DirFS(s.root))
	if err != nil {
		return err
	}
	if len(plan.untested) > 0 {
		fmt.Fprintf(s.out, "note: make quick has no test for %s; .ci/run may have one\n",
			strings.Join(plan.untested, " "))
	}
	return runSteps(s, plan.steps())
}

// editedFiles lists the files that differ from the last commit. If none does, it lists the files
// of that commit.
func (s *session) editedFiles() ([]string, error) {
	changed, err := s.gitFiles("diff", "-z", "--name-only", "--no-renames", "--relative", "HEAD")
	if err != nil {
		return nil, err
	}
	added, err := s.gitFiles("ls-files", "-z", "--others", "--exclude-standard")
	if err != nil {
		return nil, err
	}
	if len(changed)+len(added) > 0 {
		return slices.Concat(changed, added), nil
	}
	fmt.Fprintln(s.out, "nothing is edited, so this tests the files of the last commit")
	return s.gitFiles("show", "-z", "--name-only", "--no-renames", "--relative", "--format=",
		"--first-parent", "HEAD")
}

func (s *session) gitFiles(args ...string) ([]string, error) {
	list, err := s.ask(program(append([]string{"git"}, args...)...))
	return strings.FieldsFunc(list, func(r rune) bool { return r == 0 }), err
}

// steps returns the checks that carry out the plan.
func (p quickPlan) steps() []step {
	var steps []step
	if p.build {
		steps = append(steps,
			step{"tools", "install missing system packages", (*session).installTools},
			step{"npm", "install the development tools of site/", (*session).installNpm},
			step{"build", "build the site", (*session).build})
	}
	if p.content {
		steps = append(steps, step{"content", "check the course's scripts", (*session).checkContent})
	}
	if len(p.packages) > 0 {
		steps = append(steps, step{"go", "Go tests near the edit", p.runGoTests})
	}
	if len(p.nodeTests) > 0 {
		steps = append(steps, step{"node", "Node tests near the edit", p.runNodeTests})
	}
	if p.browser || len(p.specs) > 0 {
		steps = append(steps, step{"browser", "browser tests near the edit", p.runBrowserTests})
	}
	return steps
}

func (p quickPlan) runGoTests(s *session) error {
	return s.goTest(nil, append([]string{"-count=1"}, p.packages...)...)
}

func (p quickPlan) runNodeTests(s *session) error {
	return s.npmRun("test:files -- "+strings.Join(p.nodeTests, " "), nil)
}

func (p quickPlan) runBrowserTests(s *session) error {
	if len(p.specs) > 0 {
		script := "test:browser -- " + strings.Join(p.specs, " ")
		if err := s.inFullTier().onSite(script, chromium); err != nil {
			return err
		}
	}
	if p.browser {
		return s.browserTests()
	}
	return nil
}

// listPackages describes the Go packages that build on this machine.
func (s *session) listPackages() ([]goPackage, error) {
	list, err := s.ask(onGoCode("go", "list", "-e",
		"-json=ImportPath,Imports,TestGoFiles,XTestGoFiles,TestImports,XTestImports"))
	if err != nil {
		return nil, err
	}
	var packages []goPackage
	decoder := json.NewDecoder(strings.NewReader(list))
	for decoder.More() {
		var p goPackage
		if err := decoder.Decode(&p); err != nil {
			return nil, fmt.Errorf("reading go list: %w", err)
		}
		packages = append(packages, p)
	}
	setDeps(packages)
	return packages, nil
}
