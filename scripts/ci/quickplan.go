package main

import (
	"errors"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// goPackage is what go list reports about a package.
type goPackage struct {
	ImportPath                string
	Imports                   []string
	Deps                      []string // all that it imports, directly or not: see setDeps
	TestGoFiles, XTestGoFiles []string
	TestImports, XTestImports []string
}

func (p goPackage) hasTests() bool { return len(p.TestGoFiles)+len(p.XTestGoFiles) > 0 }

// A script can run a demo, so the scenario language imports these, and through them the simulator.
// The demos' tests do not stand in for those of the language and its runner.
var demoPackages = []string{
	modulePrefix + "engine/demo",
	modulePrefix + "engine/internal/play/takeover",
}

// setDeps derives each package's Deps from the Imports, without the imports of demoPackages by the
// engine's internal packages.
func setDeps(packages []goPackage) {
	imports := map[string][]string{}
	for _, p := range packages {
		isInternal := strings.HasPrefix(p.ImportPath, modulePrefix+"engine/internal/")
		imports[p.ImportPath] = slices.DeleteFunc(slices.Clone(p.Imports), func(imported string) bool {
			return isInternal && slices.Contains(demoPackages, imported)
		})
	}
	for i := range packages {
		deps := slices.Clone(imports[packages[i].ImportPath])
		for next := 0; next < len(deps); next++ {
			for _, imported := range imports[deps[next]] {
				if !slices.Contains(deps, imported) {
					deps = append(deps, imported)
				}
			}
		}
		packages[i].Deps = deps
	}
}

// planQuick chooses the tests for the edited files. Their paths are relative to repo.
func planQuick(files []string, packages []goPackage, repo fs.FS) (quickPlan, error) {
	var plan quickPlan
	imports, err := nodeTestImports(repo)
	if err != nil {
		return plan, err
	}
	for _, file := range files {
		if !plan.addGoFile(file, packages) && !plan.addSiteFile(file, imports, repo) {
			plan.untested = append(plan.untested, file)
		}
	}
	for _, list := range []*[]string{&plan.packages, &plan.nodeTests, &plan.specs} {
		slices.Sort(*list)
		*list = slices.Compact(*list)
	}
	return plan, nil
}

// addGoFile adds the tests for a file of a Go package, and reports whether there are any.
func (p *quickPlan) addGoFile(file string, packages []goPackage) bool {
	edited, ok := packageOf(file, packages)
	if !ok {
		return false
	}
	var tested []string
	if edited.hasTests() {
		tested = append(tested, edited.ImportPath)
	}
	isTestOnly := strings.HasSuffix(file, "_test.go") || strings.Contains(file, "/testdata/")
	if !isTestOnly {
		tested = append(tested, nearestUsers(edited, packages)...)
	}
	p.packages = append(p.packages, tested...)
	return len(tested) > 0
}

// packageOf returns the package of a Go file. Any other file belongs to the nearest package above
// it, which may embed it or read it in a test.
func packageOf(file string, packages []goPackage) (goPackage, bool) {
	isSource := path.Ext(file) == ".go" && !strings.Contains(file, "/testdata/")
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		for _, p := range packages {
			if p.ImportPath == modulePrefix+dir {
				return p, true
			}
		}
		if isSource {
			break
		}
	}
	return goPackage{}, false
}

// nearestUsers returns the lowest packages that have tests and use the edited package. It leaves
// out a package that depends on another such user. For the story, that leaves play/run and demo.
//
// The edited package may itself depend on a user, as play/run does on play/kafka, whose tests play
// scripts. Such a user is no reason to leave another out.
func nearestUsers(edited goPackage, packages []goPackage) []string {
	var users []goPackage
	for _, p := range packages {
		uses := slices.Concat(p.Deps, p.TestImports, p.XTestImports)
		if p.hasTests() && p.ImportPath != edited.ImportPath && slices.Contains(uses, edited.ImportPath) {
			users = append(users, p)
		}
	}
	var nearest []string
	for _, p := range users {
		isBetween := func(other goPackage) bool {
			return slices.Contains(p.Deps, other.ImportPath) &&
				!slices.Contains(edited.Deps, other.ImportPath)
		}
		if !slices.ContainsFunc(users, isBetween) {
			nearest = append(nearest, p.ImportPath)
		}
	}
	return nearest
}

// addSiteFile adds the tests for a file that the site is built from or tested with, and reports
// whether there are any. imports is the result of nodeTestImports.
func (p *quickPlan) addSiteFile(file string, imports map[string][]string, repo fs.FS) bool {
	if strings.HasPrefix(file, "site/content/") && path.Ext(file) != ".md" {
		p.content = true
	}
	importers := imports[file]
	isProduct := strings.HasPrefix(file, "wasm/") ||
		strings.HasPrefix(file, "site/") && !strings.HasPrefix(file, "site/tests/")
	switch {
	case len(importers) > 0:
		p.nodeTests = append(p.nodeTests, importers...)
	case strings.HasSuffix(file, ".spec.js") && exists(repo, file):
		p.specs = append(p.specs, strings.TrimPrefix(file, "site/"))
	case isProduct:
		// Tests reach this file only through the built site, so any of them may.
		p.nodeTests = append(p.nodeTests, allNodeTests(repo)...)
		p.browser = true
	default:
		return false
	}
	p.build = true
	return true
}

func exists(repo fs.FS, file string) bool {
	_, err := fs.Stat(repo, file)
	return err == nil
}

// allNodeTests lists the Node test files, relative to site/.
func allNodeTests(repo fs.FS) []string {
	tests, _ := fs.Glob(repo, "site/tests/unit/*.test.js") // only a bad pattern is an error
	for i, test := range tests {
		tests[i] = strings.TrimPrefix(test, "site/")
	}
	return tests
}

// relativeImport matches an import of a file, static or dynamic, and captures its path.
var relativeImport = regexp.MustCompile(`\b(?:from |import |import\()"(\.\.?/[^"]+)"`)

// blockComment matches a JSDoc comment, in which an import only names types.
var blockComment = regexp.MustCompile(`(?s)/\*\*.*?\*/`)

// nodeTestImports maps each file to the Node tests that import it, directly or not. A test counts
// as importing itself.
func nodeTestImports(repo fs.FS) (map[string][]string, error) {
	importers := map[string][]string{}
	for _, test := range allNodeTests(repo) {
		queue := []string{"site/" + test}
		for len(queue) > 0 {
			file := queue[0]
			queue = queue[1:]
			if slices.Contains(importers[file], test) {
				continue
			}
			importers[file] = append(importers[file], test)
			source, err := fs.ReadFile(repo, file)
			if errors.Is(err, fs.ErrNotExist) || !fs.ValidPath(file) {
				continue // the test will report it
			}
			if err != nil {
				return nil, err
			}
			code := blockComment.ReplaceAll(source, nil)
			for _, match := range relativeImport.FindAllSubmatch(code, -1) {
				queue = append(queue, path.Join(path.Dir(file), string(match[1])))
			}
		}
	}
	return importers, nil
}
