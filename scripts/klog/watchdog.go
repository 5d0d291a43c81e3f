package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"time"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/workshop"
	"kaenlog/scripts/klog/internal/starlarkinit"
)

func init() { starlarkinit.Finish() }

// klog workshop judges a program in a second klog process. Starlark bounds neither the time nor the
// memory of a built-in function, and Go can neither interrupt one nor survive a failed allocation.

const (
	judgeTimeLimit   = 30 * time.Second
	judgeMemoryLimit = 256 << 20
)

// watchdogVariable has the watchdog's process id, in the environment of the process that judges.
const watchdogVariable = "KLOG_WATCHDOG_PID"

// outOfMemory is how the Go runtime reports a failed allocation, and so does watchSelf.
const outOfMemory = "out of memory"

func workshopCommand() cli.Other {
	watchdogPID, err := strconv.Atoi(os.Getenv(watchdogVariable))
	if err != nil {
		return workshop.Command(openScript, watchdog)
	}
	debug.SetGCPercent(400)                    // a search allocates much and keeps almost nothing
	debug.SetMemoryLimit(judgeMemoryLimit / 2) // so that garbage does not reach the limit
	go watchSelf(watchdogPID)
	return workshop.Command(openScript, nil)
}

// watchdog implements workshop.Watchdog.
func watchdog(args []string, stdin []byte) (cli.Result, error) {
	klog, err := os.Executable()
	if err != nil {
		return cli.Result{}, err
	}
	return runJudge(klog, judgeTimeLimit, args, stdin)
}

func runJudge(klog string, limit time.Duration, args []string, stdin []byte) (cli.Result, error) {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	var stdout, stderr bytes.Buffer
	judge := exec.CommandContext(ctx, klog, append([]string{"workshop"}, args...)...)
	judge.Env = append(os.Environ(), watchdogVariable+"="+strconv.Itoa(os.Getpid()))
	judge.Stdin = bytes.NewReader(stdin)
	judge.Stdout = &stdout
	judge.Stderr = &stderr
	err := judge.Run()

	complaint := stderr.String()
	switch {
	case strings.Contains(complaint, outOfMemory) || strings.Contains(complaint, "stack overflow"):
		return cli.Result{}, workshop.ErrMemoryLimit
	case ctx.Err() != nil:
		return cli.Result{}, workshop.ErrTimeLimit
	case stdout.Len() > 0 && judge.ProcessState.Exited():
		return cli.Result{Exit: judge.ProcessState.ExitCode(), Stdout: stdout.Bytes()}, nil
	}
	firstLine, _, _ := strings.Cut(complaint, "\n")
	return cli.Result{}, fmt.Errorf("%v %s", err, firstLine)
}

// watchSelf ends the process that judges once it uses too much memory, or has lost its watchdog.
func watchSelf(watchdogPID int) {
	used := []metrics.Sample{
		{Name: "/memory/classes/heap/objects:bytes"},
		{Name: "/memory/classes/heap/stacks:bytes"},
	}
	for range time.Tick(10 * time.Millisecond) {
		metrics.Read(used)
		if used[0].Value.Uint64()+used[1].Value.Uint64() > judgeMemoryLimit {
			fmt.Fprintln(os.Stderr, outOfMemory)
			os.Exit(cli.ExitWrong)
		}
		if os.Getppid() != watchdogPID {
			os.Exit(cli.ExitWrong)
		}
	}
}
