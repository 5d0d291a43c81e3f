package page

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/incident"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

const (
	onCallPage     = "on-call" // the list of incidents
	incidentPrefix = "on-call-"
)

// incidentPages returns the name of each incident's page.
func (c *course) incidentPages() (names []string) {
	for _, in := range c.incidents {
		names = append(names, incidentPrefix+in.Name)
	}
	return names
}

// IsIncident reports whether this is the page of an incident.
func (d *document) IsIncident() bool { return slices.Contains(d.incidentPages(), d.Name) }

// incidentOf returns the incident that a page shows.
func (c *course) incidentOf(page string) *playedIncident {
	return c.incidents[slices.Index(c.incidentPages(), page)]
}

// incidentProse is the Markdown of an incident's page.
type incidentProse struct {
	heading, directive            ast.Node
	alert, hints, cause, evidence []ast.Node
}

// incidentProse returns nil, and reports an error, if the page lacks the shape of an incident's.
func (d *document) incidentProse() *incidentProse {
	name := strings.TrimPrefix(d.Name, incidentPrefix)
	n, isDirective := d.root.LastChild().(*markdown.Directive)
	if d.root.ChildCount() != 2 || !isDirective || n.Name != "incident" || n.Arg != name {
		d.errs.Add(source.Start(d.file), "want only an h1 and :::incident %s on this page", name)
		return nil
	}
	sections := splitAtRules(n)
	isEmpty := func(blocks []ast.Node) bool { return len(blocks) == 0 }
	if len(sections) != 4 || slices.ContainsFunc(sections, isEmpty) {
		d.errorf(n, "an incident needs an alert, hints, the cause and the evidence, between --- lines")
		return nil
	}
	return &incidentProse{
		heading:   d.root.FirstChild(),
		directive: n,
		alert:     sections[0],
		hints:     sections[1],
		cause:     sections[2],
		evidence:  sections[3],
	}
}

// incidentView is the data of the templates "incident" and "incident-plain".
type incidentView struct {
	*playedIncident
	Lang         string
	Place        string // on the route
	MaxChanges   int
	Run          *incidentReplay
	RunsURL      string // "" where the engine needs no download
	Confirmation string // what Kafka has confirmed, or ""

	Heading, AlertText, Cause, Evidence template.HTML
	Hints                               []hint
	LessonURL, LessonTitle              string
	Onward                              routeLink
}

// layOutIncident lays out an incident's page. The element arranges all of it, even the h1.
func (d *document) layOutIncident() {
	prose := d.incidentProse()
	if prose == nil {
		return
	}
	l := &layout{document: d}
	if strings.Contains(string(d.html(slices.Concat(prose.alert, prose.hints)...)), "</a>") {
		d.errorf(prose.directive, "an alert or a hint cannot have a link, which may give the cause away")
	}
	if len(d.citations) > 0 {
		d.errs.Add(d.citations[0].Pos, "an incident cannot have a citation: leave that to its lesson")
	}
	view := l.incidentView(prose)
	d.addID(prose.directive, view.Name)
	l.addToOutline(prose.directive, fmt.Sprintf("%d hints", len(view.Hints)))

	whole := &part{level: 1, wide: true, Exhibits: d.execute("incident", view)}
	if d.assets.Medium != Single { // that file cannot open without scripts
		whole.After = d.execute("incident-plain", view)
	}
	d.Parts = []*part{whole}
	d.Interactive = true
}

func (l *layout) incidentView(prose *incidentProse) incidentView {
	in := l.incidentOf(l.Name)
	lessonPage, _, _ := strings.Cut(in.Lesson, "#")
	view := incidentView{
		playedIncident: in,
		Lang:           l.Lang,
		Place:          l.RoutePlace(),
		Onward:         l.onwardLink(),
		MaxChanges:     incident.MaxChanges,
		Run:            in.replays[l.Lang],
		Confirmation:   l.incidentMarkText(in),
		Heading:        l.html(prose.heading),
		AlertText:      l.html(prose.alert...),
		Cause:          l.html(prose.cause...),
		Evidence:       l.html(prose.evidence...),
		Hints:          l.hints(prose.hints),
		LessonURL:      l.href(mention{in.pos(), in.Lesson}),
		LessonTitle:    l.titleOf(lessonPage),
	}
	if l.assets.RunsDir != "" {
		view.RunsURL = l.addRuns(l.Name, view.Run.runs)
	}
	return view
}

// incidentList renders ":::incidents": a card for each, under the title of its part.
// pages/progress/on-call.js adds the reader's progress.
func (l *layout) incidentList() block {
	var parts []fields
	for _, p := range l.route {
		var cards []fields
		for _, name := range p.incidents {
			in := l.incidentOf(name)
			cards = append(cards, fields{
				"Page":       l.pages[name],
				"Chart":      in.replays[l.Lang].Charts[0],
				"Difficulty": in.Difficulty,
				"Minutes":    in.Minutes,
			})
		}
		if cards != nil {
			parts = append(parts, fields{"ID": p.id, "Title": l.practiceTitle(p), "Cards": cards})
		}
	}
	list := fields{"Parts": parts, "Count": len(l.incidents)}
	return block{kind: tool, wide: true, html: l.execute("incidents", list)}
}
