//go:build unix

package procgroup

import (
	"os/exec"
	"syscall"
)

// NewSession runs cmd in a session of its own. With autogroup scheduling, Linux shares the CPU
// equally among sessions, so a process with many busy threads cannot starve cmd. Signals to the
// caller's group no longer reach cmd, so it must end by itself when the caller does.
func NewSession(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }
