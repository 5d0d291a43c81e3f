//go:build linux || darwin

package main

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"kaenlog/engine/tool/cli"
)

// tornRoot makes a Kafka data root with one torn partition, and returns its open lock file.
func tornRoot(t *testing.T) *os.File {
	t.Chdir(t.TempDir())
	err := errors.Join(os.MkdirAll("root/t-0", 0o777),
		os.WriteFile("root/t-0/"+logName, append(hexBytes(t, kafkaFirst), "torn"...), 0o666),
		os.CopyFS("disk/t-1", os.DirFS("root/t-0")),
		os.Symlink("../disk/t-1", "root/t-1"), os.Symlink("root/t-0", "link"))
	lock, createErr := os.Create("root/.lock")
	if err != nil || createErr != nil {
		t.Fatal(err, createErr)
	}
	t.Cleanup(func() { lock.Close() })
	return lock
}

func lockLikeKafka(f *os.File) error {
	return syscall.FcntlFlock(f.Fd(), syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_WRLCK})
}

func wantRecover(t *testing.T, dir, args, want string) {
	t.Helper()
	cmd := exec.Command("klog", strings.Fields("recover "+args)...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if !strings.Contains(string(out), want) || (err != nil) != strings.HasPrefix(want, "locked") {
		t.Errorf("recover %s: %v: %s", args, err, out)
	}
}

func TestRecoverRefusesBesideAKafkaBroker(t *testing.T) {
	lock := tornRoot(t)
	if err := lockLikeKafka(lock); err != nil {
		t.Fatal(err)
	}
	const refusal = "locked by a running Kafka broker"
	for _, args := range []string{"root/t-0", "root/t-0/" + logName, "root/t-1", "link",
		"root/t-0 --force", "root/t-0 --salvage new"} {
		wantRecover(t, ".", args, refusal)
	}
	wantRecover(t, "root/t-0", ".", refusal)
	wantRecover(t, "root/t-0", logName, refusal)
	wantRecover(t, ".", "root/t-0 --dry-run", "would be cut")
	lock.Close()
	wantRecover(t, ".", "root/t-0", "cut, and saved")
}

func TestRecoverKeepsOutBrokersAndWritersButNotOtherRepairs(t *testing.T) {
	lock := tornRoot(t)
	guarded := false
	r := cli.Run([]string{"recover", "root/t-0"}, cli.Env{Place: place,
		Guard: func(work func(func() bool) error) error {
			guarded = true
			wantRecover(t, ".", "link", "locked by another writer")
			wantRecover(t, ".", "root/t-1", "cut, and saved")
			// Elsewhere, the fcntl locks of one process do not conflict.
			if runtime.GOOS == "linux" && lockLikeKafka(lock) == nil {
				t.Error("a broker could start during the repair")
			}
			return work(func() bool { return false })
		}})
	if err := lockLikeKafka(lock); err != nil || r.Exit != 0 || !guarded {
		t.Errorf("after the repair: %v, %s", err, r.Stderr)
	}
}

func TestNewIndexesBelongToTheOwnerOfTheLog(t *testing.T) {
	tornRoot(t)
	if err := os.Chown("root/t-0/"+logName, 1234, 1234); err != nil {
		t.Skip("needs root")
	}
	wantRecover(t, ".", "root/t-0", "rebuilt")
	info, err := os.Stat("root/t-0/00000000000000000000.index")
	if err != nil || info.Sys().(*syscall.Stat_t).Uid != 1234 {
		t.Errorf("%+v, %v", info, err)
	}
}
