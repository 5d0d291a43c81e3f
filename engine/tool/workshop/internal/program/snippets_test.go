package program

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"kaenlog/engine/internal/text/narration"
)

// This file reads the snippets that python_test.go runs, and keeps their list whole.

var (
	//go:embed testdata/snippets.txt
	snippetsFile string

	//go:embed testdata/values.txt
	valuesFile string
)

// refusedMark begins a snippet that gives no result here with any values.
const refusedMark = "refused: "

var placeholder = regexp.MustCompile(`\$\w+`)

func linesOf(file string) []string {
	return slices.DeleteFunc(strings.Split(file, "\n"), func(line string) bool {
		return !hasCode(line)
	})
}

// valuesByPlaceholder has the source of each value that can stand for a name such as "$list".
func valuesByPlaceholder() map[string][]string {
	values := map[string][]string{}
	for _, line := range linesOf(valuesFile) {
		names, value, _ := strings.Cut(line, ": ")
		for name := range strings.FieldsSeq(names) {
			values["$"+name] = append(values["$"+name], value)
		}
	}
	return values
}

// programsOf returns a snippet's programs, of which each has one choice of values. A literal is
// tried both in a variable and in its place, because rewrite treats these differently.
func programsOf(snippet string, values map[string][]string) (programs []string) {
	snippet = strings.TrimPrefix(snippet, refusedMark)
	choices := [][]string{nil}
	for _, name := range placeholder.FindAllString(snippet, -1) {
		var longer [][]string
		for _, choice := range choices {
			for _, value := range values[name] {
				longer = append(longer, append(slices.Clone(choice), value))
			}
		}
		choices = longer
	}
	hasOperator := regexp.MustCompile(`\$any \S+ \$any|= \$any; \(`).MatchString(snippet)
	literal := regexp.MustCompile(`^([\w.]+|b?"[^"]*")$`)
	for _, choice := range choices {
		programs = append(programs, fill(snippet, choice, func(string) bool { return false }))
		if hasOperator && slices.ContainsFunc(choice, literal.MatchString) {
			programs = append(programs, fill(snippet, choice, literal.MatchString))
		}
	}
	return programs
}

// fill returns a program that shows a snippet's last expression, and then its variables.
func fill(snippet string, choice []string, staysInPlace func(value string) bool) string {
	var lines, variables []string
	filled := placeholder.ReplaceAllStringFunc(snippet, func(string) string {
		value := choice[0]
		choice = choice[1:]
		if staysInPlace(value) {
			return value
		}
		variable := fmt.Sprint("v", len(variables))
		variables = append(variables, variable)
		lines = append(lines, variable+" = "+value)
		return variable
	})
	statements := strings.Split(filled, "; ")
	last := len(statements) - 1
	shown := slices.Concat(statements[last:], variables)
	statements[last] = "show(" + strings.Join(shown, ", ") + ")"
	return strings.Join(append(lines, statements...), "\n")
}

// describe writes a value with the type of each part, and with a set's items in a fixed order.
func describe(v starlark.Value) string {
	var items []string
	kind := v.Type()
	switch v := v.(type) {
	case *starlark.Dict:
		for _, pair := range v.Items() {
			items = append(items, describe(pair))
		}
	case starlark.Tuple, *starlark.List, *starlark.Set, *view, *iterator:
		for item := range starlark.Elements(v.(starlark.Iterable)) {
			items = append(items, describe(item))
		}
	default:
		if kind != "range" || v.Truth() { // all empty ranges are equal
			return repr(v)
		}
	}
	if is[*starlark.Set](v) {
		slices.Sort(items)
	}
	if is[*iterator](v) {
		kind = "iterator"
	}
	return kind + "(" + strings.Join(items, ", ") + ")"
}

// acceptedOperators returns a pattern for a snippet of each. It asks the compiler about each token,
// so it also finds an operator that a new version of the interpreter adds.
func acceptedOperators() (patterns []string) {
	words := []string{"is", "is not"} // which only translate knows
	for token := syntax.ILLEGAL; token <= syntax.WHILE; token++ {
		words = append(words, token.String())
	}
	for _, word := range words {
		quoted := regexp.QuoteMeta(word)
		if isOperation(word + " x") {
			patterns = append(patterns, `^`+quoted+` ?\$any$`)
		}
		if isOperation("x " + word + " None") {
			patterns = append(patterns, `^(\$any|.*; a) `+quoted+` `)
		}
	}
	return patterns
}

func isOperation(statement string) bool {
	p, mistake := Compile([]byte("x = 0\n"+statement), Scope{}, narration.Language{})
	if mistake != nil {
		return false
	}
	switch statement := p.tree.Stmts[1].(type) {
	case *syntax.AssignStmt:
		return statement.Op != syntax.EQ
	case *syntax.ExprStmt:
		switch statement.X.(type) {
		case *syntax.UnaryExpr, *syntax.BinaryExpr:
			return true
		}
	}
	return false
}

// acceptedCalls returns a pattern for a snippet of each built-in function and method.
func acceptedCalls() (patterns []string) {
	names := slices.Concat(builtins.Keys(), starlark.Universe.Keys())
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		_, mistake := Compile([]byte(name), Scope{}, narration.Language{})
		isConstant := slices.Contains([]string{"None", "True", "False"}, name)
		if mistake == nil && !isConstant && name != "fail" { // Python has no fail
			patterns = append(patterns, `^`+name+`\(`)
		}
	}
	for _, v := range []starlark.Value{
		starlark.None, starlark.True, starlark.MakeInt(0), starlark.Float(0), starlark.String(""),
		starlark.Bytes(""), starlark.Tuple{}, new(starlark.List), new(starlark.Dict),
		new(starlark.Set), new(view), new(iterator),
	} {
		guarded, _ := asReceiver(v)
		if owner, hasMethods := guarded.(starlark.HasAttrs); hasMethods {
			for _, method := range owner.AttrNames() {
				patterns = append(patterns, `^\$`+v.Type()+`\.`+method+`\(`)
			}
		}
	}
	return patterns
}

func TestEachOperatorBuiltInAndMethodHasASnippet(t *testing.T) {
	snippets := linesOf(snippetsFile)
	for _, pattern := range slices.Concat(acceptedOperators(), acceptedCalls()) {
		if !slices.ContainsFunc(snippets, regexp.MustCompile(pattern).MatchString) {
			t.Errorf("add a line that matches %s to testdata/snippets.txt", pattern)
		}
	}
}
