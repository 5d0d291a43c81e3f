package compat

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const firstSegment = "00000000000000000000.log"

// klog is the path of the compiled command.
type klog string

// run runs a command line in dir and returns its standard output and exit status.
func (k klog) run(t *testing.T, dir, line string) ([]byte, int) {
	t.Helper()
	cmd := exec.Command(string(k), strings.Fields(line)...)
	cmd.Dir = dir
	out, err := cmd.Output()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return out, cmd.ProcessState.ExitCode()
}

func TestCommandLineIsCompatible(t *testing.T) {
	k := klog(filepath.Join(t.TempDir(), "klog.exe"))
	goCommand(t, nil, "build", "-o", string(k), "./scripts/klog")
	t.Run("commands, flags and JSON", func(t *testing.T) {
		requireReleased(t, "cli.txt", append(k.flags(t), k.results(t)...))
	})
	t.Run("a demo reuses a released demo directory", func(t *testing.T) {
		for _, stored := range recorded(t, "demo") {
			got, status := k.run(t, copyOf(t, stored), "recovery-demo --dir .")
			want, err := os.ReadFile(root + "/engine/demo/golden/recovery.txt")
			check(t, err)
			if status != 0 || !bytes.Equal(got, want) {
				t.Errorf("%s: exit status %d, output:\n%s", stored, status, got)
			}
		}
	})
}

// flags lists every command and flag that the help names.
func (k klog) flags(t *testing.T) (features []string) {
	help, _ := k.run(t, "", "help")
	for _, command := range matches(`(?m)^  ([a-z-]+)  `, help) {
		features = append(features, "klog "+command)
		text, _ := k.run(t, "", command+" --help")
		for _, flag := range matches(`(?m)^  (--[a-z-]+)`, text) {
			features = append(features, "klog "+command+" "+flag)
		}
	}
	return features
}

// results lists the exit status and JSON fields of command lines that use those flags.
func (k klog) results(t *testing.T) (features []string) {
	dir := copyOf(t, "testdata/v1/demo")
	segment, err := os.ReadFile(filepath.Join(dir, "produce", firstSegment))
	check(t, err)
	check(t, os.WriteFile(filepath.Join(dir, "torn.log"), segment[:len(segment)-9], 0o644))
	gap := slices.Concat(segment[:213], segment[502:]) // without the second batch
	check(t, os.WriteFile(filepath.Join(dir, "gap.log"), gap, 0o644))
	for _, line := range []string{
		"produce-demo --acks 1 --batches 3 --truncate-tail --now-ms 5 --dir a --format json",
		"idem-demo --pid 1000 --seq 7..9 --resend --now-ms 5 --dir b --format json",
		"recovery-demo --now-ms 5 --dir c --format json",
		"dedup-demo -pid=7 --resend=false --format=text", "produce-demo --acks -1",
		"dump produce --records --format json", "dump torn.log --format json",
		"dump gap.log --format json", "verify produce --format json", "verify idem --format json",
		"verify torn.log --format json", "recover torn.log --dry-run --format json",
		"recover torn.log --format json", "recover produce --format json",
		"version", "--version", "-h", "dump missing", "no-such-command",
		"serve-http --host 127.0.0.1 --port 0 --log json --help",
	} {
		out, status := k.run(t, dir, line)
		features = append(features, fmt.Sprintf("klog %s: exit status %d", line, status))
		if strings.HasSuffix(line, "--format json") {
			features = append(features, jsonFields(t, strings.Fields(line)[0], out)...)
		}
	}
	return features
}

func TestMakeTargetsAreCompatible(t *testing.T) {
	makefile, err := os.ReadFile(root + "/Makefile")
	check(t, err)
	requireReleased(t, "make.txt", matches(`(?m)^([\w-]+)(?::| \?=)`, makefile))
}

// matches returns the first group of every match.
func matches(pattern string, text []byte) (found []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllSubmatch(text, -1) {
		found = append(found, string(match[1]))
	}
	return found
}

func copyOf(t *testing.T, dir string) string {
	temp := t.TempDir()
	check(t, os.CopyFS(temp, os.DirFS(dir)))
	return temp
}
