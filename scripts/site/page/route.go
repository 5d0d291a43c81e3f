package page

import (
	"slices"

	"kaenlog/scripts/site/content/source"
)

// routePart is a part of the course: its lessons, and then the levels and incidents that need
// nothing from a later part. The route is all parts, in the order of orderFile.
type routePart struct {
	id                         string
	lessons, levels, incidents []string // page names
}

// practice returns the pages that follow the part's lessons.
func (p *routePart) practice() []string { return slices.Concat(p.levels, p.incidents) }

// loadRoutePart reads an entry of orderFile that has "part", "lessons", "levels" and "incidents".
func (c *course) loadRoutePart(n *source.Node) {
	n.CheckFields([]string{"part"}, nil, []string{"lessons", "levels", "incidents"}, c.errs)
	lessons := n.Fields["lessons"]
	if lessons == nil || len(lessons.Items) == 0 {
		c.errs.Add(n.Pos, `a part of the route needs "lessons": a list of pages`)
		return
	}
	p := &routePart{id: n.Get("part")}
	c.route = append(c.route, p)
	for _, lesson := range lessons.Items {
		c.addPage(lesson)
		p.lessons = append(p.lessons, lesson.Text)
	}
	c.loadPractice(n.Fields["levels"], levelPrefix, c.levelPages(), &p.levels)
	c.loadPractice(n.Fields["incidents"], incidentPrefix, c.incidentPages(), &p.incidents)
}

// loadPractice adds the page of each level or incident in a list, which may be nil, to pages.
func (c *course) loadPractice(list *source.Node, prefix string, known []string, pages *[]string) {
	if list == nil {
		return
	}
	for _, item := range list.Items {
		name := prefix + item.Text
		switch p, _, _ := c.placeOf(name); {
		case !slices.Contains(known, name):
			c.errs.Add(item.Pos, "unknown level or incident %q", item.Text)
		case p != nil:
			c.errs.Add(item.Pos, "duplicate page %q", name)
		default:
			*pages = append(*pages, name)
		}
	}
}

// checkRouteIsComplete reports the levels and incidents that belong to no part.
func (c *course) checkRouteIsComplete(pos source.Pos) {
	for _, name := range slices.Concat(c.levelPages(), c.incidentPages()) {
		if p, _, _ := c.placeOf(name); p == nil {
			c.errs.Add(pos, "no part of the route has %q", name)
		}
	}
}

// placeOf returns the part that has a page, that part's pages of the same kind, and the page's
// index among them. The part is nil if the page is not on the route.
func (c *course) placeOf(name string) (p *routePart, peers []string, index int) {
	for _, p := range c.route {
		for _, peers := range [][]string{p.lessons, p.levels, p.incidents} {
			if index := slices.Index(peers, name); index >= 0 {
				return p, peers, index
			}
		}
	}
	return nil, nil, 0
}

// partEndingWith returns the part whose last lesson is this page, or nil.
func (c *course) partEndingWith(name string) *routePart {
	for _, p := range c.route {
		if p.lessons[len(p.lessons)-1] == name {
			return p
		}
	}
	return nil
}

// nextOnRoute returns the lesson, level or incident after this one; nil at the route's end.
func (d *document) nextOnRoute() *document {
	var names []string
	for _, p := range d.route {
		names = slices.Concat(names, p.lessons, p.practice())
	}
	if next := slices.Index(names, d.Name) + 1; next < len(names) {
		return d.pages[names[next]]
	}
	return nil
}

// IsLesson reports whether this page is a lesson of the route.
func (d *document) IsLesson() bool {
	p, _, _ := d.placeOf(d.Name)
	return p != nil && slices.Contains(p.lessons, d.Name)
}

// kind returns "lesson", "level", "incident" or, for a page that is not on the route, "".
func (d *document) kind() string {
	switch {
	case d.IsLesson():
		return "lesson"
	case d.IsLevel():
		return "level"
	case d.IsIncident():
		return "incident"
	}
	return ""
}

func (e *edition) partTitle(p *routePart) string { return e.T("page.route.part." + p.id) }

// RoutePlace returns where the page is on the route, such as "Basics, lesson 2 of 5", or "".
func (d *document) RoutePlace() string {
	p, peers, index := d.placeOf(d.Name)
	if p == nil {
		return ""
	}
	return d.T("page.route.place."+d.kind(),
		"part", d.partTitle(p), "number", index+1, "all", len(peers))
}
