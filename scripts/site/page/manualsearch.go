package page

import (
	"errors"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"kaenlog/scripts/site/content/manual"
	"kaenlog/scripts/site/content/markdown"
)

// manualTerms are filler in a question about Kafka, but name something in the manual.
var manualTerms = []string{"scenario", "guide", "expect", "difference", "call"}

// ManualSearchIndex returns what the manual's search works on. The manual has an index of its own,
// so that its pages never take the place of a lesson in the course's results. Errors are as for
// Load.
func (s *Sources) ManualSearchIndex(assets Assets) (SearchIndex, error) {
	if s.manual == nil {
		return SearchIndex{}, errors.New(manual.Dir + ": the manual's pages are missing")
	}
	c := s.newCourse(assets)
	var index SearchIndex
	err := c.run(c.loadEditions, c.loadProseData, c.parsePages, func() {
		e := c.manualEdition()
		index = SearchIndex{SearchWords: c.loadSearchWords(), Entries: e.manualEntries(),
			Uncovered: []SearchSubject{}, Messages: e.messagesUnder("page.search.")}
		maps.Copy(index.Messages, e.messagesUnder("page.manual.search."))
		index.Entries = append(index.Entries, c.answersForManual(e)...)
		for entry, asks := range c.phrasesByEntry("manual-asks.json", index.Entries) {
			entry.Asks = append(entry.Asks, asks...)
		}
		index.Ignored = slices.DeleteFunc(index.Ignored,
			func(word string) bool { return slices.Contains(manualTerms, word) })
		index.Clients = []string{} // in the manual, a client's name is what a reader looks up
	})
	return index, err
}

// answersForManual returns what readers look up in the manual although the course has it: the
// Questions page, the glossary and the playground's instructions.
func (c *course) answersForManual(e *edition) (answers []SearchEntry) {
	for _, entry := range c.entriesWithAsks(e) {
		isInstruction := strings.HasPrefix(entry.Href, hrefOf(examplesPage)+"#")
		if entry.Kind == "question" || entry.Kind == "term" || isInstruction {
			answers = append(answers, SearchEntry{Kind: "course", Href: "../en/" + entry.Href,
				Title: entry.Title, Text: entry.Text, Asks: entry.Asks})
		}
	}
	return answers
}

// manualEntries returns the entries of the manual's index, and of the pages that it lists.
func (e *edition) manualEntries() []SearchEntry {
	index := e.manualDocument(e.manual.Pages[manual.IndexName])
	all := index.entriesAt(manual.IndexName + ".html")[:1] // its sections only list other pages
	for _, section := range e.manual.Sections {
		for _, entry := range section.Entries {
			name := strings.TrimSuffix(path.Base(entry.Href), ".html")
			d := e.pages[name]
			if path.Dir(entry.Href) == "." {
				d = e.manualDocument(e.manual.Pages[name])
			}
			all = append(all, d.entriesAt(entry.Href)...)
		}
	}
	return all
}

// entriesAt returns an entry for each heading that has prose under it, and then those for the rows
// of tables. href leads to the page from the manual's folder.
func (d *document) entriesAt(href string) []SearchEntry {
	var sections, rows []SearchEntry
	for _, n := range markdown.Children(d.root) {
		h, isHeading := n.(*ast.Heading)
		switch {
		case isHeading && h.Level == 1:
			sections = append(sections, SearchEntry{Kind: "page", Href: href, Title: d.Heading})
		case isHeading:
			sections = append(sections, SearchEntry{Kind: "section", Context: d.Heading,
				Href: href + "#" + markdown.HeadingID(h, d.src), Title: markdown.PlainText(h, d.src)})
		case n.Kind() == east.KindTable:
			last := &sections[len(sections)-1]
			last.Text += d.tableText(n)
			rows = append(rows, d.rowEntries(n, last.Href)...)
		default:
			sections[len(sections)-1].Text += d.searchText(n)
		}
	}
	all := append(sections, rows...)
	for i := range all {
		all[i].Text = strings.Join(strings.Fields(all[i].Text), " ")
	}
	return slices.DeleteFunc(all, func(s SearchEntry) bool { return s.Text == "" })
}

// tableText returns a table's rows as sentences, so that a snippet can begin at the matching row.
func (d *document) tableText(table ast.Node) (text string) {
	for _, row := range markdown.BodyRows(table) {
		var cells []string
		for _, cell := range markdown.Children(row) {
			if content := strings.TrimSuffix(markdown.PlainText(cell, d.src), "."); content != "" {
				cells = append(cells, content)
			}
		}
		text += strings.Join(cells, ": ") + ". "
	}
	return text
}

// identifier matches the start of a flag, a setting or an attribute. A plain word is left to the
// prose, since a reader who types one seldom means a row of a table.
var identifier = regexp.MustCompile(`^(--[a-z-]+|[a-z]+([.-][a-z]+)+)\b`)

// rowEntries returns an entry for each row of a table that begins with an identifier in code, so
// that the identifier finds the row that defines it.
func (d *document) rowEntries(table ast.Node, href string) (rows []SearchEntry) {
	for _, row := range markdown.BodyRows(table) {
		code, isCode := row.FirstChild().FirstChild().(*ast.CodeSpan)
		if !isCode {
			continue
		}
		if name := identifier.FindString(markdown.PlainText(code, d.src)); name != "" {
			rows = append(rows, SearchEntry{Kind: "option", Href: href, Title: name, Context: d.Heading,
				Text: markdown.PlainText(row.LastChild(), d.src)})
		}
	}
	return rows
}
