package page

import (
	"cmp"
	"html/template"
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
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
		if not := n.Fields["not"]; not != nil {
			for _, wrong := range not.Items {
				c.misspellings = append(c.misspellings, misspelling{wrong.Text, n.Get("term")})
			}
		}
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
		l.addID(n, "term-"+id)
		items = append(items, l.definition(id))
	}
	return l.execute("glossary", items)
}

// Definitions returns those of the terms that the page links to, which open in place.
func (d *document) Definitions() (items []fields) {
	isSeen := map[string]bool{}
	for _, link := range d.links {
		id, isTerm := strings.CutPrefix(link.text, glossaryPage+"#term-")
		if isTerm && !isSeen[id] && d.Name != glossaryPage {
			items, isSeen[id] = append(items, d.definition(id)), true
		}
	}
	return items
}

func (d *document) definition(id string) fields {
	t := d.terms[id]
	item := d.explained(t.Fields[d.Lang], t.Fields["see"])
	item["ID"], item["Term"] = id, t.Get("term")
	return item
}

// explained renders a short text, and the link to where it is explained; see may be nil.
func (d *document) explained(text, see *source.Node) fields {
	item := fields{"Text": d.inline(text), "See": ""}
	if see != nil {
		item["See"], item["SeeTitle"] = d.href(mention{see.Pos, see.Text}), d.titleOf(see.Text)
	}
	return item
}

// titleOf returns the h1 of the page at "page#id", and the h2 if it is one.
func (e *edition) titleOf(link string) string {
	name, id, _ := strings.Cut(link, "#")
	d := e.pages[name]
	if d == nil {
		return "" // checkLinks reports it
	}
	if s := d.sectionByID(id); s != nil {
		return d.Heading + " › " + s.Title
	}
	return d.Heading
}

// misspelling is a spelling that the glossary rules out, and the term to use.
type misspelling struct{ wrong, term string }

// checkSpelling reports the spellings in text that the glossary rules out.
func (c *course) checkSpelling(pos source.Pos, text string) {
	for _, m := range c.misspellings {
		if containsWord(text, m.wrong) {
			c.errs.Add(pos, "%q: the glossary says %q", m.wrong, m.term)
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
