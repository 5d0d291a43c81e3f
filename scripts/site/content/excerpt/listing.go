package excerpt

import (
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/source"
)

// A listing must fit the column of prose beside a player.
const (
	listingColumns = 52
	listingTab     = "  "
)

// markerLine matches a marker in a language whose comments begin with "//" or "#".
var markerLine = regexp.MustCompile(`^\s*(?://|# )lesson:(.*)`)

// Listing is a program of one file, of which a lesson shows some lines.
type Listing struct {
	Whole string // the file without its markers
	Lines []Line
}

// Line is a line that a lesson shows.
type Line struct {
	Text     string
	IsMarked bool // it follows a "lesson:mark" comment
	IsGap    bool // it stands for the code between two excerpts, and has no text
}

// NewListing joins all the excerpts of a file. At least one of their lines must be marked.
func NewListing(file, text string, errs *source.Errors) Listing {
	lines := strings.Split(text, "\n")
	var listing Listing
	for i, s := range pairMarkers(lineMarkers(file, lines, errs), errs) {
		if i > 0 {
			listing.Lines = append(listing.Lines, Line{IsGap: true})
		}
		listing.Lines = append(listing.Lines, markLines(s.code(lines, errs))...)
	}
	if !slices.ContainsFunc(listing.Lines, func(line Line) bool { return line.IsMarked }) {
		errs.Add(source.Start(file), "want an excerpt with lesson:mark before the line that matters")
	}
	listing.Whole = strings.Join(slices.DeleteFunc(lines, markerLine.MatchString), "\n")
	return listing
}

// lineMarkers returns the begin and end markers among a file's lines.
func lineMarkers(file string, lines []string, errs *source.Errors) (markers []marker) {
	for i, line := range lines {
		match := markerLine.FindStringSubmatch(line)
		if match == nil || match[1] == "mark" {
			continue
		}
		pos := source.Pos{File: file, Line: i + 1}
		m, ok := parseMarker(pos, match[1])
		if !ok {
			errs.Add(pos, "want lesson:begin NAME, lesson:end NAME or lesson:mark, found %q", line)
			continue
		}
		markers = append(markers, m)
	}
	return markers
}

// markLines splits an excerpt into lines, and replaces each "lesson:mark" by a mark on the next.
func markLines(code string) (lines []Line) {
	followsMark := false
	for text := range strings.Lines(code) {
		isMark := markerLine.MatchString(text)
		if !isMark {
			lines = append(lines, Line{Text: strings.TrimSuffix(text, "\n"), IsMarked: followsMark})
		}
		followsMark = isMark
	}
	return lines
}
