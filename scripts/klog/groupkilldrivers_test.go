//go:build linux || darwin

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// The members of a killRun that are processes of their own.

func (r *killRun) joinDriver() {
	args := r.driverArgs("t", r.driver, "enable.auto.commit=false",
		fmt.Sprint("max.poll.records=", pollRecords), "reconnect.backoff.max.ms=200")
	alive, kill := context.WithCancel(r.ctx)
	cmd := exec.CommandContext(alive, args[0], args[1:]...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	stdin, stdinErr := cmd.StdinPipe()
	stdout, stdoutErr := cmd.StdoutPipe()
	r.members = append(r.members, &member{leave: func() { stdin.Close() }, kill: kill})
	r.must(errors.Join(stdinErr, stdoutErr, cmd.Start()))
	r.running.Go(func() {
		for lines := bufio.NewScanner(stdout); lines.Scan(); {
			r.noteLine(lines.Text())
		}
		err := cmd.Wait()
		if err != nil && alive.Err() == nil {
			r.t.Errorf("%s ended with %v:\n%s", r.driver, err, &stderr)
		}
	})
}

// noteLine adds a line of a driver's output to the ledger.
func (r *killRun) noteLine(line string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	offsets, isCommit := strings.CutPrefix(line, "committed")
	switch {
	case line == "failed":
		r.failed++
	case isCommit:
		r.commits++
		for pair := range strings.FieldsSeq(offsets) {
			var partition, offset int64
			_, err := fmt.Sscanf(pair, "%d@%d", &partition, &offset)
			if err != nil {
				r.t.Errorf("%s printed %q: %v", r.driver, line, err)
			}
			r.acked[partition] = max(r.acked[partition], offset)
		}
	default:
		r.noteProcessed(line)
	}
}

// committedInCopy returns the offsets that a broker finds in a copy of the directory. No member
// knows that broker's address, so a new commit cannot hide a lost one.
func (r *killRun) committedInCopy() []int64 {
	dir := r.t.TempDir()
	r.must(os.CopyFS(dir, os.DirFS(r.dir)))
	copied := &testGroup{t: r.t, ctx: r.ctx, partitions: r.partitions,
		args: []string{"--quiet", "--dir", dir}}
	copied.start()
	defer copied.stop(r.t)
	defer copied.admin.Close()
	return copied.committed()
}
