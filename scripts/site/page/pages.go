package page

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

const (
	orderFile = "site/content/pages.json" // the pages and the route's parts, in reading order
	homePage  = "index"
)

func (c *course) loadOrder() {
	list := source.ReadJSON(c.repo, orderFile, c.errs)
	if list == nil {
		return
	}
	for _, n := range list.Items {
		if n.Fields != nil {
			c.loadRoutePart(n)
		} else {
			c.addPage(n)
		}
	}
	if len(c.order) == 0 || c.order[0] != homePage {
		c.errs.Add(list.Pos, "want a list of pages that begins with %q", homePage)
	}
	c.checkRouteIsComplete(list.Pos)
}

func (c *course) addPage(n *source.Node) {
	source.CheckID(n.Pos, n.Text, c.errs)
	if slices.Contains(c.order, n.Text) {
		c.errs.Add(n.Pos, "duplicate page %q", n.Text)
	}
	c.order = append(c.order, n.Text)
}

// pageNames returns all pages in reading order. A part's levels and incidents follow its lessons.
func (c *course) pageNames() (names []string) {
	for _, name := range c.order {
		names = append(names, name)
		if p := c.partEndingWith(name); p != nil {
			names = append(names, p.practice()...)
		}
	}
	return names
}

func (c *course) parsePages() {
	for _, e := range c.editions {
		dir := "site/content/" + e.Lang + "/"
		e.pages = map[string]*document{}
		for _, name := range c.pageNames() {
			e.pages[name] = e.parseDocument(dir+name+".md", name)
		}
		files, _ := fs.Glob(c.repo, dir+"*.md") // fails only for a malformed pattern
		for _, file := range files {
			if e.pages[strings.TrimSuffix(path.Base(file), ".md")] == nil {
				c.errs.Add(source.Start(file), "%s does not list this page", orderFile)
			}
		}
	}
}

func (c *course) layOutPages() {
	for _, e := range c.editions {
		for _, d := range e.pages {
			switch {
			case d.IsIncident():
				d.layOutIncident()
			case d.IsLevel():
				d.layOutLevel()
			default:
				d.layOut()
			}
		}
	}
}

// checkPages makes the checks that need more than one file.
func (c *course) checkPages() {
	for _, e := range c.editions {
		for name, d := range e.pages {
			d.checkLinks()
			if e != c.editions[0] {
				d.checkTranslationOf(c.editions[0].pages[name])
			}
		}
		for _, m := range e.messages.Fields {
			c.checkSpelling(m.Pos, m.Text)
		}
	}
	for key, n := range c.references {
		if !c.used[n.Pos] {
			c.errs.Add(n.Pos, "no page cites the reference %q", key)
		}
	}
	c.checkManualLinks()
	c.checkTermsAreIntroduced()
	c.checkGuidesAreUsed()
	c.checkProgramsAreUsed()
}

func (d *document) checkLinks() {
	for _, link := range d.links {
		name, id, hasID := strings.Cut(link.text, "#")
		if target := d.pages[name]; target == nil {
			d.errs.Add(link.Pos, "link to unknown page %q", name)
		} else if target.IsIncident() {
			d.errs.Add(link.Pos, "a link to one incident hints at its cause: link to %q", onCallPage)
		} else if _, ok := target.ids[id]; hasID && !ok {
			d.errs.Add(link.Pos, "link to #%s: %s has no such id", id, target.file)
		}
	}
}

// checkTranslationOf reports the first difference in structure, and citations that only one has.
func (d *document) checkTranslationOf(original *document) {
	for i := range min(len(d.outline), len(original.outline)) {
		if ours, theirs := d.outline[i], original.outline[i]; ours.text != theirs.text {
			d.errs.Add(ours.Pos, "found %s where %s has %s", ours.text, theirs.Pos, theirs.text)
			return
		}
	}
	for _, pair := range [][2]*document{{d, original}, {original, d}} {
		a, b := pair[0], pair[1]
		if n := len(b.outline); len(a.outline) > n {
			d.errs.Add(a.outline[n].Pos, "%s is missing from %s", a.outline[n].text, b.file)
		}
		for _, c := range a.citations {
			if b.citationNumber(c.text) == 0 {
				d.errs.Add(c.Pos, "[^%s] is missing from %s", c.text, b.file)
			}
		}
	}
	if d.chapter != original.chapter {
		d.errs.Add(source.Start(d.file), "chapter is %q here but %q in %s", d.chapter,
			original.chapter, original.file)
	}
	if d.golden.text != original.golden.text {
		d.errs.Add(d.golden.Pos, "golden is %q here but %q in %s", d.golden.text, original.golden.text,
			original.file)
	}
}
