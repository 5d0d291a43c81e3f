package program

import "go.starlark.net/syntax"

// This file bounds how deeply code nests, for the same reason as bounds.go does for values.

const (
	// maxTreeDepth bounds the compiler's walk through the tree. Each operator in a chain such as
	// a + b + c is one level, and so is each "elif".
	maxTreeDepth = 200

	// maxBranches bounds its walk through a function's jumps, which recurses at each one.
	maxBranches = 1000

	// maxFunctions bounds how deeply calls nest, since no function may be running twice.
	maxFunctions = 100

	// maxCallDepth bounds how deeply iterators nest. Each is a call, among those of the functions.
	maxCallDepth = 2 * maxFunctions
)

// checkNesting returns nil if a browser's stack is enough to compile and run the program.
func (p *Program) checkNesting() *Error {
	if line := lineNestedTooDeeply(p.tree); line > 0 {
		return &Error{Line: line, Message: p.Format(nestedTooDeeply)}
	}
	functions, branches := countParts(p.tree)
	if functions > maxFunctions || branches > maxBranches {
		return &Error{Message: p.Say(
			"A program may have at most {0} functions, and {1} conditions and loops.",
			"โปรแกรมมี function ได้ไม่เกิน {0} ตัว และมีเงื่อนไขกับ loop รวมกันได้ไม่เกิน {1} จุด",
			maxFunctions, maxBranches)}
	}
	return nil
}

func countParts(tree *syntax.File) (functions, branches int) {
	syntax.Walk(tree, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.DefStmt, *syntax.LambdaExpr:
			functions++
		case *syntax.IfStmt, *syntax.WhileStmt, *syntax.ForStmt, *syntax.CondExpr, *syntax.IfClause,
			*syntax.ForClause:
			branches++
		case *syntax.BinaryExpr:
			if node.Op == syntax.AND || node.Op == syntax.OR {
				branches++
			}
		}
		return true
	})
	return functions, branches
}

// lineNestedTooDeeply returns where a tree passes maxTreeDepth, or 0.
func lineNestedTooDeeply(tree *syntax.File) (line int) {
	depths := []int{0} // of the nodes from the root down
	var latest syntax.Position
	syntax.Walk(tree, func(node syntax.Node) bool {
		if node == nil {
			depths = depths[:len(depths)-1]
			return true
		}
		depth := depths[len(depths)-1] + 1
		if c, ok := node.(*syntax.Comprehension); ok {
			depth += len(c.Clauses)
		}
		if position := ownPosition(node); position.IsValid() {
			latest = position
		}
		if depth > maxTreeDepth && line == 0 {
			line = max(int(latest.Line), 1)
		}
		if line > 0 {
			return false
		}
		depths = append(depths, depth)
		return true
	})
	return line
}

// ownPosition returns a position in a node that can form a long chain. Node.Span would recurse.
func ownPosition(node syntax.Node) (position syntax.Position) {
	switch node := node.(type) {
	case *syntax.BinaryExpr:
		return node.OpPos
	case *syntax.UnaryExpr:
		return node.OpPos
	case *syntax.CallExpr:
		return node.Lparen
	case *syntax.DotExpr:
		return node.Dot
	case *syntax.IndexExpr:
		return node.Lbrack
	case *syntax.SliceExpr:
		return node.Lbrack
	case *syntax.CondExpr:
		return node.If
	case *syntax.LambdaExpr:
		return node.Lambda
	case *syntax.Comprehension:
		return node.Lbrack
	case *syntax.IfStmt:
		return node.If
	}
	return position
}
