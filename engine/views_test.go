//go:build !js

package engine_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// Expectations and exercises are graded from the model, so it must not depend on which views are
// switched on. Package storytest is exempt: its Apply changes its own tables, and it has no model.
func TestViewsOnlyReadTheModel(t *testing.T) {
	for _, f := range goFiles(t) {
		view, isView := strings.CutPrefix(f.dir, "engine/internal/view/")
		if !isView || f.isTest || slices.Contains([]string{"model", "storytest"}, view) {
			continue
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			selector, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			name := selector.Sel.Name
			if strings.HasPrefix(name, "Apply") || name == "SetObserver" {
				t.Errorf("%s: a view may not use %s: the session applies each event to the model, "+
					"and a view reads the model before or after that", f.position(selector), name)
			}
			return true
		})
	}
}
