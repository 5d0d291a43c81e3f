package search

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

const (
	second = 1000

	// maxWaitMs ends a wait for what may never happen. It is longer than any timer in ranges.
	maxWaitMs = 200 * second
)

var menu = strings.Fields("tea rice soup cake fish milk egg pie corn tofu jam bun")

// step is a line of a script.
type step struct {
	line       string // or "" for a wait
	waitMs     int64
	isOptional bool // it is neither the start, nor a fault, nor a fault's end
}

func (s step) String() string {
	if s.line == "" {
		return "wait " + narration.Duration(s.waitMs)
	}
	return s.line
}

// trial runs lines and records them, so that what a history decides on the way becomes a script.
type trial struct {
	*setup
	session *run.Session
	model   *model.Model
	steps   []step
	targets []string // the broker that each fault of one has hit, or ""
	err     error

	outageScript string // see playOutage

	// excusesFailures says that a failed send would tell nothing about the settings. Either the search
	// has prolonged an outage, which outlasts any timeout if one waits long enough. Or the fault hit a
	// first batch, which expires even with careful settings once another overtakes it (KAFKA-14359).
	excusesFailures bool
}

func (s *setup) newTrial() *trial {
	runtime.Gosched()
	session := run.New(run.Options{Unwatched: true, CallerYields: true})
	return &trial{setup: s, session: session, model: session.Model()}
}

func (t *trial) take(s step) {
	if t.err != nil {
		return
	}
	n := len(t.steps)
	if s.line == "" && t.steps[n-1].line == "" {
		t.steps[n-1].waitMs += s.waitMs
	} else {
		t.steps = append(t.steps, s)
	}
	if err := t.run(s); err != nil {
		t.err = fmt.Errorf("the simulation failed: %w, in:\n%s", err, t.script())
	}
}

func (t *trial) run(s step) error {
	if s.line == "" {
		return t.session.Wait(s.waitMs)
	}
	if _, err := t.session.RunLine(s.line); err != nil {
		return errors.New(err.Message)
	}
	return nil
}

func (t *trial) do(line string) { t.take(step{line: line}) }

func (t *trial) wait(ms int64) { t.take(step{waitMs: ms}) }

func (t *trial) waitUntil(isDone func() bool) { t.poll(second, isDone) }

// poll waits at least one interval, and looks less often as time passes.
func (t *trial) poll(intervalMs int64, isDone func() bool) {
	for waitedMs := int64(0); waitedMs < maxWaitMs; {
		ms := intervalMs * (1 + waitedMs/(10*second))
		t.wait(ms)
		waitedMs += ms
		if t.err != nil || isDone() {
			return
		}
	}
	t.excusesFailures = true
}

// nextValues names the next n records.
func (t *trial) nextValues(n int) string {
	var names []string
	for i := t.model.Sends.Sent; len(names) < n; i++ {
		name := menu[i%len(menu)]
		if i >= len(menu) {
			name += strconv.Itoa(1 + i/len(menu))
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}

func (t *trial) send(records int) {
	t.take(step{line: "send " + t.nextValues(records), isOptional: true})
}

func (t *trial) script() string {
	var text strings.Builder
	for _, s := range t.steps {
		text.WriteString(s.String() + "\n")
	}
	return text.String()
}

func (t *trial) partition() *model.Partition { return t.model.Partitions[0] }

func (t *trial) lastRecord() *model.Record {
	records := t.model.Records()
	return records[len(records)-1]
}

func (t *trial) isAnswered() bool { return t.model.OldestWaiting() == nil }

// isConsumed reports whether the consumer, if one runs, has nothing left to do.
func (t *trial) isConsumed() bool {
	c, p := t.model.Consumer(""), t.partition()
	return c == nil || c.Ended() || t.hasPosition() && len(c.Polled) == 0 &&
		c.Position(p) == p.Leader.HighWatermark
}

func (t *trial) hasPosition() bool {
	c, p := t.model.Consumer(""), t.partition()
	return c.Group.Owners[p.Name] == c.Run && c.Position(p) >= 0
}

// isSettled reports whether nothing more will change, so that what is missing now is gone for good.
func (t *trial) isSettled() bool {
	p := t.partition()
	return t.isAnswered() && t.isConsumed() && !slices.ContainsFunc(p.Replicas,
		func(l *model.Log) bool { return !isInSync(l) || l.End != p.Leader.HighWatermark })
}

func isInSync(l *model.Log) bool {
	return l.Reachable() && (l.Role() == model.Leader || l.Role() == model.InSync)
}
