package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
)

// programsDir holds the programs that the lessons show under "In your code", a module of its own.
const programsDir = "site/content/programs"

// programTests, with a language after it, matches the tests that run those programs.
const programTests = "^TestLessonPrograms(Run|SurviveFaults)In"

// The Python linters are pinned, so that a new release cannot fail an unchanged program.
const (
	ruff = "ruff==0.17.8"
	mypy = "mypy==2.5.0"
)

var venv = need{"Python's venv", (*session).hasVenv, []string{"python3-venv"},
	"put python3, 3.11 or later and with its venv module, on the PATH"}

// hasVenv looks for ensurepip, which is the part that Debian's python3 lacks.
func (s *session) hasVenv() bool {
	const check = "import ensurepip, sys; sys.exit(sys.version_info < (3, 11))"
	_, err := s.ask(program("python3", "-c", check))
	return err == nil
}

// programsWithoutJava leaves the Go programs' output to the CI tier.
func (s *session) programsWithoutJava() error {
	err := s.require(venv)
	if err != nil {
		return err
	}
	return s.withClients("1", "-timeout=20m", "-run="+programTests+"(Go|Python)$")
}

// javaPrograms runs only two at a time, because each JVM first compiles its program.
func (s *session) javaPrograms() error {
	return s.withClients("all", "-parallel=2", "-timeout=20m", "-run="+programTests+"Java$")
}

func (s *session) programsOnKafka() error {
	if err := s.mustInstall(venv); err != nil {
		return err
	}
	return s.withKafka("-run=^TestLessonProgramsRunOnKafka$", "./scripts/klog")
}

// pythonLint holds the programs to the syntax of Python 3.9, the oldest that their client supports.
func (s *session) pythonLint() error {
	dir := filepath.Join(s.root, ".build", "tools", "python")
	err := s.installPythonLinters(dir)
	if err != nil {
		return err
	}
	run := func(module string, args ...string) error {
		start := []string{filepath.Join(dir, "bin", "python"), "-m", module}
		return s.show(program(append(start, args...)...))
	}
	const testDriver = "scripts/clients/confluent_group.py"
	runRuff := func(action, flag string) error {
		return run("ruff", action, flag, "--isolated", "--no-cache", "--line-length=100",
			"--target-version=py39", programsDir, testDriver)
	}
	return errors.Join(
		runRuff("check", "--select=A,B,E,F,I,N,SIM,UP,W"),
		runRuff("format", "--diff"),
		run("mypy", "--strict", "--cache-dir="+filepath.Join(dir, "mypy-cache"), programsDir),
	)
}

// installPythonLinters makes dir a virtual environment with the linters, and with the release of
// the client that readers install, whose types mypy reads.
func (s *session) installPythonLinters(dir string) error {
	s.installPackages(venv) // `make lint` does not run the tools check
	err := s.require(venv)
	if err != nil {
		return err
	}
	languages, err := os.ReadFile(filepath.Join(s.root, programsDir, "languages.json"))
	if err != nil {
		return err
	}
	client := regexp.MustCompile(`confluent-kafka==[\d.]+`).Find(languages)
	if client == nil {
		return fmt.Errorf("%s/languages.json pins no release of confluent-kafka", programsDir)
	}
	return s.installInVenv(dir, ruff, mypy, string(client))
}

// installInVenv runs pip install with args in the virtual environment dir, which it creates if
// necessary.
func (s *session) installInVenv(dir string, args ...string) error {
	python := filepath.Join(dir, "bin", "python")
	_, err := s.ask(program(python, "-c", "import pip"))
	if err != nil {
		err = s.show(program("python3", "-m", "venv", "--clear", dir))
		if err != nil {
			return err
		}
	}
	install := []string{python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"}
	return s.show(program(append(install, args...)...))
}
