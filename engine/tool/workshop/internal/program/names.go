package program

import (
	"regexp"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// This file finds the names, literals and calls that compile, but mean something else in Python.

// checkNames takes a compiled program, and returns its first such mistake or nil.
func (p *Program) checkNames(scope Scope) (mistake *Error) {
	syntax.Walk(p.tree, func(node syntax.Node) bool {
		if mistake != nil {
			return false
		}
		switch node := node.(type) {
		case *syntax.Ident:
			mistake = p.checkName(node, scope)
		case *syntax.Literal:
			mistake = p.checkLiteral(node)
		case *syntax.CallExpr:
			mistake = p.checkArgumentOrder(node)
		case *syntax.ForStmt, *syntax.WhileStmt:
			mistake = p.checkReplacedInLoop(node)
		}
		return true
	})
	return mistake
}

// scopeOf returns resolve.Undefined for the name of an attribute or of a keyword argument.
func scopeOf(id *syntax.Ident) resolve.Scope {
	if binding, ok := id.Binding.(*resolve.Binding); ok {
		return binding.Scope
	}
	return resolve.Undefined
}

func (p *Program) checkName(id *syntax.Ident, scope Scope) *Error {
	line := int(id.NamePos.Line)
	isKeyword := isName(id, "None", "True", "False", "assert")
	isStarlarks := scopeOf(id) == resolve.Universal
	switch {
	case isKeyword && !isStarlarks:
		return &Error{Line: line, Message: p.Say("{0} is a keyword in Python. Choose another name.",
			"{0} เป็น keyword ของ Python ให้ใช้ชื่ออื่น", id.Name)}
	case isStarlarks && !isKeyword: // builtins has left it out
		return &Error{Line: line, Message: p.explainUndefined(id.Name, scope)}
	}
	return nil
}

func (p *Program) checkLiteral(literal *syntax.Literal) *Error {
	if literal.Token != syntax.BYTES {
		return nil
	}
	isRaw := strings.HasPrefix(literal.Raw, "r")
	hasCodePoint := regexp.MustCompile(`[^\\](\\\\)*\\[uU]`).MatchString(literal.Raw)
	if isASCII(literal.Raw) && (isRaw || !hasCodePoint) {
		return nil
	}
	return &Error{Line: int(literal.TokenPos.Line), Message: p.Say(
		`Bytes may have only ASCII characters, and no \u. Write each other byte as a number: {0}`,
		`bytes มีได้เฉพาะอักขระ ASCII และใช้ \u ไม่ได้ ให้เขียน byte อื่นเป็นตัวเลข เช่น {0}`, `b"\xe0"`)}
}

// checkArgumentOrder finds a named argument that is calculated before a *args. Python calculates it
// afterwards.
func (p *Program) checkArgumentOrder(call *syntax.CallExpr) *Error {
	hasCalculated := false
	for _, argument := range call.Args {
		if named, ok := argument.(*syntax.BinaryExpr); ok && named.Op == syntax.EQ {
			switch named.Y.(type) {
			case *syntax.Ident, *syntax.Literal, *syntax.LambdaExpr:
			default:
				hasCalculated = true
			}
		}
		if star, ok := argument.(*syntax.UnaryExpr); ok && star.Op == syntax.STAR && hasCalculated {
			return &Error{Line: int(star.OpPos.Line), Message: p.Say(
				"In a call with *, our Python cannot calculate a named argument. "+
					"Put its value in a variable first.",
				"Python ของเราคำนวณ argument แบบระบุชื่อในคำสั่งที่มี * ไม่ได้ ให้เก็บค่านั้นไว้ในตัวแปรก่อน")}
		}
	}
	return nil
}

// checkReplacedInLoop finds a loop at the top level that uses a built-in name, and later assigns to
// it. Starlark would still use the built-in value in the next turn.
func (p *Program) checkReplacedInLoop(loop syntax.Node) (mistake *Error) {
	var body []syntax.Stmt
	var parts []syntax.Node // that run in each turn
	switch loop := loop.(type) {
	case *syntax.ForStmt:
		body = loop.Body
	case *syntax.WhileStmt:
		body, parts = loop.Body, []syntax.Node{loop.Cond}
	}
	for _, statement := range body {
		parts = append(parts, statement)
	}

	builtIn, global := map[string]bool{}, map[string]bool{}
	for _, part := range parts {
		syntax.Walk(part, func(node syntax.Node) bool {
			id, isIdent := node.(*syntax.Ident)
			if !isIdent || mistake != nil {
				return mistake == nil
			}
			builtIn[id.Name] = builtIn[id.Name] || scopeOf(id) == resolve.Predeclared
			global[id.Name] = global[id.Name] || scopeOf(id) == resolve.Global
			if builtIn[id.Name] && global[id.Name] {
				mistake = &Error{Line: int(id.NamePos.Line), Message: p.Say(
					"This loop uses the built-in {0}, and also gives that name a value. "+
						"Choose another name for yours.",
					"loop นี้ใช้ {0} ที่มีมาให้ แล้วยังกำหนดค่าใหม่ให้ชื่อเดียวกัน ให้ตั้งชื่อตัวแปรของคุณเป็นชื่ออื่น",
					id.Name)}
			}
			return true
		})
	}
	return mistake
}
