//go:build unix

package toolchain

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// stubbornGo ignores signals, and leaves a temporary file and a child that runs for a minute.
const stubbornGo = `#!/bin/sh
trap '' INT TERM
touch "$TMPDIR/object" "$GOTMPDIR/archive"
(touch started; sleep 60; touch finished) &
wait
`

func TestCancellingRunKillsChildrenAndRemovesTheirFiles(t *testing.T) {
	root, temp := t.TempDir(), t.TempDir()
	if err := os.WriteFile(filepath.Join(root, "go"), []byte(stubbornGo), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", root+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("TMPDIR", temp)
	exists := func(name string) bool {
		_, err := os.Stat(filepath.Join(root, name))
		return !errors.Is(err, fs.ErrNotExist)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		for ctx.Err() == nil && !exists("started") {
			time.Sleep(time.Millisecond)
		}
		cancel()
	}()

	// Run returns once every process that holds its output has ended.
	if _, err := (Go{ctx: ctx, Root: root}).Run(nil, "build"); err == nil {
		t.Error("a cancelled command succeeded")
	}
	if !exists("started") || exists("finished") {
		t.Errorf("the child: started %v, finished %v", exists("started"), exists("finished"))
	}
	if left, err := os.ReadDir(temp); err != nil || len(left) > 0 {
		t.Errorf("left in TMPDIR: %v, %v", left, err)
	}
}
