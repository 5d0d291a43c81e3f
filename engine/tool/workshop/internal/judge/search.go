package judge

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

// history is the faults of one run, in the order in which they strike.
type history []world.Fault

// search is breadth-first: it plays the history without a fault, then all with one, and so on. Each
// history lists the places at which one more fault could have struck.
type search struct {
	player
	limit int

	current []history // all have the same number of faults
	done    int       // how many of those have an outcome
	longer  []history // with one more fault

	played     int
	isCutShort bool // the limit has left some histories out
}

func newSearch(p player, limit int) *search {
	return &search{player: p, limit: limit, current: []history{nil}}
}

// upcoming returns the histories to play next, and at most count of them.
func (s *search) upcoming(count int) []history {
	return s.current[s.done:min(s.done+count, len(s.current))]
}

// extend takes the outcome of the next history. It queues the histories that have one more fault,
// as far as the limit allows.
func (s *search) extend(o outcome) {
	s.played++
	s.done++
	for _, fault := range o.next {
		waiting := len(s.current) - s.done + len(s.longer)
		if s.played+waiting == s.limit {
			s.isCutShort = true
			return
		}
		s.longer = append(s.longer, slices.Concat(o.faults, history{fault}))
	}
}

// deepen goes on to the histories with one more fault, and reports whether there are any.
func (s *search) deepen() bool {
	s.current, s.longer, s.done = s.longer, nil, 0
	slices.SortStableFunc(s.current, func(a, b history) int { return b.crashes() - a.crashes() })
	return len(s.current) > 0
}

func (h history) crashes() (count int) {
	for _, fault := range h {
		if fault.Kind == world.Crash {
			count++
		}
	}
	return count
}
