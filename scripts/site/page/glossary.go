package page

import (
	"cmp"
	"html/template"
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/markdown"
	"kaenlog/scripts/site/source"
)

const (
	// glossaryFile maps an id to a term, its definition in each language, optionally the place
	// that explains it ("see"), and spellings to avoid ("not").
	glossaryFile = "site/content/glossary.json"
	glossaryPage = "glossary"
)

func (c *course) loadGlossary() {
	c.terms = source.ReadObject(c.repo, glossaryFile, c.errs).Fields
	for id, n := range c.terms {
		source.CheckID(n.Pos, id, c.errs)
		n.CheckFields(append(Languages(), "term"), []string{"see"}, []string{"not"}, c.errs)
	}
}

// glossary renders ":::glossary": all terms in alphabetical order.
func (l *layout) glossary(n *markdown.Directive) template.HTML {
	if l.Name != glossaryPage {
		l.errorf(n, ":::glossary belongs on the page %q", glossaryPage)
	}
	sortKey := func(id string) string { return strings.ToLower(l.terms[id].Get("term")) }
	var items []fields
	for _, id := range slices.SortedFunc(maps.Keys(l.terms), func(a, b string) int {
		return cmp.Or(cmp.Compare(sortKey(a), sortKey(b)), cmp.Compare(a, b))
	}) {
		t := l.terms[id]
		l.addID(n, "term-"+id)
		item := fields{"ID": id, "Term": t.Get("term"), "Text": l.inline(t.Fields[l.Lang]), "See": ""}
		if see := t.Fields["see"]; see != nil {
			item["See"], item["SeeTitle"] = l.href(mention{see.Pos, see.Text}), l.titleOf(see.Text)
		}
		items = append(items, item)
	}
	return l.execute("glossary", items)
}

// titleOf returns the h2 at "page#id", or else the page's h1.
func (e *edition) titleOf(link string) string {
	name, id, _ := strings.Cut(link, "#")
	d := e.pages[name]
	if d == nil {
		return "" // checkLinks reports it
	}
	if s := d.sectionByID(id); s != nil {
		return s.Title
	}
	return d.Heading
}

// checkSpelling reports the spellings in text that the glossary rules out.
func (c *course) checkSpelling(pos source.Pos, text string) {
	for _, t := range c.terms {
		if t.Fields["not"] == nil {
			continue
		}
		for _, wrong := range t.Fields["not"].Items {
			if containsWord(text, wrong.Text) {
				c.errs.Add(pos, "%q: the glossary says %q", wrong.Text, t.Get("term"))
			}
		}
	}
}

// containsWord reports whether word occurs in text other than inside a longer ASCII word. Thai has
// no spaces between words, so Thai text matches anywhere.
func containsWord(text, word string) bool {
	joined := func(i int) bool {
		return i > 0 && i < len(text) && isAlphanumeric(text[i-1]) && isAlphanumeric(text[i])
	}
	for start := 0; ; start++ {
		i := strings.Index(text[start:], word)
		if i < 0 {
			return false
		}
		if start += i; !joined(start) && !joined(start+len(word)) {
			return true
		}
	}
}

func isAlphanumeric(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
}
