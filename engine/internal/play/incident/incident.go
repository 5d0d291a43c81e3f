// Package incident replays and judges an on-call incident: a script in Kafka mode that goes wrong,
// a goal, and changes that the reader may make to the script's named lines. No answer is stored. A
// change solves the incident if the changed script meets the goal.
//
// site/docs/exercises.md describes incidents for authors.
package incident

import (
	"fmt"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

// Incident is what an author has written.
type Incident struct {
	Script  string
	Goal    string
	Alert   string     // when the reader is paged, as a duration from the script's start
	Changes [][]Choice // the reader takes one choice of each

	IsOneChangeOnly bool // the reader may not combine changes
}

// Problem is a mistake in an Incident.
type Problem struct {
	Part           string // "script", "goal", "alert" or "change"
	Line           int    // in the script or the goal, from 1
	Change, Choice int    // from 0, or -1 if it is about none in particular
	With           *Place // the second choice, if it is about a pair
	Message        string
}

func problemAt(part string, line int, format string, args ...any) *Problem {
	return &Problem{
		Part:    part,
		Line:    line,
		Change:  -1,
		Choice:  -1,
		Message: fmt.Sprintf(format, args...),
	}
}

// alertMs returns the time from the script's start to the alert.
func (in Incident) alertMs() (int64, *Problem) {
	wait := syntax.Lines("wait " + in.Alert)[0]
	if wait.Command == nil {
		return 0, problemAt("alert", 1, "invalid alert time %q: use a duration, such as 90s", in.Alert)
	}
	alertMs := control.WaitMs(wait)
	lengthMs := lengthMs(syntax.Lines(in.Script))
	if alertMs > lengthMs {
		return 0, problemAt("alert", 1, "the alert is at %s, but the script ends after %s",
			in.Alert, narration.Duration(lengthMs))
	}
	return alertMs, nil
}

// lengthMs returns how long a script waits in all.
func lengthMs(lines []syntax.Line) (totalMs int64) {
	for _, line := range lines {
		totalMs += control.WaitMs(line)
	}
	return totalMs
}
