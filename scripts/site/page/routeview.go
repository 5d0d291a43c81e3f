package page

// What pages show of the route. pages/progress/route.js adds the reader's progress.

import (
	"html/template"
	"slices"

	"kaenlog/scripts/site/content/markdown"
)

// routeLink is a way on from a page of the route.
type routeLink struct{ Href, Label string }

// crumb renders the line above a lesson's title.
func (d *document) crumb() template.HTML {
	if !d.IsLesson() {
		return ""
	}
	_, lessons, index := d.placeOf(d.Name)
	return d.execute("crumb", fields{"Place": d.RoutePlace(), "Chapter": d.chapter,
		"Lessons": lessons, "At": index})
}

// routeMap renders ":::route": a card for each lesson, and for each part's levels and incidents.
func (l *layout) routeMap(n *markdown.Directive) template.HTML {
	if n.Arg != "" || l.section == nil || len(l.route) == 0 { // it contains h3s
		l.errorf(n, ":::route takes no argument, comes after an h2, and needs parts in %s", orderFile)
	}
	var parts []fields
	var lessons, levels, incidents int
	for _, p := range l.route {
		var cards []fields
		for i, name := range p.lessons {
			cards = append(cards, fields{"Name": name, "Title": l.pages[name].Heading,
				"Number": i + 1, "IsFirst": lessons+i == 0})
		}
		parts = append(parts, fields{"Title": l.partTitle(p), "Lessons": cards,
			"Question": l.T("page.route.question." + p.id),
			"Practice": slices.Concat(l.practiceCard("levels", workshopPage, p.levels),
				l.practiceCard("incidents", onCallPage, p.incidents))})
		lessons += len(p.lessons)
		levels += len(p.levels)
		incidents += len(p.incidents)
	}
	count := l.T("page.route.count", "lessons", lessons, "levels", levels, "incidents", incidents)
	return l.execute("route", fields{"Parts": parts, "Count": count})
}

// practiceCard returns the card of a part's levels or incidents, if it has any. list is the page
// that lists all of that kind.
func (e *edition) practiceCard(kind, list string, names []string) []fields {
	if len(names) == 0 {
		return nil
	}
	return []fields{{"Kind": kind, "Title": e.T("page.shortcut." + list),
		"Pages": e.documents(names), "Task": e.T("page.route.task."+list, "count", len(names))}}
}

// practiceTitle returns the heading of a part's levels or incidents, in the list of all of them.
func (e *edition) practiceTitle(p *routePart) string {
	return e.T("page.route.after", "part", e.partTitle(p))
}

func (e *edition) documents(names []string) (pages []*document) {
	for _, name := range names {
		pages = append(pages, e.pages[name])
	}
	return pages
}

// startLink renders the front page's link to the first lesson.
func (d *document) startLink() template.HTML {
	if d.Name != homePage || len(d.route) == 0 {
		return ""
	}
	return d.execute("start", d.pages[d.route[0].lessons[0]])
}

// PartEnd renders the card after a part's last lesson, which leads to the part's levels and
// incidents, and to the next part. It returns "" on other pages.
func (d *document) PartEnd() template.HTML {
	p := d.partEndingWith(d.Name)
	if p == nil {
		return ""
	}
	card := fields{"Title": d.partTitle(p), "Lessons": d.documents(p.lessons),
		"Outcome": d.T("page.route.outcome." + p.id), "Level": nil, "OnCall": d.onCallLink(p),
		"Skip": nil}
	if len(p.levels) > 0 {
		level := d.pages[p.levels[0]]
		card["Level"] = routeLink{level.Name + ".html", d.T("page.route.write", "title", level.Heading)}
	}
	if index := slices.Index(d.route, p) + 1; index < len(d.route) {
		next := d.route[index]
		card["Skip"] = routeLink{next.lessons[0] + ".html",
			d.T("page.route.skip", "part", d.partTitle(next))}
	}
	return d.execute("part-end", card)
}

// onCallLink returns the link to a part's first incident, or nil if it has none.
func (e *edition) onCallLink(p *routePart) *routeLink {
	if len(p.incidents) == 0 {
		return nil
	}
	return &routeLink{p.incidents[0] + ".html", e.T("page.route.go-on-call")}
}

// onwardLink returns the link with which a level or an incident ends.
func (d *document) onwardLink() routeLink {
	next := d.nextOnRoute()
	switch {
	case next == nil:
		return routeLink{homePage + ".html#next", d.T("page.route.back")}
	case next.IsIncident() && d.IsIncident():
		return routeLink{next.Name + ".html", d.T("page.on-call.next-incident")}
	case next.IsIncident():
		return routeLink{next.Name + ".html", d.T("page.route.go-on-call")}
	}
	return routeLink{next.Name + ".html", d.T("page.route.next", "title", next.Heading)}
}
