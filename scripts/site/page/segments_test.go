package page

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestTheLookupTableMatchesTheGoldenOutput(t *testing.T) {
	golden, err := os.ReadFile(filepath.Join(siteDir, "content", "scenarios", "sparse-index.txt"))
	if err != nil {
		t.Fatal(err)
	}
	const lookup = `> lookup %s\n.*\n.*position %s\n  scan +%s header.*\n.*\n  read +%s bytes`
	for _, l := range langs {
		for _, row := range tableRows(sectionLines(t, l, "02-segments.md", "lookup"))[2:] {
			if !regexp.MustCompile(fmt.Sprintf(lookup, row[0], row[1], row[2], row[3])).Match(golden) {
				t.Errorf("%s: sparse-index.txt has no lookup like the row %q", l.code, row)
			}
		}
	}
}
