package scenario

import (
	"fmt"
	"go/ast"
	goparser "go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestTheReferenceHasEveryCommandAndName(t *testing.T) {
	data, err := os.ReadFile("../../site/docs/scenario-reference.md")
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

func TestBothLanguagesOfAMessageHaveTheSamePlaceholders(t *testing.T) {
	placeholders := func(e ast.Expr) (found []string) {
		ast.Inspect(e, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok {
				found = append(found, regexp.MustCompile(`\{.`).FindAllString(literal.Value, -1)...)
			}
			return true
		})
		slices.Sort(found)
		return found
	}
	checked := 0
	sources, _ := filepath.Glob("*.go")
	for _, name := range sources {
		files := token.NewFileSet()
		file, err := goparser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if m, ok := n.(*ast.CompositeLit); ok && fmt.Sprint(m.Type) == "message" &&
				len(m.Elts) == 2 {
				if checked++; !slices.Equal(placeholders(m.Elts[0]), placeholders(m.Elts[1])) {
					t.Errorf("%s: the placeholders differ", files.Position(m.Pos()))
				}
			}
			return true
		})
	}
	if checked < 80 {
		t.Errorf("found only %d messages", checked)
	}
}
