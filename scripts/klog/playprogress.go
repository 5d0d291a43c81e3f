package main

import (
	"fmt"
	"io"
)

// playMonitor shows how far a scenario is on a terminal, and passes its first warning on to any
// standard error. A run that ends at once gets neither.
type playMonitor struct {
	line      *progress
	stderr    io.Writer
	hasWarned bool
}

// Progress implements scenario.Monitor.
func (m *playMonitor) Progress(line int, done float64, warning string) {
	if warning != "" && !m.hasWarned && m.line.isLong() {
		m.hasWarned = true
		m.line.erase()
		fmt.Fprintf(m.stderr, "klog: play: warning: line %d: %s\n", line, warning)
	}
	m.line.show(func(columns int) string {
		text := fmt.Sprintf("playing line %d (%d %%)", line, int(100*done))
		return text[:min(len(text), max(columns, 0))]
	})
}

// begin and end surround each command of the prompt.
func (m *playMonitor) begin() {
	m.line.begin()
	m.hasWarned = false
}

func (m *playMonitor) end() { m.line.erase() }
