package excerpt

import (
	"strings"
	"unicode/utf8"

	"kaenlog/scripts/site/content/source"
)

// marker is a comment that begins or ends an excerpt.
type marker struct {
	source.Pos
	isBegin bool
	name    string
}

// parseMarker reads the text after "lesson:", and reports whether it is well formed.
func parseMarker(pos source.Pos, text string) (marker, bool) {
	words := strings.Fields(text)
	if len(words) != 2 || words[0] != "begin" && words[0] != "end" {
		return marker{}, false
	}
	return marker{Pos: pos, isBegin: words[0] == "begin", name: words[1]}, true
}

// span is a begin marker with its end marker.
type span struct{ begin, end marker }

// pairMarkers returns the spans of one file, and reports the markers that have no partner.
func pairMarkers(markers []marker, errs *source.Errors) (spans []span) {
	var open marker
	for _, m := range markers {
		switch {
		case m.isBegin && open.name != "":
			errs.Add(m.Pos, "excerpt %q begins inside %q", m.name, open.name)
		case m.isBegin:
			open = m
		case m.name != open.name:
			errs.Add(m.Pos, "excerpt %q has no begin marker", m.name)
		default:
			spans = append(spans, span{open, m})
			open = marker{}
		}
	}
	if open.name != "" {
		errs.Add(open.Pos, "excerpt %q has no end marker", open.name)
	}
	return spans
}

// code returns the lines of a file that are between the span's markers, with tabs expanded and
// without their common indentation or the blank lines around them.
func (s span) code(file []string, errs *source.Errors) string {
	var lines []string
	indent := listingColumns
	for _, line := range file[s.begin.Line : s.end.Line-1] {
		line = strings.ReplaceAll(line, "\t", listingTab)
		lines = append(lines, line)
		if rest := strings.TrimLeft(line, " "); rest != "" {
			indent = min(indent, len(line)-len(rest))
		}
	}
	for i, line := range lines {
		lines[i] = line[min(indent, len(line)):]
		if columns := utf8.RuneCountInString(lines[i]); columns > listingColumns {
			pos := source.Pos{File: s.begin.File, Line: s.begin.Line + 1 + i}
			errs.Add(pos, "excerpt line has %d columns; the limit is %d", columns, listingColumns)
		}
	}
	code := strings.Trim(strings.Join(lines, "\n"), "\n")
	if code == "" {
		errs.Add(s.begin.Pos, "empty excerpt")
	}
	return code + "\n"
}
