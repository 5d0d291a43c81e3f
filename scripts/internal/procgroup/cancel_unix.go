//go:build unix

package procgroup

import (
	"os/exec"
	"syscall"
)

// CancelWith runs cmd in a new process group, which receives signal when cmd's context ends.
func CancelWith(cmd *exec.Cmd, signal syscall.Signal) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, signal) }
}
