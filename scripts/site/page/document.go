package page

import (
	"html/template"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/linebreak"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// document is one page in one language. Its exported fields are for the templates.
type document struct {
	*edition
	Name, Title, Description string
	Heading                  string // the h1 as plain text
	Parts                    []*part
	Interactive              bool // it has a custom element

	file     string
	src      []byte
	root     ast.Node
	jsonLine int // if src is a string of a JSON file, its line there

	golden    mention               // the golden file that the page must show in full, if any
	chapter   string                // the number by which its demo's output calls it, if any
	sections  []*section            // one for each h2
	outline   []mention             // headings, tables and directives, which translations must share
	ids       map[string]source.Pos // link targets
	links     []mention             // "page" or "page#id"
	citations []mention             // reference keys in order of first use
	predicts  map[ast.Node]*predict

	rightAnswers map[string]int // of its quizzes and guesses, as in SyllabusPage
}

// mention is a name and where it occurs.
type mention struct {
	source.Pos
	text string
}

// section is an entry of the table of contents.
type section struct {
	ID, Title string
	Golden    string // the golden sections under it: "dedup#resend dedup#gap"
	Subject   string // if it begins a group in the table of contents: that group's title
	hasNote   bool
}

func (e *edition) newDocument(file, name string) *document {
	start := source.Start(file)
	return &document{edition: e, Name: name, file: file, golden: mention{Pos: start},
		ids: map[string]source.Pos{"content": start}, predicts: map[ast.Node]*predict{},
		rightAnswers: map[string]int{}}
}

// parseDocument reads a page and resolves its inline markup.
func (e *edition) parseDocument(file, name string) *document {
	d := e.newDocument(file, name)
	src, ok := source.ReadText(e.repo, file, e.errs)
	if !ok {
		return d
	}
	head, body, ok := strings.Cut(string(src), "\n---\n")
	if !ok || !strings.HasPrefix(head, "---\n") {
		e.errs.Add(source.Start(file), "want front matter: title and description between --- lines")
		return d
	}
	lines := strings.Split(head, "\n")
	d.readFrontMatter(lines[1:])
	// Blank lines replace the front matter, so that line numbers stay right.
	d.parse(strings.Repeat("\n", len(lines)+1) + body)
	if d.Heading == "" {
		e.errs.Add(source.Start(file), "a page must begin with an h1")
	}
	return d
}

func (d *document) readFrontMatter(lines []string) {
	known := map[string]*string{"title": &d.Title, "description": &d.Description,
		"golden": &d.golden.text, "chapter": &d.chapter}
	for i, line := range lines {
		pos := source.Pos{File: d.file, Line: i + 2}
		key, value, _ := strings.Cut(line, ":")
		if known[key] == nil {
			d.errs.Add(pos, "unknown front matter %q: use title, description, golden and chapter", line)
			continue
		}
		*known[key] = strings.TrimSpace(value)
		source.CheckPlain(pos, value, d.errs)
		d.checkSpelling(pos, value)
		if key == "golden" {
			d.golden.Pos = pos
		}
	}
	if d.Title == "" || d.Description == "" {
		d.errs.Add(source.Start(d.file), "front matter needs both title and description")
	}
}

// inline renders a string of a JSON file as one paragraph of Markdown on this page.
func (d *document) inline(text *source.Node) template.HTML {
	sub := d.newDocument(text.File, d.Name)
	sub.jsonLine = text.Line
	sub.parse(text.Text)
	d.links = append(d.links, sub.links...)
	if sub.root.ChildCount() != 1 || len(sub.citations) > 0 {
		d.errs.Add(text.Pos, "want one paragraph without citations, found %q", text.Text)
		return ""
	}
	return sub.html(markdown.Children(sub.root.FirstChild())...)
}

func (d *document) html(nodes ...ast.Node) template.HTML {
	return linebreak.Prose(markdown.Render(d.src, nodes...))
}

func (d *document) posAt(offset int) source.Pos {
	if d.jsonLine != 0 {
		return source.Pos{File: d.file, Line: d.jsonLine}
	}
	return source.At(d.file, d.src, offset)
}

func (d *document) pos(n ast.Node) source.Pos { return d.posAt(markdown.Offset(n)) }

func (d *document) errorf(n ast.Node, format string, args ...any) {
	d.errs.Add(d.pos(n), format, args...)
}

// addID registers a link target. This is also what keeps an exhibit from appearing twice.
func (d *document) addID(n ast.Node, id string) {
	if first, ok := d.ids[id]; ok {
		d.errorf(n, "duplicate id %q: line %d also has it", id, first.Line)
	}
	d.ids[id] = d.pos(n)
}
