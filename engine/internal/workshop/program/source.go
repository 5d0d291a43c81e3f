package program

import (
	"math"
	"strings"
)

// tabWidth matches the starting programs, so that a line with tabs fits between theirs.
const tabWidth = 4

// normalize splits a source into lines, and undoes what editors and pasting add: a byte order mark,
// carriage returns, tabs and no-break spaces in the indentation, and a margin that all code shares.
// Each line keeps its number.
func normalize(source string) []string {
	source = strings.TrimPrefix(source, "\uFEFF")
	source = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(source)
	lines := strings.Split(source, "\n")

	margin := math.MaxInt
	for _, line := range lines {
		if hasCode(line) {
			width, _ := splitIndent(line)
			margin = min(margin, width)
		}
	}
	for i, line := range lines {
		width, rest := splitIndent(line)
		lines[i] = strings.Repeat(" ", max(width-margin, 0)) + rest
	}
	return lines
}

func splitIndent(line string) (width int, rest string) {
	for i, r := range line {
		switch r {
		case ' ', '\u00A0':
			width++
		case '\t':
			width += tabWidth - width%tabWidth
		default:
			return width, line[i:]
		}
	}
	return width, ""
}

func hasCode(line string) bool {
	_, rest := splitIndent(line)
	return rest != "" && rest[0] != '#'
}
