// Package brokers starts the brokers that the benchmark compares, and drives them all with the
// same client code.
package brokers

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Target is a broker to be measured. It returns a new, empty topic.
type Target func() (*Topic, error)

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

// Memory returns the broker's resident set in bytes, or 0 on a system without /proc.
func (t *Topic) Memory() int64 {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", t.Pid))
	_, rest, _ := strings.Cut(string(status), "VmRSS:")
	var kib int64
	_, _ = fmt.Sscan(rest, &kib) // leaves 0 if the file is missing
	return kib << 10
}

const topicName = "orders"

// Klog runs a new klog serve for each topic, in a new directory below dir. Without fsync it has
// Kafka's default flush.messages. It is killed when ctx ends.
func Klog(ctx context.Context, binary, dir string, fsync bool) Target {
	return func() (*Topic, error) {
		data, err := os.MkdirTemp(dir, "klog-")
		if err != nil {
			return nil, err
		}
		cmd := exec.CommandContext(ctx, binary, "serve", "--addr", "127.0.0.1:0", "--quiet",
			"--dir", data)
		if !fsync {
			cmd.Args = append(cmd.Args, "--config", fmt.Sprint("flush.messages=", int64(math.MaxInt64)))
		}
		cmd.Stderr = os.Stderr
		out, err := cmd.StdoutPipe()
		if err == nil {
			err = cmd.Start()
		}
		if err != nil {
			return nil, errors.Join(err, os.RemoveAll(data))
		}
		t := &Topic{Name: topicName, Pid: cmd.Process.Pid, Dir: data, Close: func() error {
			_, _ = cmd.Process.Kill(), cmd.Wait()
			return os.RemoveAll(data)
		}}
		line, _ := bufio.NewReader(out).ReadString(';') // the check below covers an early end
		if _, err := fmt.Sscanf(strings.TrimSuffix(line, ";"), "listening on %s", &t.Addr); err != nil {
			return nil, errors.Join(fmt.Errorf("klog printed %q instead of its address", line), t.Close())
		}
		return t, nil
	}
}
