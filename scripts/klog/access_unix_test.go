//go:build unix

package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestASalvageKeepsModesAndOwner(t *testing.T) {
	uid, gid := os.Geteuid(), os.Getegid()
	if uid == 0 {
		uid, gid = 1234, 5678
	}
	for dirMode, fileMode := range map[fs.FileMode]fs.FileMode{0o700: 0o600, 0o750: 0o640,
		0o770 | fs.ModeSetgid: 0o660, 0o755: 0o400} {
		t.Chdir(t.TempDir())
		klog := func(args ...string) {
			cmd := exec.Command("klog", args...)
			cmd.Stdin = strings.NewReader("producer till --transactional\ntxn begin\nsend tea\ntxn abort\n")
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
		}
		each := func(dir string, visit func(name string, mode fs.FileMode)) {
			files, _ := filepath.Glob(dir + "/*")
			if len(files) < 4 {
				t.Fatalf("only %q", files)
			}
			for _, file := range files {
				visit(file, fileMode)
			}
			visit(dir, dirMode)
		}
		klog("play", "-", "--export", "orders-0")
		each("orders-0", func(name string, mode fs.FileMode) {
			if os.Chown(name, uid, gid) != nil || os.Chmod(name, mode) != nil {
				t.Fatal("cannot change ", name)
			}
		})
		salvaged := filepath.Join(t.TempDir(), "orders-0") // klog opens another file system for it
		klog("recover", "orders-0", "--salvage", salvaged)
		each(salvaged, func(name string, mode fs.FileMode) {
			info, err := os.Stat(name)
			if err != nil {
				t.Fatal(err)
			}
			owner := info.Sys().(*syscall.Stat_t)
			if info.Mode()&^fs.ModeDir != mode || int(owner.Uid) != uid || int(owner.Gid) != gid {
				t.Errorf("%s has mode %v and owner %d:%d, want %v and %d:%d", name, info.Mode(), owner.Uid,
					owner.Gid, mode, uid, gid)
			}
		})
	}
}
