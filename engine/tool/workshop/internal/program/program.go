// Package program compiles and runs a learner's Starlark, and explains its errors to somebody who
// knows Python. It knows nothing of Kafka: the caller supplies the objects that a program calls.
//
// A program means what it means in Python, or stops with an error at its line. A source is decoded,
// translated into Starlark's syntax, parsed, and then rewritten with hooks. The hooks, and the
// guards around built-in functions and methods, enforce that rule and the limits of bounds.go.
//
// Whatever a program may use needs a line in testdata/snippets.txt, which a test runs in python3.
package program

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"kaenlog/engine/internal/text/narration"
)

const fileName = "program"

// Recursion stays off, because a browser's stack overflows far earlier than a native one.
var dialect = &syntax.FileOptions{
	Set:             true,
	While:           true,
	TopLevelControl: true,
	GlobalReassign:  true,
}

// Error is a mistake in a program, in the learner's language.
type Error struct {
	Line    int // 0 if it concerns the whole program
	Message string

	// LoopLine is where the innermost while loop begins that was running, or 0.
	LoopLine int

	IsFail bool // the program has called fail()
}

func (e *Error) Error() string { return e.Message }

// Scope lists the names that the caller supplies.
type Scope struct {
	Available []string
	Withheld  []string // that only other levels have
}

// Program is a compiled program. Several goroutines may run it at once.
type Program struct {
	narration.Language // of its errors

	written  []string            // the lines as the learner has them
	lines    []string            // in Starlark
	own      starlark.StringDict // those of builtins and hooks that it uses
	tree     *syntax.File
	compiled *starlark.Program
}

// Compile returns a program, or the first reason why the source is not one.
func Compile(source []byte, scope Scope, l narration.Language) (*Program, *Error) {
	text, mistake := decode(source, l)
	if mistake != nil {
		return nil, mistake
	}
	translated, mistake := translate(text, l)
	if mistake != nil {
		return nil, mistake
	}
	p := &Program{Language: l, written: strings.Split(text, "\n"),
		lines: strings.Split(translated, "\n")}
	if err := p.compile(translated, scope); err != nil {
		return nil, p.explainCompileError(err, scope)
	}
	if p.compiled.NumLoads() > 0 {
		_, position := p.compiled.Load(0)
		return nil, &Error{Line: int(position.Line), Message: l.Format(noImports)}
	}
	if mistake := p.checkNames(scope); mistake != nil {
		return nil, mistake
	}
	return p, nil
}

func (p *Program) compile(translated string, scope Scope) (err error) {
	p.tree, err = dialect.Parse(fileName, translated+"\n", 0)
	if err != nil {
		return err
	}
	if mistake := p.checkNesting(); mistake != nil {
		return mistake
	}
	expandGenerators(p.tree)
	isolateComprehensions(p.tree)
	if mistake := p.checkNesting(); mistake != nil { // both have added functions
		return mistake
	}
	rewrite(p.tree)
	p.own = starlark.StringDict{}
	p.compiled, err = starlark.FileProgram(p.tree, func(name string) bool {
		for _, values := range []starlark.StringDict{builtins, hooks} {
			if values.Has(name) {
				p.own[name] = values[name]
				return true
			}
		}
		return slices.Contains(scope.Available, name)
	})
	return err
}

// Run runs the program from its first line, with no variables. objects has a value for each name of
// Scope.Available. If one of them returns an *Error, its message is kept.
func (p *Program) Run(thread *starlark.Thread, objects starlark.StringDict) *Error {
	err := p.execute(thread, objects)
	if err == nil {
		return nil
	}
	result := &Error{Message: p.explainRunError(err), IsFail: strings.HasPrefix(err.Error(), "fail: ")}
	if failed, ok := errors.AsType[*starlark.EvalError](err); ok {
		frames := failed.CallStack
		if strings.HasPrefix(failed.Msg, "function ") { // it has refused a call, so show the caller
			frames = frames[:len(frames)-1]
		}
		for _, frame := range frames { // from the outermost
			if frame.Pos.Filename() == fileName {
				p.locate(result, frame.Pos.Line)
			}
		}
	}
	return result
}

// execute is Run without an explanation of the error.
func (p *Program) execute(thread *starlark.Thread, objects starlark.StringDict) (err error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case interruption:
			err = cause.error
		default:
			panic(cause)
		}
	}()
	predeclared := maps.Clone(p.own)
	maps.Copy(predeclared, objects)
	predeclared[loopHook] = looping(thread)
	if reordersSets(thread) {
		maps.Copy(predeclared, reorderingHooks)
	}
	_, err = p.compiled.Init(thread, predeclared)
	return err
}

// locate moves an error to a line, and to the innermost while loop around it if there is one.
func (p *Program) locate(e *Error, line int32) {
	e.Line = int(line)
	syntax.Walk(p.tree, func(node syntax.Node) bool {
		if loop, ok := node.(*syntax.WhileStmt); ok {
			start, end := loop.Span()
			if start.Line <= line && line <= end.Line {
				e.LoopLine = int(start.Line)
			}
		}
		_, isExpression := node.(syntax.Expr)
		return !isExpression
	})
}

// UncalledMethod returns the first statement that only names a method, or line 0.
func (p *Program) UncalledMethod() (line int, method string) {
	syntax.Walk(p.tree, func(node syntax.Node) bool {
		if statement, ok := node.(*syntax.ExprStmt); ok && line == 0 {
			if dot, ok := statement.X.(*syntax.DotExpr); ok {
				line, method = int(dot.Dot.Line), dot.Name.Name
			}
		}
		return line == 0
	})
	return line, method
}

// CurrentLine returns the line of the program that has called a built-in function.
func CurrentLine(thread *starlark.Thread) int {
	for depth := range thread.CallStackDepth() {
		position := thread.CallFrame(depth).Pos
		if position.Filename() == fileName {
			return int(position.Line)
		}
	}
	return 0
}
