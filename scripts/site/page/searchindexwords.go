package page

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

// searchDir has the words of a reader who asks. site/pages/search/README.md describes its files.
const searchDir = "site/content/search/"

// SearchWords is the vocabulary of the search, which both languages share.
type SearchWords struct {
	Synonyms [][]string `json:"synonyms"` // a meaning, and then other ways to say it
	Aliases  [][]string `json:"aliases"`  // a name in Java, and then other clients' names for it
	Defining []string   `json:"defining"` // phrases that ask for a definition
	Ignored  []string   `json:"ignored"`
	Common   []string   `json:"common"`  // words that count little
	Clients  []string   `json:"clients"` // those that the lessons have code for
}

// SearchSubject is a subject that the course leaves out. See site/pages/search/coverage.js.
type SearchSubject struct {
	ID        string   `json:"id"`
	Name      string   `json:"name"`
	Words     []string `json:"words"`
	Except    []string `json:"except"`
	Platforms []string `json:"platforms"`
	Hints     []string `json:"hints"`
	Asks      []string `json:"asks"`
	See       []string `json:"see"`
}

// loadSearchWords reads words.json. The spellings that the glossary rules out are synonyms too.
func (c *course) loadSearchWords() SearchWords {
	file := source.ReadObject(c.repo, searchDir+"words.json", c.errs)
	lists := []string{"synonyms", "aliases", "defining", "ignored", "common", "clients"}
	file.CheckFields(nil, nil, lists, c.errs)
	words := SearchWords{
		Synonyms: phraseLines(file.Fields["synonyms"]),
		Aliases:  phraseLines(file.Fields["aliases"]),
		Defining: phrases(file.Fields["defining"]),
		Ignored:  phrases(file.Fields["ignored"]),
		Common:   phrases(file.Fields["common"]),
		Clients:  phrases(file.Fields["clients"]),
	}
	for _, id := range slices.Sorted(maps.Keys(c.terms)) {
		term := c.terms[id]
		spellings := items(term.Fields["not"])
		if len(spellings) > 0 {
			words.Synonyms = append(words.Synonyms, slices.Insert(spellings, 0, term.Get("term")))
		}
	}
	return words
}

// phrasesByEntry reads a file that has lines of phrases for each "page#id".
func (c *course) phrasesByEntry(name string, entries []SearchEntry) map[*SearchEntry][]string {
	file := source.ReadObject(c.repo, searchDir+name, c.errs)
	file.CheckFields(nil, nil, file.Keys, c.errs)
	found := map[*SearchEntry][]string{}
	for place, lines := range file.Fields {
		entry := c.entryAt(entries, place, lines.Pos)
		if entry != nil {
			found[entry] = phrases(lines)
		}
	}
	return found
}

// loadUncovered reads uncovered.json, and names its subjects in one language.
func (c *course) loadUncovered(lang string, entries []SearchEntry) []SearchSubject {
	file := source.ReadObject(c.repo, searchDir+"uncovered.json", c.errs)
	lists := []string{"words", "except", "platforms", "hints", "asks", "see"}
	subjects := []SearchSubject{}
	for _, id := range file.Keys {
		node := file.Fields[id]
		node.CheckFields(Languages(), nil, lists, c.errs)
		subject := SearchSubject{
			ID:        id,
			Name:      node.Get(lang),
			Words:     phrases(node.Fields["words"]),
			Except:    phrases(node.Fields["except"]),
			Platforms: phrases(node.Fields["platforms"]),
			Hints:     phrases(node.Fields["hints"]),
			Asks:      phrases(node.Fields["asks"]),
			See:       []string{},
		}
		for _, place := range items(node.Fields["see"]) {
			entry := c.entryAt(entries, place, node.Pos)
			if entry != nil {
				subject.See = append(subject.See, entry.Href)
			}
		}
		subjects = append(subjects, subject)
	}
	return subjects
}

// entryAt returns the entry of "page" or "page#id". If there is none, it reports an error at pos.
func (c *course) entryAt(entries []SearchEntry, place string, pos source.Pos) *SearchEntry {
	href := hrefOf(place)
	i := slices.IndexFunc(entries, func(e SearchEntry) bool { return e.Href == href })
	if i < 0 {
		c.errs.Add(pos, "words for %q: want a page, or a heading with prose under it", place)
		return nil
	}
	return &entries[i]
}

// phraseLines splits each string of a list at its commas. The result is never nil.
func phraseLines(list *source.Node) [][]string {
	lines := [][]string{}
	for _, line := range items(list) {
		lines = append(lines, strings.Split(line, ", "))
	}
	return lines
}

// phrases returns the phrases of all strings of a list. The result is never nil.
func phrases(list *source.Node) []string {
	return append([]string{}, slices.Concat(phraseLines(list)...)...)
}
