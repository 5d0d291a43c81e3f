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
		want := append(names(c.settings), c.synopsis())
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
