package main

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Compiling the engine takes far longer than the test that notices a mutation. So the mutations
// share one build ("mutant schemata"): a function begins with each of its mutated bodies, and an
// environment variable switches one of them on.
const switchVariable = "KAENLOG_MUTATION"

// build is a variant of the source: a file for go's -overlay, and the mutation that is on in it.
type build struct{ overlay, on string }

// builds holds the shared build with every mutation off, and the build for each mutation.
type builds struct {
	shared build
	each   []build
}

// sources maps files of the repository to their text.
type sources map[string]string

// prepare writes the overlays into temp. A mutation of more than function bodies gets its own.
// So do all if the shared build does not compile, which shows whose fault that is.
func prepare(ctx context.Context, root, temp string, all []mutation,
	log io.Writer) (builds, error) {
	original := sources{}
	for _, m := range all {
		for _, e := range m.edits {
			data, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(e.file)))
			if err != nil {
				return builds{}, err
			}
			original[e.file] = string(data)
		}
	}
	merged, shares := merge(original, all)
	shared, err := writeOverlay(root, temp, merged)
	if err != nil {
		return builds{}, err
	}
	if out, err := compile(ctx, root, shared, merged); err != nil {
		fmt.Fprintf(log, "note: each mutation is built alone, because of %s\n", lastLine(out))
		shared, shares = "", nil
	}
	b := builds{shared: build{overlay: shared}}
	for n, m := range all {
		one := build{shared, strconv.Itoa(n)}
		if !shares[n] {
			if one.overlay, err = writeOverlay(root, temp, m.apply(original)); err != nil {
				return builds{}, err
			}
		}
		b.each = append(b.each, one)
	}
	return b, ctx.Err()
}

// apply returns the files that m changes.
func (m mutation) apply(original sources) sources {
	changed := sources{}
	for _, e := range m.edits {
		if _, ok := changed[e.file]; !ok {
			changed[e.file] = original[e.file]
		}
		changed[e.file] = strings.Replace(changed[e.file], e.before, e.after, 1)
	}
	return changed
}

// merge returns files that hold every mutation that can be switched, and the indexes of those.
func merge(original sources, all []mutation) (sources, map[int]bool) {
	plain, merged := map[string]outline{}, map[string]outline{}
	for name, text := range original {
		plain[name], merged[name] = outlineOf(text), outlineOf(text)
	}
	shares := map[int]bool{}
	for n, m := range all {
		mutated := map[string]outline{}
		shares[n] = true
		for name, text := range m.apply(original) {
			mutated[name] = outlineOf(text)
			shares[n] = shares[n] && slices.Equal(mutated[name].between, plain[name].between)
		}
		for name, o := range mutated {
			for i, f := range o.funcs {
				if shares[n] && f != plain[name].funcs[i] {
					into := &merged[name].funcs[i]
					into.body = f.switchedOn(n) + into.body
				}
			}
		}
	}
	files := sources{}
	for name, o := range merged {
		files[name] = o.String()
		files[path.Join(path.Dir(name), "mutation_switch.go")] = fmt.Sprintf(
			"package %s\n\nimport \"os\"\n\nvar mutationOn = os.Getenv(%q)\n", o.pkg, switchVariable)
	}
	return files, shares
}

// outline is a Go file, cut into its functions' bodies and the text before, between and after them.
type outline struct {
	pkg     string
	between []string
	funcs   []function
}

// function is the text of a function's result list, and that between its braces.
type function struct{ results, body string }

// outlineOf cuts up a file. One that does not parse has no functions.
func outlineOf(text string) outline {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		return outline{between: []string{text}}
	}
	cut := func(from, to token.Pos) string { return text[from-file.FileStart : to-file.FileStart] }
	o, at := outline{pkg: file.Name.Name}, file.FileStart
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Body != nil {
			o.between = append(o.between, cut(at, f.Body.Lbrace+1))
			o.funcs = append(o.funcs, function{strings.TrimSpace(cut(f.Type.Params.End(), f.Body.Lbrace)),
				cut(f.Body.Lbrace+1, f.Body.Rbrace)})
			at = f.Body.Rbrace
		}
	}
	o.between = append(o.between, cut(at, file.FileEnd))
	return o
}

func (o outline) String() string {
	var text strings.Builder
	text.WriteString(o.between[0])
	for i, f := range o.funcs {
		text.WriteString(f.body + o.between[i+1])
	}
	return text.String()
}

// switchedOn returns a statement that runs f in place of the rest of a function, if mutation n is
// on. The function literal gives f's labels, named results and deferred calls their own scope.
func (f function) switchedOn(n int) string {
	call := fmt.Sprintf("return func() %s {%s}()", f.results, f.body)
	if f.results == "" {
		call = fmt.Sprintf("func() {%s}(); return", f.body)
	}
	return fmt.Sprintf("\nif mutationOn == \"%d\" { %s }\n", n, call)
}

// writeOverlay writes files into a new folder of temp, and returns the path for -overlay.
func writeOverlay(root, temp string, files sources) (string, error) {
	dir, err := os.MkdirTemp(temp, "")
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for name, text := range files {
		file := filepath.Join(dir, fmt.Sprintf("%d-%s", len(replace), path.Base(name)))
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			return "", err
		}
		replace[filepath.Join(root, filepath.FromSlash(name))] = file
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, data, 0o644)
}

// compile builds the packages of files, and returns the compiler's messages.
func compile(ctx context.Context, root, overlay string, files sources) ([]byte, error) {
	args := []string{"build", "-overlay=" + overlay}
	for name := range maps.Keys(files) {
		args = append(args, "./"+path.Dir(name))
	}
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = root
	return cmd.CombinedOutput()
}
