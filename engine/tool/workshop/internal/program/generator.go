package program

import (
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Starlark has no generators. translate writes one as a marked comprehension, and this file turns
// each of its "for" clauses into a function that handles one item:
//
//	__generator__([x * 2 for x in items if x])
//	<generator>(items, lambda <item>: [x * 2 for x in [<item>] if x], False)
//
// If another "for" follows, the function's list has a generator for the rest, and the last argument
// is True.
const (
	generatorMark = "__generator__"
	generatorName = "<generator>"
	itemName      = "<item>"
)

func expandGenerators(tree *syntax.File) {
	syntax.Walk(tree, func(node syntax.Node) bool {
		call, isCall := node.(*syntax.CallExpr)
		if !isCall || !isName(call.Fn, generatorMark) || len(call.Args) != 1 {
			return true
		}
		if c, ok := call.Args[0].(*syntax.Comprehension); ok && !c.Curly {
			*call = *expandClauses(c, c.Clauses)
		}
		return true
	})
}

// isolateComprehensions turns each comprehension that has a lambda or a generator into a call.
// Starlark reuses a comprehension's variables, so a lambda from an earlier run of it would see the
// values of a later one. In a call, they are new.
func isolateComprehensions(tree *syntax.File) {
	isLambda := func(node syntax.Node) bool {
		_, ok := node.(*syntax.LambdaExpr)
		return ok
	}
	for _, node := range nodesOf(tree) {
		for _, part := range partsOf(node) {
			c, isComprehension := (*part).(*syntax.Comprehension)
			if isComprehension && slices.ContainsFunc(nodesOf(c), isLambda) {
				function := &syntax.LambdaExpr{Lambda: c.Lbrack, Body: c}
				*part = &syntax.CallExpr{Fn: function, Lparen: c.Lbrack, Rparen: c.Rbrack}
			}
		}
	}
}

func isName(x syntax.Node, names ...string) bool {
	id, isIdent := x.(*syntax.Ident)
	return isIdent && slices.Contains(names, id.Name)
}

// expandClauses takes some last clauses of a comprehension, which begin with a "for".
func expandClauses(c *syntax.Comprehension, clauses []syntax.Node) *syntax.CallExpr {
	loop := clauses[0].(*syntax.ForClause)
	name := func(text string) syntax.Expr { return &syntax.Ident{NamePos: loop.For, Name: text} }

	oneItem := &syntax.ListExpr{Lbrack: loop.In, List: []syntax.Expr{name(itemName)}, Rbrack: loop.In}
	step := &syntax.Comprehension{Lbrack: c.Lbrack, Body: c.Body, Rbrack: c.Rbrack}
	step.Clauses = []syntax.Node{
		&syntax.ForClause{For: loop.For, Vars: loop.Vars, In: loop.In, X: oneItem},
	}
	isNested := "False"
	for i, clause := range clauses[1:] {
		if _, isLoop := clause.(*syntax.ForClause); isLoop {
			step.Body, isNested = expandClauses(c, clauses[1+i:]), "True"
			break
		}
		step.Clauses = append(step.Clauses, clause)
	}
	params := []syntax.Expr{name(itemName)}
	function := &syntax.LambdaExpr{Lambda: loop.For, Params: params, Body: step}
	return &syntax.CallExpr{Fn: name(generatorName), Lparen: loop.For, Rparen: c.Rbrack,
		Args: []syntax.Expr{loop.X, function, name(isNested)}}
}

func newGenerator(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	_ []starlark.Tuple) (starlark.Value, error) {
	nextInput, err := sourceOf(args[0])
	if err != nil {
		return nil, err
	}
	next := func() (starlark.Value, error) {
		for {
			input, err := nextInput()
			if input == nil || err != nil {
				return nil, err
			}
			results, err := starlark.Call(thread, args[1], starlark.Tuple{input}, nil)
			if err != nil {
				return nil, err
			}
			if result := itemAt(results.(*starlark.List), 0); result != nil {
				return result, nil
			}
		}
	}
	if args[2].Truth() {
		next = flatten(next)
	}
	return newIterator(thread, "generator", next), nil
}

// flatten takes a source of generators, and returns one of their items.
func flatten(nextGenerator source) source {
	var current *iterator
	return func() (starlark.Value, error) {
		for {
			if current != nil {
				if item, err := current.next(); item != nil || err != nil {
					return item, err
				}
			}
			generator, err := nextGenerator()
			if generator == nil || err != nil {
				return nil, err
			}
			current = generator.(*iterator)
		}
	}
}
