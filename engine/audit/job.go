package audit

import (
	"iter"
	"maps"
	"slices"

	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
)

// job runs the searches of an audit, one history at a time.
type job struct {
	verdicts []*search.Verdict
	remedies map[search.Problem]*search.Remedy // of those that were sought; nil if none helps
	err      error

	main      *task
	forRemedy map[search.Problem]*task
}

// task is a search that can wait between histories.
type task struct {
	search.Progress
	histories iter.Seq[search.Progress]
	next      func() (search.Progress, bool)
	stop      func()
	isDone    bool
}

func (t *task) step() {
	if t.next == nil {
		t.next, t.stop = iter.Pull(t.histories)
	}
	progress, more := t.next()
	t.Progress, t.isDone = progress, !more
}

func newJob(s *settings.Settings, all *search.Search) *job {
	j := &job{verdicts: all.Verdicts, remedies: map[search.Problem]*search.Remedy{},
		forRemedy: map[search.Problem]*task{}}
	j.main = &task{histories: func(yield func(search.Progress) bool) { j.run(all, yield) }}
	for _, v := range j.verdicts {
		j.forRemedy[v.Problem] = &task{histories: j.seekRemedy(s, v)}
	}
	return j
}

// run reports whether a search has come to its end.
func (j *job) run(s *search.Search, yield func(search.Progress) bool) bool {
	for progress := range s.Steps() {
		if !yield(progress) {
			return false
		}
	}
	j.err = s.Err
	return j.err == nil
}

func (j *job) seekRemedy(s *settings.Settings, v *search.Verdict) iter.Seq[search.Progress] {
	return func(yield func(search.Progress) bool) {
		for remedy := range search.Remedies(s, v) {
			if !j.run(remedy.Search, yield) {
				return
			} else if remedy.Helps() {
				j.remedies[v.Problem] = remedy
				return
			}
		}
		j.remedies[v.Problem] = nil
	}
}

// due returns the task to continue, or nil. Wanted remedies come first, in their order.
func (j *job) due(wanted []search.Problem) *task {
	if j.err != nil {
		return nil
	}
	for _, p := range wanted {
		isFound := slices.ContainsFunc(j.verdicts,
			func(v *search.Verdict) bool { return v.Problem == p && v.Finding != nil })
		if t := j.forRemedy[p]; isFound && !t.isDone {
			return t
		}
	}
	if j.main.isDone {
		return nil
	}
	return j.main
}

// step plays a history, and reports whether there was anything left to do.
func (j *job) step(wanted []search.Problem) bool {
	t := j.due(wanted)
	if t != nil {
		t.step()
	}
	return t != nil
}

// close releases the searches that have not ended.
func (j *job) close() {
	for _, t := range append(slices.Collect(maps.Values(j.forRemedy)), j.main) {
		if t.stop != nil {
			t.stop()
		}
	}
}
