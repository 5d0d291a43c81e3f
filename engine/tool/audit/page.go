package audit

import (
	"bytes"
	"errors"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/audit/internal/judge"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/search"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Page returns the function that answers the site's page, one call at a time. A call with new input
// reads it, and each further call continues the search. The request has "lang", "client", and
// whatever --set takes. Its other fields, by which the page spreads a search over several workers,
// and the JSON of the answer are private to the site (site/pages/audit/answer.d.ts), and may
// change.
func Page() func(text []byte, request map[string]string) []byte {
	var p page
	return func(text []byte, request map[string]string) []byte {
		if task, ok := request["play"]; ok {
			return jsonenc.Append(nil, object{"result", search.Play(task)})
		}
		answer, err := p.answer(text, request)
		if mistake, ok := errors.AsType[settings.UsageError](err); ok {
			answer = object{"invalid", string(mistake)}
		} else if err != nil {
			answer = object{"error", err.Error()}
		}
		return jsonenc.Append(nil, answer)
	}
}

// The prefixes of a request's fields that do what --assume does, and that try a remedy's measure.
const (
	assumePrefix = "answer:"
	tryPrefix    = "try:"
)

const maxWorkers = 16

// page is the last valid input, and its audit. That runs as a coroutine, which waits whenever the
// search has a round of tasks to play.
type page struct {
	text     []byte
	options  map[string]string
	searcher *search.Searcher // it outlives an input, so an edit repeats no search
	report   *report
	fields   object // of the report
	err      error

	resume  func() (round, bool)
	cancel  func()
	wait    func(round) bool
	round   round
	rounds  int
	results []string
}

// round is some tasks that can be played at the same time.
type round struct {
	search.Progress
	tasks []string
}

var errCancelled = errors.New("the input has changed")

func (p *page) answer(text []byte, request map[string]string) (object, error) {
	options := maps.Clone(request)
	for _, name := range []string{"workers", "round", "results"} {
		delete(options, name)
	}
	if p.searcher == nil {
		workers, _ := strconv.Atoi(request["workers"]) // one, if the page does not say
		p.searcher = search.NewSearcher(min(max(workers, 1), maxWorkers), p.play)
	}
	if p.report != nil && bytes.Equal(text, p.text) && maps.Equal(options, p.options) {
		p.finishRound(request)
	} else if err := p.start(text, options); err != nil {
		return nil, err
	}
	var progress any
	if r := p.round; r.tasks != nil {
		progress = object{"faults", r.Faults, "done", r.Done, "total", r.Total,
			"isRemedy", p.report.isFinal}
	}
	return slices.Concat(p.fields,
		object{"progress", progress, "tasks", p.round.tasks, "round", strconv.Itoa(p.rounds)}), p.err
}

func (p *page) start(text []byte, options map[string]string) error {
	s, err := readPaste(text, options)
	if err != nil {
		return err
	}
	if p.cancel != nil {
		p.cancel()
	}
	p.text, p.options, p.err = text, options, nil
	p.report = &report{Settings: s}
	p.fields = p.report.pageJSON()
	p.resume, p.cancel = iter.Pull(p.audit)
	p.nextRound()
	return nil
}

// audit reports after each number of faults, since one takes a moment and two take seconds.
func (p *page) audit(wait func(round) bool) {
	p.wait = wait
	r := p.report
	if !r.canSearch() {
		return
	}
	j := judge.Judge{Settings: r.Settings, Searcher: p.searcher}
	publish := func() {
		p.err = j.Err
		if p.err == nil {
			p.fields = r.pageJSON()
		}
	}
	for faults := 1; faults <= defaultFaults; faults++ {
		r.outcomes = j.Assess(r.shownProblems(), faults)
		r.faults, r.isFinal = faults, faults == defaultFaults
		publish()
		if r.group(judge.Fix) != nil {
			r.remedy = j.Remedy(r.outcomes, faults)
			publish()
		}
	}
}

// play implements search.Runner.
func (p *page) play(tasks []string, progress search.Progress) ([]string, error) {
	if !p.wait(round{progress, tasks}) {
		return nil, errCancelled
	}
	return p.results, nil
}

// finishRound ignores results that are not for the current round, which the answer then repeats.
func (p *page) finishRound(request map[string]string) {
	results, hasResults := request["results"]
	p.results = strings.Split(results, "\n")
	if !hasResults {
		p.results = nil
		for _, task := range p.round.tasks {
			p.results = append(p.results, search.Play(task))
		}
	} else if request["round"] != strconv.Itoa(p.rounds) || len(p.results) != len(p.round.tasks) {
		return
	}
	p.nextRound()
}

func (p *page) nextRound() {
	p.round, _ = p.resume() // empty once the audit has ended
	p.rounds++
}

func readPaste(text []byte, options map[string]string) (*settings.Settings, error) {
	o := settings.Options{Client: settings.Client(options["client"]), DropsStaleChoices: true,
		Language: narration.Language{Thai: options["lang"] == "th"},
		Set:      map[string]string{}, Assume: map[string]string{}}
	for name, value := range options {
		if setting, ok := strings.CutPrefix(name, assumePrefix); ok {
			o.Assume[setting] = value
		} else if measure, ok := strings.CutPrefix(name, tryPrefix); ok {
			o.Measures = append(o.Measures, measure)
		} else if name != "client" && name != "lang" {
			o.Set[name] = value
		}
	}
	return settings.Read([]scan.File{{Data: text}}, o)
}
