// Package textfmt lays out plain text for a terminal or a <pre> element.
package textfmt

import (
	"iter"
	"strings"
	"unicode"
)

// Width estimates the columns that text takes in a monospaced font: none for a combining mark,
// such as a Thai tone mark, and two for CJK characters and emoji.
func Width(text string) int {
	width := 0
	for _, r := range text {
		switch {
		case r < 0x300:
			width++
		case unicode.Is(unicode.Mn, r):
		case r >= 0x2e80 && r <= 0xd7a3, r >= 0xff01 && r <= 0xff60, r >= 0x1f300 && r <= 0x3ffff:
			width += 2
		default:
			width++
		}
	}
	return width
}

// maxColumn is the widest cell that other rows are padded to, so that one long value does not
// multiply the size of a table.
const maxColumn = 40

// Table is a table under construction. It stores its rows as text, so that it needs no more memory
// than its output.
type Table struct {
	Align   string // one letter a column: l for left, r for right
	rows    strings.Builder
	widths  []int // of the columns so far
	padding int   // the least that alignment adds to rows
}

// Add adds a row. Cells must not contain tabs or newlines.
func (t *Table) Add(cells ...string) {
	padding := 0
	for i, cell := range cells {
		if i > 0 {
			t.rows.WriteByte('\t')
			t.padding-- // the tab is not printed
		}
		t.rows.WriteString(cell)
		if i == len(t.widths) {
			t.widths = append(t.widths, 0)
		}
		width := Width(cell)
		if width <= maxColumn {
			t.widths[i] = max(t.widths[i], width)
		}
		if padding += len("  "); cell != "" { // spaces at the end of a line are dropped
			t.padding, padding = t.padding+padding, 0
		}
		padding += max(0, t.widths[i]-width)
	}
	t.rows.WriteByte('\n')
}

// Size returns a lower bound for the bytes of the output.
func (t *Table) Size() int { return t.rows.Len() + t.padding }

// Lines yields the rows with aligned columns, indented by two spaces.
func (t *Table) Lines() iter.Seq[string] {
	return func(yield func(string) bool) {
		var line []byte
		for row := range strings.Lines(t.rows.String()) {
			line = line[:0]
			for i, cell := range cells(row) {
				pad := spaces[:max(0, t.widths[i]-Width(cell))]
				if line = append(line, "  "...); t.Align[i] == 'r' {
					line = append(append(line, pad...), cell...)
				} else {
					line = append(append(line, cell...), pad...)
				}
			}
			if !yield(strings.TrimRight(string(line), " ")) {
				return
			}
		}
	}
}

var spaces = strings.Repeat(" ", maxColumn)

// cells yields the cells of a stored row, with their columns.
func cells(row string) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		rest, cell := strings.TrimSuffix(row, "\n"), ""
		for i, more := 0, true; more; i++ {
			if cell, rest, more = strings.Cut(rest, "\t"); !yield(i, cell) {
				return
			}
		}
	}
}

// Fill replaces each {name} in template with value(name). {name:noun} adds the noun, in the plural
// unless the value is 1. Values are not searched for placeholders.
func Fill(template string, value func(name string) string) string {
	before, rest, found := strings.Cut(template, "{")
	if !found {
		return template
	}
	b := make([]byte, 0, 256) // on the stack
	for ; found; before, rest, found = strings.Cut(template, "{") {
		var placeholder string
		placeholder, template, _ = strings.Cut(rest, "}")
		name, noun, counted := strings.Cut(placeholder, ":")
		text := value(name)
		b = append(append(b, before...), text...)
		if !counted {
			continue
		}
		b = append(append(b, ' '), noun...)
		switch {
		case text == "1":
		case strings.HasSuffix(noun, "ch"):
			b = append(b, "es"...)
		default:
			b = append(b, 's')
		}
	}
	return string(append(b, before...))
}
