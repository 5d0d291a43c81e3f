package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// programsDir holds the programs that the lessons show under "In your code", a module of its own.
const programsDir = "site/content/programs"

// programTests, with a language after it, matches the tests that run those programs.
const programTests = "^TestLessonPrograms(Run|SurviveFaults)In"

// The Python linters are pinned, so that a new release cannot fail an unchanged program.
const (
	ruff = "ruff==0.17.9"
	mypy = "mypy==2.5.0"
)

// debianPythonVersion runs the test drivers, because only it has Debian 12's Kafka clients.
const debianPythonVersion = "3.11"

// programsWithoutJava leaves the Go programs' output to the CI tier.
func (s *session) programsWithoutJava() error {
	err := s.needPython()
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
	if err := s.checkVersions(python3); err != nil {
		return err
	}
	return s.withKafka("-run=^TestLessonProgramsRunOnKafka$", "./scripts/klog")
}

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
	runRuff := func(version, path string) error {
		common := []string{"--isolated", "--no-cache", "--line-length=100",
			"--target-version=py" + strings.ReplaceAll(version, ".", ""), path}
		return errors.Join(
			run("ruff", append([]string{"check", "--select=A,B,E,F,I,N,SIM,UP,W"}, common...)...),
			run("ruff", append([]string{"format", "--diff"}, common...)...),
		)
	}
	return errors.Join(
		runRuff(pythonVersion, programsDir),
		runRuff(debianPythonVersion, "scripts/check/clients/confluent_group.py"),
		run("mypy", "--strict", "--python-version="+pythonVersion,
			"--cache-dir="+filepath.Join(dir, "mypy-cache"), programsDir),
	)
}

// installPythonLinters makes dir a virtual environment with the linters, and with the release of
// the client that readers install, whose types mypy reads.
func (s *session) installPythonLinters(dir string) error {
	err := s.needPython()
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

// installInVenv runs pip install with args in the virtual environment dir. It creates the
// environment if it is missing or broken, or if another release of Python made it.
func (s *session) installInVenv(dir string, args ...string) error {
	const describe = "import sys; print(sys.version)"
	want, err := s.ask(program("python3", "-c", describe))
	if err != nil {
		return err
	}
	python := filepath.Join(dir, "bin", "python")
	have, err := s.ask(program(python, "-c", "import pip; "+describe))
	if err != nil || have != want {
		err = s.show(program("python3", "-m", "venv", "--clear", dir))
		if err != nil {
			return err
		}
	}
	install := []string{python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check"}
	return s.show(program(append(install, args...)...))
}
