package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"kaenlog/scripts/check/testtier"
)

// concurrent lists the packages that start goroutines or promise to be safe in several.
var concurrent = []string{"./engine/trace", "./engine/vfs", "./engine/vfs/crashfs",
	"./engine/segment", "./engine/partition", "./engine/internal/server/broker",
	"./engine/internal/server/delay", "./engine/demo", "./wasm/api", "./wasm/httpapi",
	"./scripts/klog", "./scripts/internal/kafkaserver"}

// raceTests runs the tests that start goroutines again, under the race detector. It could find
// nothing in the others.
func (s *session) raceTests() error {
	if err := s.require(compiler); err != nil {
		return err
	}
	var tests []string
	for _, dir := range concurrent {
		found, err := testsWithGoroutines(filepath.Join(s.root, dir))
		if err != nil {
			return err
		}
		if len(found) == 0 {
			return fmt.Errorf("no test in %s starts a goroutine: update concurrent in race.go", dir)
		}
		tests = append(tests, found...)
	}
	flags := []string{"-race", "-run=^(" + strings.Join(tests, "|") + ")$", "-skip=" + programTests}
	env := []string{"CGO_ENABLED=1", testtier.CI.Env()}
	return s.goTest(env, append(flags, concurrent...)...)
}

// function identifies the functions and methods of one name. The package's name tells a package
// from its external tests.
type function struct{ pkg, name string }

// testsWithGoroutines returns the tests in dir that start a goroutine, directly or through the
// functions of their own package. It matches functions by name, so it may return a test too many.
func testsWithGoroutines(dir string) ([]string, error) {
	starters, users, err := readFunctions(dir)
	if err != nil {
		return nil, err
	}
	var tests []string
	for i := 0; i < len(starters); i++ {
		if strings.HasPrefix(starters[i].name, "Test") {
			tests = append(tests, starters[i].name)
		}
		for _, user := range users[starters[i]] {
			if !slices.Contains(starters, user) {
				starters = append(starters, user)
			}
		}
	}
	slices.Sort(tests)
	return tests, nil
}

// readFunctions returns the functions in dir that start a goroutine themselves, and for each name
// the functions that call it.
func readFunctions(dir string) (starters []function, users map[function][]function, _ error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, nil, err
	}
	users = map[function][]function{}
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, nil, err
		}
		for _, declaration := range file.Decls {
			declared, isFunction := declaration.(*ast.FuncDecl)
			if !isFunction {
				continue
			}
			self := function{file.Name.Name, declared.Name.Name}
			calls, hasGo := callsIn(declared)
			if hasGo || slices.Contains(calls, "Go") { // sync.WaitGroup.Go
				starters = append(starters, self)
			}
			for _, call := range calls {
				called := function{self.pkg, call}
				users[called] = append(users[called], self)
			}
		}
	}
	return starters, users, nil
}

// callsIn returns the names that a function calls, and whether it has a go statement.
func callsIn(declared *ast.FuncDecl) (calls []string, hasGo bool) {
	for node := range ast.Preorder(declared) {
		switch node := node.(type) {
		case *ast.GoStmt:
			hasGo = true
		case *ast.CallExpr:
			switch called := node.Fun.(type) {
			case *ast.Ident:
				calls = append(calls, called.Name)
			case *ast.SelectorExpr:
				calls = append(calls, called.Sel.Name)
			}
		}
	}
	return calls, hasGo
}
