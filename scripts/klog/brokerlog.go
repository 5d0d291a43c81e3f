package main

import (
	"io"
	"strings"
	"sync"
	"time"

	"kaenlog/engine/tool/cli"
)

// brokerLog prints klog serve's narration and warnings, and never blocks.
//
// Concurrency: narrate and warn may be called from many goroutines.
type brokerLog struct {
	stdout, stderr *lineQueue

	// The data directory as --dir names it, and as the broker's file system does.
	typedDir, fsDir string

	// Until announce, only the goroutine that opens the broker narrates.
	announced bool
	early     []string

	mu     sync.Mutex
	since  time.Time
	warned map[string]bool
}

// typedPaths rewrites the file system's paths in a message as the user would type them.
func (l *brokerLog) typedPaths(text string) string {
	return cli.TypedPaths(l.typedDir, l.fsDir, text)
}

// announce prints the first line, from which scripts read the port, and then what the start did.
func (l *brokerLog) announce(first string) {
	l.announced = true
	for _, line := range append([]string{first}, l.early...) {
		l.print(line)
	}
	l.early = nil
}

func (l *brokerLog) print(line string) {
	if !l.announced {
		l.early = append(l.early, line)
		return
	}
	io.WriteString(l.stdout, line+"\n")
}

func (l *brokerLog) narrate(line string) {
	if strings.Contains(line, "/") { // only a storage error names a path
		line = l.typedPaths(line)
	}
	l.print(line)
}

// warn prints at most 100 warnings a minute, and each only once, since clients retry in a loop.
func (l *brokerLog) warn(line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.since) > time.Minute {
		l.since, l.warned = time.Now(), map[string]bool{}
	}
	if !l.warned[line] && len(l.warned) < 100 {
		l.warned[line] = true
		io.WriteString(l.stderr, "klog: serve: "+cli.OneLine(l.typedPaths(line))+"\n")
	}
}

func (l *brokerLog) close() {
	if skipped := l.stdout.close(); skipped > 0 {
		io.WriteString(l.stderr, "klog: serve: "+skippedText(skipped)+"\n")
	}
	l.stderr.close()
}
