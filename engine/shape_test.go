//go:build !js

package engine_test

import (
	"bytes"
	"go/ast"
	"path"
	"testing"
	"unicode"
)

// Aim for files of 400 lines and functions of 70. These limits allow a little more.
const (
	maxFileLines     = 420
	maxFunctionLines = 80
	maxColumns       = 100 // a tab is one; marks above and below a Thai letter are none
)

func TestFilesAndLinesKeepTheirShape(t *testing.T) {
	for name, text := range sources(t, ".go", ".js", ".mjs", ".css") {
		lines := bytes.Split(bytes.TrimSuffix(text, []byte("\n")), []byte("\n"))
		if len(lines) > maxFileLines {
			t.Errorf("%s has %d lines, more than %d: split it by what its parts are about",
				name, len(lines), maxFileLines)
		}
		if path.Ext(name) != ".go" {
			continue
		}
		for i, line := range lines {
			if n := columns(line); n > maxColumns {
				t.Errorf("%s:%d has %d columns, more than %d: break the line", name, i+1, n,
					maxColumns)
			}
		}
	}
}

// columns counts the characters of a line that take room.
func columns(line []byte) int {
	n := 0
	for _, r := range string(line) {
		if !unicode.Is(unicode.Mn, r) {
			n++
		}
	}
	return n
}

func TestFunctionsKeepTheirShape(t *testing.T) {
	for _, f := range goFiles(t) {
		for _, decl := range f.tree.Decls {
			function, ok := decl.(*ast.FuncDecl)
			if !ok || f.isTest || function.Body == nil {
				continue
			}
			n := f.set.Position(function.End()).Line - f.set.Position(function.Pos()).Line + 1
			if n > maxFunctionLines {
				t.Errorf("%s: %s has %d lines, more than %d: name its steps and make them "+
					"functions", f.position(function), function.Name.Name, n, maxFunctionLines)
			}
		}
	}
}
