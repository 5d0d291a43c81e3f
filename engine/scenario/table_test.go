package scenario

import (
	"fmt"
	"go/ast"
	goparser "go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"kaenlog/engine/internal/play/syntax"
)

func TestEveryCommandHasARunnerAndEveryRunnerACommand(t *testing.T) {
	got, want := slices.Sorted(maps.Keys(runners)), slices.Sorted(slices.Values(syntax.CommandNames()))
	if !slices.Equal(got, want) {
		t.Errorf("run.go has %v, but the command table has %v", got, want)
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
	language, _ := filepath.Glob("../internal/play/syntax/*.go")
	for _, name := range append(sources, language...) {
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
