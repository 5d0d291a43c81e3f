package guide

import (
	"fmt"
	"slices"
	"strconv"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// Slider is a number that the reader drags, and the story that is replayed with it.
type Slider struct {
	source.Pos `json:"-"`
	Values     []int  `json:"values"`
	Value      int    `json:"value"`  // where it starts
	Script     string `json:"script"` // the lines before the story, with their placeholders
	Run        string `json:"run"`    // the story, with its placeholders
	Key        string `json:"key"`    // as in Step
	Open       string `json:"open"`   // as in Step
	Notes      []Note `json:"-"`

	setup, run, expect script
}

// Note is a claim about some of a slider's values. Its words are in the pages.
type Note struct {
	Values []int
	expect script
}

// loadSlider reads a slider. It returns nil for a guide without one.
func loadSlider(n *source.Node, errs *source.Errors) *Slider {
	if n == nil {
		return nil
	}
	without(n, "notes").CheckFields([]string{"values"}, []string{"value", "key", "open"},
		[]string{"script", "run", "expect"}, errs)
	s := &Slider{Pos: n.Pos, Key: n.Get("key"), Open: n.Get("open"),
		setup: jsonLines(n, "script"), run: jsonLines(n, "run"), expect: jsonLines(n, "expect")}
	s.Script = s.setup.text()
	s.Run = s.run.text()
	s.expect.checkExpects(errs)
	if len(s.run) == 0 || !hasPlaceholder(s.Script+s.Run) {
		errs.Add(n.Pos, `a slider needs "run", and %s or %s in its lines`, ValueMark, repeatMark)
		return nil
	}
	if err := s.readValues(n); err != nil {
		errs.Add(n.Pos, "%v", err)
		return nil
	}
	s.readNotes(n.Fields["notes"], errs)
	return s
}

// CheckSlider plays every value of the guide's slider, if it has one.
func (g *Guide) CheckSlider(errs *source.Errors) {
	if g.Slider == nil {
		return
	}
	for _, value := range g.Slider.Values {
		g.Slider.check(value, errs)
	}
}

func (s *Slider) readValues(n *source.Node) error {
	s.Values = listValues(n.Get("values"))
	if s.Values == nil {
		return fmt.Errorf(`invalid "values" %q: list 2 to %d rising whole numbers, as in "1..4 8"`,
			n.Get("values"), maxValues)
	}
	if repeats(s.Script+s.Run) && slices.Max(s.Values) > maxRepeats {
		return fmt.Errorf("%s repeats a line at most %d times", repeatMark, maxRepeats)
	}
	s.Value = s.Values[0]
	if n.Fields["value"] == nil {
		return nil
	}
	value, err := strconv.Atoi(n.Get("value"))
	if err != nil || !slices.Contains(s.Values, value) {
		return fmt.Errorf(`invalid "value" %q: use one of %v`, n.Get("value"), s.Values)
	}
	s.Value = value
	return nil
}

func (s *Slider) readNotes(list *source.Node, errs *source.Errors) {
	if list == nil {
		return
	}
	var covered []int
	for _, n := range list.Items {
		n.CheckFields([]string{"values"}, nil, []string{"expect"}, errs)
		note := Note{Values: selectValues(n.Get("values"), s.Values), expect: jsonLines(n, "expect")}
		note.expect.checkExpects(errs)
		if note.Values == nil {
			errs.Add(n.Pos, `invalid "values" %q: use some of %v`, n.Get("values"), s.Values)
		}
		covered = append(covered, note.Values...)
		s.Notes = append(s.Notes, note)
	}
	for _, value := range s.Values {
		if !slices.Contains(covered, value) {
			errs.Add(list.Pos, "no note is for the value %d", value)
		}
	}
}

// check plays one value, and then each claim about it.
func (s *Slider) check(value int, errs *source.Errors) {
	lines := s.linesAt(value)
	what := fmt.Sprintf("the slider fails at %d", value)
	claims := []script{s.expect}
	for _, note := range s.Notes {
		if len(note.expect) > 0 && slices.Contains(note.Values, value) {
			claims = append(claims, note.expect)
		}
	}
	for _, claim := range claims {
		session := slices.Concat(lines, claim.expand(value)).run(scenario.Options{}, what, errs)
		if session.Exit() != 0 {
			return
		}
	}
	played, _ := lines.play(false, errs)
	events := s.eventsOf(value, played)
	switch {
	case len(events) == 0:
		errs.Add(s.Pos, "%s: nothing happens on the stage", what)
	case s.Key != "" && keyEvent(events, s.Key) < 0:
		errs.Add(s.Pos, "%s: there is no event %q", what, s.Key)
	case !played.canOpen(s.Open):
		errs.Add(s.Pos, `%s: cannot open %q: use "overview" or a partition`, what, s.Open)
	}
}

// Events returns what the slider plays at a value, and the index of its key event.
func (s *Slider) Events(value int, isThai bool) (events []Event, key int) {
	played, _ := s.linesAt(value).play(isThai, &source.Errors{}) // CheckSlider reports them
	events = s.eventsOf(value, played)
	return events, keyEvent(events, s.Key)
}

func (s *Slider) linesAt(value int) script {
	return slices.Concat(s.setup.expand(value), s.run.expand(value))
}

func (s *Slider) eventsOf(value int, played result) []Event {
	setupCommands := len(s.setup.expand(value).without(""))
	return played.events(setupCommands, len(played.Story.Steps), s.Key)
}
