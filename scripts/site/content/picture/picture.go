// Package picture lays out the diagrams that lessons show with ":::trace". Each is a list of shapes
// and steps, which package page writes as SVG and sentences.
//
// A picture depends only on a demo's run. It is drawn 288 px wide, with text of 12 px or more. Its
// labels are the same in every language, and each step names the message that describes it.
package picture

import (
	"fmt"

	"kaenlog/engine/demo"
)

// Width is what every picture is wide, in CSS pixels: a phone of 320 less its margins.
const Width = 288

// Picture is what there is to draw, and the steps in which it comes about.
type Picture struct {
	Name          string
	Width, Height int
	Steps         []Step
	Shapes        []Shape // in the order in which they are painted
}

// Step is one sentence of a picture: its key in the pages' words, and what it says.
type Step struct {
	Word   string
	Values []demo.Value
}

// Kind is what a shape is: the name of its element in SVG.
type Kind string

// The kinds of shapes.
const (
	Rect Kind = "rect"
	Path Kind = "path"
	Text Kind = "text"
)

// Shape is one thing that is drawn. It can be seen from step From to step To, counted from 1;
// a From of 0 is from the start, a To of 0 to the end.
type Shape struct {
	Kind       Kind
	X, Y, W, H int    // a rect's box; a text's X and baseline Y, and W the length it is set to
	D          string // a path's data
	Class      string // roles of the site's tokens, separated by spaces
	Text       string
	From, To   int
}

// At tells whether the shape is to be seen at a step.
func (s *Shape) At(step int) bool { return s.From <= step && (s.To == 0 || step <= s.To) }

// Attributes gives the shape's attributes, names and values in turn, in the order in which
// they are written.
func (s *Shape) Attributes() []string {
	a := []string{"class", s.Class}
	number := func(name string, n int) { a = append(a, name, itoa(n)) }
	switch s.Kind {
	case Path:
		a = append(a, "d", s.D)
	case Rect:
		number("x", s.X)
		number("y", s.Y)
		number("width", s.W)
		number("height", s.H)
	case Text:
		number("x", s.X)
		number("y", s.Y)
		if s.W > 0 {
			number("textLength", s.W)
		}
	}
	if s.From > 1 {
		number("data-from", s.From)
	}
	if s.To > 0 {
		number("data-to", s.To)
	}
	return a
}

// drawers lists the pictures of each demo.
var drawers = []struct {
	demo, name string
	draw       func(*canvas) error
}{
	{"produce", "frame", drawFrame},
	{"produce", "batch", drawBatch},
	{"dedup", "marks", drawMarks},
}

// Names returns the names of a demo's pictures, if it has any.
func Names(demo string) []string {
	var names []string
	for _, d := range drawers {
		if d.demo == demo {
			names = append(names, d.name)
		}
	}
	return names
}

// Of draws one picture of a run.
//
// Errors: for a picture that the demo does not have, and for a run that lacks what is drawn.
func Of(run *demo.Run, name string) (*Picture, error) {
	for _, d := range drawers {
		if d.demo != run.Demo || d.name != name {
			continue
		}
		c := &canvas{run: run, p: &Picture{Name: name, Width: Width}}
		if err := d.draw(c); err != nil {
			return nil, fmt.Errorf("picture %s: %w", name, err)
		}
		return c.p, nil
	}
	return nil, fmt.Errorf("%s has no picture %q", run.Demo, name)
}
