package page

import (
	"html/template"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/markdown"
)

// demoExcerpt names the lines of a demo's output that its card on the front page shows.
type demoExcerpt struct {
	demo, section string
	lines         []string
	isTable       bool
}

var demoExcerpts = []demoExcerpt{
	{"produce", "offsets", []string{"table-head", "row"}, true},
	{"dedup", "resend", []string{"verdict", "base-offset", "log-end"}, true},
	{"recovery", "torn-tail", []string{"torn", "kept", "size-after"}, false},
}

// listingLine is a line in the picture on a tool's card. Note is the key of a message about it.
type listingLine struct{ Text, Note string }

// settingsListing is checked against the audit in cards_test.go.
var settingsListing = []listingLine{
	{"linger.ms=5", ""}, {"acks=1", "page.tools.loses"}, {"retries=3", ""},
}

// tableCell matches words up to a gap of two spaces. In Thai, one label has no such gap after it.
var tableCell = regexp.MustCompile(`^log end offset|\S+(?: \S+)*`)

// rows returns the lines in cells if they form a table, and otherwise each as one cell.
func (x demoExcerpt) rows(run *demo.Run) (rows [][]string) {
	for _, section := range run.Sections {
		for _, line := range section.Lines {
			if section.ID != x.section || !slices.Contains(x.lines, line.ID) {
				continue
			}
			cells := []string{line.Text}
			if x.isTable {
				cells = tableCell.FindAllString(line.Text, -1)
			}
			rows = append(rows, cells)
		}
	}
	return rows
}

// demoCards renders ":::demos". Each item of its list has a title, a sentence and a lesson's link.
func (l *layout) demoCards(n *markdown.Directive) block {
	var cards []fields
	for i, texts := range l.cardTexts(n, len(demoExcerpts), 3) {
		x := demoExcerpts[i]
		run, id := l.demos[x.demo].run, x.demo+"-"+x.section
		l.addID(n, id)
		cards = append(cards, fields{"ID": id, "Title": texts[0], "About": texts[1],
			"Lesson": texts[2], "Demo": x.demo, "Rows": x.rows(run), "Text": run.Text(),
			"LineCount": strings.Count(run.Text(), "\n")})
	}
	l.Interactive = true
	return block{kind: tool, wide: true, html: l.execute("demo-cards", cards)}
}

// toolCards renders ":::tools". Each item of its list has a link and a sentence.
func (l *layout) toolCards(n *markdown.Directive) block {
	if len(l.incidents) == 0 || len(l.levels[l.Lang]) == 0 {
		l.errorf(n, ":::tools needs a level and an incident for its pictures")
		return block{}
	}
	first := l.incidents[0]
	cards := []struct {
		ID                    string
		Picture, Title, About template.HTML
	}{
		{ID: workshopPage, Picture: l.execute("tool-listing", faultListing(l.levels[l.Lang][0]))},
		{ID: onCallPage, Picture: l.execute("tool-chart", fields{
			"Title": l.pages[incidentPrefix+first.Name].Heading,
			"Chart": first.replays[l.Lang].Charts[0]})},
		{ID: "check", Picture: l.execute("tool-listing", settingsListing)},
	}
	for i, texts := range l.cardTexts(n, len(cards), 2) {
		l.addID(n, cards[i].ID)
		cards[i].Title, cards[i].About = texts[0], texts[1]
	}
	return block{kind: tool, wide: true, html: l.execute("tool-cards", cards)}
}

// cardTexts returns the content of each paragraph, for each item of a directive's list.
func (l *layout) cardTexts(n *markdown.Directive, items, paragraphs int) (cards [][]template.HTML) {
	list, isList := n.FirstChild().(*ast.List)
	if !isList || n.ChildCount() != 1 || list.ChildCount() != items {
		l.errorf(n, ":::%s must contain one list of %d items", n.Name, items)
		return nil
	}
	for _, item := range markdown.Children(list) {
		if item.ChildCount() != paragraphs {
			l.errorf(n, "each item of :::%s must have %d paragraphs", n.Name, paragraphs)
			return nil
		}
		var texts []template.HTML
		for _, paragraph := range markdown.Children(item) {
			texts = append(texts, l.html(markdown.Children(paragraph)...))
		}
		cards = append(cards, texts)
	}
	return cards
}
