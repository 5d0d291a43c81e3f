package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/procgroup"
)

// session is one run of the checks: where, and until when.
type session struct {
	ctx  context.Context
	root string
	out  io.Writer

	steps    []step // the checks of this run
	tier     testtier.Tier
	parallel bool // the checks run in two lanes
	strict   bool // a missing tool fails its check

	check   string       // the name of the check that is running
	results *testResults // of all checks
}

func (s *session) isFast() bool { return s.tier == testtier.Fast }
func (s *session) isFull() bool { return s.tier == testtier.Full }

// isExhaustive reads the full tier's switch for more variants, as site/tests/support/tier.js does.
func (s *session) isExhaustive() bool { return s.isFull() && os.Getenv("TEST_EXHAUSTIVE") == "1" }

// command is a program to run in a folder of the repository.
type command struct {
	dir  string   // below the root; "" for the root
	env  []string // added to the environment
	only bool     // env is the whole environment
	args []string
}

// cmd makes c ready to run. When the session ends, the whole group of processes is told to: a
// test runner leaves browsers and servers behind otherwise.
func (s *session) cmd(c command) *exec.Cmd {
	cmd := exec.CommandContext(s.ctx, c.args[0], c.args[1:]...)
	cmd.Dir = filepath.Join(s.root, c.dir)
	if c.only {
		cmd.Env = c.env
	} else {
		cmd.Env = slices.Concat(os.Environ(), []string{s.tier.Env()}, c.env)
	}
	procgroup.CancelWith(cmd, syscall.SIGTERM)
	cmd.WaitDelay = 10 * time.Second
	return cmd
}

// show runs c with its output shown.
func (s *session) show(c command) error {
	cmd := s.cmd(c)
	cmd.Stdout, cmd.Stderr = s.out, s.out
	fmt.Fprintf(s.out, "$ %s\n", strings.Join(c.args, " "))
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w", strings.Join(c.args, " "), err)
	}
	return nil
}

// ask runs c and gives what it printed, without the white space around it.
func (s *session) ask(c command) (string, error) {
	cmd := s.cmd(c)
	var out, bad bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &bad
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("%s: %w: %s", strings.Join(c.args, " "), err,
			bytes.TrimSpace(bad.Bytes()))
	}
	return strings.TrimSpace(out.String()), nil
}

func program(args ...string) command { return command{args: args} }
