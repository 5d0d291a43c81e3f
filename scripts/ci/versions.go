package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// pythonVersion is also the target of the Python linters.
const pythonVersion = "3.15"

// versionedTool is a language's tool that the user installs, because Debian's release is too old.
type versionedTool struct {
	name    string
	oldest  string   // such as "3.10"
	command []string // prints the installed version before any other number
}

var (
	node    = versionedTool{"Node", "26", []string{"node", "--version"}}
	npm     = versionedTool{"npm", "11", []string{"npm", "--version"}}
	python3 = versionedTool{"Python", pythonVersion, []string{"python3", "--version"}}
	java    = versionedTool{"Java", "25", []string{"java", "--version"}}
	javac   = versionedTool{"JDK", "25", []string{"javac", "--version"}}
	maven   = versionedTool{"Maven", "3.10", []string{"mvn", "--batch-mode", "--version"}}
)

// checkVersions returns an error, with what to install, for each tool that is missing or too old.
func (s *session) checkVersions(tools ...versionedTool) error {
	var faults []error
	for _, tool := range tools {
		fix := fmt.Sprintf("put %s %s or later on the PATH", tool.name, tool.oldest)
		output, err := s.ask(program(tool.command...))
		version := versionNumber.FindString(output)
		switch {
		case err != nil:
			faults = append(faults, fmt.Errorf("%s (%w)", fix, err))
		case slices.Compare(versionParts(version), versionParts(tool.oldest)) < 0:
			faults = append(faults, fmt.Errorf("%s (found version %q)", fix, version))
		}
	}
	return errors.Join(faults...)
}

var versionNumber = regexp.MustCompile(`\d+(\.\d+)*`)

func versionParts(version string) (parts []int) {
	for part := range strings.SplitSeq(version, ".") {
		number, _ := strconv.Atoi(part) // 0 if the tool printed no version
		parts = append(parts, number)
	}
	return parts
}

// needPython returns errMissingTool, which skips the check, unless python3 is new enough.
func (s *session) needPython() error {
	if err := s.checkVersions(python3); err != nil {
		return fmt.Errorf("%w: %w", errMissingTool, err)
	}
	return nil
}

// checkJava does not skip the check: with everything skipped, the Java targets would still pass.
func (s *session) checkJava() error { return s.checkVersions(java, javac, maven) }
