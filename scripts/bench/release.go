package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"

	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/internal/tree"
)

const firstRelease = "c8adfba"

// command returns a command that runs in dir and reports its errors.
func (b *bench) command(dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(b.ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, b.stderr
	return cmd
}

// besideRelease compares produce with the first release, which it takes from git.
func (b *bench) besideRelease() (rows []measure.Row, err error) {
	at, errDir := b.below("release")
	module, errRoot := tree.Root()
	if err := errors.Join(errDir, errRoot); err != nil {
		return nil, err
	}
	defer os.RemoveAll(at)
	archive := filepath.Join(at, "source.tar")
	if b.command(filepath.Join(module, "..", ".."), "git", "archive", "-o", archive,
		firstRelease).Run() != nil {
		b.tell("skipped: this clone does not have commit " + firstRelease)
		return nil, nil
	}
	oldModule := filepath.Join(at, "scripts", "bench")
	now, then := filepath.Join(at, "now.exe"), filepath.Join(at, "then.exe")
	if err := errors.Join(b.command(at, "tar", "-xf", archive).Run(),
		os.CopyFS(filepath.Join(oldModule, "worker"), os.DirFS(filepath.Join(module, "worker"))),
		b.command(module, "go", "build", "-o", now, "./worker").Run(),
		b.command(oldModule, "go", "build", "-o", then, "./worker").Run()); err != nil {
		return nil, err
	}
	for _, c := range []struct{ producers, records, ops int }{
		{1, records, 8}, {1, 1, 8}, {16, records, 320}, {16, 1, 320}, {0, 1, 500},
	} {
		t, err := b.compare(20, c.ops, b.worker(now, c.producers, c.records),
			b.worker(then, c.producers, c.records))
		if err != nil {
			return nil, err
		}
		how := "with sync, " + counted(c.producers, "producer")
		if c.producers == 0 {
			how = "from a frame"
		}
		what := fmt.Sprintf("produce %s, %s of %d B", how, counted(c.records, "record"), recordSize)
		rows = append(rows, speed(t, what, 0, 1, "the first release", 0.95))
	}
	return rows, nil
}

// worker returns a subject that runs in a process of its own: see ./worker.
func (b *bench) worker(program string, producers, records int) measure.Subject {
	return measure.Subject{Name: filepath.Base(program), Begin: func() (measure.Work, error) {
		cmd := b.command(b.dir, program, b.dir, strconv.Itoa(producers), strconv.Itoa(records))
		in, errIn := cmd.StdinPipe()
		out, errOut := cmd.StdoutPipe()
		if err := errors.Join(errIn, errOut, cmd.Start()); err != nil {
			return measure.Work{}, err
		}
		lines := bufio.NewReader(out)
		_, err := lines.ReadString('\n')
		return measure.Work{
			Do: func(n int) error {
				fmt.Fprintln(in, n)
				_, err := lines.ReadString('\n')
				return err
			},
			End: func() error { return errors.Join(in.Close(), cmd.Wait()) },
		}, err
	}}
}
