package page

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	east "github.com/yuin/goldmark/v2/extension/ast"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

const (
	questionsPage = "questions"
	referencePage = "reference"
	examplesPage  = "playground"
)

// SearchIndex is what the search of one language works on. See site/pages/search/corpus.js.
type SearchIndex struct {
	SearchWords
	Entries   []SearchEntry     `json:"entries"`
	Uncovered []SearchSubject   `json:"uncovered"`
	Messages  map[string]string `json:"messages"` // "page.search.KEY", by KEY
}

// SearchEntry is a place that a search can find.
type SearchEntry struct {
	Kind    string   `json:"kind"`
	Href    string   `json:"href"` // from the language's folder
	Title   string   `json:"title"`
	Context string   `json:"context,omitempty"` // the page or the subject that it belongs to
	Text    string   `json:"text"`
	Names   []string `json:"names,omitempty"`  // what Kafka calls it
	Code    string   `json:"code,omitempty"`   // an error's number
	Hints   []string `json:"hints,omitempty"`  // its translated title, and what it explains
	Asks    []string `json:"asks,omitempty"`   // other ways to ask for it
	Logged  []string `json:"logged,omitempty"` // pieces of the clients' messages that it explains
	Script  string   `json:"script,omitempty"` // of an example
}

// SearchIndexes returns the index of each language. Errors are as for Load.
func (s *Sources) SearchIndexes(assets Assets) (map[string]SearchIndex, error) {
	c := s.newCourse(assets)
	indexes := map[string]SearchIndex{}
	err := c.run(c.loadEditions, c.loadProseData, c.parsePages, func() {
		words := c.loadSearchWords()
		for _, e := range c.editions {
			entries := c.entriesWithAsks(e)
			for entry, pieces := range c.phrasesByEntry("logged.json", entries) {
				entry.Logged = pieces
			}
			indexes[e.Lang] = SearchIndex{
				SearchWords: words,
				Entries:     entries,
				Uncovered:   c.loadUncovered(e.Lang, entries),
				Messages:    e.messagesUnder("page.search."),
			}
		}
	})
	return indexes, err
}

// entriesWithAsks returns the course's entries in one language.
func (c *course) entriesWithAsks(e *edition) []SearchEntry {
	other := c.editions[1-slices.Index(c.editions, e)]
	entries := e.searchEntries(other)
	for entry, asks := range c.phrasesByEntry("asks.json", entries) {
		entry.Asks = append(entry.Asks, asks...)
	}
	return entries
}

// hrefOf returns the URL of "page" or "page#id".
func hrefOf(place string) string {
	name, _, _ := strings.Cut(place, "#")
	return name + ".html" + place[len(name):]
}

// items returns the strings of a list, which may be nil.
func items(list *source.Node) (texts []string) {
	if list != nil {
		for _, item := range list.Items {
			texts = append(texts, item.Text)
		}
	}
	return texts
}

// messagesUnder returns the messages whose keys have a prefix, by the rest of their keys.
func (e *edition) messagesUnder(prefix string) map[string]string {
	all := map[string]string{}
	for key, m := range e.messages.Fields {
		name, ok := strings.CutPrefix(key, prefix)
		if ok {
			all[name] = m.Text
		}
	}
	return all
}

func (e *edition) searchEntries(other *edition) []SearchEntry {
	names, explained := e.nameEntries()
	var all []SearchEntry
	for _, name := range e.order {
		translated := map[string]string{}
		for _, s := range other.pages[name].sectionEntries() {
			translated[s.Href] = s.Title
		}
		for _, s := range e.pages[name].sectionEntries() {
			s.Hints = slices.Concat(s.Hints, []string{translated[s.Href]}, explained[s.Href])
			all = append(all, s)
		}
		all = append(all, e.pages[name].codeEntries()...)
	}
	return slices.Concat(all, names, e.exampleEntries(other), e.levelEntries(other),
		e.incidentEntries())
}

// levelEntries returns each level's title and description, which names the pattern that it teaches.
func (e *edition) levelEntries(other *edition) (all []SearchEntry) {
	for _, name := range e.levelPages() {
		d := e.pages[name]
		all = append(all, SearchEntry{Kind: "level", Href: hrefOf(name), Title: d.Heading,
			Text: d.Description, Hints: []string{d.Title, other.pages[name].Heading}})
		all = append(all, d.codeEntries()...)
	}
	return all
}

// incidentEntries returns each incident's title and alert. The rest would give its cause away.
func (e *edition) incidentEntries() (all []SearchEntry) {
	for _, name := range e.incidentPages() {
		d := e.pages[name]
		prose := d.incidentProse()
		if prose == nil {
			continue
		}
		entry := SearchEntry{Kind: "incident", Href: hrefOf(name), Title: d.Heading}
		for _, paragraph := range prose.alert {
			entry.Text += d.searchText(paragraph)
		}
		all = append(all, entry)
	}
	return all
}

// sectionEntries returns an entry for each heading that has prose under it.
func (d *document) sectionEntries() (all []SearchEntry) {
	for _, n := range markdown.Children(d.root) {
		dir, isDirective := n.(*markdown.Directive)
		if isDirective && dir.Name == "references" {
			all[len(all)-1].Text = "" // it only introduces the list
			continue
		}
		h, isHeading := n.(*ast.Heading)
		if !isHeading {
			last := &all[len(all)-1]
			isQuiz := strings.HasSuffix(last.Href, "#questions")
			if !isQuiz && !d.isBesideAnswer(n) {
				last.Text += d.searchText(n)
			}
			continue
		}
		s := SearchEntry{Kind: "section", Href: d.Name + ".html#" + markdown.HeadingID(h, d.src),
			Title: markdown.PlainText(h, d.src), Context: d.Heading}
		if h.Level == 1 {
			s = SearchEntry{Kind: "page", Href: d.Name + ".html", Title: d.Heading,
				Hints: []string{d.Title}, Text: d.Description + " "}
		} else if d.Name == questionsPage {
			s.Kind, s.Context = "question", ""
		}
		s.Asks = d.impliedAsks(h)
		all = append(all, s)
	}
	for i := range all {
		all[i].Text = strings.Join(strings.Fields(all[i].Text), " ")
	}
	return slices.DeleteFunc(all, func(s SearchEntry) bool { return s.Text == "" })
}

// impliedAsks returns what readers call a place although its heading does not: a lesson by the
// number in its URL, as the demos' output does, and a demo by its name.
func (d *document) impliedAsks(h *ast.Heading) []string {
	prefix, _, _ := strings.Cut(d.Name, "-")
	number, err := strconv.Atoi(prefix)
	if h.Level == 1 && err == nil {
		return []string{"chapter " + strconv.Itoa(number)}
	}
	name := markdown.HeadingID(h, d.src)
	_, isDemo := demo.SpecOf(name)
	if d.Name == demosPage && isDemo {
		return []string{name + " demo"}
	}
	return nil
}

// isBesideAnswer reports whether n is the guided run or the closing links of an answer on the
// Questions page. As a snippet, neither would make sense.
func (d *document) isBesideAnswer(n ast.Node) bool {
	if d.Name != questionsPage {
		return false
	}
	dir, isDirective := n.(*markdown.Directive)
	if isDirective {
		return dir.Name == "guide"
	}
	text := d.searchText(n)
	return strings.HasPrefix(text, "Learn more:") || strings.HasPrefix(text, "อ่านต่อ:")
}

// codeEntries returns an entry for each "In your code" box, named after the heading above it.
func (d *document) codeEntries() (all []SearchEntry) {
	heading := ""
	for _, n := range markdown.Children(d.root) {
		if n.Kind() == ast.KindHeading {
			heading = markdown.PlainText(n, d.src)
		}
		box, isDirective := n.(*markdown.Directive)
		if !isDirective || box.Name != "code" {
			continue
		}
		entry := SearchEntry{
			Kind:    "code",
			Href:    d.Name + ".html#code-" + box.Arg,
			Title:   heading,
			Context: d.Heading,
		}
		// The rest of the box tells what the program prints, which may give a guess away.
		for _, captions := range splitAtRules(box)[0] {
			entry.Text += d.searchText(captions)
		}
		all = append(all, entry)
	}
	return all
}

// searchText returns a block's prose. It leaves out quizzes and exercises, since a snippet could
// show a wrong answer or give the right one away.
func (d *document) searchText(n ast.Node) (text string) {
	dir, isDirective := n.(*markdown.Directive)
	withProse := []string{"guide", "answer", "note", "tools", "downloads"}
	hasProse := !isDirective || slices.Contains(withProse, dir.Name)
	if !hasProse || isChoiceList(n) {
		return ""
	}
	switch n.Kind() {
	case east.KindTableCell:
		return markdown.PlainText(n, d.src) + " · "
	case ast.KindParagraph:
		text = strings.ReplaceAll(markdown.PlainText(n, d.src), guide.ValueMark, "N")
		if d.Lang == "en" && text == strings.TrimRight(text, ".?!:") {
			text += "." // a step's label
		}
		return text + " "
	}
	for _, child := range markdown.Children(n) {
		text += d.searchText(child)
	}
	return text
}

// nameEntries returns the glossary's terms and the reference's rows, and their names by the section
// that explains them.
func (e *edition) nameEntries() (all []SearchEntry, explained map[string][]string) {
	explained = map[string][]string{}
	add := func(entry SearchEntry, text, see *source.Node) {
		d := e.newDocument(text.File, "")
		d.jsonLine = text.Line
		d.parse(text.Text)
		entry.Text = markdown.PlainText(d.root, d.src)
		all = append(all, entry)
		if see != nil && entry.Kind != "error" { // whose words are too common
			href := hrefOf(see.Text)
			explained[href] = append(explained[href], entry.Title)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(e.terms)) {
		t := e.terms[id]
		add(SearchEntry{Kind: "term", Href: glossaryPage + ".html#term-" + id, Title: t.Get("term")},
			t.Fields[e.Lang], t.Fields["see"])
	}
	for _, kinds := range scriptKinds {
		for _, r := range e.scriptRows(kinds) {
			add(SearchEntry{Kind: r.Kind, Href: referencePage + ".html#" + r.ID(), Title: r.Name,
				Names: r.KafkaNames, Code: r.Code}, r.text, r.see)
		}
	}
	return all, explained
}

func (e *edition) exampleEntries(other *edition) (all []SearchEntry) {
	for _, subject := range e.loadSubjects() {
		for _, name := range subject.Examples {
			key := "example." + name
			all = append(all, SearchEntry{Kind: "example", Href: examplesPage + ".html",
				Title: e.messages.Get(key), Context: e.messages.Get("example.subject." + subject.Name),
				Text: e.messages.Get(key + ".caption"), Hints: []string{other.messages.Get(key), name},
				Script: e.scenarios[name]})
		}
	}
	return all
}
