package manual

import (
	"bytes"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// Page is a parsed Markdown file. Each of its headings has the id that GitHub gives it.
type Page struct {
	Name    string // on the site, without ".html"
	File    string // from the repository's root
	Title   string // the h1
	Summary string // the first paragraph
	Source  []byte
	Root    ast.Node

	// CourseLinks are for the caller to check, because only it knows the course's anchors.
	CourseLinks []CourseLink

	ids map[string]bool
}

// CourseLink is a link from the manual to a page of the course.
type CourseLink struct {
	source.Pos
	Target string // "page" or "page#id"
}

var githubMarkdown = parser.New(parser.WithExtensions(extension.NewTableParser()))

// quoteTag is a paragraph with only the tag that lets kaen-log check judge the block above it.
// GitHub does not show it either.
var quoteTag = regexp.MustCompile(`^<klog-quote[^<>]*></klog-quote>\n(\n|$)`)

func readPage(repo fs.FS, file string, errs *source.Errors) *Page {
	src, _ := source.ReadText(repo, file, errs)
	p := &Page{Name: nameOf(file), File: file, Source: src, ids: map[string]bool{}}
	p.Root = githubMarkdown.Parse(src)
	for _, n := range markdown.Children(p.Root) {
		switch n := n.(type) {
		case *ast.Heading:
			p.addHeading(n)
		case *ast.Paragraph:
			if quoteTag.Match(src[markdown.Offset(n):]) {
				p.Root.RemoveChild(n)
			} else if p.Summary == "" {
				p.Summary = p.Text(n)
			}
		case *ast.HTMLBlock:
			if bytes.HasPrefix(n.Value.Bytes(src), []byte("<!--")) {
				p.Root.RemoveChild(n)
			}
		}
	}
	return p
}

// HasID reports whether a heading has this id.
func (p *Page) HasID(id string) bool { return p.ids[id] }

// Text returns the text of a node of this page, without markup.
func (p *Page) Text(n ast.Node) string { return markdown.PlainText(n, p.Source) }

func (p *Page) pos(n ast.Node) source.Pos {
	return source.At(p.File, p.Source, markdown.Offset(n))
}

func (p *Page) addHeading(h *ast.Heading) {
	title := p.Text(h)
	if h.Level == 1 && p.Title == "" {
		p.Title = title
	}
	id := slug(title)
	for repeats := 1; p.ids[id]; repeats++ {
		id = fmt.Sprintf("%s-%d", slug(title), repeats)
	}
	p.ids[id] = true
	markdown.SetAttribute(h, "id", id)
}

// slug returns the anchor that GitHub makes of a heading.
func slug(title string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-', r == '_', unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark):
			return unicode.ToLower(r)
		}
		return -1
	}, title)
}

// checkShape reports what the site cannot show as GitHub does.
func (p *Page) checkShape(errs *source.Errors) {
	if h, ok := p.Root.FirstChild().(*ast.Heading); !ok || h.Level != 1 || p.Summary == "" {
		errs.Add(source.Start(p.File), "a page must begin with an h1 and a paragraph")
	}
	for _, n := range markdown.Descendants(p.Root) {
		switch n := n.(type) {
		case *ast.HTMLBlock, *ast.RawHTML:
			errs.Add(p.pos(n), "HTML is not published: put it in backticks to show it as code")
		case *ast.Image:
			errs.Add(p.pos(n), "images are not published")
		case *ast.CodeBlock:
			if n.CodeBlockKind == ast.CodeBlockKindIndented {
				errs.Add(p.pos(n), "indented code is not allowed: put it between ``` lines")
			}
		}
	}
}
