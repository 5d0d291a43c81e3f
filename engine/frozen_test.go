//go:build !js

package engine_test

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/doc"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/testtier"
)

// frozenPackages are released and keep working, but only these files may import them.
var frozenPackages = map[string][]string{
	"kaenlog/engine/picture": {"wasm/api/draw.go", "scripts/site/page/client.go",
		"scripts/site/page/picture.go"},
	"kaenlog/engine/power":  {"wasm/api/power.go"},
	"kaenlog/engine/resend": {"wasm/api/resend.go"},
	"kaenlog/engine/cut":    {"wasm/api/cut.go"},
}

func TestFrozenPackagesGetNoNewUsers(t *testing.T) {
	for _, f := range goFiles(t) {
		for imported, where := range f.imports() {
			users, frozen := frozenPackages[imported]
			tested := strings.Replace(f.name, "_test.go", ".go", 1)
			if frozen && path.Join("kaenlog", f.dir) != imported && !slices.Contains(users, tested) {
				t.Errorf("%s: %s is frozen: write a scenario, and draw from its step JSON", where,
					imported)
			}
		}
	}
}

// frozenNames are the frozen declarations of packages that are otherwise in use.
var frozenNames = map[string][]string{
	"kaenlog/engine/partition": {"Partition.Serve", "ReplicaGate"},
	"kaenlog/engine/batch":     {"AppendRewritten"},
}

// A list of packages, and often an editor, shows only the first sentence of a doc comment.
func TestWhatIsFrozenSaysSoInItsFirstSentence(t *testing.T) {
	check := func(pkg, name, comment string) {
		if first := new(doc.Package).Synopsis(comment); !strings.Contains(first, " is frozen") {
			t.Errorf(`%s: begin the doc comment with "%s is frozen", not %q`, pkg, name, first)
		}
	}
	for pkg := range frozenPackages {
		check(pkg, "Package "+path.Base(pkg), docComments(t, pkg)[""])
	}
	for pkg, names := range frozenNames {
		comments := docComments(t, pkg)
		for _, name := range names {
			check(pkg, name, comments[name])
		}
	}
}

// docComments returns the comments of a package's functions, types and methods (as Type.Method).
// The package's own comment has the key "".
func docComments(t *testing.T, pkg string) map[string]string {
	t.Helper()
	set := token.NewFileSet()
	var files []*ast.File
	for _, f := range goFiles(t) {
		if f.isTest || path.Join("kaenlog", f.dir) != pkg {
			continue
		}
		file, err := parser.ParseFile(set, f.name, f.text, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	docs, err := doc.NewFromFiles(set, files, pkg)
	if err != nil {
		t.Fatal(err)
	}
	comments := map[string]string{"": docs.Doc}
	for _, function := range docs.Funcs {
		comments[function.Name] = function.Doc
	}
	for _, typ := range docs.Types {
		comments[typ.Name] = typ.Doc
		for _, method := range typ.Methods {
			comments[typ.Name+"."+method.Name] = method.Doc
		}
	}
	return comments
}

// staticcheck does not report a deprecated name that is used inside its own module.
func TestNoPackageUsesWhatAnotherHasDeprecated_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const format = "{{.ImportPath}}\t{{.Export}}\t{{.Dir}}{{range .GoFiles}}\t{{.}}{{end}}"
	cmd := exec.Command("go", "list", "-export", "-deps", "-f", format, "./...", "../wasm/...",
		"../scripts/...")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	set, compiled, deprecated := token.NewFileSet(), map[string]string{}, map[string]bool{}
	config := types.Config{Importer: importer.ForCompiler(set, "gc",
		func(pkg string) (io.ReadCloser, error) { return os.Open(compiled[pkg]) })}
	// key tells a method from another of the same name. Compiled packages keep each name's line.
	key := func(pkg, name string, pos token.Pos) string {
		at := set.Position(pos)
		return fmt.Sprint(pkg, " ", name, " ", filepath.Base(at.Filename), ":", at.Line)
	}
	for line := range strings.Lines(string(out)) { // a package comes after those that it imports
		fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		pkg := fields[0]
		if compiled[pkg] = fields[1]; !strings.HasPrefix(pkg, "kaenlog/") {
			continue
		}
		var files []*ast.File
		for _, name := range fields[3:] {
			file, err := parser.ParseFile(set, filepath.Join(fields[2], name), nil, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		if _, err := config.Check(pkg, set, files, info); err != nil {
			t.Fatal(err)
		}
		for use, o := range info.Uses {
			if o.Pkg() != nil && deprecated[key(o.Pkg().Path(), o.Name(), o.Pos())] {
				t.Errorf("%s: %s is deprecated: use what its doc comment names",
					set.Position(use.Pos()), o.Name())
			}
		}
		for _, name := range deprecatedNames(files) {
			deprecated[key(pkg, name.Name, name.Pos())] = true
		}
	}
	if len(deprecated) == 0 {
		t.Error("nothing is deprecated: this test reads the wrong files")
	}
}

func deprecatedNames(files []*ast.File) (names []*ast.Ident) {
	add := func(doc *ast.CommentGroup, declared ...*ast.Ident) {
		if strings.Contains("\n"+doc.Text(), "\nDeprecated: ") {
			names = append(names, declared...)
		}
	}
	for _, file := range files {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				add(n.Doc, n.Name)
			case *ast.Field:
				add(n.Doc, n.Names...)
			case *ast.GenDecl:
				for _, spec := range n.Specs {
					switch spec := spec.(type) {
					case *ast.TypeSpec:
						add(n.Doc, spec.Name)
					case *ast.ValueSpec:
						add(cmp.Or(spec.Doc, n.Doc), spec.Names...)
					}
				}
			}
			return true
		})
	}
	return names
}
