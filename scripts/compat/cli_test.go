package compat

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"kaenlog/scripts/testtier"
)

const firstSegment = "00000000000000000000.log"

// hangTimeout ends a process or a request that would never end.
const hangTimeout = 2 * time.Minute

// klog is the path of the compiled command.
type klog string

// buildDir holds the one build of klog that all tests share.
var buildDir string

var buildKlog = sync.OnceValues(func() ([]byte, error) {
	cmd := exec.Command("go", "build", "-o", filepath.Join(buildDir, "klog.exe"), "./scripts/klog")
	cmd.Dir = root
	return cmd.CombinedOutput()
})

func TestMain(m *testing.M) {
	if recording != "" && !testtier.Includes(testtier.Full) {
		log.Fatalf("set %s, or the record would be incomplete", testtier.Full.Env())
	}
	var err error
	if buildDir, err = os.MkdirTemp("", "compat"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

func builtKlog(t *testing.T) klog {
	t.Helper()
	if out, err := buildKlog(); err != nil {
		t.Fatalf("building klog: %v\n%s", err, out)
	}
	return klog(filepath.Join(buildDir, "klog.exe"))
}

// run runs a command line in dir and returns its standard output and exit status.
func (k klog) run(t *testing.T, dir, line string) ([]byte, int) {
	t.Helper()
	return k.pipe(t, nil, dir, line)
}

// pipe is run with a standard input.
func (k klog) pipe(t *testing.T, input []byte, dir, line string) ([]byte, int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), hangTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, string(k), strings.Fields(line)...)
	cmd.Dir, cmd.Stdin = dir, bytes.NewReader(input)
	out, err := cmd.Output()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return out, cmd.ProcessState.ExitCode()
}

func TestCommandLineIsCompatible(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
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
		"recover gap.log --force --format json", "recover idem --salvage saved-0 --format json",
		"dump idem --from-offset 2 --to-offset 4 --producer 1000 --format json",
		"verify produce idem --key none --format json",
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
