package search

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// A task is a list of spans, separated by semicolons:
//
//	CONFIG FAULTS FROM TO STEP PROBLEM,PROBLEM
//
// Its result has a word for each problem of each span: the index of the first history that shows
// it, or noHit. A failure is errorPrefix and a quoted message.
const (
	spanFormat  = "%s %d %d %d %d %s"
	noHit       = "-"
	errorPrefix = "error "
)

var (
	errTask   = errors.New("invalid task for the search")
	errResult = errors.New("invalid result of a task of the search")
)

// span is a range of a level's histories, and the problems to look for in them.
type span struct {
	level
	from, to int // to is excluded
	problems []Problem
}

// hits has the index of the first history that shows each problem, if one does.
type hits map[Problem]int

func countHistories(spans []span) (n int) {
	for _, s := range spans {
		n += s.to - s.from
	}
	return n
}

// firstHistories cuts spans off after n histories.
func firstHistories(spans []span, n int) (first []span) {
	for _, s := range spans {
		if n == 0 {
			break
		}
		s.to = min(s.to, s.from+n)
		n -= s.to - s.from
		first = append(first, s)
	}
	return first
}

// encodeTasks deals the histories out in turn. Neighbours cost about the same, so the tasks do too.
func encodeTasks(spans []span, n int) []string {
	parts := make([][]string, n)
	dealt := 0
	for _, s := range spans {
		var names []string
		for _, p := range s.problems {
			names = append(names, string(p))
		}
		for i := range n {
			task := (dealt + i) % n
			parts[task] = append(parts[task],
				fmt.Sprintf(spanFormat, s.config, s.faults, s.from+i, s.to, n, strings.Join(names, ",")))
		}
		dealt += s.to - s.from
	}
	var tasks []string
	for _, p := range parts {
		tasks = append(tasks, strings.Join(p, ";"))
	}
	return tasks
}

func decodeSpan(text string) (s span, step int, err error) {
	words := strings.Fields(text)
	if len(words) != strings.Count(spanFormat, "%") {
		return span{}, 0, errTask
	}
	s.config = words[0]
	for i, n := range []*int{&s.faults, &s.from, &s.to, &step} {
		*n, err = strconv.Atoi(words[1+i])
		if err != nil || *n < 0 {
			return span{}, 0, errTask
		}
	}
	for name := range strings.SplitSeq(words[len(words)-1], ",") {
		s.problems = append(s.problems, Problem(name))
	}
	s.scope = s.problems[0].scope()
	s.focus = s.problems[0].focus(s.faults)
	isForeign := func(p Problem) bool {
		return !slices.Contains(Problems, p) || p.scope() != s.scope || p.focus(s.faults) != s.focus
	}
	if s.faults > MaxFaults || step == 0 || slices.ContainsFunc(s.problems, isForeign) {
		return span{}, 0, errTask
	}
	return s, step, decodeConfig(s.config).check()
}

// Play carries out a task, and needs nothing else, so it can run in another instance of the same
// program. The task and the result are single lines.
//
// Errors: they are part of the result, and Find returns them.
//
// Concurrency: any number of calls at a time.
func Play(task string) string {
	var words []string
	for text := range strings.SplitSeq(task, ";") {
		more, err := playSpan(text)
		if err != nil {
			return errorPrefix + strconv.Quote(err.Error())
		}
		words = append(words, more...)
	}
	return strings.Join(words, " ")
}

// playSpan returns a span's words of a result.
func playSpan(text string) ([]string, error) {
	s, step, err := decodeSpan(text)
	if err != nil {
		return nil, err
	}
	setup := newSetup(s.subject)
	words := slices.Repeat([]string{noHit}, len(s.problems))
	for index, h := range setup.histories(s.faults, s.focus) {
		if index >= s.to || !slices.Contains(words, noHit) {
			break
		}
		if index < s.from || (index-s.from)%step != 0 {
			continue
		}
		t := setup.play(h)
		if t.err != nil {
			return nil, t.err
		}
		for i, p := range s.problems {
			if words[i] == noHit && t.shows(p) {
				words[i] = strconv.Itoa(index)
			}
		}
	}
	return words, nil
}

// Parallel is a Runner that plays each task on a goroutine.
func Parallel(tasks []string, _ Progress) ([]string, error) {
	results := make([]string, len(tasks))
	var running sync.WaitGroup
	for i, task := range tasks {
		running.Go(func() { results[i] = Play(task) })
	}
	running.Wait()
	return results, nil
}

// mergeResults returns the earliest hits of each span of a round.
func mergeResults(spans []span, results []string) ([]hits, error) {
	all := make([]hits, len(spans))
	for i := range all {
		all[i] = hits{}
	}
	for _, result := range results {
		if strings.HasPrefix(result, errorPrefix) {
			return nil, decodeError(result)
		}
		words := strings.Fields(result)
		for i, s := range spans {
			if err := all[i].merge(s, words); err != nil {
				return nil, err
			}
			words = words[len(s.problems):]
		}
		if len(words) > 0 {
			return nil, errResult
		}
	}
	return all, nil
}

// merge reads the first words of a result, which are those of a span.
func (h hits) merge(s span, words []string) error {
	if len(words) < len(s.problems) {
		return errResult
	}
	for i, p := range s.problems {
		if words[i] == noHit {
			continue
		}
		index, err := strconv.Atoi(words[i])
		if err != nil || index < s.from || index >= s.to {
			return errResult
		}
		earliest, ok := h[p]
		if !ok || index < earliest {
			h[p] = index
		}
	}
	return nil
}

func decodeError(result string) error {
	message, err := strconv.Unquote(strings.TrimPrefix(result, errorPrefix))
	if err != nil {
		return errResult
	}
	return errors.New(message)
}
