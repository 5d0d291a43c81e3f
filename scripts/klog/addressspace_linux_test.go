//go:build !race

package main

import (
	"log"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

func underLimit(kibibytes string, command ...string) *exec.Cmd {
	script := `ulimit -v "$0" && exec "$@"`
	return exec.Command("sh", append([]string{"-c", script, kibibytes}, command...)...)
}

func TestASmallAddressSpaceCausesNoWarning(t *testing.T) {
	got, err := underLimit("2000000", "klog", "version").CombinedOutput()
	want, _ := exec.Command("klog", "version").Output()
	if err != nil || string(got) != string(want) {
		t.Errorf("%v: %s", err, got)
	}
}

// The test runs itself again, under a limit that Starlark's reservation would just fit into.
func TestALimitedAddressSpaceIsLeftToKlog(t *testing.T) {
	if os.Getenv("KLOG_TEST_IS_LIMITED") == "" {
		again := underLimit("7000000", os.Args[0], "-test.run", "^"+t.Name()+"$")
		again.Env = append(os.Environ(), "KLOG_TEST_IS_LIMITED=1")
		if out, err := again.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	flags := syscall.MAP_PRIVATE | syscall.MAP_ANON
	if _, err := syscall.Mmap(-1, 0, 3<<30, syscall.PROT_NONE, flags); err != nil {
		t.Errorf("no room for 3 GiB: %v", err)
	}
	if log.Writer() != os.Stderr {
		t.Error("the log is still silenced")
	}
}
