package main

import (
	"testing"
	"time"
)

func TestALongPlayWarnsOnceAndShowsItsProgressOnATerminal(t *testing.T) {
	const warning = "klog: play: warning: line 4: too long\n"
	for width, progress := range map[int]string{80: "playing line 5 (25 %)", 8: "playing", 0: ""} {
		var s screen
		c := &clock{time.Unix(0, 0)}
		m := &playMonitor{line: onScreen(&s, c, width), stderr: &s}
		m.begin()
		for line := 3; line <= 5; line++ { // the first is too early for a word
			m.Progress(line, 0.25, "too long")
			c.t = c.t.Add(progressAfter)
		}
		if got := s.String(); got != warning+progress {
			t.Errorf("%d columns: got %q", width, got)
		}
		m.end()
		if got := s.String(); got != warning {
			t.Errorf("%d columns, at the end: got %q", width, got)
		}
	}
}
