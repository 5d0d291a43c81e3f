package page

import (
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	east "github.com/yuin/goldmark/extension/ast"

	"kaenlog/scripts/site/excerpt"
	"kaenlog/scripts/site/markdown"
	"kaenlog/scripts/site/source"
)

// part is a run of prose and the exhibits beside it. A new part starts at each h2, and where prose
// follows an exhibit.
type part struct {
	Prose, Exhibits template.HTML
	level           int // of the h1 or h2 that it starts with; 0 for neither
	wide            bool
}

// Classes returns the part's CSS classes.
func (p *part) Classes() string {
	classes := []string{"part goes-on", "part has-title has-heading", "part has-heading asks"}[p.level]
	if p.Exhibits == "" {
		classes += " words-only"
	}
	if p.wide {
		classes += " wide"
	}
	return classes
}

// layout arranges a document's top-level blocks into parts.
type layout struct {
	*document
	part    *part
	section *section       // nil before the first h2
	anchors template.HTML  // waiting for the next block
	count   map[string]int // of each directive so far
}

func (d *document) layOut() {
	l := &layout{document: d, part: &part{}, count: map[string]int{}}
	d.Parts = []*part{l.part}
	for _, n := range markdown.Children(d.root) {
		l.block(n)
	}
	if l.part.Exhibits != "" {
		l.part.Exhibits += l.anchors
	} else {
		l.part.Prose += l.anchors
	}
	if len(d.citations) > 0 && l.count["references"] == 0 {
		d.errs.Add(d.citations[0].Pos, "the page has citations but no :::references")
	}
	d.checkGoldenIsComplete()
}

func (l *layout) block(n ast.Node) {
	switch n := n.(type) {
	case *markdown.Directive:
		l.addToOutline(n, strings.TrimSpace(":::"+n.Name+" "+n.Arg))
		l.count[n.Name]++
		l.directive(n)
		return
	case *ast.FencedCodeBlock:
		if _, name := l.fenceInfo(n); name != "" {
			l.addToOutline(n, "excerpt "+name)
			l.addExhibit(n, l.excerpt(n, name))
			return
		}
	case *ast.Heading:
		id := markdown.HeadingID(n)
		l.addToOutline(n, "heading #"+id)
		if n.Level == 2 {
			l.startPart()
			l.section = l.sectionByID(id)
		}
		if n.Level <= 2 {
			l.part.level = n.Level
		}
	case *east.Table:
		l.addToOutline(n, "a table")
	}
	l.addProse(l.html(n))
}

func (l *layout) directive(n *markdown.Directive) {
	if slices.Contains([]string{"inspector", "http", "references", "glossary"}, n.Name) &&
		(n.Arg != "" || l.count[n.Name] > 1) {
		l.errorf(n, ":::%s takes no argument and may appear once on a page", n.Name)
		return
	}
	if _, isScenario := l.scenarios[n.Arg]; isScenario && n.Name == "golden" {
		l.addExhibit(n, l.goldenScenario(n))
		return
	}
	if l.section == nil && (n.Name == "golden" || n.Name == "http") { // both contain an h3
		l.errorf(n, ":::%s must come after an h2", n.Name)
		return
	}
	switch n.Name {
	case "golden":
		l.addExhibit(n, l.goldenOutput(n))
	case "playground":
		l.addExhibit(n, l.playground(n))
	case "inspector":
		l.part.wide, l.Interactive = true, l.Interactive || l.assets.Medium == Site
		l.addExhibit(n, l.execute("inspector", l.assets.Medium == Site))
	case "trace":
		l.addExhibit(n, l.picture(n))
	case "http":
		l.addExhibit(n, l.httpForm(n))
	case "quiz":
		l.addProse(l.quiz(n))
	case "predict":
		l.addProse(l.predict(n))
	case "note":
		l.addProse(l.note(n))
	case "references":
		l.addProse(l.referenceList(n))
	case "glossary":
		l.addProse(l.glossary(n))
	case "element":
		l.addProse(l.elementTable(n))
	case "anchor":
		l.anchor(n)
	case "":
		l.errorf(n, "::: has nothing to close")
	default:
		l.errorf(n, "unknown directive %q: use golden, playground, inspector, trace, http, quiz, "+
			"predict, note, references, glossary, element or anchor", ":::"+n.Name)
	}
}

func (d *document) sectionByID(id string) *section {
	if i := slices.IndexFunc(d.sections, func(s *section) bool { return s.ID == id }); i >= 0 {
		return d.sections[i]
	}
	return nil
}

func (l *layout) addToOutline(n ast.Node, what string) {
	l.outline = append(l.outline, mention{l.pos(n), what})
}

func (l *layout) startPart() {
	l.part = &part{}
	l.Parts = append(l.Parts, l.part)
}

func (l *layout) addProse(html template.HTML) {
	if l.part.Exhibits != "" {
		l.startPart()
	}
	l.part.Prose += l.anchors + html
	l.anchors = ""
}

func (l *layout) addExhibit(n ast.Node, html template.HTML) {
	if l.Parts[0].level == 0 {
		l.errorf(n, "an exhibit must come after the h1")
	}
	l.part.Exhibits += l.anchors + html
	l.anchors = ""
}

func (l *layout) anchor(n *markdown.Directive) {
	if n.Arg == "" {
		l.errorf(n, "want :::anchor ID [ID...]")
	}
	for _, id := range strings.Fields(n.Arg) {
		source.CheckID(l.pos(n), id, l.errs)
		l.addID(n, id)
		l.anchors += `<span id="` + escape(id) + `"></span>`
	}
}

func (l *layout) note(n *markdown.Directive) template.HTML {
	switch {
	case n.Arg != "kafka":
		l.errorf(n, "want :::note kafka, found %q", n.Arg)
	case !n.HasChildren():
		l.errorf(n, "empty note")
	case l.section != nil && l.section.hasNote:
		l.errorf(n, "a second :::note kafka under one h2")
	case l.section != nil:
		l.section.hasNote = true
	}
	return l.execute("note", l.html(markdown.Children(n)...))
}

func (l *layout) excerpt(n ast.Node, name string) template.HTML {
	x, ok := l.excerpts[name]
	if !ok {
		l.errorf(n, "no //lesson:begin %s in engine/, wasm/ or scripts/", name)
	}
	l.used[x.Pos] = true
	code, err := excerpt.Highlight(x.Code)
	if err != nil {
		l.errorf(n, "%v", err)
	}
	return l.execute("excerpt", fields{"File": x.File, "Code": code})
}
