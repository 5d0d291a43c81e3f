package run

import (
	"kaenlog/engine/internal/play/sim"
)

// A script in a steady loop can run for half a minute before a limit stops it. Where foresight.go
// cannot be sure of that, the session runs on and tells its monitor what it expects. The engine has
// no clock, so it measures a run by the share of its limits that it has used.

const (
	reportEvery = 1.0 / 256 // of any limit, which takes about a tenth of a second natively
	warnAfter   = 1.0 / 128 // before that, the start of the cluster distorts the rates

	eventsPerCheck = 1024
)

var warnLimit = message{"at this rate, the script will reach the limit on {0} before it ends",
	"ถ้ารันต่อในอัตรานี้ script จะเกินขีดจำกัดของ{0}ก่อนจบ"}

// The limits that a run uses up gradually.
const (
	eventsLimit = iota
	workLimit
	outputLimit
	limitCount
)

var limitNames = [limitCount]message{
	eventsLimit: {"events", "จำนวน event "},
	workLimit:   {"work", "ปริมาณงาน"},
	outputLimit: {"output", "ขนาด output "},
}

// Monitor is told how far a long run is: see scenario.Monitor.
type Monitor interface {
	Progress(line int, done float64, warning string)
}

// usage is what a run has used up to some moment.
type usage struct {
	shares    [limitCount]float64 // of each limit, from 0 to 1
	elapsedMs int64               // simulated
	changes   int                 // the commands that can change the cluster
}

// progress is a session's place in its script.
type progress struct {
	command *command // the one that is running
	endMs   int64    // the elapsed time at which it will end
	begun   int      // commands, including that one
	changes int      // see usage

	reported usage
}

func (s *Session) elapsedMs() int64 {
	if s.cluster == nil {
		return 0
	}
	return s.cluster.NowMs() - sim.StartMs
}

// beginProgress takes note of a command that is about to run.
func (s *Session) beginProgress(c *command) {
	p := &s.progress
	p.command = c
	p.endMs = s.elapsedMs()
	p.begun++
	if c.Name() == "wait" {
		p.endMs += c.Get("DURATION").N
	} else if !onlyObserves(c) {
		p.changes++
	}
}

// reportProgress tells the monitor, if the run has done enough work since the last time.
func (s *Session) reportProgress() {
	if s.options.Monitor == nil || s.cluster == nil || s.progress.command == nil {
		return
	}
	now := s.usage()
	for limit, share := range now.shares {
		if share-s.progress.reported.shares[limit] >= reportEvery {
			done, byTime := s.done(now)
			if s.worksDuringWaits {
				done = min(done, byTime)
			}
			s.options.Monitor.Progress(s.progress.command.Line, done, s.warning(now))
			s.progress.reported = now
			return
		}
	}
}

func (s *Session) usage() usage {
	u := usage{elapsedMs: s.elapsedMs(), changes: s.progress.changes}
	u.shares[eventsLimit] = shareOf(int64(s.events), s.eventLimit)
	u.shares[workLimit] = max(shareOf(s.cluster.Operations(), s.config.MaxOperations),
		shareOf(s.cluster.Work(), s.config.MaxWork))
	u.shares[outputLimit] = shareOf(s.out.Size(), s.maxBytes)
	return u
}

// shareOf returns 0 if there is no whole.
func shareOf(part, whole int64) float64 {
	if whole == 0 {
		return 0
	}
	return float64(part) / float64(whole)
}

// done returns two estimates of the share of the script that has run.
func (s *Session) done(now usage) (byCommands, byTime float64) {
	p := s.progress
	later := s.ahead.later[p.command.Line]
	byCommands = shareOf(int64(p.begun), int64(p.begun+later.commands))
	totalMs := p.endMs + later.totalMs
	if totalMs == 0 {
		return byCommands, byCommands
	}
	return byCommands, min(shareOf(now.elapsedMs, totalMs), 1)
}

// warning names the limit that the run is heading for, or is "".
func (s *Session) warning(now usage) string {
	warning := ""
	highest := 1.0
	for limit, share := range now.shares {
		if expected := s.forecast(now, limit); share >= warnAfter && expected > highest {
			warning = s.say(warnLimit, s.say(limitNames[limit]))
			highest = expected
		}
	}
	return warning
}

// forecast returns the share of a limit that the script will use. The average rate so far counts
// for the whole script, which suits one that repeats its commands. The latest rate of a cluster
// left to itself counts until the load changes, since other commands may not end a loop.
func (s *Session) forecast(now usage, limit int) float64 {
	used := now.shares[limit]
	byCommands, byTime := s.done(now)
	onAverage := used / max(byCommands, byTime)

	p := s.progress
	if now.changes != p.reported.changes {
		return onAverage
	}
	leftMs := p.endMs - now.elapsedMs + s.ahead.later[p.command.Line].sameLoadMs
	periodsLeft := shareOf(leftMs, now.elapsedMs-p.reported.elapsedMs)
	return max(onAverage, used+periodsLeft*(used-p.reported.shares[limit]))
}
