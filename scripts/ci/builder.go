package main

import (
	"path/filepath"
	"slices"
)

// quickFlags compile the fast tier's site builder and tests. They equal QUICK_FLAGS in the
// Makefile, which explains them, so that all targets share Go's build cache.
const quickFlags = "-ldflags=-w '-gcflags=all=-l -dwarf=false' " +
	"-gcflags=kaenlog/scripts/site/pack/archive/...="

// tierEnv puts the tier's flags in the environment, so that they also reach the tests that build
// klog. The slower tiers use Go's defaults, because inlining speeds up their long tests.
func (s *session) tierEnv() ([]string, error) {
	if !s.isFast() {
		return nil, nil
	}
	userFlags, err := s.ask(program("go", "env", "GOFLAGS"))
	return []string{"CGO_ENABLED=0", "GOFLAGS=" + userFlags + " " + quickFlags}, err
}

// runBuilder brings the site builder up to date, and runs it. It has the flags of the tier's tests,
// so that the engine is compiled once for both.
func (s *session) runBuilder(args ...string) error {
	env, err := s.tierEnv()
	if err != nil {
		return err
	}
	compile := command{env: env, args: []string{"go", "build", "-o", ".build/", "./scripts/site"}}
	if err := s.show(compiling(compile)); err != nil {
		return err
	}
	builder := filepath.Join(s.root, ".build", "site")
	return s.show(program(append([]string{builder}, args...)...))
}

// testSite is the folder of the site that the tests use. site/tests/support/dist.js names it too.
func (s *session) testSite() string { return filepath.Join(s.root, ".build", "test-site") }

// build makes the site for the tests. Only the full tier tests the very files that readers get.
func (s *session) build() error {
	out := "-out=" + s.testSite()
	switch {
	case s.isFull():
		return s.runBuilder("dist", out)
	case s.isFast():
		return s.runBuilder("test-site", "-fast", out)
	}
	return s.runBuilder("test-site", out)
}

// builtSiteEnv tells the Go tests where the whole site is, if this run builds it before them.
func (s *session) builtSiteEnv() []string {
	isBuild := func(check step) bool { return check.name == "build" }
	if s.isFast() || !slices.ContainsFunc(s.steps, isBuild) {
		return nil
	}
	return []string{"KLOG_TEST_DIST=" + s.testSite()}
}

// checkContent runs the checks of the course that the fast tier's build leaves out.
func (s *session) checkContent() error { return s.runBuilder("check") }
