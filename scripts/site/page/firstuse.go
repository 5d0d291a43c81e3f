package page

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"kaenlog/scripts/site/content/markdown"
)

// checkTermsAreIntroduced reports a glossary term that a beginner's page uses before the passage
// that links to its definition. Those pages are the front page and the route's first part.
func (c *course) checkTermsAreIntroduced() {
	if len(c.route) == 0 || len(c.terms) == 0 {
		return
	}
	ids, pattern := c.termNames()
	for _, e := range c.editions {
		for _, name := range append([]string{homePage}, c.route[0].lessons...) {
			d, known := e.pages[name], map[string]bool{}
			for _, passage := range passages(d.root) {
				for _, m := range pattern.FindAllStringSubmatch(d.unlinkedText(passage, known), -1) {
					if id := ids[strings.ToLower(m[2])]; !known[id] {
						d.errorf(passage, "%q is new to a beginner: write [%[1]s](term:%s), or reword", m[1], id)
						known[id] = true
					}
				}
			}
		}
	}
}

// termNames returns the terms' ids by lower-case name, and a pattern that finds a name or its
// plural. The name of "sync (fsync)" is "sync", and "in-sync" is another word.
func (c *course) termNames() (map[string]string, *regexp.Regexp) {
	ids := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(c.terms)) {
		name, _, _ := strings.Cut(c.terms[id].Get("term"), " (")
		ids[strings.ToLower(name)] = id
	}
	// Longest first, so that "committed offset" is not taken for "offset".
	names := slices.SortedFunc(maps.Keys(ids), func(a, b string) int {
		return cmp.Compare(len(b), len(a))
	})
	for i, name := range names {
		names[i] = regexp.QuoteMeta(name)
	}
	return ids, regexp.MustCompile(`(?i)(?:^|[^\w-])((` + strings.Join(names, "|") + `)(?:e?s)?)\b`)
}

// passages returns the paragraphs, table rows and guided steps below n, in order. A step is one
// passage, since its label cannot have a link. Headings may name what they go on to explain.
func passages(n ast.Node) (found []ast.Node) {
	switch n := n.(type) {
	case *ast.Paragraph, *east.TableHeader, *east.TableRow:
		return []ast.Node{n}
	case *markdown.Directive:
		if n.Name == "guide" && n.HasChildren() {
			return markdown.Children(n.FirstChild())
		}
	}
	for _, child := range markdown.Children(n) {
		found = append(found, passages(child)...)
	}
	return found
}

// unlinkedText returns the text of n without links and code, and adds its term links to known.
func (d *document) unlinkedText(n ast.Node, known map[string]bool) (text string) {
	switch n := n.(type) {
	case *ast.Link:
		if _, id, isTerm := strings.Cut(n.Destination.Value(d.src), "#term-"); isTerm {
			known[id] = true
		}
		return "\n"
	case *ast.CodeSpan:
		return "\n"
	case *ast.Text:
		return markdown.PlainText(n, d.src)
	}
	for _, child := range markdown.Children(n) {
		text += d.unlinkedText(child, known)
	}
	return text + "\n"
}
