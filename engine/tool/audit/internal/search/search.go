// Package search plays histories of faults on a simulated cluster in Kafka mode, fewest faults
// first, until one shows a problem. It knows no answers: the model judges each history.
package search

import (
	"fmt"
	"slices"
)

// MaxFaults bounds a search. Each fault multiplies the histories by some tens.
const MaxFaults = 3

// historiesPerTask keeps a round short, since a page cannot react to an edit during one.
const historiesPerTask = 12

// Query asks for the fewest faults, up to MaxFaults, with which a problem occurs.
type Query struct {
	Config    Config
	Problem   Problem
	MaxFaults int
}

// Progress counts the histories with one number of faults, over all queries of a Find. Those that a
// finding has made unnecessary count as done.
type Progress struct{ Faults, Done, Total int }

// Runner plays one round: it returns the result of Play for each task, in their order. The Progress
// is that before the round. An error cancels the search.
type Runner func(tasks []string, p Progress) (results []string, err error)

// Searcher answers queries, and remembers how far each search has come.
//
// Concurrency: one goroutine at a time.
type Searcher struct {
	workers int
	run     Runner
	cursors map[question]*cursor
	sizes   map[level]int
}

// subject is what searches must have in common to share their histories.
type subject struct {
	scope  scope
	config string // see Config.encode
}

// level stands for a subject's histories with one number of faults. They have a fixed order.
type level struct {
	subject
	faults int
	focus  Problem // see Problem.focus
}

type question struct {
	subject
	problem Problem
}

func (q question) level(faults int) level {
	return level{q.subject, faults, q.problem.focus(faults)}
}

// cursor points at the first history that is not known to be free of a problem.
type cursor struct {
	question
	faults  int
	index   int
	isFound bool // in that history
}

// NewSearcher returns one whose rounds have a task for each worker, or fewer if little is left.
func NewSearcher(workers int, run Runner) *Searcher {
	return &Searcher{max(workers, 1), run, map[question]*cursor{}, map[level]int{}}
}

// Find returns a verdict for each query. It depends on nothing but that query.
//
// Errors: the Runner's, unwrapped; an invalid query or result; a failure of the simulation. The
// rounds that were finished are remembered, and the Searcher stays usable.
func (s *Searcher) Find(queries []Query) ([]Verdict, error) {
	var cursors []*cursor
	for _, q := range queries {
		c, err := s.cursorOf(q)
		if err != nil {
			return nil, err
		}
		cursors = append(cursors, c)
	}
	for faults := range MaxFaults + 1 {
		var wanted []*cursor
		for i, c := range cursors {
			if faults <= queries[i].MaxFaults && c.isOpen(faults) && !slices.Contains(wanted, c) {
				wanted = append(wanted, c)
			}
		}
		if err := s.finishLevel(wanted, faults); err != nil {
			return nil, err
		}
	}
	verdicts := make([]Verdict, len(queries))
	for i, c := range cursors {
		verdicts[i] = s.verdict(c, queries[i].MaxFaults)
	}
	return verdicts, nil
}

func (s *Searcher) cursorOf(q Query) (*cursor, error) {
	if !slices.Contains(Problems, q.Problem) || q.MaxFaults < 0 || q.MaxFaults > MaxFaults {
		return nil, fmt.Errorf("cannot search for %q with %d faults", q.Problem, q.MaxFaults)
	}
	if err := q.Config.check(); err != nil {
		return nil, err
	}
	scope := q.Problem.scope()
	key := question{subject{scope, q.Config.encode(scope)}, q.Problem}
	if s.cursors[key] == nil {
		s.cursors[key] = &cursor{question: key}
	}
	return s.cursors[key], nil
}

func (c *cursor) isOpen(faults int) bool { return !c.isFound && c.faults == faults }

// size returns the number of a level's histories.
func (s *Searcher) size(l level) int {
	n, ok := s.sizes[l]
	if !ok {
		for range newSetup(l.subject).histories(l.faults, l.focus) {
			n++
		}
		s.sizes[l] = n
	}
	return n
}

// finishLevel plays rounds until each cursor has found its problem or has left the level.
func (s *Searcher) finishLevel(open []*cursor, faults int) error {
	total := 0
	for len(open) > 0 {
		spans := s.remaining(open)
		left := countHistories(spans)
		total = max(total, left)
		spans = firstHistories(spans, s.workers*historiesPerTask)
		hits, err := s.playRound(spans, Progress{faults, total - left, total})
		if err != nil {
			return err
		}
		for i, played := range spans {
			for _, p := range played.problems {
				s.advance(played, p, hits[i])
			}
		}
		open = slices.DeleteFunc(open, func(c *cursor) bool { return !c.isOpen(faults) })
	}
	return nil
}

// remaining returns the histories that some cursors have yet to pass, in a span for each level.
func (s *Searcher) remaining(open []*cursor) (spans []span) {
	for _, c := range open {
		l := c.level(c.faults)
		i := slices.IndexFunc(spans, func(other span) bool { return other.level == l })
		if i < 0 {
			i = len(spans)
			spans = append(spans, span{level: l, from: c.index, to: s.size(l)})
		}
		spans[i].from = min(spans[i].from, c.index)
		spans[i].problems = append(spans[i].problems, c.problem)
	}
	return spans
}

// playRound returns the hits of each span.
func (s *Searcher) playRound(spans []span, p Progress) ([]hits, error) {
	tasks := encodeTasks(spans, min(s.workers, countHistories(spans)))
	results, err := s.run(tasks, p)
	if err != nil {
		return nil, err
	}
	if len(results) != len(tasks) {
		return nil, fmt.Errorf("the search got %d results for %d tasks", len(results), len(tasks))
	}
	return mergeResults(spans, results)
}

// advance moves a problem's cursor to its hit, or else past a span.
func (s *Searcher) advance(played span, p Problem, found hits) {
	c := s.cursors[question{played.subject, p}]
	index, isFound := found[p]
	switch {
	case isFound:
		c.index, c.isFound = index, true
	case played.to == s.size(played.level):
		c.faults, c.index = c.faults+1, 0
	default:
		c.index = max(c.index, played.to)
	}
}

func (s *Searcher) verdict(c *cursor, maxFaults int) Verdict {
	v := Verdict{Problem: c.problem, Faults: maxFaults}
	if c.isFound && c.faults <= maxFaults {
		v = Verdict{Problem: c.problem, Found: true, Faults: c.faults, Histories: c.index + 1,
			subject: c.subject, index: c.index}
	}
	for faults := range min(c.faults, maxFaults+1) {
		v.Histories += s.size(c.level(faults))
	}
	return v
}
