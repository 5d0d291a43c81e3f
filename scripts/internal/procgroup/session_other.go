//go:build !unix

package procgroup

import "os/exec"

// NewSession does nothing where processes have no sessions.
func NewSession(*exec.Cmd) {}
