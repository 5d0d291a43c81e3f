package page

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	east "github.com/yuin/goldmark/extension/ast"

	"kaenlog/scripts/site/manual"
	"kaenlog/scripts/site/markdown"
)

// ManualSearchIndex returns what the manual's search works on. The manual has an index of its own,
// so that its pages never take the place of a lesson in the course's results. Errors are as for
// Load.
func (s *Sources) ManualSearchIndex(assets Assets) (SearchIndex, error) {
	c := s.newCourse(assets)
	var index SearchIndex
	err := c.run(c.loadEditions, c.loadProseData, c.parsePages, func() {
		e := c.manualEdition()
		index = SearchIndex{SearchWords: c.loadSearchWords(), Entries: e.manualEntries(),
			Uncovered: []SearchSubject{}, Messages: e.messagesUnder("page.search.")}
		maps.Copy(index.Messages, e.messagesUnder("page.manual.search."))
		index.Clients = []string{} // in the manual, a client's name is what a reader looks up
	})
	return index, err
}

// manualEntries returns an entry for each heading of the pages that the manual's index lists.
func (e *edition) manualEntries() (all []SearchEntry) {
	for _, section := range e.manual.Sections {
		for _, entry := range section.Entries {
			name := strings.TrimSuffix(path.Base(entry.Href), ".html")
			d := e.pages[name]
			if path.Dir(entry.Href) == "." {
				d = e.manualDocument(e.manual.Pages[name])
			}
			all = append(all, d.manualSectionEntries(entry)...)
		}
	}
	return all
}

func (d *document) manualSectionEntries(page manual.Entry) (all []SearchEntry) {
	for _, n := range markdown.Children(d.root) {
		h, isHeading := n.(*ast.Heading)
		switch {
		case isHeading && h.Level == 1:
			all = append(all, SearchEntry{Kind: "manual", Href: page.Href, Title: d.Heading})
		case isHeading:
			all = append(all, SearchEntry{Kind: "manual", Href: page.Href + "#" + markdown.HeadingID(h),
				Title: markdown.PlainText(h, d.src), Context: d.Heading})
		default:
			last := &all[len(all)-1]
			last.Text += d.searchText(n)
			last.Names = append(last.Names, d.rowNames(n)...)
		}
	}
	for i := range all {
		all[i].Text = strings.Join(strings.Fields(all[i].Text), " ")
	}
	return slices.DeleteFunc(all, func(s SearchEntry) bool { return s.Text == "" })
}

// rowNames returns the code in the first column of a table: its flags, fields or attributes.
func (d *document) rowNames(n ast.Node) (names []string) {
	if n.Kind() != east.KindTable {
		return nil
	}
	for _, row := range markdown.Children(n) {
		for _, part := range markdown.Descendants(row.FirstChild()) {
			if part.Kind() == ast.KindCodeSpan {
				names = append(names, markdown.PlainText(part, d.src))
			}
		}
	}
	return names
}
