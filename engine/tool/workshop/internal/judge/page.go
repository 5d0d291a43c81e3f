package judge

import (
	"errors"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/level"
)

// A task is short, so that the page sees progress, and can tell a slow machine from a program that
// hangs. A worker gets several in a round, so that few wait at its end.
const (
	historiesPerTask = 8
	tasksPerWorker   = 4

	// earlyHistories are played in smaller rounds. Most failures are among them, and all that follows
	// a failure in its round is played in vain.
	earlyHistories = 128
)

// taskSize returns how many histories each task of the next round has.
func (t *trial) taskSize() int {
	switch {
	case t.current().Name == level.LongOutage: // one of those is as long as a hundred others
		return 1
	case t.played() < earlyHistories:
		return historiesPerTask / 2
	}
	return historiesPerTask
}

// PageSearch is a trial that the page drives in rounds. The page has each round's tasks played by
// PlayTask on any of its workers, and brings their results back.
type PageSearch struct {
	trial *trial
	round []history
	like  placement
}

// Start begins a search, and answers as Continue does.
//
// like is the "placement" of an earlier failure. A program that holds is shown with those faults.
func (p *PageSearch) Start(lv *level.Level, source []byte, l narration.Language,
	like string) (jsonenc.Object, error) {
	*p = PageSearch{}
	earlier, err := decodePlacement(like)
	if err != nil {
		return nil, err
	}
	e, invalid := compile(lv, source, l)
	if invalid != nil {
		return jsonenc.Object{"report", invalid.JSON()}, nil
	}
	*p = PageSearch{trial: newTrial(e, MaxHistories), like: earlier}
	return p.nextRound(1)
}

// Continue takes the results of the last round's tasks, joined by line breaks. It returns the next
// round's "tasks" and the "progress", or else the "report" with the histories to show.
func (p *PageSearch) Continue(results string, workers int) (jsonenc.Object, error) {
	if len(p.round) == 0 {
		return nil, errors.New("no search is waiting for results")
	}
	outcomes, err := decodeResults(results, p.round)
	if err != nil {
		return nil, err
	}
	p.trial.record(outcomes)
	return p.nextRound(max(workers, 1))
}

func (p *PageSearch) nextRound(workers int) (jsonenc.Object, error) {
	if p.trial.hasEnded {
		p.round = nil
		return p.trial.pageReport(p.like)
	}
	s := p.trial.current()
	size := p.trial.taskSize()
	p.round = s.upcoming(workers * tasksPerWorker * size)
	var tasks []string
	for histories := range slices.Chunk(p.round, size) {
		tasks = append(tasks, encodeTask(s.Name, histories))
	}
	progress := jsonenc.Object{"search", string(s.Name), "faults", len(p.round[0]),
		"done", s.done, "total", len(s.current)}
	return jsonenc.Object{"tasks", tasks, "progress", progress}, nil
}

// PlayTask returns the "result" of one task.
func PlayTask(lv *level.Level, source []byte, l narration.Language,
	task string) (jsonenc.Object, error) {
	e, invalid := compile(lv, source, l)
	if invalid != nil {
		return nil, errors.New(invalid.Headline)
	}
	result, err := e.playTask(task)
	return jsonenc.Object{"result", result}, err
}

// pageReport returns the command's JSON as "report". A failure adds its history as "run". A program
// that holds adds its history without a fault as "run", and one with faults as "survival".
func (t *trial) pageReport(like placement) (jsonenc.Object, error) {
	report := t.report()
	answer := jsonenc.Object{"report", report.JSON()}
	switch report.Verdict {
	case Fails:
		run, err := t.shownIn.pictured(report.Faults)
		return append(answer, "run", run), err
	case Holds:
		run, runErr := t.searches[0].pictured(nil)
		survival, survivalErr := t.survival(like)
		answer = append(answer, "run", run)
		if survival != nil {
			answer = append(answer, "survival", survival)
		}
		return answer, errors.Join(runErr, survivalErr)
	}
	return answer, nil
}

// PageCatalogue returns all that the levels' pages show before an engine has loaded.
func PageCatalogue(l narration.Language) (jsonenc.Object, error) {
	var tracks jsonenc.List
	for _, track := range level.Tracks {
		var levels jsonenc.List
		for _, lv := range track.Levels {
			described, err := describe(lv, l)
			if err != nil {
				return nil, err
			}
			levels = append(levels, described)
		}
		tracks = append(tracks,
			jsonenc.Object{"name", track.Name, "title", l.Format(track.Title), "levels", levels})
	}
	return jsonenc.Object{"tracks", tracks}, nil
}

// describe adds the debrief and the starting program's runs to a level's task.
func describe(lv *level.Level, l narration.Language) (jsonenc.Object, error) {
	e, invalid := compile(lv, []byte(lv.Start), l)
	if invalid != nil {
		return nil, errors.New(invalid.Headline)
	}
	t := newTrial(e, MaxHistories)
	t.run(1)
	verdict, verdictErr := t.pageReport(placement{})
	opening, openingErr := t.searches[0].pictured(nil)
	task := Task{Language: l, Level: lv}
	return jsonenc.Object{
		"task", task.JSON(),
		"orderRules", task.orderRules(),
		"languageRule", task.languageRule(),
		"goal", l.Format(lv.Goal),
		"proviso", task.proviso(),
		"lesson", l.Format(lv.Lesson),
		"atWork", lv.AtWorkParagraphs(l),
		"opening", opening,
		"verdict", verdict,
	}, errors.Join(verdictErr, openingErr)
}
