package page

import (
	"html/template"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"kaenlog/scripts/site/content/manual"
	"kaenlog/scripts/site/content/markdown"
)

const (
	// ManualDir is the manual's folder on the site.
	ManualDir  = "docs/"
	manualLang = "en"
)

// HasManual reports whether these pages come with the manual. The single file leaves it out.
func (c *course) HasManual() bool { return c.manual != nil && c.assets.Medium != Single }

// manualEdition returns the edition whose header and messages the manual shares.
func (c *course) manualEdition() *edition {
	return c.editions[slices.Index(Languages(), manualLang)]
}

// manualLink rewrites a course page's link to "manual:PAGE#id". Without a manual, its text stays.
func (d *document) manualLink(n *ast.Link, to string) {
	name, id, hasID := strings.Cut(to, "#")
	if d.manual == nil || d.manual.Pages[name] == nil {
		d.errorf(n, "link to unknown page %q of the manual", name)
		return
	}
	if target := d.manual.Pages[name]; hasID && !target.HasID(id) {
		d.errorf(n, "link to #%s: %s has no such heading", id, target.File)
	}
	if !d.HasManual() {
		markdown.Replace(n, markdown.Children(n)...)
		return
	}
	n.Destination = markdown.Literal(d.Root + ManualDir + hrefOf(to))
}

// checkManualLinks checks the manual's links to the course.
func (c *course) checkManualLinks() {
	if c.manual == nil {
		return
	}
	for _, p := range c.manual.Pages {
		d := c.manualEdition().newDocument(p.File, p.Name)
		for _, link := range p.CourseLinks {
			d.links = append(d.links, mention{link.Pos, link.Target})
		}
		d.checkLinks()
	}
}

// sidebar is the data of the "sidebar" template.
type sidebar struct {
	Index    menuLink
	Sections []menuPart
	Section  string // the title of the one that has the current page
}

// sidebarOf returns the sidebar of a page, given its path from the site root. It returns nil if the
// manual does not list that page.
func (e *edition) sidebarOf(current string) *sidebar {
	if !e.HasManual() {
		return nil
	}
	linkTo := func(entry manual.Entry) menuLink {
		target := path.Join(ManualDir, entry.Href)
		link := menuLink{Href: e.Root + target, Label: entry.Label}
		if target == current {
			link.Current = "page"
		}
		return link
	}
	index := manual.Entry{Label: e.T("page.shortcut.manual"), Href: manual.IndexName + ".html"}
	s := &sidebar{Index: linkTo(index)}
	for _, section := range e.manual.Sections {
		part := menuPart{Title: section.Title}
		for _, entry := range section.Entries {
			part.Links = append(part.Links, linkTo(entry))
		}
		if slices.ContainsFunc(part.Links, menuLink.isCurrent) {
			s.Section = section.Title
		}
		s.Sections = append(s.Sections, part)
	}
	if s.Section == "" && !s.Index.isCurrent() {
		return nil
	}
	return s
}

// neighbours returns the pages before and after the current one. Each may be nil.
func (s *sidebar) neighbours() (previous, next *menuLink) {
	all := []menuLink{s.Index}
	for _, section := range s.Sections {
		all = append(all, section.Links...)
	}
	at := slices.IndexFunc(all, menuLink.isCurrent)
	if at > 0 {
		previous = &all[at-1]
	}
	if at+1 < len(all) {
		next = &all[at+1]
	}
	return previous, next
}

// manualView is the data of manual.html.
type manualView struct {
	*document
	Assets         Assets
	Path           string // from the site root
	CourseDir      string // from this page to those of the course
	Menus          menus
	Search         searchBox
	Sidebar        *sidebar // nil for a file of the engine
	Previous, Next *menuLink
	Opening, Body  template.HTML // before and from the first h2
	Contents       []*section
}

// renderManual returns the manual's pages by their paths.
func (c *course) renderManual() map[string][]byte {
	files := map[string][]byte{}
	if !c.HasManual() {
		return files
	}
	e := c.manualEdition()
	for _, name := range slices.Sorted(maps.Keys(c.manual.Pages)) {
		v := e.manualView(c.manual.Pages[name])
		files[v.Path] = []byte(e.execute("manual.html", v))
	}
	return files
}

// newManualView returns a page in the manual's folder that has only the header and the footer.
func (e *edition) newManualView(d *document) *manualView {
	v := &manualView{document: d, Assets: e.assets, Path: d.Name + ".html", CourseDir: e.Root + e.Dir}
	v.Menus = d.menus(v.CourseDir)
	v.Search = e.manualSearchBox()
	return v
}

func (e *edition) manualView(p *manual.Page) *manualView {
	d := e.manualDocument(p)
	v := e.newManualView(d)
	v.Sidebar = e.sidebarOf(v.Path)
	v.Previous, v.Next = v.Sidebar.neighbours()
	for _, n := range markdown.Children(d.root) {
		if h, ok := n.(*ast.Heading); ok && h.Level == 2 {
			d.sections = append(d.sections, &section{ID: markdown.HeadingID(h, d.src), Title: p.Text(h)})
		}
		if len(d.sections) == 0 {
			v.Opening += d.html(n)
		} else {
			v.Body += d.html(n)
		}
	}
	if p.Name != manual.IndexName && len(d.sections) >= minContents {
		v.Contents = d.sections
	}
	return v
}

// manualDocument prepares a page of the manual for rendering. Its code and tables get the course's
// markup. Its name has the manual's folder, so that it is never taken for a page of the course.
func (e *edition) manualDocument(p *manual.Page) *document {
	d := e.newDocument(p.File, ManualDir+p.Name)
	d.src, d.root = p.Source, p.Root
	d.Heading, d.Description = p.Title, p.Summary
	d.Title = e.T("page.manual.title", "title", p.Title)
	subject := ""
	for _, n := range markdown.Descendants(d.root) {
		switch n := n.(type) {
		case *ast.Heading:
			subject = p.Text(n)
		case *ast.CodeSpan:
			markdown.SetHTML(n, d.execute("code", p.Text(n)))
		case *ast.CodeBlock:
			markdown.SetHTML(n, d.execute("code-block", escape(n.Value.Str(d.src))))
		case *east.Table:
			d.markdownTable(n, subject)
		}
	}
	return d
}
