package page

import (
	"html/template"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

// The files that Render returns besides the pages of the course.
const (
	MissingName = "404.html"    // for Site: what hosts serve for an unknown path
	EmbedName   = "embed.html"  // for Site: the page that others put in an iframe
	ShellName   = "single.html" // for Single: the file that the pages are packed into
	favicon     = "favicon.svg"
)

// The placeholders in ShellName. Each occurs once.
const (
	ShellHashes = "@@hashes@@" // the hashes of the scripts that its CSP allows
	ShellStyles = "@@styles@@" // the hashes of the styles that its CSP allows
	ShellScript = "@@script@@" // its script
	ShellPages  = "@@pages@@"  // all pages with their styles and scripts, packed
	ShellEngine = "@@engine@@" // the engine's script
	ShellIcon   = "@@icon@@"   // the favicon, in base64
)

// minContents is the least number of h2 headings for which a page has a table of contents.
const minContents = 3

func (c *course) renderFiles() map[string][]byte {
	icon, err := fs.ReadFile(c.repo, templateDir+"/"+favicon)
	if err != nil {
		c.errs.Add(source.Start(templateDir), "%v", err)
	}
	files := map[string][]byte{favicon: icon}
	maps.Copy(files, c.runs)
	maps.Copy(files, c.renderManual())
	maps.Copy(files, c.renderSources())
	var homes []*pageView
	for i, e := range c.editions {
		for _, name := range c.pageNames() {
			v := e.view(name, c.editions[1-i])
			files[e.Dir+name+".html"] = []byte(e.execute("page.html", v))
			if name == homePage {
				homes = append(homes, v)
			}
		}
		if c.assets.Installable {
			files[e.Dir+webManifestName] = e.webManifest()
		}
	}
	// These are in both languages at once.
	bilingual := func(name string) []byte {
		return []byte(c.editions[0].execute(name, fields{"Homes": homes, "Assets": c.assets}))
	}
	switch c.assets.Medium {
	case Site:
		files[MissingName], files[EmbedName] = bilingual("missing.html"), bilingual(EmbedName)
	case Single:
		files[ShellName] = bilingual(ShellName)
	}
	return files
}

// pageView is the data of page.html.
type pageView struct {
	*document
	Assets         Assets
	Other          *edition // the other language
	Path           string   // from the site root; that of a home page is its folder
	Menus          menus
	Search         searchBox
	Sidebar        *sidebar // nil unless the manual lists this page
	Previous, Next *document
	Contents       []*section
}

func (e *edition) view(name string, other *edition) *pageView {
	d := e.pages[name]
	v := &pageView{document: d, Assets: e.assets, Other: other, Path: e.Dir, Menus: d.menus(""),
		Search: e.courseSearchBox(), Sidebar: e.sidebarOf(e.Dir + name + ".html")}
	sequence := e.pageNames()
	index := slices.Index(sequence, name)
	if index > 0 {
		v.Previous, v.Path = e.pages[sequence[index-1]], e.Dir+d.Name+".html"
	}
	if index+1 < len(sequence) {
		v.Next = e.pages[sequence[index+1]]
	}
	// A lesson is read in order, and the titles of its folds list the rest.
	if index > 0 && d.RoutePlace() == "" && name != demosPage && len(d.sections) >= minContents {
		v.Contents = d.sections
	}
	return v
}

// Pages returns all pages in reading order.
func (v *pageView) Pages() []*document { return v.documents(v.pageNames()) }

// Home reports whether this is the front page.
func (v *pageView) Home() bool { return v.Name == homePage }

// OwnCSS returns the style sheet that only this kind of page needs, or "".
func (v *pageView) OwnCSS() string {
	switch {
	case v.Home():
		return v.Assets.HomeCSS
	case v.Sidebar != nil:
		return v.Assets.Manual.CSS
	case v.IsLesson():
		return ""
	}
	return v.Assets.ToolsCSS
}

// IsProse reports whether the page has no exhibits.
func (v *pageView) IsProse() bool {
	return !slices.ContainsFunc(v.Parts, func(p *part) bool { return p.Exhibits != "" })
}

// ContentsAt returns the index of the part that the table of contents precedes: the first section,
// so that the page's opening stays whole.
func (v *pageView) ContentsAt() int {
	return slices.IndexFunc(v.Parts, func(p *part) bool { return p.level == 2 })
}

// DataAttributes returns Assets.Data as attributes, whose names a template cannot compute.
func (v *pageView) DataAttributes() template.HTMLAttr {
	data := maps.Collect(maps.All(v.Assets.Data))
	if v.IsLevel() || auditTag.MatchString(v.content()) {
		maps.Copy(data, v.Assets.AuditData)
	}
	var attributes []string
	for _, key := range slices.Sorted(maps.Keys(data)) {
		attributes = append(attributes, string("data-"+escape(key)+`="`+escape(data[key])+`"`))
	}
	return template.HTMLAttr(strings.Join(attributes, " "))
}
