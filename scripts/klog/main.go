// Klog is the native program: the command line of engine/tool/cli on the operating system's
// files, with its output streams and its exit status.
package main

import (
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"slices"
	"syscall"
	"time"

	"kaenlog/engine/batch/codec"
	"kaenlog/engine/tool/audit"
	"kaenlog/engine/tool/cli"
)

// streams are the words that only tell what is in a file, and may be much: where their reader
// has enough (klog dump FILE | head) they end as such programs do, quietly and by SIGPIPE.
var streams = []string{"dump", "verify"}

func main() {
	args := os.Args[1:]
	if len(args) == 0 || !slices.Contains(streams, args[0]) {
		// A reader that went away is a failed write like any other, so that klog tells of it
		// by its exit status and not by a signal.
		signal.Ignore(syscall.SIGPIPE)
	}
	if os.Getenv("GOGC") == "" && len(args) > 0 &&
		(slices.Contains(streams, args[0]) || args[0] == "recover") {
		// Their heap is a few large buffers: cheap to collect, and costly to let double.
		debug.SetGCPercent(25)
	}
	if os.Getenv("GOGC") == "" && len(args) > 0 && args[0] == "audit" {
		debug.SetGCPercent(400) // a search allocates much and keeps almost nothing
	}
	if os.Getenv("GOMEMLIMIT") == "" && len(args) > 0 && args[0] == "play" {
		debug.SetMemoryLimit(400 << 20) // a scenario near its limits would let the heap double
	}
	line := &progress{w: os.Stderr, columns: func() (int, bool) { return columns(os.Stderr) },
		now: time.Now}
	var stops interrupts
	stops.watch(func(s os.Signal) {
		line.stop()
		die(s)
	})
	os.Exit(run(args, os.Stdout, os.Stderr, line, &stops))
}

// run does what the words say and gives the exit status: that of the command, or 1 when
// its output did not arrive. One case can't be told: where the caller closed standard output
// (klog help >&-), Go opens the null device in its place before main begins, and all that is
// written there arrives; to klog it is the same as >/dev/null, and the status is the command's.
func run(args []string, stdout, stderr io.Writer, line *progress, stops *interrupts) int {
	line.begin()
	out := line.above(stdout)
	monitor := &playMonitor{line: line, stderr: stderr}
	r := cli.Run(args, cli.Env{Place: place, Stdout: out, Progress: line.tell, Guard: stops.guard,
		Decoder: &codec.Decoder{}, OpenStream: openStream, OpenScript: openScript,
		Prompt: prompter(stdout, stderr, stops, monitor), Monitor: monitor,
		Others: []cli.Other{brokerCommand{out, stderr, stops}.command(),
			server{out, stderr, stops}.command(), audit.Command(openScript), workshopCommand()}})
	if len(r.Stdout) > 0 {
		if _, err := out.Write(r.Stdout); err != nil {
			r.Exit, r.Stderr = cli.ExitFailed, "klog: writing the output: "+err.Error()+"\n"
		}
	}
	line.erase()
	if r.Stderr != "" { // even an empty write would wait behind a server's stalled one
		io.WriteString(stderr, r.Stderr) // there is nobody left to tell when this fails
	}
	return r.Exit
}
