package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// toolchain is the Go toolchain that compiles. Everything of Go's that dist/ ships comes from
// it: the standard library in the program, and wasm_exec.js, which must match it.
type toolchain struct {
	ctx    context.Context // ends what it runs
	root   string          // the module's folder, where go runs
	goroot string
}

func newToolchain(ctx context.Context, root string) (toolchain, error) {
	t := toolchain{ctx: ctx, root: root}
	out, err := t.run(nil, "env", "GOROOT")
	t.goroot = strings.TrimSpace(string(out))
	return t, err
}

// run runs the go command and gives its standard output.
func (t toolchain) run(env []string, args ...string) ([]byte, error) {
	cmd := program(t.ctx, t.root, "go", args...)
	cmd.Env = append(os.Environ(), env...)
	var out, bad bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &bad
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, bad.Bytes())
	}
	return out.Bytes(), nil
}

// targetEnv compiles for a target, whatever the user's environment says: these variables change
// the output.
func targetEnv(goos, goarch string) []string {
	return []string{"GOOS=" + goos, "GOARCH=" + goarch, "GOWASM=", "GOAMD64=", "GOARM64=",
		"CGO_ENABLED=0", "GOFLAGS=", "GOEXPERIMENT=", "GODEBUG=", "GOFIPS140=off"}
}

var browserEnv = targetEnv("js", "wasm")

// compile builds the main packages pkgs and returns their wasm modules in order. The same
// sources and toolchain give the same bytes in any folder: no paths, no version control stamp,
// no build id.
//
// Nothing is inlined (-l): in WebAssembly a copy of a function's body costs more than a call to
// it, in code and in the tables that the runtime keeps beside it. The program is a twelfth
// lighter to send, and the demos take as long as before.
func (t toolchain) compile(pkgs ...string) ([][]byte, error) {
	modules, err := t.binaries(browserEnv, pkgs, "-gcflags=all=-l")
	for i := 0; err == nil && i < len(modules); i++ {
		modules[i], err = packData(modules[i])
	}
	return modules, err
}

// binaries builds pkgs, stripped and reproducibly, for the target that env names.
func (t toolchain) binaries(env, pkgs []string, flags ...string) ([][]byte, error) {
	dir, err := os.MkdirTemp("", "kaenlog-build-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	args := []string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=", "-o", dir}
	env = append([]string{"GOTMPDIR=" + dir}, env...) // go leaves a folder when it is ended
	if _, err := t.run(env, slices.Concat(args, flags, pkgs)...); err != nil {
		return nil, err
	}
	built := make([][]byte, len(pkgs))
	for i, pkg := range pkgs {
		name := filepath.Base(pkg)
		if slices.Contains(env, "GOOS=windows") {
			name += ".exe"
		}
		if built[i], err = os.ReadFile(filepath.Join(dir, name)); err != nil {
			return nil, err
		}
	}
	return built, nil
}

// wasmExec gives the toolchain's own support script. It refuses one whose shape is unknown:
// the wrapper around it (see bundle.go) relies on the class that it leaves behind.
func (t toolchain) wasmExec() (string, error) {
	path := filepath.Join(t.goroot, "lib", "wasm", "wasm_exec.js")
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	if !bytes.Contains(data, []byte("globalThis.Go = class")) {
		return "", fmt.Errorf("%s does not set globalThis.Go: this Go toolchain's wasm_exec.js "+
			"changed; see makeGo in scripts/site/bundle.go", path)
	}
	return string(data), nil
}
