package page

import (
	"fmt"
	"html/template"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/excerpt"
	"kaenlog/scripts/site/content/highlight"
	"kaenlog/scripts/site/content/markdown"
)

// enginePage is the tour of the engine's code.
const enginePage = "engine"

// excerpt renders ":::excerpt NAME": a declaration of the engine, under the title in the directive.
func (l *layout) excerpt(n *markdown.Directive) template.HTML {
	title := n.FirstChild()
	if n.ChildCount() != 1 || title.Kind() != ast.KindParagraph {
		l.errorf(n, "want the excerpt's title, as one paragraph")
		return ""
	}
	d, err := l.declarations.Find(n.Arg)
	if err == nil {
		err = d.CheckFits()
	}
	var code template.HTML
	if err == nil {
		code, err = highlight.HTML(d.File, d.Code)
	}
	if err != nil {
		l.errorf(n, "cannot show %s: %v", n.Arg, err)
		return ""
	}
	return l.execute("excerpt", fields{
		"Title": l.html(markdown.Children(title)...),
		"Label": markdown.PlainText(title, l.src),
		"File":  d.File,
		"Href":  l.publishSource(d.File, d.Line),
		"Code":  code,
	})
}

// sourceLink rewrites a link to "source:FILE.go", a file in the engine's folder, or to
// "source:NAME", a declaration. Without a manual, the link's text stays.
func (d *document) sourceLink(n *ast.Link, to string) {
	var target excerpt.Declaration
	var err error
	if path.Ext(to) == ".go" {
		target.File = path.Join(excerpt.Root, to)
		_, err = fs.Stat(d.repo, target.File)
	} else {
		target, err = d.declarations.Find(to)
	}
	if err != nil {
		d.errorf(n, "link to source:%s: %v", to, err)
		return
	}
	href := d.publishSource(target.File, target.Line)
	if href == "" {
		markdown.Replace(n, markdown.Children(n)...)
		return
	}
	n.Destination = markdown.Literal(href)
}

// publishSource adds a file of the engine to the manual, and returns the URL of a line in it, or
// of its top for line 0. It returns "" if these pages come without the manual.
func (e *edition) publishSource(file string, line int) string {
	if !e.HasManual() {
		return ""
	}
	e.sourceFiles[file] = true
	href := e.Root + sourcePageName(file) + ".html"
	if line > 0 {
		href += fmt.Sprintf("#L%d", line)
	}
	return href
}

// sourcePageName returns the name of a file's page, such as "docs/engine-wire-frame". It is beside
// the manual's own pages, so the same relative links lead from it to the rest of the site.
func sourcePageName(file string) string {
	return ManualDir + strings.ReplaceAll(strings.TrimSuffix(file, ".go"), "/", "-")
}

// renderSources returns a page for each file that the course shows or links to, by its path.
func (c *course) renderSources() map[string][]byte {
	files := map[string][]byte{}
	for _, file := range slices.Sorted(maps.Keys(c.sourceFiles)) {
		e := c.manualEdition()
		v := e.sourceView(file)
		files[v.Path] = []byte(e.execute("manual.html", v))
	}
	return files
}

func (e *edition) sourceView(file string) *manualView {
	d := e.newDocument(file, sourcePageName(file))
	d.Heading = file
	d.Title = e.T("page.manual.title", "title", file)
	d.Description = e.T("page.source.description", "file", file)
	code, err := fs.ReadFile(e.repo, file)
	var lines []template.HTML
	if err == nil {
		lines, err = highlight.Lines(file, string(code))
	}
	if err != nil {
		e.errs.Add(d.ids["content"], "%v", err)
	}
	numbered := map[int]template.HTML{}
	for i, line := range lines {
		numbered[i+1] = line
	}
	v := e.newManualView(d)
	v.Opening = e.execute("source-file", fields{"Path": strings.SplitAfter(file, "/"), "File": file,
		"Tours": e.tours(), "Lines": numbered})
	return v
}

// tours returns the tour of the engine in each language, if the course has one.
func (c *course) tours() (pages []*document) {
	for _, e := range slices.Backward(c.editions) {
		if d := e.pages[enginePage]; d != nil {
			pages = append(pages, d)
		}
	}
	return pages
}
