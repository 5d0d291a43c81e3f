package page

import (
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"kaenlog/scripts/site/content/markdown"
)

// layout arranges a document's top-level blocks into parts.
type layout struct {
	*document
	blocks  []block
	section *section       // nil before the first h2
	count   map[string]int // of each directive so far
	strip   template.HTML  // under the title, if the page has a whole demo
}

func (d *document) layOut() {
	l := &layout{document: d, count: map[string]int{}}
	for _, n := range markdown.Children(d.root) {
		l.block(n)
	}
	l.blocks[0].html = d.crumb() + l.blocks[0].html + l.strip + d.demoLinks() + d.startLink()
	d.Parts = arrange(l.blocks)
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
	case *ast.Heading:
		l.heading(n)
		return
	case *east.Table:
		l.addToOutline(n, "a table")
	}
	l.add(n, block{html: l.html(n), isParagraph: n.Kind() == ast.KindParagraph})
}

func (l *layout) heading(n *ast.Heading) {
	id := markdown.HeadingID(n, l.src)
	l.addToOutline(n, "heading #"+id)
	b := block{level: n.Level, html: l.html(n)}
	if n.Level == 2 {
		l.section = l.sectionByID(id)
		b.section, b.folds = l.section, l.count["deeper"] > 0
	}
	l.add(n, b)
}

// oncePerPage lists the directives that take no argument, and that a page may have only once.
var oncePerPage = []string{
	"inspector", "audit", "key", "http", "references", "glossary", "deeper", "incidents",
	"levels", "whole-demo", "demos", "tools",
}

func (l *layout) directive(n *markdown.Directive) {
	if slices.Contains(oncePerPage, n.Name) && (n.Arg != "" || l.count[n.Name] > 1) {
		l.errorf(n, ":::%s takes no argument and may appear once on a page", n.Name)
		return
	}
	if _, isScenario := l.scenarios[n.Arg]; isScenario && n.Name == "golden" {
		l.add(n, l.goldenScenario(n))
		return
	}
	if l.section == nil && (n.Name == "golden" || n.Name == "http") { // both contain an h3
		l.errorf(n, ":::%s must come after an h2", n.Name)
		return
	}
	switch n.Name {
	case "golden":
		l.add(n, l.goldenOutput(n))
	case "whole-demo":
		l.add(n, l.wholeDemo(n))
	case "playground":
		l.add(n, l.playground(n))
	case "guide":
		l.guide(n)
	case "exercise":
		l.add(n, l.exercise(n))
	case "demos":
		l.add(n, l.demoCards(n))
	case "tools":
		l.add(n, l.toolCards(n))
	case "incidents":
		l.add(n, l.incidentList())
	case "incident":
		l.errorf(n, ":::incident belongs on the page %q", incidentPrefix+n.Arg)
	case "levels":
		l.add(n, l.levelList())
	case "level":
		l.errorf(n, ":::level belongs on a page %sNAME", levelPrefix)
	case "inspector":
		l.Interactive = l.Interactive || l.assets.Medium == Site
		l.add(n, block{kind: tool, wide: true, html: l.execute("inspector", l.assets.Medium == Site)})
	case "audit":
		l.Interactive = true
		l.add(n, block{kind: tool, wide: true, html: l.execute("audit", nil)})
	case "key":
		l.add(n, block{kind: tool, wide: true, html: l.pictureKey()})
	case "trace":
		l.add(n, block{kind: figure, html: l.picture(n)})
	case "excerpt":
		l.add(n, block{kind: listing, html: l.excerpt(n)})
	case "http":
		l.add(n, block{kind: tool, html: l.httpForm(n)})
	default:
		l.proseDirective(n)
	}
}

// proseDirective adds a directive that has no exhibit.
func (l *layout) proseDirective(n *markdown.Directive) {
	switch n.Name {
	case "answer":
		l.add(n, block{html: l.guideAnswer(n)})
	case "code":
		l.add(n, block{html: l.program(n), isProgram: true})
	case "on-kafka":
		l.add(n, block{html: l.programsOnKafka()})
	case "setup":
		l.add(n, block{html: l.languageSetup(n)})
	case "quiz":
		l.add(n, block{html: l.quiz(n)})
	case "predict":
		l.add(n, block{html: l.predict(n)})
	case "note":
		l.add(n, block{html: l.note(n)})
	case "references":
		l.add(n, block{html: l.referenceList(n)})
	case "glossary":
		l.add(n, block{html: l.glossary(n)})
	case "script":
		l.add(n, block{html: l.scriptReference(n)})
	case "element":
		l.add(n, block{html: l.fileTable(n)})
	case "downloads":
		l.add(n, block{html: l.downloadList(n)})
	case "route":
		l.add(n, block{html: l.routeMap(n)})
	case "deeper":
		l.deeper(n)
	case "subject":
		l.subject(n)
	case "":
		l.errorf(n, "::: has nothing to close")
	default:
		l.errorf(n, "unknown directive %q: use golden, playground, guide, exercise, inspector, "+
			"audit, key, trace, http, quiz, predict, note, references, glossary, script, element, "+
			"code, excerpt, setup or subject", ":::"+n.Name)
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

func (l *layout) add(n ast.Node, b block) {
	if b.kind != prose && (len(l.blocks) == 0 || l.blocks[0].level != 1) {
		l.errorf(n, "an exhibit must come after the h1")
	}
	l.blocks = append(l.blocks, b)
}

// playerLayout returns the data-layout of the next player.
func (l *layout) playerLayout() string {
	isPlayer := func(b block) bool { return b.kind == player }
	if l.Name == homePage && l.section == nil && !slices.ContainsFunc(l.blocks, isPlayer) {
		return "card"
	}
	return "pinned"
}

// subject begins a group in the table of contents, with the h2 that follows.
func (l *layout) subject(n *markdown.Directive) {
	heading, ok := n.NextSibling().(*ast.Heading)
	if !ok || heading.Level != 2 {
		l.errorf(n, ":::subject must come directly before an h2")
		return
	}
	l.sectionByID(markdown.HeadingID(heading, l.src)).Subject = l.T("page.subject." + n.Arg)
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
