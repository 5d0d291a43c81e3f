// Package toolchain runs the go command to compile wasm modules and native binaries, and supplies
// the JavaScript that the modules need.
package toolchain

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"kaenlog/scripts/internal/procgroup"
)

// Go is the toolchain that supplies both the standard library and the matching wasm_exec.js.
type Go struct {
	ctx     context.Context // ends what it runs
	Root    string          // the module's folder, where go runs
	GOROOT  string
	GOCACHE string

	NoDirectJumps bool // set by DIRECT_JUMPS=off: Compile leaves the code as the linker wrote it
}

// New returns the go command on PATH, set up to run in root until ctx ends.
func New(ctx context.Context, root string) (Go, error) {
	jumps := os.Getenv("DIRECT_JUMPS")
	if jumps != "" && jumps != "on" && jumps != "off" {
		return Go{}, fmt.Errorf("invalid DIRECT_JUMPS=%s: use on or off", jumps)
	}
	t := Go{ctx: ctx, Root: root, NoDirectJumps: jumps == "off"}
	out, err := t.Run(nil, "env", "GOROOT", "GOCACHE")
	t.GOROOT, t.GOCACHE, _ = strings.Cut(strings.TrimSpace(string(out)), "\n")
	return t, err
}

// LessGC trades memory for time: it saves the compiler a fifth, and the slow tests about a third.
// It changes no output.
const LessGC = "GOGC=400"

// Run runs the go command with the extra variables env and returns its standard output.
//
// A cancelled command is killed with its children, because go may keep compiling after a signal
// that it can catch. Their temporary files are in a directory that Run removes.
func (t Go) Run(env []string, args ...string) ([]byte, error) {
	temp, err := os.MkdirTemp("", "kaenlog-go-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(temp)
	cmd := exec.CommandContext(t.ctx, "go", args...)
	procgroup.CancelWith(cmd, syscall.SIGKILL)
	cmd.Dir = t.Root
	cmd.Env = slices.Concat([]string{LessGC}, os.Environ(),
		[]string{"TMPDIR=" + temp, "GOTMPDIR=" + temp}, env)
	var out, bad bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &bad
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, bad.Bytes())
	}
	return out.Bytes(), nil
}

// TargetEnv selects a target and resets the user's variables that would change the output.
func TargetEnv(goos, goarch string) []string {
	return []string{"GOOS=" + goos, "GOARCH=" + goarch, "GOWASM=", "GOAMD64=", "GOARM64=",
		"CGO_ENABLED=0", "GOFLAGS=", "GOEXPERIMENT=", "GODEBUG=", "GOFIPS140=off"}
}

// WasmEnv is the TargetEnv of the wasm modules.
var WasmEnv = TargetEnv("js", "wasm")

// inlined lists the packages that keep inlining in wasm, where calls are slow. Everywhere else it
// gains too little for what it adds to the download.
var inlined = []string{
	// Allocating.
	"runtime", "internal/runtime/...", "internal/abi", "internal/byteorder", "math/bits",
	// Walking over the headers of batches.
	"kaenlog/engine/segment", "kaenlog/engine/batch", "encoding/binary",
	// Encoding the story.
	"kaenlog/engine/internal/text/jsonenc", "strconv", "internal/strconv",
}

func wasmFlags() []string {
	flags := []string{"-gcflags=all=-l"} // no inlining
	for _, pkg := range inlined {
		flags = append(flags, "-gcflags="+pkg+"=")
	}
	return flags
}

// Compile builds the main packages pkgs reproducibly and returns their wasm modules in order.
func (t Go) Compile(pkgs ...string) ([][]byte, error) {
	modules, err := t.Binaries(WasmEnv, pkgs, wasmFlags()...)
	for i := 0; err == nil && i < len(modules); i++ {
		modules[i], err = t.afterLinking(modules[i])
	}
	return modules, err
}

// afterLinking makes a module faster, and its download smaller.
func (t Go) afterLinking(module []byte) ([]byte, error) {
	module, err := packData(module)
	if err != nil || t.NoDirectJumps {
		return module, err
	}
	return directJumps(module)
}

// Binaries builds pkgs for the target in env, without symbols, paths, VCS stamp or build id.
func (t Go) Binaries(env, pkgs []string, flags ...string) ([][]byte, error) {
	dir, err := os.MkdirTemp("", "kaenlog-build-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	args := []string{"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=", "-o", dir}
	if _, err := t.Run(env, slices.Concat(args, flags, pkgs)...); err != nil {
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

// WasmExec returns the toolchain's wasm_exec.js, or an error if it does not define the class that
// package bundle relies on.
func (t Go) WasmExec() (string, error) {
	path := filepath.Join(t.GOROOT, "lib", "wasm", "wasm_exec.js")
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	if !bytes.Contains(data, []byte("globalThis.Go = class")) {
		return "", fmt.Errorf("%s does not set globalThis.Go: this Go toolchain's wasm_exec.js "+
			"changed; see makeGo in scripts/site/pack/bundle/bundle.go", path)
	}
	return string(data), nil
}
