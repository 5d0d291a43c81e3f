// Package level loads the workshop's levels. The engine has their tasks, debriefs and starting
// programs, and Dir has the solution that each page offers.
package level

import (
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"strings"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/workshop"
	"kaenlog/scripts/site/content/source"
)

// Dir has a file NAME.star for each level.
const Dir = "site/content/workshop"

// Level is one level in one language.
type Level struct {
	Task          Task
	Goal, Proviso string
	OrderRules    []string
	LanguageRule  string

	// The debrief.
	Lesson string
	AtWork []string // paragraphs

	// The starting program's run without a fault, and its verdict, as the page's script reads them.
	Opening, Verdict json.RawMessage

	Track    *Track `json:"-"`
	Failure  Report `json:"-"` // the report in Verdict
	Solution string `json:"-"`
}

// Track is some levels, in the order in which to take them.
type Track struct {
	Name, Title string
	Levels      []*Level
}

// Task is the part of `klog workshop LEVEL --format json` that a page shows.
type Task struct {
	Level, Title, Task, Program string
	MaxFaults                   int
	FaultRules                  []struct{ Text string }
	Calls                       []struct{ Signature, Text string }
}

// Report is the part of a verdict's JSON that a page shows without scripts.
type Report struct {
	Headline   string
	Details    []string
	FaultKinds []string
	History    []Row
}

// Row is a row of a history.
type Row struct {
	Kind, Text string
	Line       int
}

// Load returns the levels by language. A repository without Dir has none.
func Load(repo fs.FS, languages []string, errs *source.Errors) map[string][]*Level {
	if _, err := fs.Stat(repo, Dir); err != nil {
		return nil
	}
	all := map[string][]*Level{}
	for _, lang := range languages {
		levels, err := describe(lang)
		if err != nil {
			errs.Add(source.Start(Dir), "%v", err)
		}
		for _, l := range levels {
			solution, _ := source.ReadText(repo, l.solutionFile(), errs)
			l.Solution = string(solution)
		}
		all[lang] = levels
	}
	return all
}

func describe(lang string) (levels []*Level, _ error) {
	var catalogue struct {
		Tracks []*Track
		Error  string
	}
	answer := workshop.Page()(nil, map[string]string{"do": "describe", "lang": lang})
	if err := json.Unmarshal(answer, &catalogue); err != nil {
		return nil, err
	}
	if catalogue.Error != "" {
		return nil, errors.New(catalogue.Error)
	}
	for _, track := range catalogue.Tracks {
		for _, l := range track.Levels {
			var verdict struct{ Report Report }
			if err := json.Unmarshal(l.Verdict, &verdict); err != nil {
				return nil, err
			}
			l.Track, l.Failure = track, verdict.Report
			levels = append(levels, l)
		}
	}
	return levels, nil
}

func (l *Level) solutionFile() string { return Dir + "/" + l.Task.Level + ".star" }

// CheckSolution reports a solution that the judge can break.
func (l *Level) CheckSolution(errs *source.Errors) {
	open := func(string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(l.Solution)), nil
	}
	result := workshop.Command(open, nil).Run([]string{l.Task.Level, "-"})
	if result.Exit != cli.ExitDone {
		summary, _, _ := strings.Cut(string(result.Stdout), "\n\n")
		errs.Add(source.Start(l.solutionFile()), "the solution does not hold: %s", summary)
	}
}
