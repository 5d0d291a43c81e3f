package main

import (
	"path/filepath"
	"slices"
)

// quickFlags compile the site builder and the fast tier's tests. They equal QUICK_FLAGS in the
// Makefile, which explains them, so that all targets share Go's build cache.
const quickFlags = "-ldflags=-w '-gcflags=all=-l -dwarf=false' " +
	"-gcflags=kaenlog/scripts/site/pack/archive/...="

// quickEnv puts quickFlags in the environment, so that they also reach the tests that build klog.
func (s *session) quickEnv() ([]string, error) {
	userFlags, err := s.ask(program("go", "env", "GOFLAGS"))
	return []string{"CGO_ENABLED=0", "GOFLAGS=" + userFlags + " " + quickFlags}, err
}

// runBuilder brings the Makefile's site builder up to date, and runs it.
func (s *session) runBuilder(args ...string) error {
	env, err := s.quickEnv()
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

// build makes the site and its downloads. For the fast tier it makes only what `make serve` does,
// and so reuses the modules that were compiled and compressed for that.
func (s *session) build() error {
	if s.isFast() {
		return s.runBuilder("build", "-preview")
	}
	return s.runBuilder("dist")
}

// builtSiteEnv tells the Go tests where the whole site is, if this run builds it before them.
func (s *session) builtSiteEnv() []string {
	isBuild := func(check step) bool { return check.name == "build" }
	if s.isFast() || !slices.ContainsFunc(s.steps, isBuild) {
		return nil
	}
	return []string{"KLOG_TEST_DIST=" + filepath.Join(s.root, "dist")}
}

// checkContent runs the checks of the course that the fast tier's build leaves out.
func (s *session) checkContent() error { return s.runBuilder("check") }
