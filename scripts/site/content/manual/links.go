package manual

import (
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// coursePage matches the source of a page of the course, and captures its language and name.
var coursePage = regexp.MustCompile(`^site/content/(en|th)/([^/]+)\.md$`)

// courseFolders leads from the manual's folder on the site to the course in each language.
var courseFolders = map[string]string{"en": "../en/", "th": "../"}

// resolver follows the links of Markdown files. It reads each file once.
type resolver struct {
	repo  fs.FS
	errs  *source.Errors
	pages map[string]*Page // by file
}

func newResolver(repo fs.FS, errs *source.Errors) *resolver {
	return &resolver{repo: repo, errs: errs, pages: map[string]*Page{}}
}

func (r *resolver) page(file string) *Page {
	if r.pages[file] == nil {
		r.pages[file] = readPage(r.repo, file, r.errs)
	}
	return r.pages[file]
}

// CheckLinks reports the broken links of a Markdown file that is not published, such as a README.
func CheckLinks(repo fs.FS, file string, errs *source.Errors) {
	r := newResolver(repo, errs)
	r.rewriteAll(r.page(file))
}

func (r *resolver) rewriteAll(p *Page) {
	for _, n := range markdown.Descendants(p.Root) {
		if link, ok := n.(*ast.Link); ok {
			r.rewrite(p, link)
		}
	}
}

// rewrite checks a link, and points it at the site. If the site has no page for the link's target,
// the link becomes the target's path.
func (r *resolver) rewrite(p *Page, link *ast.Link) {
	to := link.Destination.Value(p.Source)
	if strings.HasPrefix(to, "https://") || strings.HasPrefix(to, "http://") {
		return
	}
	relative, id, _ := strings.Cut(to, "#")
	fragment := to[len(relative):]
	file := p.File
	if relative != "" {
		file = path.Join(path.Dir(p.File), relative)
	}
	if _, err := fs.Stat(r.repo, file); err != nil {
		r.errs.Add(p.pos(link), "link to %s: there is no %s", to, file)
		return
	}
	if course := coursePage.FindStringSubmatch(file); course != nil {
		lang, name := course[1], course[2]
		p.CourseLinks = append(p.CourseLinks, CourseLink{p.pos(link), name + fragment})
		link.Destination = markdown.Literal(courseFolders[lang] + name + ".html" + fragment)
		return
	}
	if path.Ext(file) == ".md" && fragment != "" && !r.page(file).HasID(id) {
		r.errs.Add(p.pos(link), "link to %s: %s has no such heading", to, file)
	}
	switch {
	case relative == "": // a heading of this page
	case isPage(file):
		link.Destination = markdown.Literal(nameOf(file) + ".html" + fragment)
	default:
		replaceWithPath(link, p.Text(link), file)
	}
}

// replaceWithPath writes "TEXT (FILE)" in place of a link, or only the file if the text names it.
func replaceWithPath(link *ast.Link, text, file string) {
	code := ast.NewCodeSpan(markdown.Literal(file))
	replacement := []ast.Node{code}
	if !strings.HasSuffix("/"+file, "/"+strings.TrimSuffix(text, "/")) {
		replacement = append(markdown.Children(link),
			ast.NewText(markdown.Literal(" (")), code, ast.NewText(markdown.Literal(")")))
	}
	markdown.Replace(link, replacement...)
}
