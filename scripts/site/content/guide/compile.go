package guide

import (
	"fmt"
	"slices"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// story is a track in the making.
type story struct {
	first    int
	setup    script
	steps    []script // empty for a switch
	switches []string // those flipped so far
}

func (s *story) lines() script { return slices.Concat(s.setup, slices.Concat(s.steps...)) }

// compile builds the tracks, and checks each step's expectations after it.
func (g *Guide) compile(steps []*step, errs *source.Errors) {
	var current *story
	for i, s := range steps {
		if i > 0 && (s.startsStory || s.departs || s.control != "") {
			g.addTrack(current, s.rest, steps, errs)
		}
		compiled := Step{Track: len(g.Tracks), Switch: s.control, Guess: s.guess, Key: s.key,
			Open: s.open}
		if s.startsStory {
			current = &story{first: i, setup: s.setup}
		} else if s.control != "" {
			var err error
			if compiled.WasOn, err = current.flip(s); err != nil {
				errs.Add(s.Pos, "%v", err)
				return
			}
		}
		if len(current.switches) > 0 { // a scenario's expectations are about the unswitched story
			s.run = s.run.without("", "expect")
		}
		current.steps = append(current.steps, s.run)
		what := fmt.Sprintf("step %d fails", i+1)
		if slices.Concat(current.lines(), s.expect).run(scenario.Options{}, what, errs).Exit() != 0 {
			return
		}
		if s.guess != nil {
			s.guess.settle(current.lines(), errs)
		}
		g.Steps = append(g.Steps, compiled)
	}
	g.addTrack(current, nil, steps, errs)
}

// addTrack adds a story, followed by lines that none of its steps plays.
func (g *Guide) addTrack(s *story, rest script, written []*step, errs *source.Errors) {
	lines := slices.Concat(s.lines(), rest)
	track := Track{Script: lines.text(), First: s.first, Bounds: []int{len(s.setup.without(""))}}
	for i, step := range s.steps {
		track.Bounds = append(track.Bounds, track.Bounds[i]+len(step.without("")))
	}
	played, ok := lines.play(false, errs)
	for _, step := range played.Steps {
		track.Commands = append(track.Commands, step.Command)
	}
	for i := s.first; ok && i < len(g.Steps); i++ {
		step, events := written[i], g.eventsOf(i, track, played)
		switch {
		case len(events) == 0: // the playhead could not tell such a step from the last
			errs.Add(step.Pos, "nothing happens on the stage in step %d: merge it with another", i+1)
		case g.Steps[i].Track != len(g.Tracks): // its key and its guess are about its own track
		case step.key != "" && keyEvent(events, step.key) < 0:
			errs.Add(step.Pos, "step %d has no event %q: `site steps -events` lists them", i+1, step.key)
		case !played.canOpen(step.open):
			errs.Add(step.Pos, `step %d cannot open %q: use "overview" or a partition`, i+1, step.open)
		case step.guess != nil:
			step.guess.checkTargets(played, errs)
		}
	}
	g.Tracks = append(g.Tracks, track)
}

// flip applies a switch to the story so far, and returns its earlier position.
func (s *story) flip(at *step) (wasOn bool, err error) {
	if slices.Contains(s.switches, at.control) {
		return false, fmt.Errorf("an earlier step of this story has the switch %q", at.control)
	}
	s.switches = append(s.switches, at.control)
	old := s.lines().without("", "expect")
	text, isOn, err := scenario.FlipSwitch(old.text(), at.control)
	if err != nil {
		return false, err
	}
	// A switch adds and removes lines only at the start, so the steps are counted from the end.
	lines := fileLines("", text)
	for i := range lines {
		lines[i].Pos = at.Pos
	}
	for i, step := range slices.Backward(s.steps) {
		start := max(len(lines)-len(step.without("", "expect")), 0)
		s.steps[i], lines = lines[start:], lines[:start]
	}
	s.setup = lines
	return !isOn, nil
}
