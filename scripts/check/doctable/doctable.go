// Package doctable keeps the generated tables in the documentation up to date. Only tests import
// it. It is not under scripts/internal because some of those tests are in the engine.
package doctable

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/internal/tree"
)

// Check fails unless a page has text between "<!-- generated: NAME -->" and "<!-- end -->". With
// UPDATE_GOLDEN=1, outside CI, it also writes the text there. page is the name of a file in
// site/docs or, if it contains a slash, a path from the repository's root.
func Check(t *testing.T, page, name, text string) {
	t.Helper()
	root, err := tree.Root()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(root, "site", "docs", page)
	if strings.Contains(page, "/") {
		file = filepath.Join(root, filepath.FromSlash(page))
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	begin, end := "<!-- generated: "+name+" -->\n", "<!-- end -->\n"
	before, rest, _ := strings.Cut(string(data), begin)
	got, after, found := strings.Cut(rest, end)
	want := "\n" + strings.TrimSpace(text) + "\n\n"
	switch {
	case !found || strings.Contains(got, "<!-- generated:"):
		t.Errorf("%s needs these two lines:\n%s%s", page, begin, end)
	case got == want:
	case os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == "":
		if err := os.WriteFile(file, []byte(before+begin+want+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
		t.Errorf("updated %q in %s: review it, then run without UPDATE_GOLDEN", name, page)
	default:
		t.Errorf("%q in %s is stale; UPDATE_GOLDEN=1 rewrites it", name, page)
	}
}

// Table is a header followed by rows.
type Table [][]string

// Add appends a row.
func (t *Table) Add(cells ...string) { *t = append(*t, cells) }

// String returns the table in Markdown, without the columns that would be empty.
func (t Table) String() string {
	var text strings.Builder
	rule := slices.Repeat([]string{"---"}, len(t[0]))
	for _, row := range slices.Concat(Table{t[0], rule}, t[1:]) {
		for column, cell := range row {
			if slices.ContainsFunc(t[1:], func(other []string) bool { return other[column] != "" }) {
				text.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
			}
		}
		text.WriteString("|\n")
	}
	return text.String()
}

// Code returns the names as code spans separated by commas, or "" if there is no name.
func Code(names ...string) string {
	if list := strings.Join(names, "`, `"); list != "" {
		return "`" + list + "`"
	}
	return ""
}
