package page

import (
	"cmp"
	"html/template"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	east "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/util"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/markdown"
)

func (d *document) parse(src string) {
	d.src = []byte(src)
	d.root = markdown.Parse(d.src)
	d.walk(d.root, nil)
}

// walk checks a subtree and resolves its values, links, citations and code, children first. Inside
// a predict directive, run is that directive's run.
func (d *document) walk(n ast.Node, run *demo.Run) {
	if dir, ok := n.(*markdown.Directive); ok {
		run = d.enterDirective(dir)
	}
	for _, child := range markdown.Children(n) {
		d.walk(child, run)
	}
	switch n.Kind() {
	case ast.KindParagraph, ast.KindHeading, east.KindTableCell:
		if offset, err := markdown.CheckStray(n, d.src); err != nil {
			d.errs.Add(d.posAt(offset), "%v", err)
		}
	}
	switch n := n.(type) {
	case *ast.HTMLBlock, *ast.RawHTML:
		d.errorf(n, "HTML is not allowed: use a directive")
	case *ast.Image:
		d.errorf(n, "images are not allowed: use :::trace")
	case *ast.AutoLink:
		d.errorf(n, "external links are not allowed: cite a reference with [^key]")
	case *ast.ListItem:
		if extension.IsTask(n) {
			d.checkCheckboxPlace(n)
		}
	case *ast.Text:
		d.checkSpelling(d.pos(n), n.Value.Str(d.src))
	case *markdown.Ref:
		if n.Citation {
			d.cite(n)
		} else {
			n.Value = d.value(n, n.Name, run)
			markdown.SetHTML(n, escape(n.Value))
		}
	case *ast.Heading:
		d.heading(n)
	case *ast.CodeBlock:
		d.codeBlock(n)
	case *ast.CodeSpan:
		d.codeSpan(n, run)
	case *ast.Link:
		d.link(n)
	case *east.Table:
		d.markdownTable(n, "")
	}
}

func escape(text string) template.HTML { return template.HTML(util.EscapeHTML([]byte(text))) }

func (d *document) checkCheckboxPlace(item *ast.ListItem) {
	owner, want := item.Parent().Parent(), "quiz"
	if owner.Kind() == ast.KindListItem {
		owner, want = owner.Parent().Parent(), "guide"
	}
	if dir, ok := owner.(*markdown.Directive); !ok || dir.Name != want {
		d.errorf(item, "checkboxes are allowed only in :::quiz, and in a step of :::guide")
	}
}

// enterDirective checks a directive's placement, and returns its run if it is a predict.
func (d *document) enterDirective(n *markdown.Directive) *demo.Run {
	if n.Parent() != d.root {
		d.errorf(n, "a directive cannot be inside a list, quote or other directive")
	}
	if n.Unclosed {
		d.errorf(n, ":::%s has no closing ::: line", n.Name)
	}
	if n.Name != "predict" {
		return nil
	}
	p, err := runPredict(n.Arg, d.Lang)
	if err != nil {
		d.errorf(n, "%v", err)
		return nil
	}
	d.predicts[n] = p
	return p.run
}

func (d *document) heading(h *ast.Heading) {
	id, text := markdown.HeadingID(h, d.src), markdown.PlainText(h, d.src)
	switch {
	case h.Parent() != d.root:
		d.errorf(h, "a heading cannot be inside a list, quote or directive")
	case id == "":
		d.errorf(h, "heading has no id: end it with {#name}")
	case d.Heading == "" && h.Level != 1:
		d.errorf(h, "a page must begin with an h1")
	case d.Heading != "" && h.Level == 1:
		d.errorf(h, "a page has only one h1")
	case h.Level > 3, h.Level == 3 && len(d.sections) == 0:
		d.errorf(h, "unexpected h%d: use h2, and h3 below it", h.Level)
	default:
		d.addID(h, id)
	}
	switch h.Level {
	case 1:
		d.Heading = text
	case 2:
		d.sections = append(d.sections, &section{ID: id, Title: text})
	}
}

var (
	valueInCode = regexp.MustCompile(`\{\{.*?\}\}`)
	// malformedValue matches a value that has lost some of its braces.
	malformedValue = regexp.MustCompile(`\{` + qualifiedValue + `|` + qualifiedValue + `(?:,id)?\}`)
)

const qualifiedValue = `[a-z]+:[a-z0-9-]+\.[a-z0-9-]+(?:\[[0-9]+\])?\.[a-zA-Z0-9]+`

// codeSpan fills in values, the only markup that applies inside code.
func (d *document) codeSpan(n *ast.CodeSpan, run *demo.Run) {
	text := valueInCode.ReplaceAllStringFunc(markdown.PlainText(n, d.src), func(m string) string {
		return d.value(n, strings.TrimSpace(m[2:len(m)-2]), run)
	})
	if m := malformedValue.FindString(text); m != "" {
		d.errorf(n, "stray %q: a value is {{demo:section.line.value}}", m)
	}
	n.Value = markdown.Literal(text) // for PlainText
	markdown.SetHTML(n, d.execute("code", text))
}

func (d *document) codeBlock(n *ast.CodeBlock) {
	info := strings.TrimSpace(n.Info.Str(d.src))
	switch {
	case n.CodeBlockKind == ast.CodeBlockKindIndented:
		d.errorf(n, "indented code is not allowed: put it between ``` lines")
	case info == "text" || info == "console":
		// Only {{embed:…}} is filled in: other braces may belong to a template in the example.
		text, err := d.assets.Embed.Fill(n.Value.Str(d.src), d.assets.Site)
		if err != nil {
			d.errorf(n, "%v", err)
		}
		markdown.SetHTML(n, d.execute("code-block", escape(text)))
	default:
		d.errorf(n, "want ```text, ```console, or :::excerpt for the engine's code; found ```%s", info)
	}
}

// link rewrites a link's destination to a URL, and records it for checkLinks.
func (d *document) link(n *ast.Link) {
	to := n.Destination.Value(d.src)
	if !n.Title.IsEmpty() {
		d.errorf(n, "link titles are not allowed: say it in the sentence")
	}
	if place, ok := strings.CutPrefix(to, "manual:"); ok {
		d.manualLink(n, place)
		return
	}
	if place, ok := strings.CutPrefix(to, "source:"); ok {
		d.sourceLink(n, place)
		return
	}
	if id, ok := strings.CutPrefix(to, "term:"); ok {
		if d.terms[id] == nil {
			d.errorf(n, "unknown term %q: it is not in %s", id, glossaryFile)
		}
		markdown.SetAttribute(n, "class", "term")
		to = glossaryPage + "#term-" + id
	}
	if to == "" || strings.HasSuffix(to, "#") || strings.ContainsAny(to, ":/.?") {
		d.errorf(n, "want a link to #id, page, page#id, term:name, manual:page or source:name, "+
			"found %q", to)
		return
	}
	n.Destination = markdown.Literal(d.href(mention{d.pos(n), to}))
}

// href returns the URL of "#id", "page" or "page#id", and records it for checkLinks.
func (d *document) href(to mention) string {
	name, _, _ := strings.Cut(to.text, "#")
	fragment := to.text[len(name):]
	name = cmp.Or(name, d.Name)
	d.links = append(d.links, mention{to.Pos, name + fragment})
	if name == d.Name && fragment != "" {
		return fragment
	}
	return name + ".html" + fragment
}

// table is the data of the "table" template.
type table struct {
	Subject string          // distinguishes tables that have the same columns
	Columns []string        // as plain text, which narrow screens repeat beside each cell
	Head    []template.HTML // as displayed
	Rows    [][]template.HTML
}

// ColumnList returns the column names for the table's accessible name.
func (t table) ColumnList() string {
	named := slices.DeleteFunc(slices.Clone(t.Columns), func(c string) bool { return c == "" })
	return strings.Join(named, ", ")
}

func (d *document) markdownTable(n *east.Table, subject string) {
	t := table{Subject: subject}
	for _, cell := range markdown.Children(n.FirstChild()) {
		t.Columns = append(t.Columns, markdown.PlainText(cell, d.src))
	}
	for _, row := range append([]ast.Node{n.FirstChild()}, markdown.BodyRows(n)...) {
		var cells []template.HTML
		for _, cell := range markdown.Children(row) {
			cells = append(cells, markdown.Render(d.src, markdown.Children(cell)...))
		}
		t.Rows = append(t.Rows, cells)
	}
	t.Head, t.Rows = t.Rows[0], t.Rows[1:]
	markdown.SetHTML(n, d.execute("table", t))
}
