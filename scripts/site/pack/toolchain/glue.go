package toolchain

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Runtime is a target of github.com/syumai/workers: its name there, and our patches to runtime.mjs.
type Runtime struct {
	name    string
	changes [][2]string
}

// EdgeRuntime is a Cloudflare worker.
var EdgeRuntime = Runtime{name: "cloudflare"}

// PageRuntime is a web worker. The library's browser runtime is patched to take the module that the
// worker has loaded instead of fetching one, and to pass the same context as on Cloudflare, so that
// one module runs on both.
var PageRuntime = Runtime{"browser", [][2]string{
	{"const modPromise = WebAssembly.compileStreaming(fetch(\"./build/app.wasm\"));\n", ""},
	{"await modPromise", "globalThis.klogProgram"},
	{"createRuntimeContext({ binding })", "createRuntimeContext({ env, ctx, binding })"},
	{"    binding,\n", "    env,\n    ctx,\n    binding,\n"},
}}

// Glue returns the patched JavaScript files of github.com/syumai/workers for runtime, by name, with
// this toolchain's wasm_exec.js in place of the library's.
//
// It reads them from the module. The library's generator only copies them, and would have to be
// compiled first.
func (t Go) Glue(runtime Runtime) (map[string]string, error) {
	dir, err := t.Run(nil, "list", "-find", "-f={{.Dir}}",
		"github.com/syumai/workers/cmd/workers-assets-gen")
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for name, asset := range map[string]string{
		"worker.mjs": "common/worker.mjs", "runtime.mjs": "runtime/" + runtime.name + ".mjs",
	} {
		data, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), "assets", asset))
		if err != nil {
			return nil, err
		}
		files[name] = string(data)
	}
	own, err := t.WasmExec()
	if err != nil {
		return nil, err
	}
	if files["wasm_exec.js"], err = patched("wasm_exec.js", own, gluePatch); err != nil {
		return nil, err
	}
	files["runtime.mjs"], err = patched("runtime.mjs", files["runtime.mjs"], runtime.changes)
	return files, err
}

// gluePatch is what the library changes in wasm_exec.js, text by text: a program finds as
// globalThis.context what it is run with.
var gluePatch = [][2]string{
	{"async run(instance) {", "async run(instance, context) {"},
	{"\t\t\tthis._values = [ //", `			const globalProxy = new Proxy(globalThis, {
				get(target, prop) {
					if (prop === 'context') {
						return context;
					}
					return Reflect.get(target, prop, target);
				}
			})
			this._values = [ //`},
	{"\t\t\t\tglobalThis,\n", "\t\t\t\tglobalProxy,\n"},
	{"[globalThis, 5]", "[globalProxy, 5]"},
}

// patched changes a file of the library, or one of the toolchain as the library does with that of
// the toolchain that it was made for: a program and its support script must match.
func patched(name, text string, changes [][2]string) (string, error) {
	for _, change := range changes {
		if n := strings.Count(text, change[0]); n != 1 {
			return "", fmt.Errorf("cannot patch %s: found %d matches of %q, want 1; update "+
				"scripts/site/pack/toolchain/glue.go for this version of Go or github.com/syumai/workers",
				name, n, change[0])
		}
		text = strings.Replace(text, change[0], change[1], 1)
	}
	return text, nil
}
