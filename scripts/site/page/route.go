package page

import (
	"html/template"
	"slices"

	"kaenlog/scripts/site/markdown"
	"kaenlog/scripts/site/source"
)

// routePart is a named run of lessons. The route is all of them, in the order of orderFile.
type routePart struct {
	id      string
	lessons []string // page names
}

// loadRoutePart reads an entry {"part": ID, "lessons": [PAGE…]} of orderFile.
func (c *course) loadRoutePart(n *source.Node) {
	n.CheckFields([]string{"part"}, nil, []string{"lessons"}, c.errs)
	lessons := n.Fields["lessons"]
	if lessons == nil || len(lessons.Items) == 0 {
		c.errs.Add(n.Pos, `a part of the route needs "lessons": a list of pages`)
		return
	}
	p := routePart{id: n.Get("part")}
	for _, lesson := range lessons.Items {
		c.addPage(lesson)
		p.lessons = append(p.lessons, lesson.Text)
	}
	c.route = append(c.route, p)
}

// partOf returns the part that has a page, and the page's index in it; nil if it is no lesson.
func (c *course) partOf(name string) (*routePart, int) {
	for i, p := range c.route {
		if at := slices.Index(p.lessons, name); at >= 0 {
			return &c.route[i], at
		}
	}
	return nil, 0
}

func (e *edition) partTitle(p *routePart) string { return e.T("page.route.part." + p.id) }

// RoutePlace returns where the page is in the route: "Basics, lesson 2 of 5"; "" for no lesson.
func (d *document) RoutePlace() string {
	p, at := d.partOf(d.Name)
	if p == nil {
		return ""
	}
	return d.T("page.route.place", "part", d.partTitle(p), "number", at+1, "all", len(p.lessons))
}

// crumb renders the line above a lesson's title.
func (d *document) crumb() template.HTML {
	p, at := d.partOf(d.Name)
	if p == nil {
		return ""
	}
	return d.execute("crumb", fields{"Place": d.RoutePlace(), "Lessons": p.lessons, "At": at})
}

// routeMap renders ":::route": a card for each lesson. js/route.js adds the reader's progress.
func (l *layout) routeMap(n *markdown.Directive) template.HTML {
	if n.Arg != "" || l.section == nil || len(l.route) == 0 { // it contains h3s
		l.errorf(n, ":::route takes no argument, comes after an h2, and needs parts in %s", orderFile)
	}
	var parts []fields
	count := 0
	for _, p := range l.route {
		var cards []fields
		for i, name := range p.lessons {
			cards = append(cards, fields{"Name": name, "Title": l.pages[name].Heading,
				"Number": i + 1, "IsFirst": count == 0})
			count++
		}
		parts = append(parts, fields{"Title": l.partTitle(&p), "Lessons": cards,
			"Question": l.T("page.route.question." + p.id)})
	}
	return l.execute("route", fields{"Parts": parts, "Count": count})
}

// startLink renders the front page's link to the first lesson.
func (d *document) startLink() template.HTML {
	if d.Name != homePage || len(d.route) == 0 {
		return ""
	}
	return d.execute("start", d.pages[d.route[0].lessons[0]])
}
