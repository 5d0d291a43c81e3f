//go:build unix

package main

import (
	"bufio"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// manualBlock returns the first code block of a language, in a page, that has a piece of text.
func manualBlock(t *testing.T, page, language, piece string) string {
	t.Helper()
	text, err := os.ReadFile("../../site/docs/" + page)
	fences := regexp.MustCompile("(?s)```" + language + "\n(.*?)```")
	for _, block := range fences.FindAllStringSubmatch(string(text), -1) {
		if strings.Contains(block[1], piece) {
			return block[1]
		}
	}
	t.Fatalf("%s has no %s block with %q (%v)", page, language, piece, err)
	return ""
}

// Each block runs beside the files that its page tells the reader to save.
func TestTheManualsShellExamplesSucceed(t *testing.T) {
	golden, err := os.ReadFile("../../engine/demo/golden/recovery.txt")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{
		"recovery.txt": string(golden),
		"first.klog":   manualBlock(t, "scenario-tutorial.md", "klog", "--drop ack"),
	}
	for _, c := range []struct{ page, piece, prints string }{
		{"audit.md", "--fail-on lost", "Can these settings lose data?"},
		{"demos.md", "| cmp", ""},
		{"demos.md", "klog dump", "records 12, next offset 12"},
		{"json.md", "--story", `"story"`},
		{"scenario-tutorial.md", "--export", `"khao soi"`},
		{"serve.md", "--addr 127.0.0.1:0", "run your tests against 127.0.0.1:"},
	} {
		t.Run(c.page+" "+c.piece, func(t *testing.T) {
			t.Parallel()
			cmd := exec.CommandContext(t.Context(), "sh", "-ec", manualBlock(t, c.page, "sh", c.piece))
			cmd.Dir = t.TempDir()
			for name, text := range files {
				err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte(text), 0o644)
				if err != nil {
					t.Fatal(err)
				}
			}
			out, err := cmd.CombinedOutput()
			if err != nil || !strings.Contains(string(out), c.prints) {
				t.Errorf("want success and %q, got %v:\n%s", c.prints, err, out)
			}
		})
	}
}

func TestTheManualShowsHowTheJudgeBreaksTheFirstLevel(t *testing.T) {
	block := manualBlock(t, "workshop.md", "console", "klog workshop")
	steps := strings.Split(strings.TrimSuffix("\n"+block, "\n"), "\n$ ")[1:]
	save := steps[0]
	judge, shown, _ := strings.Cut(steps[1], "\n")
	wantPrinted(t, t.TempDir(), save+" && { "+judge+"; test $? = 1; }", shown)
}

// The flags that are added to each command make it listen on a free port of the loopback interface.
func TestEachServerCommandInTheDocsStarts(t *testing.T) {
	freePort := map[string]string{
		"serve":      " --addr 127.0.0.1:0",
		"serve-http": " --host 127.0.0.1 --port 0",
	}
	inBlockOrCell := regexp.MustCompile(
		"(?m)(?:^|\\| `)klog ((serve|serve-http)(?: [^`>\n]+)?)(?:$|` \\|)")
	commands := map[string]bool{}
	for _, page := range []string{"README.md", "README.th.md", "site/docs/serve.md",
		"site/docs/json.md"} {
		text, err := os.ReadFile("../../" + page)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range inBlockOrCell.FindAllStringSubmatch(string(text), -1) {
			commands[match[1]+freePort[match[2]]] = true
		}
	}
	if len(commands) < 5 {
		t.Fatalf("found only %v", commands)
	}
	for command := range commands {
		t.Run(command, func(t *testing.T) { wantListening(t, command) })
	}
}

// wantListening starts a server, and stops it once it has printed its address.
func wantListening(t *testing.T, command string) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "klog", strings.Fields(command)...)
	cmd.Dir, cmd.Stderr = t.TempDir(), &stderr
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	firstLine, _ := bufio.NewReader(stdout).ReadString('\n')
	cmd.Process.Kill()
	cmd.Wait()
	if !strings.Contains(firstLine, "127.0.0.1:") {
		t.Errorf("klog printed no address:\n%s%s", firstLine, &stderr)
	}
}
