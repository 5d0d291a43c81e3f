package page

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// The page for authors lists what a tag's section may be: what a run with the golden flags, which
// are the element's own, prints of each demo.
func TestThePageForAuthorsHasTheSectionsOfEachDemo(t *testing.T) {
	testtier.Require(t, testtier.CI)
	row := regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (`[^|]+`) \\|$")
	want := map[string]string{}
	for name, d := range clientData(t).Content.Demos {
		var ids []string
		for _, s := range d.Sections {
			ids = append(ids, "`"+s.ID+"`")
		}
		want[name] = strings.Join(ids, ", ")
	}
	for _, l := range langs {
		file := filepath.Join("content", l.code, "authors.md")
		src, err := os.ReadFile(filepath.Join(siteDir, file))
		if err != nil {
			t.Fatal(err)
		}
		_, part, _ := strings.Cut(string(src), "{#sections}")
		part, _, _ = strings.Cut(part, "\n#")
		got := map[string]string{}
		for _, m := range row.FindAllStringSubmatch(part, -1) {
			got[m[1]] = m[2]
		}
		for name, ids := range want {
			if got[name] != ids {
				t.Errorf("%s: the sections of %s are %s; write %s", file, name, got[name], ids)
			}
		}
		if len(got) != len(want) {
			t.Errorf("%s has sections of %d demos, there are %d", file, len(got), len(want))
		}
	}
}
