package picture

import (
	"strconv"
	"strings"

	"kaenlog/engine/demo"
)

// canvas is a picture under way. What is added is seen from the step that was begun last.
type canvas struct {
	run *demo.Run
	p   *Picture
}

// step begins a step: the names of its numbers, with spaces between, and the numbers.
func (c *canvas) step(word, names string, numbers ...int64) *Step {
	c.p.Steps = append(c.p.Steps, Step{Word: c.p.Name + "." + word})
	s := &c.p.Steps[len(c.p.Steps)-1]
	for i, name := range strings.Fields(names) {
		s.with(name, numbers[i])
	}
	return s
}

// with adds a value that is no number, or may be none.
func (s *Step) with(name string, v any) *Step {
	s.Values = append(s.Values, demo.Value{Name: name, V: v})
	return s
}

func (c *canvas) add(s Shape) *Shape {
	if n := len(c.p.Steps); n > 1 {
		s.From = n
	}
	c.p.Shapes = append(c.p.Shapes, s)
	return &c.p.Shapes[len(c.p.Shapes)-1]
}

func (c *canvas) rect(class string, x, y, w, h int) *Shape {
	return c.add(Shape{Kind: Rect, Class: class, X: x, Y: y, W: w, H: h})
}

func (c *canvas) text(class string, x, y int, text string) *Shape {
	return c.add(Shape{Kind: Text, Class: class, X: x, Y: y, Text: text})
}

// path adds a path; every # of its data stands for the next number.
func (c *canvas) path(class, form string, numbers ...int) *Shape {
	return c.add(Shape{Kind: Path, Class: class, D: data("", form, numbers...)})
}

// data adds to a path's data, spelled as briefly as it can be read: form's # are the numbers.
func data(d, form string, numbers ...int) string {
	for i := range len(form) {
		if form[i] != '#' {
			d += form[i : i+1]
			continue
		}
		if i > 0 && form[i-1] == '#' && numbers[0] >= 0 {
			d += " "
		}
		d += itoa(numbers[0])
		numbers = numbers[1:]
	}
	return d
}

func itoa[N int | int64](n N) string { return strconv.FormatInt(int64(n), 10) }
