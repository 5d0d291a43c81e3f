package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/option"
)

// In Kafka mode, reaching a limit can take half a minute. So a wait gives up as soon as it is clear
// that it, or the waits after it, cannot fit.

// quietMs is long enough for every periodic task to run.
const quietMs = 10 * option.Minute

// Later waits count only once a script has used this part of its operations, which takes about a
// second. A cheaper script runs up to the line that exceeds a limit, and keeps that transcript.
const lookAheadShare = 32

var errWithLaterWaits = message{"with the waits that follow, {0}", "เมื่อรวม wait ที่ตามมาด้วย {0}"}

// remainder is what follows one of a script's commands.
type remainder struct {
	commands      int
	totalMs       int64 // that its waits let pass
	sameLoadMs    int64 // before the next load command
	undisturbedMs int64 // before the next command that can change the cluster
}

// foresight is what a session knows about the cost of the rest of its script.
type foresight struct {
	later map[int]remainder // by line

	// The latest period without an event, and its operations. It may span several waits.
	idleMs, idleOperations int64

	// The longest timeout that the script has set. A shorter idle period may still end in a change,
	// such as a member leaving its group, after which time is cheaper.
	longestTimeoutMs int64
}

// onlyObserves reports whether a command leaves the cluster to itself.
func onlyObserves(c *command) bool {
	return c.Name() == "wait" || slices.Contains(syntax.ReadOnlyCommands, c.Name())
}

// Foresee tells the session which commands it is about to run.
func (s *Session) Foresee(commands []*command) {
	s.ahead.later = make(map[int]remainder, len(commands))
	var later remainder
	for _, c := range slices.Backward(commands) {
		s.ahead.later[c.Line] = later
		later.commands++
		if c.Name() == "load" {
			later.sameLoadMs = 0
		}
		if c.Name() == "wait" {
			later.totalMs += c.Get("DURATION").N
			later.sameLoadMs += c.Get("DURATION").N
			later.undisturbedMs += c.Get("DURATION").N
		} else if !onlyObserves(c) {
			later.undisturbedMs = 0
		}
	}
}

// read takes note of a command that is about to run.
func (f *foresight) read(c *command) {
	if onlyObserves(c) {
		return
	}
	f.idleMs, f.idleOperations = 0, 0
	for _, v := range c.Values {
		if v.IsTime() && !isAboutOldRecords(v.Name()) {
			f.longestTimeoutMs = max(f.longestTimeoutMs, v.N)
		}
	}
}

// isAboutOldRecords reports whether a setting only says how long records and segments stay, which
// does not change the cost of an idle cluster.
func isAboutOldRecords(setting string) bool {
	return setting == "segment.ms" || strings.HasSuffix(setting, "retention.ms")
}

func (f *foresight) addPeriod(ms, operations int64, isIdle bool) {
	if isIdle {
		f.idleMs += ms
		f.idleOperations += operations
	} else {
		f.idleMs, f.idleOperations = 0, 0
	}
}
