package program

import "go.starlark.net/syntax"

// operatorHooks has the operators that are ours to carry out, with and without "=".
var operatorHooks = map[syntax.Token]string{
	syntax.STAR: multiplyHook, syntax.STAR_EQ: multiplyHook,
	syntax.LTLT: shiftHook, syntax.LTLT_EQ: shiftHook,
	syntax.PERCENT: percentHook, syntax.PERCENT_EQ: percentHook,
}

// rewrite adds the hooks to a program before it is compiled.
func rewrite(tree *syntax.File) {
	var nodes []syntax.Node // without those that are added
	syntax.Walk(tree, func(node syntax.Node) bool {
		nodes = append(nodes, node)
		return true
	})
	targets := targetsIn(nodes)
	for _, node := range nodes {
		if !targets[node] {
			rewriteNode(node)
		}
	}
}

// targetsIn returns the nodes that are assigned to, such as the tuple in "a, b = pair".
func targetsIn(nodes []syntax.Node) map[syntax.Node]bool {
	targets := map[syntax.Node]bool{}
	for _, node := range nodes { // each comes before its children
		var inner []syntax.Expr
		switch node := node.(type) {
		case *syntax.AssignStmt:
			targets[node.LHS] = true
		case *syntax.ForStmt:
			targets[node.Vars] = true
		case *syntax.ForClause:
			targets[node.Vars] = true
		case *syntax.ParenExpr:
			inner = []syntax.Expr{node.X}
		case *syntax.TupleExpr:
			inner = node.List
		case *syntax.ListExpr:
			inner = node.List
		}
		for _, item := range inner {
			targets[item] = targets[node]
		}
	}
	return targets
}

func rewriteNode(node syntax.Node) {
	switch node := node.(type) {
	case *syntax.BinaryExpr:
		if name := operatorHooks[node.Op]; name != "" {
			node.Op, node.Y = syntax.STAR, hooked(name, node.Y, node.OpPos)
		}
	case *syntax.AssignStmt:
		if name := operatorHooks[node.Op]; name != "" {
			node.Op, node.RHS = syntax.STAR_EQ, hooked(name, node.RHS, node.OpPos)
		}
	case *syntax.SliceExpr:
		node.Lo = hooked(boundHook, node.Lo, node.Lbrack)
		node.Hi = hooked(boundHook, node.Hi, node.Lbrack)
	case *syntax.TupleExpr:
		for i, item := range node.List {
			node.List[i] = hooked(itemHook, item, syntax.Start(item))
		}
	case *syntax.DotExpr:
		if boundedMethods[node.Name.Name] != nil {
			node.X = hooked(receiverHook, node.X, node.Dot)
		}
	case *syntax.DefStmt:
		if check := checkOfVarargs(node.Params); check != nil {
			node.Body = append([]syntax.Stmt{&syntax.ExprStmt{X: check}}, node.Body...)
		}
	case *syntax.LambdaExpr:
		if check := checkOfVarargs(node.Params); check != nil {
			isAlwaysTrue := &syntax.ListExpr{Lbrack: node.Lambda, List: []syntax.Expr{check}}
			node.Body = &syntax.BinaryExpr{X: isAlwaysTrue, OpPos: node.Lambda, Op: syntax.AND, Y: node.Body}
		}
	case *syntax.WhileStmt:
		markPosition(node)
	}
}

// hooked returns "hook * x", or nil for nil.
func hooked(name string, x syntax.Expr, at syntax.Position) syntax.Expr {
	if x == nil {
		return nil
	}
	hook := &syntax.Ident{NamePos: at, Name: name}
	return &syntax.BinaryExpr{X: hook, OpPos: at, Op: syntax.STAR, Y: x}
}

// checkOfVarargs returns an expression that checks the tuple of a parameter *args, or nil.
func checkOfVarargs(params []syntax.Expr) syntax.Expr {
	for _, param := range params {
		if star, ok := param.(*syntax.UnaryExpr); ok && star.Op == syntax.STAR && star.X != nil {
			args := &syntax.Ident{NamePos: star.OpPos, Name: star.X.(*syntax.Ident).Name}
			return hooked(itemHook, args, star.OpPos)
		}
	}
	return nil
}

// markPosition begins a loop's body with a name, which has no effect. Only instructions that can
// fail have a line, so "while True: pass" would otherwise be stopped at some earlier line.
func markPosition(loop *syntax.WhileStmt) {
	mark := &syntax.ExprStmt{X: &syntax.Ident{NamePos: loop.While, Name: boundHook}}
	loop.Body = append([]syntax.Stmt{mark}, loop.Body...)
}
