// Package excerpt extracts the code that lessons show. Of the engine, a lesson shows a whole
// declaration, which it names. Of a client program, it shows the lines between two markers.
package excerpt

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strings"
	"unicode/utf8"
)

// Root is the folder whose declarations a page can name.
const Root = "engine"

// A declaration with its doc comment must fit a desktop's window, without scrolling or wrapping.
const (
	maxLines   = 35
	maxColumns = 80
	tabWidth   = 4
)

// Declaration is a top-level declaration of the engine, with its doc comment.
type Declaration struct {
	File   string // from the repository's root
	Line   int    // where its doc comment begins
	Code   string // as in the file
	hasDoc bool
}

// Index finds the engine's declarations. It parses each package once, when it is first needed.
type Index struct {
	repo     fs.FS
	packages map[string]map[string]Declaration // by folder, and then by name
}

// NewIndex returns the index of a file system that is rooted at the repository.
func NewIndex(repo fs.FS) *Index {
	return &Index{repo: repo, packages: map[string]map[string]Declaration{}}
}

// Find returns the declaration with a name such as "wire.ReadFrame" or
// "internal/server/broker.Broker.Produce": the package's folder in Root, and then the name that
// go doc uses. The name of a constant or a variable stands for its whole group.
func (x *Index) Find(name string) (Declaration, error) {
	folder, symbol, _ := strings.Cut(name, ".")
	if symbol == "" {
		return Declaration{}, fmt.Errorf("want PACKAGE.NAME or PACKAGE.TYPE.METHOD, found %q", name)
	}
	dir := path.Join(Root, folder)
	if x.packages[dir] == nil {
		declarations, err := parsePackage(x.repo, dir)
		if err != nil {
			return Declaration{}, err
		}
		x.packages[dir] = declarations
	}
	d, found := x.packages[dir][symbol]
	if !found {
		return Declaration{}, fmt.Errorf("%s does not declare %s", dir, symbol)
	}
	return d, nil
}

// CheckFits returns an error unless a page can show the declaration.
func (d Declaration) CheckFits() error {
	if !d.hasDoc {
		return fmt.Errorf("%s:%d has no doc comment", d.File, d.Line)
	}
	lines := strings.Split(strings.TrimSuffix(d.Code, "\n"), "\n")
	if len(lines) > maxLines {
		return fmt.Errorf("%s:%d has %d lines with its doc comment; the limit is %d",
			d.File, d.Line, len(lines), maxLines)
	}
	for i, line := range lines {
		columns := utf8.RuneCountInString(line) + (tabWidth-1)*strings.Count(line, "\t")
		if columns > maxColumns {
			return fmt.Errorf("%s:%d has %d columns; the limit is %d",
				d.File, d.Line+i, columns, maxColumns)
		}
	}
	return nil
}

// parsePackage returns the declarations in a folder's Go files by name, apart from its tests.
func parsePackage(repo fs.FS, dir string) (map[string]Declaration, error) {
	entries, err := fs.ReadDir(repo, dir)
	if err != nil {
		return nil, fmt.Errorf("there is no package %s", dir)
	}
	all := map[string]Declaration{}
	for _, entry := range entries {
		file := path.Join(dir, entry.Name())
		if path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			continue
		}
		src, err := fs.ReadFile(repo, file)
		if err != nil {
			return nil, err
		}
		if err := addDeclarations(all, file, src); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func addDeclarations(all map[string]Declaration, file string, src []byte) error {
	files := token.NewFileSet()
	parsed, err := parser.ParseFile(files, file, src, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	lines := strings.SplitAfter(string(src), "\n")
	for _, decl := range parsed.Decls {
		names, doc := describe(decl)
		start := decl.Pos()
		if doc != nil {
			start = doc.Pos()
		}
		first, last := files.Position(start).Line, files.Position(decl.End()).Line
		code := strings.Join(lines[first-1:last], "")
		for _, name := range names {
			all[name] = Declaration{File: file, Line: first, Code: code, hasDoc: doc != nil}
		}
	}
	return nil
}

// describe returns the names that a declaration introduces, and its doc comment or nil.
func describe(decl ast.Decl) (names []string, doc *ast.CommentGroup) {
	switch decl := decl.(type) {
	case *ast.FuncDecl:
		name := decl.Name.Name
		if decl.Recv != nil {
			name = typeName(decl.Recv.List[0].Type) + "." + name
		}
		return []string{name}, decl.Doc
	case *ast.GenDecl:
		for _, spec := range decl.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name.Name)
			case *ast.ValueSpec:
				for _, name := range spec.Names {
					names = append(names, name.Name)
				}
			}
		}
		return names, decl.Doc
	}
	return nil, nil
}

// typeName returns the first identifier in a receiver's type, such as T in *T[K].
func typeName(receiver ast.Expr) string {
	for n := range ast.Preorder(receiver) {
		if name, ok := n.(*ast.Ident); ok {
			return name.Name
		}
	}
	return ""
}
