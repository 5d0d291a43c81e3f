package page

import (
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync"

	"kaenlog/scripts/site/content/excerpt"
	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/level"
	"kaenlog/scripts/site/content/manual"
	"kaenlog/scripts/site/content/preset"
	"kaenlog/scripts/site/content/program"
	"kaenlog/scripts/site/content/source"
)

// Sources is a repository whose scripts have been played. That takes longer than
// writing the pages, so a build loads it once and renders every medium from it.
type Sources struct {
	repo      fs.FS
	presets   map[string]preset.Preset
	scenarios map[string]string
	guides    map[string]*guide.Guide
	incidents []*playedIncident                 // sorted by name
	levels    map[string][]*level.Level         // by language, in the order of the workshop
	marks     map[string]Mark                   // of the scenarios that Kafka has confirmed
	demosIn   map[string]map[string]*goldenDemo // by language and demo name
	programs  map[string]program.Program
	languages []program.Language // of the programs
	manual    *manual.Manual     // nil if the repository has none

	// guideRuns returns recordGuides, which runs only once, and only if a rendering needs it.
	guideRuns func() map[guideInLanguage][]byte
}

// Load reads a file system that is rooted at the repository.
//
// Errors: all problems that one phase found, each as a line "file:line: message".
func Load(repo fs.FS) (*Sources, error) {
	s := &Sources{repo: repo}
	s.guideRuns = sync.OnceValue(s.recordGuides)
	c := s.newCourse(Assets{})
	err := c.run(func() {
		s.presets, s.scenarios = preset.Load(repo, c.errs)
		s.manual = manual.Load(repo, c.errs)
		c.loadMarks()
		c.loadDemos()
		c.loadIncidents()
		s.levels = level.Load(repo, Languages(), c.errs)
	}, func() {
		s.guides = guide.Load(repo, s.presets, s.scenarios, c.errs)
		c.playIncidents()
		s.programs, s.languages = program.Load(repo, c.errs)
	})
	if err != nil {
		return nil, err
	}
	return s, nil
}

// Check plays what no page depends on: the scenarios, the solutions of the exercises and the
// levels, each what-if, each value of each slider and each choice of each incident. That takes
// longer than Load. Errors are as for Load.
func (s *Sources) Check() error {
	var errs source.Errors
	preset.Check(s.presets, s.scenarios, &errs)
	source.InParallel(s.incidents, &errs, func(in *playedIncident, errs *source.Errors) {
		in.Check(errs)
	})
	source.InParallel(s.levels["en"], &errs, (*level.Level).CheckSolution)
	s.checkWhatIfs(&errs)
	return errors.Join(errs.Err(), s.CheckSliders())
}

// CheckSliders is the part of Check that ListSteps depends on.
func (s *Sources) CheckSliders() error {
	var errs source.Errors
	source.InParallel(slices.Collect(maps.Values(s.guides)), &errs, (*guide.Guide).CheckSlider)
	return errs.Err()
}

func (s *Sources) newCourse(assets Assets) *course {
	return &course{Sources: s, assets: assets, errs: &source.Errors{}, used: map[source.Pos]bool{},
		runs: map[string][]byte{}, declarations: excerpt.NewIndex(s.repo),
		sourceFiles: map[string]bool{}}
}
