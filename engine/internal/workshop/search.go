package workshop

import (
	"slices"
	"sync"
	"sync/atomic"

	"kaenlog/engine/internal/workshop/level"
	"kaenlog/engine/internal/workshop/program"
	"kaenlog/engine/internal/workshop/world"
)

// historiesPerWorker sets how many histories are played before the search looks at their outcomes.
// It reads those in order, so the number of workers cannot change its result.
const historiesPerWorker = 16

// player plays histories of one program.
type player struct {
	level   *level.Level
	program *program.Program
}

// search is breadth-first: it plays the history without a fault, then all with one, and so on. Each
// history lists the places at which one more fault could have struck.
//
// Its caller plays the upcoming histories, wherever it likes, and records their outcomes.
type search struct {
	player
	limit int

	current []history // all have the same number of faults; none once the search has ended
	done    int       // how many of those have an outcome
	longer  []history // with one more fault

	played     int
	isCutShort bool // the limit has left some histories out
	err        error

	shown outcome        // the most severe failure among those with the fewest faults
	worst level.Severity // of all histories that were played
}

// history is the faults of one run, in the order in which they strike.
type history []world.Fault

type outcome struct {
	faults   history
	severity level.Severity
	next     []world.Fault
	err      error
}

func newSearch(p player, limit int) *search {
	return &search{player: p, limit: limit, current: []history{nil}}
}

func (s *search) hasEnded() bool { return len(s.current) == 0 }

// upcoming returns the histories to play next, and at most count of them.
func (s *search) upcoming(count int) []history {
	return s.current[s.done:min(s.done+count, len(s.current))]
}

// record takes the outcomes of the upcoming histories, in their order. It goes on after a failure
// that is only level.Strict, to learn whether there is a worse one.
func (s *search) record(outcomes []outcome) {
	for _, o := range outcomes {
		s.played++
		s.done++
		s.worst = max(s.worst, o.severity)
		hasSimplerFailure := s.shown.severity != level.None && len(s.shown.faults) < len(o.faults)
		decisive := level.Damage
		if hasSimplerFailure {
			decisive = level.Unmet
		} else if o.severity > s.shown.severity {
			s.shown = o
		}
		if o.err != nil || o.severity >= decisive {
			s.err = o.err
			s.current = nil
			return
		}
		s.extend(o)
	}
	if s.done == len(s.current) {
		s.deepen()
	}
}

// extend queues the histories that have one more fault, as far as the limit allows.
func (s *search) extend(o outcome) {
	for _, fault := range o.next {
		waiting := len(s.current) - s.done + len(s.longer)
		if s.played+waiting == s.limit {
			s.isCutShort = true
			return
		}
		s.longer = append(s.longer, slices.Concat(o.faults, history{fault}))
	}
}

func (s *search) deepen() {
	s.current, s.longer, s.done = s.longer, nil, 0
	if s.worst > level.Strict {
		s.current = nil
	}
	slices.SortStableFunc(s.current, func(a, b history) int { return b.crashes() - a.crashes() })
}

func (h history) crashes() (count int) {
	for _, fault := range h {
		if fault.Kind == world.Crash {
			count++
		}
	}
	return count
}

// run plays the whole search on goroutines.
func (s *search) run(workers int) {
	for !s.hasEnded() {
		s.record(s.playAll(s.upcoming(workers*historiesPerWorker), workers))
	}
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
	run, err := world.Play(&p.level.Setup, p.program, faults)
	if err != nil {
		return outcome{err: err}
	}
	o := outcome{faults: faults, severity: p.level.Check(run).Severity}
	switch run.Ending {
	case world.Failed:
		o.severity = level.Unmet
	case world.Stuck:
		o.severity = max(o.severity, level.Unmet)
	}
	if len(faults) < p.level.MaxFaults {
		o.next = run.Next
	}
	return o
}

func (p player) replay(faults history) (*world.Run, error) {
	return world.Replay(&p.level.Setup, p.program, faults)
}
