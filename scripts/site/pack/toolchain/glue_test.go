package toolchain

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestToolchainGivesItsOwnWasmExec(t *testing.T) {
	tools := newTools(t)
	text, err := tools.WasmExec()
	if err != nil || !strings.Contains(text, "_inst.exports.run") {
		t.Fatalf("%d bytes, %v", len(text), err)
	}
}

// The library's own wasm_exec.js is the witness for what is changed in the toolchain's.
func TestWasmExecIsChangedAsTheLibraryDoes(t *testing.T) {
	tools := newTools(t)
	own, err := tools.WasmExec()
	if err != nil {
		t.Fatal(err)
	}
	got, err := patched("wasm_exec.js", own, gluePatch)
	if err != nil {
		t.Fatal(err)
	}
	dir, err := tools.Run(nil, "list", "-m", "-f={{.Dir}}", "github.com/syumai/workers")
	if err != nil {
		t.Fatal(err)
	}
	theirs, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)),
		"cmd/workers-assets-gen/assets/wasm_exec_go.js"))
	if err != nil {
		t.Fatal(err)
	}
	if strings.TrimSpace(got) != strings.TrimSpace(string(theirs)) {
		t.Error("the library changes wasm_exec.js in another way: see gluePatch")
	}
	for _, other := range []string{got, strings.Replace(own, "[globalThis, 5]", "[self, 5]", 1), ""} {
		if _, err := patched("wasm_exec.js", other, gluePatch); err == nil {
			t.Error("a script of another shape is patched")
		}
	}
}

func newTools(t *testing.T) Go {
	t.Helper()
	root, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := New(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	return tools
}
