// Package manual reads the manual, which is plain GitHub Markdown in site/docs, and prepares it for
// the site. It checks each link and anchor, and rewrites the link for a reader who has no checkout
// (links.go). Package page renders the result.
package manual

import (
	"io/fs"
	"path"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

const (
	// Dir has the manual's sources, from the repository's root.
	Dir = "site/docs"
	// IndexName is the name on the site of indexFile.
	IndexName = "index"

	// indexFile lists the pages. Each h2 begins a section, and each list item under it begins with
	// a link to a page.
	indexFile = Dir + "/README.md"
)

// Manual is all of the manual's pages.
type Manual struct {
	Pages    map[string]*Page // by name
	Sections []Section        // in the order of the index
}

// Section is a group of pages in the index and in the sidebar.
type Section struct {
	Title   string
	Entries []Entry
}

// Entry is a page of the manual or of the course, as the index lists it.
type Entry struct {
	Label string
	Href  string // from the manual's folder on the site
}

// Load reads the manual of a repository. It returns nil if the repository has none.
func Load(repo fs.FS, errs *source.Errors) *Manual {
	files, _ := fs.Glob(repo, Dir+"/*.md") // fails only for a malformed pattern
	if len(files) == 0 {
		return nil
	}
	m := &Manual{Pages: map[string]*Page{}}
	links := newResolver(repo, errs)
	for _, file := range files {
		p := links.page(file)
		p.checkShape(errs)
		m.Pages[p.Name] = p
	}
	for _, p := range m.Pages {
		links.rewriteAll(p)
	}
	index := m.Pages[IndexName]
	if index == nil {
		errs.Add(source.Start(indexFile), "the manual needs this index")
		return nil
	}
	m.Sections = sectionsOf(index)
	for name, p := range m.Pages {
		if name != IndexName && m.SectionOf(name+".html") == "" {
			errs.Add(source.Start(p.File), "%s does not list this page", indexFile)
		}
	}
	return m
}

// SectionOf returns the title of the section that lists a page, or "".
func (m *Manual) SectionOf(href string) string {
	for _, section := range m.Sections {
		for _, entry := range section.Entries {
			if entry.Href == href {
				return section.Title
			}
		}
	}
	return ""
}

// sectionsOf reads the index, after its links have been rewritten.
func sectionsOf(index *Page) (sections []Section) {
	for _, n := range markdown.Children(index.Root) {
		if h, ok := n.(*ast.Heading); ok && h.Level == 2 {
			sections = append(sections, Section{Title: index.Text(h)})
		}
		if n.Kind() != ast.KindList || len(sections) == 0 {
			continue
		}
		section := &sections[len(sections)-1]
		for _, item := range markdown.Children(n) {
			if link := leadingLink(item); link != nil {
				entry := Entry{Label: index.Text(link), Href: link.Destination.Value(index.Source)}
				section.Entries = append(section.Entries, entry)
			}
		}
	}
	return sections
}

// leadingLink returns the link with which a list item begins, or nil.
func leadingLink(item ast.Node) *ast.Link {
	for n := item; n != nil; n = n.FirstChild() {
		if link, ok := n.(*ast.Link); ok {
			return link
		}
	}
	return nil
}

// isPage reports whether a file is published as a page of the manual.
func isPage(file string) bool {
	return path.Dir(file) == Dir && path.Ext(file) == ".md"
}

// nameOf returns the name that a page has on the site.
func nameOf(file string) string {
	if file == indexFile {
		return IndexName
	}
	return strings.TrimSuffix(path.Base(file), ".md")
}
