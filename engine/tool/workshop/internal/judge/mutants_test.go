package judge

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/syntax"

	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/scripts/check/testtier"
)

// A mutant that holds needs a line "NAME: why it is right" at the top of its level's file.
func TestDeletingOrSwappingACallBreaksASolution(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, lv := range level.All() {
		archive := programsOf(t, lv.Name)
		explained := map[string]bool{}
		for line := range strings.Lines(string(archive.Comment)) {
			name, _, _ := strings.Cut(line, ": ")
			explained[name] = true
		}
		mutants := mutantsOf(t, lv, string(archive.Files[0].Data))
		t.Logf("%s has %d mutants", lv.Name, len(mutants))
		if len(mutants) < 4 {
			t.Errorf("%s has too few mutants", lv.Name)
		}
		for name, source := range mutants {
			r := Judge(lv, []byte(source), Options{Workers: 2})
			if r.Verdict == Unfinished || (r.Verdict == Holds) != explained[name] {
				t.Errorf("%s: %s: %s\n%s", lv.Name, name, r.Headline, source)
			}
			delete(explained, name)
		}
		if len(explained) > 0 {
			t.Errorf("%s has no such mutants: %v", lv.Name, explained)
		}
	}
}

// mutantsOf replaces each call by a constant, and swaps each statement that has a call with its
// neighbours.
func mutantsOf(t *testing.T, lv *level.Level, source string) map[string]string {
	tree, err := (&syntax.FileOptions{}).Parse("solution", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.SplitAfter(source, "\n")
	mutants := map[string]string{}
	for call, name := range callsIn(lv, tree) {
		constant := "True"
		switch name {
		case "db.get", "cooks.wait", "shop.receive":
			constant = "None"
		case "consumer.poll", "log.batches", "db.values", "file.read":
			constant = "[]"
		}
		start, end := call.Span()
		edited := slices.Clone(lines)
		line := edited[start.Line-1]
		edited[start.Line-1] = line[:start.Col-1] + constant + line[end.Col-1:]
		mutants[fmt.Sprintf("delete %s on line %d", name, start.Line)] = strings.Join(edited, "")
	}
	for _, block := range blocksIn(tree) {
		for i := 1; i < len(block); i++ {
			if len(callsIn(lv, block[i-1]))+len(callsIn(lv, block[i])) == 0 {
				continue
			}
			first, second := syntax.Start(block[i-1]).Line-1, syntax.Start(block[i]).Line-1
			end := syntax.End(block[i]).Line
			swapped := slices.Concat(lines[:first], lines[second:end], lines[first:second], lines[end:])
			mutants[fmt.Sprintf("swap lines %d and %d", first+1, second+1)] = strings.Join(swapped, "")
		}
	}
	return mutants
}

func callsIn(lv *level.Level, root syntax.Node) map[*syntax.CallExpr]string {
	calls := map[*syntax.CallExpr]string{}
	syntax.Walk(root, func(node syntax.Node) bool {
		call, ok := node.(*syntax.CallExpr)
		if !ok {
			return true
		}
		function, method := call.Fn, ""
		if dot, ok := function.(*syntax.DotExpr); ok {
			function, method = dot.X, "."+dot.Name.Name
		}
		if global, ok := function.(*syntax.Ident); ok && lv.Setup.Has(global.Name) {
			calls[call] = global.Name + method
		}
		return true
	})
	return calls
}

func blocksIn(tree *syntax.File) [][]syntax.Stmt {
	blocks := [][]syntax.Stmt{tree.Stmts}
	syntax.Walk(tree, func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.WhileStmt:
			blocks = append(blocks, node.Body)
		case *syntax.ForStmt:
			blocks = append(blocks, node.Body)
		case *syntax.IfStmt:
			blocks = append(blocks, node.True, node.False)
		}
		return true
	})
	return blocks
}
