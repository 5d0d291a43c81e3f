//go:build !js

package engine_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

func TestOnlyTheSessionChoosesTheMode(t *testing.T) {
	packages := strings.Fields(simulation + " internal/play/run internal/server/member")
	mayAsk := []string{
		"engine/internal/play/run/mode.go",
		"engine/internal/play/run/lesson.go", // it edits the text of a script, and runs nothing
	}
	for _, f := range goFiles(t) {
		isCovered := slices.Contains(packages, strings.TrimPrefix(f.dir, "engine/"))
		if !isCovered || f.isTest || slices.Contains(mayAsk, f.name) {
			continue
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			if asksForTheMode(n) {
				t.Errorf("%s asks which mode runs: put each mode's code into play/step and play/kafka, "+
					"or into the step and kafka files of play/run", f.position(n))
			}
			return true
		})
	}
}

// asksForTheMode finds a use of the setting, and a type assertion on a field named mode.
func asksForTheMode(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		return n.Sel.Name == "KafkaMode" || n.Sel.Name == "ScenarioDriver"
	case *ast.TypeAssertExpr:
		field, ok := n.X.(*ast.SelectorExpr)
		return ok && field.Sel.Name == "mode"
	}
	return false
}
