//go:build linux || darwin

package main

import (
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/procgroup"
	"kaenlog/scripts/site/content/program"
	"kaenlog/scripts/site/content/source"
)

// lessonPrograms is what the lessons offer in one language under "In your code".
type lessonPrograms struct {
	program.Language
	byName map[string]lessonProgram
}

type lessonProgram struct {
	program.Variant
	program program.Program
}

// loadLessonPrograms reads the programs as the site's build does, so that the tests run the very
// files and commands that a reader gets. The language's Setup also installs the programs' drivers.
func loadLessonPrograms(t *testing.T, languageID string) lessonPrograms {
	var errs source.Errors
	programs, languages := program.Load(os.DirFS("../.."), &errs)
	if err := errs.Err(); err != nil {
		t.Fatal(err)
	}
	found := lessonPrograms{byName: map[string]lessonProgram{}}
	for _, language := range languages {
		if language.ID == languageID {
			found.Language = language
		}
	}
	for name, p := range programs {
		for _, variant := range p.Variants {
			if variant.ID == languageID {
				found.byName[name] = lessonProgram{variant, p}
				if variant.Driver != "" && !slices.Contains(found.Setup, variant.Driver) {
					found.Setup = append(found.Setup, variant.Driver)
				}
			}
		}
	}
	if len(found.byName) == 0 {
		t.Fatalf("%s has no programs in %s", program.Dir, languageID)
	}
	return found
}

func TestLessonProgramsNameTheirCommands(t *testing.T) {
	for _, language := range []string{"java", "python", "go"} {
		for _, p := range loadLessonPrograms(t, language).byName {
			header, _, _ := strings.Cut(p.Whole, "\nimport ")
			for _, command := range []string{p.program.Serve, p.Driver, p.Run} {
				if !strings.Contains(header, command+"\n") {
					t.Errorf("the header of %s must have the command: %s", p.File, command)
				}
			}
		}
	}
}

func TestLessonProgramsNameTheClientsThatAreTested(t *testing.T) {
	java := loadLessonPrograms(t, "java")
	python := loadLessonPrograms(t, "python")
	golang := loadLessonPrograms(t, "go")
	goModule := readRootFile(t, program.Dir+"/go.mod")
	pins := []struct{ client, place, text, pattern string }{
		{java.Client, "pom.xml", java.Contents["pom.xml"], "<version>VERSION</version>"},
		{python.Client, "its setup", strings.Join(python.Setup, "\n"), "==VERSION"},
		{golang.Client, "its setup", strings.Join(golang.Setup, "\n"), "@vVERSION"},
		{golang.Client, "go.mod", goModule, "/franz-go vVERSION\n"},
	}
	for _, pin := range pins {
		_, version, _ := strings.Cut(pin.client, " ")
		if !strings.Contains(pin.text, strings.ReplaceAll(pin.pattern, "VERSION", version)) {
			t.Errorf("languages.json names %s, but %s has another version", pin.client, pin.place)
		}
	}
	for _, p := range golang.byName {
		module := strings.NewReplacer("go get ", "", "@", " ").Replace(p.Driver)
		if !strings.Contains(goModule, module+"\n") {
			t.Errorf("%s needs %s, but go.mod has another version", p.File, module)
		}
	}
}

func TestLessonProgramsRunInGo(t *testing.T) {
	testtier.Require(t, testtier.CI)
	language := loadLessonPrograms(t, "go")
	if !testtier.Includes(testtier.Full) {
		// A reader's setup asks the network each time. The programs' module has the same releases.
		language.Setup = []string{"go mod download"}
		language.Contents["go.mod"] = readRootFile(t, program.Dir+"/go.mod")
		language.Contents["go.sum"] = readRootFile(t, program.Dir+"/go.sum")
	}
	runLessonPrograms(t, language, setUpReaderFolder(t, language))
}

func needLessonClients(t *testing.T) {
	if os.Getenv("KLOG_TEST_CLIENTS") == "" {
		t.Skip("run: go run ./scripts/ci -all -only tools,programs")
	}
}

func needLessonJava(t *testing.T) {
	if !allClients() {
		t.Skip("run: go run ./scripts/ci kafka -only java,programs")
	}
}

func TestLessonProgramsRunInPython(t *testing.T) {
	needLessonClients(t)
	language := loadLessonPrograms(t, "python")
	runLessonPrograms(t, language, setUpReaderFolder(t, language))
}

func TestLessonProgramsRunInJava(t *testing.T) {
	needLessonJava(t)
	language := loadLessonPrograms(t, "java")
	dir := setUpReaderFolder(t, language)
	runAsReader(t, dir, `javac --release 25 -Xlint -Werror -cp "target/dependency/*" -d lint *.java`)
	runLessonPrograms(t, language, dir)
}

// setUpReaderFolder returns a new folder with a language's client and all of its programs.
func setUpReaderFolder(t *testing.T, language lessonPrograms) string {
	downloads := maps.Clone(language.Contents)
	for _, p := range language.byName {
		downloads[p.File] = p.Whole
	}
	dir := t.TempDir()
	for name, text := range downloads {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, command := range language.Setup {
		runAsReader(t, dir, command)
	}
	return dir
}

func runLessonPrograms(t *testing.T, language lessonPrograms, dir string) {
	for name, p := range language.byName {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			flags, isServe := strings.CutPrefix(p.program.Serve, "klog serve")
			if !isServe {
				t.Fatal("serve.txt must start with klog serve")
			}
			broker := serveBroker(t, strings.Fields(flags)...)
			stdout, stderr := runAsReader(t, dir, p.Run, "BOOTSTRAP_SERVERS="+broker.addr)
			brokerLines := broker.stop(t)

			if stdout != p.Output {
				t.Errorf("the program printed:\n%s\nbut its output file has:\n%s", stdout, p.Output)
			}
			for line := range strings.Lines(stderr) {
				// The JVM says so when the machine gives it options in JAVA_TOOL_OPTIONS or the like.
				if !strings.Contains(line, "Picked up ") {
					t.Errorf("the program printed on standard error: %s", line)
				}
			}
			checkBrokerClaims(t, name, brokerLines)
			if t.Failed() {
				t.Logf("the broker printed:\n%s", brokerLines)
			}
		})
	}
}

// runAsReader runs a shell command in dir. The command must succeed.
func runAsReader(t *testing.T, dir, command string, env ...string) (stdout, stderr string) {
	t.Helper()
	// On a fresh machine, a command may have to download or compile the client first.
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", command)
	procgroup.CancelWith(cmd, syscall.SIGKILL)
	var output, errorOutput strings.Builder
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	cmd.Stdout = &output
	cmd.Stderr = &errorOutput
	err := cmd.Run()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", command, err, &output, &errorOutput)
	}
	return output.String(), errorOutput.String()
}

func readRootFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("../..", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
