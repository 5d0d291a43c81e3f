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
)

const (
	// release is the commit that this tree is compared with.
	release = "791e0f4"

	// releaseGoal is the share of the release's speed that this tree must keep. It allows for noise.
	releaseGoal = 0.95
)

// command returns a command that runs in dir and reports its errors.
func (b *bench) command(dir, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(b.ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, b.stderr
	return cmd
}

// releaseSource unpacks the release from git, once. It returns "" if this clone lacks the commit.
func (b *bench) releaseSource() (string, error) {
	at := filepath.Join(b.dir, release)
	if _, err := os.Stat(at); err == nil {
		return at, nil
	}
	archive := at + ".tar"
	if b.command(b.root, "git", "archive", "-o", archive, release).Run() != nil {
		b.tell("this clone does not have commit " + release + ", so its rows are skipped")
		return "", nil
	}
	if err := os.Mkdir(at, 0o755); err != nil {
		return "", err
	}
	return at, b.command(at, "tar", "-xf", archive).Run()
}

// besideRelease compares the engine's produce path with the release's.
func (b *bench) besideRelease() (rows []measure.Row, err error) {
	old, err := b.releaseSource()
	if old == "" || err != nil {
		return nil, err
	}
	now, then := filepath.Join(b.dir, "now.exe"), filepath.Join(b.dir, "then.exe")
	module := filepath.Join(b.root, "scripts", "bench")
	oldModule := filepath.Join(old, "scripts", "bench")
	for _, pkg := range []string{"worker", "ours", "plain", "measure"} { // the same program for both
		to := filepath.Join(oldModule, pkg)
		err = errors.Join(err, os.RemoveAll(to), os.CopyFS(to, os.DirFS(filepath.Join(module, pkg))))
	}
	if err := errors.Join(err, b.command(module, "go", "build", "-o", now, "./worker").Run(),
		b.command(oldModule, "go", "build", "-o", then, "./worker").Run()); err != nil {
		return nil, err
	}
	for _, c := range []struct {
		dir                     string
		producers, records, ops int
	}{
		{b.dir, 1, records, 8}, {b.dir, 1, 1, 8}, {b.dir, 16, records, 320}, {b.dir, 16, 1, 320},
		{"", 1, 1, 800}, {"", 16, 1, 800},
	} {
		t, err := b.compare(10, c.ops, b.worker(now, c.dir, c.producers, c.records),
			b.worker(then, c.dir, c.producers, c.records))
		if err != nil {
			return nil, err
		}
		what := fmt.Sprintf("produce %s, %s, %s of %d B", storage(c.dir),
			counted(c.producers, "producer"), counted(c.records, "record"), recordSize)
		rows = append(rows, speed(t, what, 0, 1, release, releaseGoal))
	}
	return rows, nil
}

// worker returns a subject that runs in a process of its own: see ./worker.
func (b *bench) worker(program, dir string, producers, records int) measure.Subject {
	return measure.Subject{Name: filepath.Base(program), Begin: func() (measure.Work, error) {
		cmd := b.command(b.dir, program, dir, strconv.Itoa(producers), strconv.Itoa(records))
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
