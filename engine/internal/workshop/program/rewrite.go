package program

import (
	"math"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// clampName is not an identifier, so that a program can neither call nor replace the function.
const clampName = "<slice bound>"

// rewrite edits a program before it is compiled, to work around two traits of the interpreter.
func rewrite(tree *syntax.File) {
	syntax.Walk(tree, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.SliceExpr:
			node.Lo = callClamp(node.Lo, node.Lbrack)
			node.Hi = callClamp(node.Hi, node.Lbrack)
		case *syntax.WhileStmt:
			markPosition(node)
		}
		return true
	})
}

// markPosition begins a loop's body with a name, which has no effect. Only instructions that can
// fail have a line, so "while True: pass" would otherwise be stopped at some earlier line.
func markPosition(loop *syntax.WhileStmt) {
	mark := &syntax.ExprStmt{X: &syntax.Ident{NamePos: loop.While, Name: clampName}}
	loop.Body = append([]syntax.Stmt{mark}, loop.Body...)
}

// callClamp wraps a slice's bound. In Python, a slice that reaches past the end stops there.
// Starlark agrees, but refuses a bound beyond 32 bits, such as a batch's damaged length.
func callClamp(bound syntax.Expr, at syntax.Position) syntax.Expr {
	if bound == nil {
		return nil
	}
	function := &syntax.Ident{NamePos: at, Name: clampName}
	return &syntax.CallExpr{Fn: function, Lparen: at, Args: []syntax.Expr{bound}, Rparen: at}
}

func clamp(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	_ []starlark.Tuple) (starlark.Value, error) {
	if bound, ok := args[0].(starlark.Int); ok {
		if _, err := starlark.AsInt32(bound); err != nil {
			return starlark.MakeInt(bound.Sign() * math.MaxInt32), nil
		}
	}
	return args[0], nil
}
