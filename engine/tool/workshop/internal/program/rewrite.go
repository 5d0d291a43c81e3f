package program

import (
	"strings"

	"go.starlark.net/syntax"
)

// rewrite adds the hooks to a program before it is compiled.
func rewrite(tree *syntax.File) {
	nodes := nodesOf(tree) // without those that are added
	targets := targetsIn(nodes)
	for _, node := range nodes {
		for _, part := range partsOf(node) {
			if canHaveTwinKeys(*part) {
				*part = hooked(keysHook, *part, syntax.Start(*part))
			}
		}
		if _, isTuple := node.(*syntax.TupleExpr); !isTuple || !targets[node] {
			rewriteNode(node)
		}
	}
}

// nodesOf returns each node before its children.
func nodesOf(tree syntax.Node) (nodes []syntax.Node) {
	syntax.Walk(tree, func(node syntax.Node) bool {
		if node != nil {
			nodes = append(nodes, node)
		}
		return true
	})
	return nodes
}

// partsOf returns the places of the expressions that a node evaluates. Some may hold nil.
func partsOf(node syntax.Node) []*syntax.Expr {
	switch node := node.(type) {
	case *syntax.ExprStmt:
		return []*syntax.Expr{&node.X}
	case *syntax.AssignStmt:
		return []*syntax.Expr{&node.RHS}
	case *syntax.ReturnStmt:
		return []*syntax.Expr{&node.Result}
	case *syntax.IfStmt:
		return []*syntax.Expr{&node.Cond}
	case *syntax.WhileStmt:
		return []*syntax.Expr{&node.Cond}
	case *syntax.ForStmt:
		return []*syntax.Expr{&node.X}
	case *syntax.ForClause:
		return []*syntax.Expr{&node.X}
	case *syntax.IfClause:
		return []*syntax.Expr{&node.Cond}
	case *syntax.Comprehension:
		return []*syntax.Expr{&node.Body}
	case *syntax.LambdaExpr:
		return []*syntax.Expr{&node.Body}
	case *syntax.ParenExpr:
		return []*syntax.Expr{&node.X}
	case *syntax.UnaryExpr:
		return []*syntax.Expr{&node.X}
	case *syntax.DotExpr:
		return []*syntax.Expr{&node.X}
	case *syntax.BinaryExpr:
		return []*syntax.Expr{&node.X, &node.Y}
	case *syntax.IndexExpr:
		return []*syntax.Expr{&node.X, &node.Y}
	case *syntax.DictEntry:
		return []*syntax.Expr{&node.Key, &node.Value}
	case *syntax.CondExpr:
		return []*syntax.Expr{&node.Cond, &node.True, &node.False}
	case *syntax.SliceExpr:
		return []*syntax.Expr{&node.X, &node.Lo, &node.Hi, &node.Step}
	case *syntax.ListExpr:
		return placesOf(node.List)
	case *syntax.TupleExpr:
		return placesOf(node.List)
	case *syntax.CallExpr:
		return append(placesOf(node.Args), &node.Fn)
	}
	return nil
}

func placesOf(list []syntax.Expr) (places []*syntax.Expr) {
	for i := range list {
		places = append(places, &list[i])
	}
	return places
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
	case *syntax.Ident:
		if isName(node, identityMark+"True", identityMark+"False") {
			node.Name = strings.TrimPrefix(node.Name, identityMark)
		}
	case *syntax.BinaryExpr:
		if operations[node.Op] != nil && !isExact(node.Op, node.X) && !isExact(node.Op, node.Y) {
			node.Op, node.Y = syntax.STAR, hooked(operatorHook(node.Op), node.Y, node.OpPos)
		}
	case *syntax.AssignStmt:
		if op, isOurs := assignments[node.Op]; isOurs && !isExact(op, node.RHS) {
			node.Op, node.RHS = syntax.STAR_EQ, hooked(operatorHook(node.Op), node.RHS, node.OpPos)
		}
	case *syntax.ForStmt:
		node.X = hooked(loopHook, node.X, node.For)
	case *syntax.ForClause:
		node.X = hooked(loopHook, node.X, node.For)
	case *syntax.IndexExpr:
		node.X = hooked(indexedHook, node.X, node.Lbrack)
	case *syntax.SliceExpr:
		node.X = hooked(indexedHook, node.X, node.Lbrack)
		node.Lo = hooked(boundHook, node.Lo, node.Lbrack)
		node.Hi = hooked(boundHook, node.Hi, node.Lbrack)
	case *syntax.TupleExpr:
		for i, item := range node.List {
			node.List[i] = hooked(itemHook, item, syntax.Start(item))
		}
	case *syntax.DotExpr:
		if methods[node.Name.Name] != nil {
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

// isExact reports whether one operand is enough for Starlark's operator to mean the same as
// Python's, so that it needs no hook.
func isExact(op syntax.Token, operand syntax.Expr) bool {
	switch op {
	case syntax.EQL, syntax.NEQ:
		return isName(operand, "None", identityMark+"True", identityMark+"False")
	case syntax.PLUS, syntax.MINUS, syntax.AMP, syntax.PIPE, syntax.CIRCUMFLEX,
		syntax.LT, syntax.LE, syntax.GT, syntax.GE:
		_, isLiteral := operand.(*syntax.Literal)
		return isLiteral
	}
	return false
}

func canHaveTwinKeys(x syntax.Expr) bool {
	switch x := x.(type) {
	case *syntax.DictExpr:
		return len(x.List) > 1
	case *syntax.Comprehension:
		return x.Curly
	}
	return false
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
