package page

import (
	"fmt"
	"io"
	"slices"

	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/markdown"
)

// StepList selects what ListSteps writes.
type StepList struct {
	Lang   string
	Page   string // "" for all
	Events bool   // all of a step's events, and not only its key event
}

// ListSteps writes each guided step, in reading order, with the sentence that it rests on.
func (s *Sources) ListSteps(w io.Writer, list StepList) error {
	c := s.newCourse(Assets{})
	if err := c.run(c.loadEditions, c.loadProseData, c.parsePages, c.layOutPages); err != nil {
		return err
	}
	i, names := slices.Index(Languages(), list.Lang), c.order
	if i < 0 {
		return fmt.Errorf("unknown language %q: use th or en", list.Lang)
	}
	if list.Page != "" {
		if names = []string{list.Page}; !slices.Contains(c.order, list.Page) {
			return fmt.Errorf("unknown page %q: it is not in %s", list.Page, orderFile)
		}
	}
	for _, name := range names {
		d := c.editions[i].pages[name]
		for _, n := range markdown.Children(d.root) {
			if dir, ok := n.(*markdown.Directive); ok && dir.Name == "guide" {
				d.listSteps(w, dir, list.Events)
			}
		}
	}
	return nil
}

func (d *document) listSteps(w io.Writer, n *markdown.Directive, allEvents bool) {
	fmt.Fprintf(w, "%s: %s\n", d.Name, n.Arg)
	g := d.guides[n.Arg]
	for i, item := range markdown.Children(n.FirstChild())[:len(g.Steps)] {
		events, key := g.Events(i, d.Lang == "th")
		label := item.FirstChild()
		fmt.Fprintf(w, "  %d. %s (%d)\n", i+1, markdown.PlainText(label, d.src), len(events))
		if g.Steps[i].Guess != nil {
			fmt.Fprintf(w, "     ? %s\n", markdown.PlainText(label.NextSibling(), d.src))
		}
		listEvents(w, events, key, allEvents)
	}
	if g.Slider == nil {
		return
	}
	label := markdown.PlainText(n.FirstChild().LastChild().FirstChild(), d.src)
	for _, value := range g.Slider.Values {
		events, key := g.Slider.Events(value, d.Lang == "th")
		fmt.Fprintf(w, "  %s = %d (%d)\n", label, value, len(events))
		listEvents(w, events, key, allEvents)
	}
}

func listEvents(w io.Writer, events []guide.Event, key int, allEvents bool) {
	for i, e := range events {
		if i == key {
			fmt.Fprintf(w, "     > %s: %s\n", e.Kind, e.Text)
		} else if allEvents {
			fmt.Fprintf(w, "       %s: %s\n", e.Kind, e.Text)
		}
	}
}
