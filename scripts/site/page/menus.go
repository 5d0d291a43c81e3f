package page

import "slices"

// The header names these pages by the messages page.shortcut.NAME, and others by their headings.
var (
	shortcuts   = []string{workshopPage, onCallPage, "playground"}
	firstOfMore = []string{"questions", "check", "glossary"}
)

// menus are the links of a page's header.
type menus struct {
	Course       []menuPart
	Shortcuts    []menuLink
	More, Others []menuLink // the two lists under "More"
}

type menuPart struct {
	Title   string
	Lessons []menuLink
}

type menuLink struct {
	Href, Label string
	Lesson      string // its name, if the page is a lesson
	Current     string // the value of aria-current
}

// IsUnderMore reports whether "More" has the current page.
func (m menus) IsUnderMore() bool {
	isCurrent := func(link menuLink) bool { return link.Current != "" }
	return slices.ContainsFunc(slices.Concat(m.More, m.Others), isCurrent)
}

func (d *document) menus() menus {
	m := menus{Shortcuts: d.menuLinks(shortcuts), More: d.menuLinks(firstOfMore)}
	if len(d.assets.Downloads) > 0 {
		m.More = append(m.More,
			menuLink{Href: homePage + ".html#downloads", Label: d.T("page.shortcut.downloads")})
	}
	listed := slices.Concat([]string{homePage}, shortcuts, firstOfMore)
	for _, p := range d.route {
		m.Course = append(m.Course, menuPart{d.partTitle(&p), d.menuLinks(p.lessons)})
		listed = append(listed, p.lessons...)
	}
	isListed := func(name string) bool { return slices.Contains(listed, name) }
	m.Others = d.menuLinks(slices.DeleteFunc(slices.Clone(d.order), isListed))
	return m
}

// menuLinks returns a link to each of the named pages that the course has.
func (d *document) menuLinks(names []string) (links []menuLink) {
	for _, name := range names {
		target := d.pages[name]
		if target == nil {
			continue
		}
		link := menuLink{Href: name + ".html", Label: target.Heading}
		if slices.Contains(shortcuts, name) || slices.Contains(firstOfMore, name) {
			link.Label = d.T("page.shortcut." + name)
		}
		if target.RoutePlace() != "" {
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
