package page

import (
	"slices"
	"strings"

	"kaenlog/scripts/site/content/manual"
)

// The header names these pages by the messages page.shortcut.NAME, and others by their headings.
var (
	shortcuts = []string{workshopPage, onCallPage, "playground"}
	underMore = []string{"questions", "check", "glossary"}
)

// menus are the links of a page's header.
type menus struct {
	First     []menuLink // before the course
	Course    []menuPart
	Shortcuts []menuLink
	More      []menuLink
}

type menuPart struct {
	Title string
	Links []menuLink
}

type menuLink struct {
	Href, Label string
	Lesson      string // its name, if the page is a lesson
	Current     string // the value of aria-current
}

func (link menuLink) isCurrent() bool { return link.Current != "" }

// IsUnderMore reports whether "More" has the current page.
func (m menus) IsUnderMore() bool {
	return slices.ContainsFunc(m.More, menuLink.isCurrent)
}

// menus returns the header's links. courseDir leads from this page to those of the course.
func (d *document) menus(courseDir string) menus {
	linksTo := func(names ...string) []menuLink { return d.menuLinks(courseDir, names) }
	m := menus{First: linksTo(demosPage), Shortcuts: linksTo(shortcuts...),
		More: linksTo(underMore...)}
	if d.HasManual() {
		link := d.manualMenuLink()
		if strings.HasPrefix(d.Name, ManualDir) {
			link.Current = "true"
		}
		m.More = append(m.More, link)
	}
	m.More = append(m.More, linksTo(downloadsPage)...)
	for _, p := range d.route {
		m.Course = append(m.Course, menuPart{d.partTitle(p), linksTo(p.lessons...)})
	}
	return m
}

func (e *edition) manualMenuLink() menuLink {
	href := e.Root + ManualDir + manual.IndexName + ".html"
	return menuLink{Href: href, Label: e.T("page.shortcut.manual")}
}

// menuLinks returns a link to each of the named pages that the course has.
func (d *document) menuLinks(courseDir string, names []string) (links []menuLink) {
	for _, name := range names {
		target := d.pages[name]
		if target == nil {
			continue
		}
		link := menuLink{Href: courseDir + name + ".html", Label: target.Heading}
		if name == demosPage || slices.Contains(shortcuts, name) || slices.Contains(underMore, name) {
			link.Label = d.T("page.shortcut." + name)
		}
		if target.IsLesson() {
			link.Lesson = name
		}
		if name == d.Name {
			link.Current = "page"
		} else if name == onCallPage && d.IsIncident() || name == workshopPage && d.IsLevel() {
			link.Current = "true"
		}
		links = append(links, link)
	}
	return links
}
