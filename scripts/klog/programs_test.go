//go:build linux || darwin

package main

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"kaenlog/scripts/internal/procgroup"
)

// lessonProgramsDir has a folder for each program that a lesson shows under "In your code".
const lessonProgramsDir = "../../site/content/programs"

// programLanguage is an entry of languages.json.
type programLanguage struct {
	ID, Client, Run string
	Files, Setup    []string
}

func (l programLanguage) fileName(program string) string {
	switch l.ID {
	case "java":
		return strings.ToUpper(program[:1]) + program[1:] + ".java"
	case "python":
		return program + ".py"
	}
	return program + "." + l.ID
}

func (l programLanguage) runCommand(program string) string {
	return strings.ReplaceAll(l.Run, "FILE", l.fileName(program))
}

func TestLessonProgramsNameTheirCommands(t *testing.T) {
	for _, language := range programLanguages(t) {
		for _, program := range clientPrograms(t) {
			file := language.fileName(program)
			header, _, _ := strings.Cut(readProgramFile(t, program, file), "\nimport ")
			serve := strings.TrimSpace(readProgramFile(t, program, "serve.txt"))
			for _, command := range []string{serve, language.runCommand(program)} {
				if !strings.Contains(header, command+"\n") {
					t.Errorf("the header of %s must have the command: %s", file, command)
				}
			}
		}
	}
}

func TestLessonProgramsNameTheClientsThatAreTested(t *testing.T) {
	languages := programLanguages(t)
	pins := []struct{ language, place, text, pattern string }{
		{"java", "pom.xml", readProgramFile(t, "pom.xml"), "<version>VERSION</version>"},
		{"python", "its setup", strings.Join(languages["python"].Setup, "\n"), "==VERSION"},
		{"go", "its setup", strings.Join(languages["go"].Setup, "\n"), "@vVERSION"},
		{"go", "go.mod", readProgramFile(t, "../../../go.mod"), "/franz-go vVERSION\n"},
	}
	for _, pin := range pins {
		client := languages[pin.language].Client
		_, version, _ := strings.Cut(client, " ")
		if !strings.Contains(pin.text, strings.ReplaceAll(pin.pattern, "VERSION", version)) {
			t.Errorf("languages.json names %s, but %s has another version", client, pin.place)
		}
	}
}

func TestLessonProgramsRunInGo_CI(t *testing.T) {
	language := programLanguages(t)["go"]
	if testing.Short() {
		// A reader's setup needs the network. The repository's module has the same client.
		language.Setup = nil
		language.Files = []string{"../../../go.mod", "../../../go.sum"}
	}
	runLessonPrograms(t, language, setUpReaderFolder(t, language))
}

func TestLessonProgramsRunInPython(t *testing.T) {
	if os.Getenv("KLOG_TEST_CLIENTS") == "" {
		t.Skip("run: go run ./scripts/ci -all -only tools,programs")
	}
	language := programLanguages(t)["python"]
	runLessonPrograms(t, language, setUpReaderFolder(t, language))
}

func TestLessonProgramsRunInJava(t *testing.T) {
	if !allClients() {
		t.Skip("run: go run ./scripts/ci kafka -only java,programs")
	}
	language := programLanguages(t)["java"]
	dir := setUpReaderFolder(t, language)
	runAsReader(t, dir, `javac --release 17 -Xlint -Werror -cp "target/dependency/*" -d lint *.java`)
	runLessonPrograms(t, language, dir)
}

// setUpReaderFolder returns a new folder with a language's client and all of its programs.
func setUpReaderFolder(t *testing.T, language programLanguage) string {
	dir := t.TempDir()
	download := func(path string) {
		text := readProgramFile(t, path)
		err := os.WriteFile(filepath.Join(dir, filepath.Base(path)), []byte(text), 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, file := range language.Files {
		download(file)
	}
	for _, program := range clientPrograms(t) {
		download(filepath.Join(program, language.fileName(program)))
	}
	for _, command := range language.Setup {
		runAsReader(t, dir, command)
	}
	return dir
}

func runLessonPrograms(t *testing.T, language programLanguage, dir string) {
	for _, program := range clientPrograms(t) {
		t.Run(program, func(t *testing.T) {
			t.Parallel()
			flags, isServe := strings.CutPrefix(readProgramFile(t, program, "serve.txt"), "klog serve")
			if !isServe {
				t.Fatal("serve.txt must start with klog serve")
			}
			broker := serveBroker(t, strings.Fields(flags)...)
			command := language.runCommand(program)
			stdout, stderr := runAsReader(t, dir, command, "BOOTSTRAP_SERVERS="+broker.addr)
			brokerLines := broker.stop(t)

			want := programOutput(t, program, language)
			if stdout != want {
				t.Errorf("the program printed:\n%s\nbut its output file has:\n%s", stdout, want)
			}
			for line := range strings.Lines(stderr) {
				// The JVM says so when the machine gives it options in JAVA_TOOL_OPTIONS or the like.
				if !strings.Contains(line, "Picked up ") {
					t.Errorf("the program printed on standard error: %s", line)
				}
			}
			checkBrokerClaims(t, program, brokerLines)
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

func programOutput(t *testing.T, program string, language programLanguage) string {
	own := "output." + language.ID + ".txt"
	_, err := os.Stat(filepath.Join(lessonProgramsDir, program, own))
	if err == nil {
		return readProgramFile(t, program, own)
	}
	return readProgramFile(t, program, "output.txt")
}

// clientPrograms lists the folders that have a serve.txt. The other folders have shell commands.
func clientPrograms(t *testing.T) []string {
	paths, err := filepath.Glob(filepath.Join(lessonProgramsDir, "*", "serve.txt"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("no programs in %s: %v", lessonProgramsDir, err)
	}
	var programs []string
	for _, path := range paths {
		programs = append(programs, filepath.Base(filepath.Dir(path)))
	}
	return programs
}

func programLanguages(t *testing.T) map[string]programLanguage {
	var list []programLanguage
	err := json.Unmarshal([]byte(readProgramFile(t, "languages.json")), &list)
	if err != nil {
		t.Fatal(err)
	}
	byID := map[string]programLanguage{}
	for _, language := range list {
		byID[language.ID] = language
	}
	return byID
}

func readProgramFile(t *testing.T, path ...string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(lessonProgramsDir, filepath.Join(path...)))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}
