package compat

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"golang.org/x/exp/apidiff"

	"kaenlog/scripts/testtier"
)

// The API is recorded as Go declarations and not as export data, which people cannot review and
// later toolchains cannot read.
const goAPIFile = "go-api.txtar"

// jsOnly is the one public package that is empty outside GOOS=js.
const jsOnly = "kaenlog/wasm/bridge"

// nativeOnly is the one public package outside engine/ and wasm/. It listens on a socket.
const nativeOnly = "kaenlog/scripts/kafkatest"

func TestGoAPIIsCompatible_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	native, js := compiled(t, nil), compiled(t, []string{"GOOS=js", "GOARCH=wasm"})
	var snapshot txtar.Archive
	for path := range strings.FieldsSeq(goCommand(t, nil, "list", "-f",
		`{{if ne .Name "main"}}{{.ImportPath}}{{end}}`, "./engine/...", "./wasm/...")) {
		pkg, err := js.Import(path)
		check(t, err)
		snapshot.Files = append(snapshot.Files, txtar.File{Name: path, Data: declarations(pkg)})
	}
	pkg, err := native.Import(nativeOnly)
	check(t, err)
	snapshot.Files = append(snapshot.Files, txtar.File{Name: nativeOnly, Data: declarations(pkg)})
	if recording != "" {
		recordAPI(t, snapshot.Files, js)
	}

	var api []txtar.File
	for _, path := range recorded(t, goAPIFile) {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		api = withPackages(api, archive.Files)
		t.Run(recordName(path)+"/js", func(t *testing.T) { compareAPI(t, api, js, nativeOnly) })
		t.Run(recordName(path)+"/native", func(t *testing.T) { compareAPI(t, api, native, jsOnly) })
	}
}

// withPackages returns a release's API, from the previous release's and the packages that changed.
func withPackages(previous, changed []txtar.File) []txtar.File {
	unchanged := slices.DeleteFunc(slices.Clone(previous), func(old txtar.File) bool {
		return slices.ContainsFunc(changed, func(file txtar.File) bool { return file.Name == old.Name })
	})
	return append(unchanged, changed...)
}

// recordAPI records the packages that differ from their last record. An internal package is
// recorded only if the declarations of a public one need it.
func recordAPI(t *testing.T, files []txtar.File, dependencies types.Importer) {
	needed := &released{files, dependencies, map[string]*types.Package{}}
	for _, file := range files {
		if !strings.Contains(file.Name, "/internal/") {
			_, err := needed.Import(file.Name)
			check(t, err)
		}
	}
	last := map[string]string{}
	for _, text := range olderRecords(t, goAPIFile) {
		for _, file := range txtar.Parse([]byte(text)).Files {
			last[file.Name] = string(file.Data)
		}
	}
	var changed txtar.Archive
	for _, file := range files {
		if needed.cache[file.Name] != nil && last[file.Name] != string(file.Data) {
			changed.Files = append(changed.Files, file)
		}
	}
	writeRecord(t, goAPIFile, txtar.Format(&changed))
}

func compareAPI(t *testing.T, files []txtar.File, current types.Importer, except string) {
	old := &released{files, current, map[string]*types.Package{}}
	for _, file := range files {
		if file.Name == except || strings.Contains(file.Name, "/internal/") {
			continue
		}
		before, err := old.Import(file.Name)
		check(t, err)
		after, err := current.Import(file.Name)
		check(t, err)
		for _, change := range apidiff.Changes(before, after).Changes {
			isVersionBump := file.Name == "kaenlog/engine/cli" &&
				strings.HasPrefix(change.Message, "Version: value changed")
			if !change.Compatible && !isVersionBump {
				t.Errorf("%s: %s", file.Name, change.Message)
			}
		}
	}
}

// compiled imports packages from the working tree, built with env.
func compiled(t *testing.T, env []string) types.Importer {
	exports := map[string]string{}
	list := func(patterns ...string) {
		args := []string{"list", "-e", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}"}
		for line := range strings.Lines(goCommand(t, env, append(args, patterns...)...)) {
			path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
			exports[path] = file
		}
	}
	list("./engine/...", "./wasm/...")
	return importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		if _, ok := exports[path]; !ok { // nativeOnly, or only a release imports it
			list(path)
		}
		file := exports[path]
		if file == "" {
			return nil, fmt.Errorf("package %s was removed or does not compile", path)
		}
		return os.Open(file)
	})
}

// released imports our packages from a record, and their dependencies from the working tree.
type released struct {
	files        []txtar.File
	dependencies types.Importer
	cache        map[string]*types.Package
}

func (r *released) Import(path string) (*types.Package, error) {
	if pkg := r.cache[path]; pkg != nil {
		return pkg, nil
	}
	i := slices.IndexFunc(r.files, func(f txtar.File) bool { return f.Name == path })
	if i < 0 {
		return r.dependencies.Import(path)
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, r.files[i].Data, 0)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: r, IgnoreFuncBodies: true}
	r.cache[path], err = config.Check(path, fset, []*ast.File{file}, nil)
	return r.cache[path], err
}

// declarations prints a package's exported declarations, and the types they may refer to.
func declarations(pkg *types.Package) []byte {
	imports := map[string]bool{}
	qualify := func(other *types.Package) string {
		if other == pkg {
			return ""
		}
		imports[fmt.Sprintf("import %q", other.Path())] = true
		return other.Name()
	}
	var lines []string
	for _, name := range pkg.Scope().Names() {
		object := pkg.Scope().Lookup(name)
		if _, isType := object.(*types.TypeName); !isType && !object.Exported() {
			continue
		}
		line := types.ObjectString(object, qualify)
		if c, ok := object.(*types.Const); ok {
			line, _, _ = strings.Cut(line, " untyped ")
			line += " = " + literal(c.Val())
		}
		if f, ok := object.(*types.Func); ok && f.Signature().TypeParams().Len() > 0 {
			line += " {}" // the type checker refuses a generic function without a body
		}
		lines = append(lines, line)
		if named, ok := object.Type().(*types.Named); ok && named.Obj() == object {
			for method := range named.Methods() {
				if method.Exported() { // "func (T).M()" becomes "func (T) M()"
					lines = append(lines, strings.Replace(types.ObjectString(method, qualify), ").", ") ", 1))
				}
			}
		}
	}
	lines = slices.Concat([]string{"package " + pkg.Name()}, slices.Sorted(maps.Keys(imports)), lines)
	// The compiler names the unnamed results of some functions "#rv1" and so on.
	return []byte(strings.ReplaceAll(strings.Join(lines, "\n"), "#rv", "_rv") + "\n")
}

// literal returns a constant's value as Go source. ExactString would print a floating-point value
// as a fraction, which Go reads as an integer division.
func literal(value constant.Value) string {
	if value.Kind() != constant.Float {
		return value.ExactString()
	}
	number, _ := constant.Float64Val(value)
	return strconv.FormatFloat(number, 'e', -1, 64)
}
