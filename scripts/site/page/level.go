package page

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/highlight"
	"kaenlog/scripts/site/content/level"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

const (
	workshopPage = "workshop" // the list of levels
	levelPrefix  = "workshop-"

	// clientCallsPage has the application levels' calls in real clients.
	clientCallsPage = "client-calls"
)

// levelPages returns the name of each level's page.
func (c *course) levelPages() (names []string) {
	for _, lv := range c.levels[Languages()[0]] {
		names = append(names, levelPrefix+lv.Task.Level)
	}
	return names
}

// IsLevel reports whether this is the page of a level.
func (d *document) IsLevel() bool { return slices.Contains(d.levelPages(), d.Name) }

// levelOf returns the level that a page shows.
func (e *edition) levelOf(page string) *level.Level {
	return e.levels[e.Lang][slices.Index(e.levelPages(), page)]
}

// levelView is the data of the template "level".
type levelView struct {
	*level.Level
	Place     string // on the route
	Heading   template.HTML
	Situation string
	Layout    string // of a batch's bytes, if the task has that

	Hints                  []hint
	Excerpts               []template.HTML
	ClientCallsURL         string        // "" unless the program is an application
	RealProgram            template.HTML // ends the debrief
	LessonURL, LessonTitle string
	Onward                 routeLink
	OnCall                 *routeLink // nil unless that is another way on

	StartCode, SolutionCode template.HTML
	Data                    levelData
}

// levelData is what the page's script needs. site/ui/workshop/types.d.ts has the same.
type levelData struct {
	Name         string          `json:"name"`
	Program      string          `json:"program"`
	Solution     string          `json:"solution"`
	LanguageRule string          `json:"languageRule"`
	Opening      json.RawMessage `json:"opening"`
	Verdict      json.RawMessage `json:"verdict"`
}

// layOutLevel lays out a level's page. The element arranges all of it, even the h1.
func (d *document) layOutLevel() {
	var n *markdown.Directive
	if d.root.ChildCount() >= 2 {
		n, _ = d.root.FirstChild().NextSibling().(*markdown.Directive)
	}
	if n == nil || n.Name != "level" || n.Arg == "" || !n.HasChildren() {
		d.errs.Add(source.Start(d.file), "want an h1, and then :::level LESSON with the hints")
		return
	}
	l := &layout{document: d}
	view := l.levelView(n)
	if d.Heading != view.Task.Title {
		d.errorf(d.root.FirstChild(), "want the engine's title, %q", view.Task.Title)
	}
	d.addID(n, "program")
	l.addToOutline(n, fmt.Sprintf(":::level %s with %d hints", n.Arg, len(view.Hints)))
	d.Parts = []*part{{level: 1, wide: true, Exhibits: d.execute("level", view)}}
	d.Interactive = true
}

func (l *layout) levelView(n *markdown.Directive) levelView {
	lv := l.levelOf(l.Name)
	lessonPage, _, _ := strings.Cut(n.Arg, "#")
	situation, byteLayout, _ := strings.Cut(lv.Task.Task, "\n ")
	view := levelView{
		Level:        lv,
		Place:        l.RoutePlace(),
		Onward:       l.onwardLink(),
		Heading:      l.html(l.root.FirstChild()),
		Situation:    situation,
		Hints:        l.hints(markdown.Children(n)),
		LessonURL:    l.href(mention{l.pos(n), n.Arg}),
		LessonTitle:  l.titleOf(lessonPage),
		StartCode:    l.starlark(n, lv.Task.Program),
		SolutionCode: l.starlark(n, lv.Solution),
		Data: levelData{Name: lv.Task.Level, Program: lv.Task.Program, Solution: lv.Solution,
			LanguageRule: lv.LanguageRule, Opening: lv.Opening, Verdict: lv.Verdict},
	}
	if byteLayout != "" {
		view.Layout = " " + byteLayout
	}
	if lv.Track.Name == "application" {
		view.ClientCallsURL = l.href(mention{l.pos(n), clientCallsPage})
	}
	if p, levels, index := l.placeOf(l.Name); index+1 < len(levels) {
		view.OnCall = l.onCallLink(p)
	}
	for block := n.NextSibling(); block != nil; block = block.NextSibling() {
		if box, isDirective := block.(*markdown.Directive); isDirective && box.Name == "excerpt" {
			l.addToOutline(box, ":::excerpt "+box.Arg)
			view.Excerpts = append(view.Excerpts, l.excerpt(box))
		} else {
			view.RealProgram += l.realProgram(block)
		}
	}
	return view
}

// realProgram renders what follows a level's hints: a program, or a paragraph that links to one.
func (l *layout) realProgram(n ast.Node) template.HTML {
	if box, isDirective := n.(*markdown.Directive); isDirective && box.Name == "code" {
		l.addToOutline(n, ":::code "+box.Arg)
		return l.program(box)
	}
	if n.Kind() != ast.KindParagraph {
		l.errorf(n, "want only :::code, :::excerpt or paragraphs after :::level")
		return ""
	}
	return l.html(n)
}

func (l *layout) starlark(n ast.Node, code string) template.HTML {
	html, err := highlight.HTML("program.py", code)
	if err != nil {
		l.errorf(n, "%v", err)
	}
	return html
}

// levelList renders ":::levels": a card for each level, under the title of its part. The first
// card of each track has the track's name as its id.
func (l *layout) levelList() block {
	var parts []fields
	for _, p := range l.route {
		var cards []fields
		for i, name := range p.levels {
			lv := l.levelOf(name)
			cards = append(cards, fields{"Number": i + 1, "Page": l.pages[name],
				"Track": lv.Track.Name, "IsFirstOfTrack": lv == lv.Track.Levels[0],
				"Listing": faultListing(lv)})
		}
		if cards != nil {
			parts = append(parts, fields{"ID": p.id, "Title": l.practiceTitle(p), "Cards": cards})
		}
	}
	return block{kind: tool, wide: true, html: l.execute("levels", parts)}
}

// faultListing returns three lines of a starting program, and marks the one at which the first
// fault of its failure strikes. A damaged file strikes before the program's first line.
func faultListing(lv *level.Level) (listing []listingLine) {
	const count = 3
	isFault := func(row level.Row) bool { return row.Kind == "fault" }
	history := lv.Failure.History
	marked := cmp.Or(history[slices.IndexFunc(history, isFault)].Line, 1) - 1
	lines := strings.Split(strings.TrimSpace(lv.Task.Program), "\n")
	first := max(marked-count+1, 0)
	for i, text := range compactIndentation(lines[first : first+count]) {
		line := listingLine{Text: text}
		if first+i == marked {
			line.Note = "page.workshop.fault." + lv.Failure.FaultKinds[0]
		}
		listing = append(listing, line)
	}
	return listing
}

// compactIndentation removes the margin that all lines share, and halves what is left.
func compactIndentation(lines []string) (compact []string) {
	marginOf := func(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
	shared := marginOf(lines[0])
	for _, line := range lines {
		shared = min(shared, marginOf(line))
	}
	for _, line := range lines {
		margin := strings.Repeat(" ", (marginOf(line)-shared)/2)
		compact = append(compact, margin+strings.TrimSpace(line))
	}
	return compact
}
