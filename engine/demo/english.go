package demo

import (
	"maps"
	"strings"

	"kaenlog/engine/internal/text/textfmt"
)

// translation is the English text of a demo.
type translation struct {
	// lines has a template for each "SECTION.LINE". Tabs separate the cells of a table.
	lines map[string]string

	// alignment has a letter, l or r, for each column of a section's table.
	alignment map[string]string
}

// mergeTranslations returns the text of a demo that prints sections of other demos.
func mergeTranslations(parts ...translation) translation {
	merged := translation{map[string]string{}, map[string]string{}}
	for _, part := range parts {
		maps.Copy(merged.lines, part.lines)
		maps.Copy(merged.alignment, part.alignment)
	}
	return merged
}

// translate rewrites a section in English, line for line, from the values measured for the Thai
// text. A line without a template has no words, such as a hex dump.
func (s *Section) translate(english translation) {
	table := textfmt.Table{Align: english.alignment[s.ID]}
	var rows []*Line
	for i := range s.Lines {
		l := &s.Lines[i]
		key := s.ID + "." + l.ID
		if l.ID == "last-valid" && len(l.Values) == 0 {
			key += "-none"
		}
		template, ok := english.lines[key]
		if !ok {
			continue
		}
		l.Text = textfmt.Fill(template, l.text)
		switch {
		case l.ID == "title":
			s.Title, l.Text = l.Text, "== "+l.Text+" =="
		case strings.Contains(template, "\t"):
			table.Add(strings.Split(l.Text, "\t")...)
			rows = append(rows, l)
		}
	}
	for text := range table.Lines() {
		rows[0].Text, rows = text, rows[1:]
	}
}

// text returns the line's value of this name as text.
func (l *Line) text(name string) string {
	for _, v := range l.Values {
		if v.Name == name {
			return textOf(v.V)
		}
	}
	panic("demo: line " + l.ID + " has no value " + name)
}
