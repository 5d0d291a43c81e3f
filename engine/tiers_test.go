//go:build !js

package engine_test

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

const requireCI = "testtier.Require(t, testtier.CI)"

// The call keeps a test out of the fast tier, and CI then selects it by its name. With only one of
// the two, CI would run the test twice or never.
func TestATestOfTheCITierHasBothItsSuffixAndItsCall(t *testing.T) {
	for _, f := range goFiles(t) {
		for _, declaration := range f.tree.Decls {
			function, isFunction := declaration.(*ast.FuncDecl)
			if !isFunction {
				continue
			}
			hasSuffix := strings.HasSuffix(function.Name.Name, "_CI")
			if hasSuffix != containsCall(function, requireCI) {
				t.Errorf("%s: a test of the CI tier has a name that ends in _CI, and starts with %s",
					f.position(function), requireCI)
			}
		}
		if containsCall(f.tree, "testing.Short()") {
			t.Errorf("%s: a plain go test is the fast tier, so use testtier and not -short", f.name)
		}
	}
}

func containsCall(root ast.Node, text string) bool {
	for node := range ast.Preorder(root) {
		call, isCall := node.(*ast.CallExpr)
		if isCall && types.ExprString(call) == text {
			return true
		}
	}
	return false
}
