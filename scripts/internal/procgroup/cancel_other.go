//go:build !unix

package procgroup

import (
	"os/exec"
	"syscall"
)

// CancelWith keeps the default where groups cannot be signalled: only the command is killed.
func CancelWith(*exec.Cmd, syscall.Signal) {}
