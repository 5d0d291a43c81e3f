// Package brokers starts the brokers that the benchmark compares, and drives them all with the
// same client code.
package brokers

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"kaenlog/scripts/bench/plain"
)

// Target is a broker to be measured.
type Target struct {
	Name string
	Open func() (*Topic, error) // returns a new, empty topic
}

// Topic is a topic on a running broker.
type Topic struct {
	Addr, Name string
	Pid        int          // of the broker
	Dir        string       // holds the topic's files
	Close      func() error // deletes them
}

// Sync flushes the topic's files, so that a broker that does not fsync leaves no writeback to
// slow down the next measurement.
func (t *Topic) Sync() error {
	return filepath.WalkDir(t.Dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			var f *os.File
			if f, err = os.Open(name); err == nil {
				err = errors.Join(f.Sync(), f.Close())
			}
		}
		if errors.Is(err, fs.ErrNotExist) { // the broker renamed a temporary file
			return nil
		}
		return err
	})
}

// DefaultTopic is the topic that a Command must have, or create on first use.
const DefaultTopic = "orders"

// Command is the command line of a broker, without its last argument, the data directory. The
// broker's output begins with "listening on HOST:PORT;".
type Command []string

// Klog returns the command that runs klog serve of the given binary.
func Klog(binary string, partitions int, flags ...string) Command {
	return slices.Concat(Command{binary, "serve", "--addr", "127.0.0.1:0", "--quiet",
		"--partitions", strconv.Itoa(partitions)}, flags, Command{"--dir"})
}

// Target runs a new process for each topic, in a new directory below dir.
func (c Command) Target(ctx context.Context, name, dir string) Target {
	return Target{Name: name, Open: func() (*Topic, error) {
		data, remove, err := plain.Dir(dir)
		if err != nil {
			return nil, err
		}
		p, err := c.Start(ctx, data)
		if err != nil {
			return nil, errors.Join(err, remove())
		}
		p.Close = func() error {
			p.Kill()
			return remove()
		}
		return &p.Topic, nil
	}}
}

// Process is a running Command.
type Process struct {
	Topic // without Close
	cmd   *exec.Cmd
}

// Start runs the broker on a data directory, and returns when it listens. It is killed when ctx
// ends.
func (c Command) Start(ctx context.Context, dir string) (*Process, error) {
	cmd := exec.CommandContext(ctx, c[0], slices.Concat(c[1:], []string{dir})...)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &Process{Topic: Topic{Name: DefaultTopic, Pid: cmd.Process.Pid, Dir: dir}, cmd: cmd}
	line, _ := bufio.NewReader(out).ReadString(';') // the check below covers an early end
	if _, err := fmt.Sscanf(strings.TrimSuffix(line, ";"), "listening on %s", &p.Addr); err != nil {
		p.Kill()
		return nil, fmt.Errorf("%s printed %q instead of its address", filepath.Base(c[0]), line)
	}
	return p, nil
}

// Stop shuts the broker down cleanly.
func (p *Process) Stop() error {
	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	return p.cmd.Wait()
}

// Kill ends the broker as kill -9 does. It does nothing to one that has ended.
func (p *Process) Kill() { _, _ = p.cmd.Process.Kill(), p.cmd.Wait() }
