// Package interrupt stops work and child processes when a build is cancelled.
package interrupt

import (
	"context"
	"errors"
	"os/exec"
	"syscall"
	"time"

	"kaenlog/scripts/internal/procgroup"
)

// Err reports that a signal ended the work, which was undone.
var Err = errors.New("interrupted")

// Do runs work that needs no cleanup, and stops waiting for it when ctx ends.
//
// Errors: Err, or the error of do.
func Do(ctx context.Context, do func() error) error {
	done := make(chan error, 1)
	go func() { done <- do() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return Err
	}
}

// Cause returns Err if ctx has ended, and err otherwise.
func Cause(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return Err
	}
	return err
}

// waitDelay is how long a command may take to exit after it is signalled.
const waitDelay = 10 * time.Second

// Command returns a command whose process group is signalled when ctx ends, so that it can remove
// its temporary files, and that is killed after waitDelay.
func Command(ctx context.Context, dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	cmd.WaitDelay = waitDelay
	procgroup.CancelWith(cmd, syscall.SIGTERM)
	return cmd
}
