package syntax

import (
	"os"
	"strings"
	"testing"
)

func TestTheReferenceHasEveryCommandAndName(t *testing.T) {
	data, err := os.ReadFile("../../../../site/docs/scenario-reference.md")
	if err != nil {
		t.Fatal(err)
	}
	page := strings.ReplaceAll(string(data), `\|`, "|")
	for _, c := range specs {
		synopsis := strings.Replace(c.synopsis(), " [--topic NAME] [--partition P]", "", 1)
		want := append(names(c.settings), synopsis)
		if _, rest, _ := strings.Cut(page, "### Choosing a partition"); synopsis != c.synopsis() {
			if section, _, _ := strings.Cut(rest, "###"); !strings.Contains(section, "`"+c.name+"`") {
				t.Errorf("scenario-reference.md does not say which partitions %s acts on", c.name)
			}
		}
		for _, p := range c.options {
			if p.kind == kindChoice && p.name != onOption.name {
				want = append(want, strings.Split(p.hint, "|")...)
			}
		}
		for _, text := range want {
			if !strings.Contains(page, "`"+text+"`") {
				t.Errorf("scenario-reference.md lacks `%s`", text)
			}
		}
	}
}
