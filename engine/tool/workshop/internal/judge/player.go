package judge

import (
	"fmt"
	"sync"
	"sync/atomic"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
	"kaenlog/engine/tool/workshop/internal/world"
)

// entry is a program for a level.
type entry struct {
	level   *level.Level
	program *program.Program
}

// player plays an entry's histories in one of its level's searches.
type player struct {
	entry
	*level.Search
}

// players returns a player for each search, in order.
func (e entry) players() (all []player) {
	for _, s := range e.level.Searches() {
		all = append(all, player{e, s})
	}
	return all
}

// playerOf returns the player of the search that has a name.
func (e entry) playerOf(name level.SearchName) (player, error) {
	for _, p := range e.players() {
		if p.Name == name {
			return p, nil
		}
	}
	return player{}, fmt.Errorf("unknown search %q", name)
}

type outcome struct {
	faults     history
	severity   level.Severity
	redoesWork bool // as in level.Problem
	next       []world.Fault
	err        error
}

func (p player) playAll(histories []history, workers int) []outcome {
	outcomes := make([]outcome, len(histories))
	var taken atomic.Int64
	var all sync.WaitGroup
	for range workers {
		all.Go(func() {
			for {
				i := int(taken.Add(1)) - 1
				if i >= len(histories) {
					return
				}
				outcomes[i] = p.play(histories[i])
			}
		})
	}
	all.Wait()
	return outcomes
}

func (p player) play(faults history) outcome {
	run, err := world.Play(&p.Setup, p.program, faults)
	if err != nil {
		return outcome{err: err}
	}
	problem := p.level.Check(run)
	o := outcome{faults: faults, severity: problem.Severity, redoesWork: problem.RedoesWork}
	switch run.Ending {
	case world.Failed:
		o.severity = level.Unmet
	case world.Stuck:
		o.severity = max(o.severity, level.Unmet)
	}
	if len(faults) < p.MaxFaults {
		o.next = run.Next
	}
	return o
}

func (p player) replay(faults history) (*world.Run, error) {
	return world.Replay(&p.Setup, p.program, faults)
}
