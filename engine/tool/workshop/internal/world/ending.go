package world

import (
	"go.starlark.net/starlark"

	"kaenlog/engine/tool/workshop/internal/program"
)

// This file decides when a program that loops for ever has had its chance.

// A history that reaches one of these makes no progress.
const (
	MaxCalls = 1000
	MaxSteps = 100_000
)

// These count the polls in a row that find nothing, while nothing changes.
const (
	pollsUntilJudged = 3  // the run ends if its goal is met
	MaxEmptyPolls    = 50 // it ends anyway; a program that backs off or has a timer needs some
)

// budget is what counts towards MaxCalls and MaxSteps.
type budget struct {
	calls int
	steps uint64 // of the processes that have stopped
}

// HasEndedNormally reports whether the program has had the chance to do all its work.
func (r *Run) HasEndedNormally() bool { return r.Ending == Finished || r.Ending == Waiting }

// HasUsedAllCalls reports whether the run has reached MaxCalls.
func (r *Run) HasUsedAllCalls() bool { return r.spent.calls >= MaxCalls }

// isWaiting reports whether the run goes on only because its goal is not met.
func (r *Run) isWaiting() bool { return r.emptyPolls >= pollsUntilJudged }

// countCall returns an error if this call is one too many.
func (r *Run) countCall() error {
	r.Calls++
	if !r.isWaiting() {
		r.spent.calls++
	}
	if r.HasUsedAllCalls() {
		return r.stop(Stuck)
	}
	return nil
}

// renewBudget lets a program outlast a long outage, during which no second copy runs.
func (r *Run) renewBudget() {
	r.spent = budget{}
	r.process.spentBefore = budget{}
	r.process.thread.Steps = 0
}

func (r *Run) newThread(p *process) *starlark.Thread {
	thread := &starlark.Thread{Steps: r.spent.steps, Print: r.print}
	if r.Setup.ReordersSets {
		program.ReorderSets(thread)
	}
	thread.SetMaxExecutionSteps(MaxSteps)
	thread.OnMaxSteps = func(*starlark.Thread) {
		p.ending = Stuck
		thread.Cancel("too many steps")
	}
	return thread
}

// noteProgress keeps the run going for some more empty polls. It follows a crash, a poll that
// returns records, an order that is started, and what noteLastingWork follows. A call of exit() is
// not progress.
func (r *Run) noteProgress() {
	r.emptyPolls = 0
	r.resets++
}

// noteEmptyPoll returns an error if this poll is the process's last.
func (r *Run) noteEmptyPoll() error {
	r.emptyPolls++
	switch {
	case r.emptyPolls == pollsUntilJudged && r.meetsGoal():
		r.tell("Nothing comes for the third time in a row, which ends its run.",
			"ไม่มีอะไรเข้ามาเป็นครั้งที่สามติดกัน โปรแกรมตัวนี้จึงจบการรัน")
	case r.emptyPolls == MaxEmptyPolls:
		r.tell("Nothing has come {0} times in a row, so we stopped waiting.",
			"ไม่มีอะไรเข้ามา {0} ครั้งติดกัน เราจึงเลิกรอ", MaxEmptyPolls)
	default:
		return nil
	}
	return r.stop(Waiting)
}

func (r *Run) meetsGoal() bool {
	r.Kafka.readBack()
	return r.Setup.IsGoalMet(r)
}
