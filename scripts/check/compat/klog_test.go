package compat

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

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

// run runs a command line in dir and returns its output and exit status.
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
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return out, cmd.ProcessState.ExitCode()
}
