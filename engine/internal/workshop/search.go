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

// search is breadth-first: it plays the history without a fault, then all with one, and so on. Each
// history lists the places at which one more fault could have struck.
type search struct {
	level   *level.Level
	program *program.Program
	workers int
	limit   int

	played     int
	isCutShort bool // the limit has left some histories out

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

// run goes on after a failure that is only level.Strict, to learn whether there is a worse one.
func (s *search) run() (err error) {
	histories := []history{nil}
	for err == nil && len(histories) > 0 && s.worst <= level.Strict {
		histories, err = s.explore(histories)
	}
	return err
}

// explore plays histories with the same number of faults, and returns those with one more.
func (s *search) explore(histories []history) (longer []history, _ error) {
	slices.SortStableFunc(histories, func(a, b history) int { return b.crashes() - a.crashes() })
	room := s.limit - s.played - len(histories)
	hasSimplerFailure := s.shown.severity != level.None
	decisive := level.Damage
	if hasSimplerFailure {
		decisive = level.Unmet
	}

	for chunk := range slices.Chunk(histories, s.workers*historiesPerWorker) {
		for _, o := range s.playAll(chunk) {
			s.played++
			s.worst = max(s.worst, o.severity)
			if !hasSimplerFailure && o.severity > s.shown.severity {
				s.shown = o
			}
			if o.err != nil || o.severity >= decisive {
				return nil, o.err
			}
			for _, fault := range o.next {
				if len(longer) == room {
					s.isCutShort = true
					break
				}
				longer = append(longer, slices.Concat(o.faults, history{fault}))
			}
		}
	}
	return longer, nil
}

func (h history) crashes() (count int) {
	for _, fault := range h {
		if fault.Kind == world.Crash {
			count++
		}
	}
	return count
}

func (s *search) playAll(histories []history) []outcome {
	outcomes := make([]outcome, len(histories))
	var taken atomic.Int64
	var workers sync.WaitGroup
	for range s.workers {
		workers.Go(func() {
			for {
				i := int(taken.Add(1)) - 1
				if i >= len(histories) {
					return
				}
				outcomes[i] = s.play(histories[i])
			}
		})
	}
	workers.Wait()
	return outcomes
}

func (s *search) play(faults history) outcome {
	run, err := world.Play(&s.level.Setup, s.program, faults)
	if err != nil {
		return outcome{err: err}
	}
	o := outcome{faults: faults, severity: s.level.Check(run).Severity}
	switch run.Ending {
	case world.Failed:
		o.severity = level.Unmet
	case world.Stuck:
		o.severity = max(o.severity, level.Unmet)
	}
	if len(faults) < s.level.MaxFaults {
		o.next = run.Next
	}
	return o
}
