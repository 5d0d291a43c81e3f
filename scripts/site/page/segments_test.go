package page

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestTheLookupTableMatchesTheGoldenOutput(t *testing.T) {
	const file = "sparse-index.txt"
	golden, err := os.ReadFile(filepath.Join(siteDir, "content", "scenarios", file))
	if err != nil {
		t.Fatal(err)
	}
	const lookup = `> lookup %s\n.*\n.*position %s\n  scan +%s header.*\n.*\n  read +%s bytes`
	for _, l := range langs {
		for _, row := range tableRows(sectionLines(t, l, "02-segments.md", "lookup-bytes"))[2:] {
			if !regexp.MustCompile(fmt.Sprintf(lookup, row[0], row[1], row[2], row[3])).Match(golden) {
				t.Errorf("%s: %s has no lookup like the row %q", l.code, file, row)
			}
		}
	}
}
