package build

import (
	"errors"
	"maps"
	"strconv"
	"strings"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/bundle"
	"kaenlog/scripts/site/npm"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/toolchain"
)

// defines maps a global name in the scripts to the value that replaces it.
type defines = map[string]any

// scripts adds the wasm modules, scripts and styles of the pages and of the npm package.
func (b *builder) scripts() error {
	wasmExec, err1 := b.tools.WasmExec()
	glue, err2 := b.tools.Glue(toolchain.PageRuntime)
	client, err3 := b.sources.ClientData()
	pkg, err4 := npm.ReadPackage(b.tools.Root)
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		return err
	}
	b.npm = pkg
	b.bundler = &bundle.Bundler{Site: b.site, WasmExec: wasmExec, Inputs: b.inputs}
	b.defines = defines{
		"__KLOG_MESSAGES__": client.Messages,
		"__KLOG_CONTENT__":  client.Content,
		"__KLOG_CONTROLS__": page.ControlTable(),
		"__KLOG_FILES__":    embedFiles{Version: pkg.Version},
	}

	worker := b.classic("embed/worker.js", nil)
	b.assets.ScriptsAllowed = b.asset("scripts-allowed", ".js",
		b.classic("js/scripts-allowed.js", nil))
	b.assets.CSS = b.asset("page", ".css", b.must(b.bundler.Style("css/page.css")))
	b.assets.Data = map[string]string{}
	b.assets.RunsDir = runsDir
	b.pageScripts(client)
	data := b.assets.Data
	data["download-mb"] = b.module("", "klog", b.lessonWasm, worker)
	b.assets.HTTPDownloadMB = b.module("http-", "http", b.edgeWasm, b.must(b.bundler.PageWorker(
		"edge/in-page.js", glue, defines{"__KLOG_EDGE__": edgeTable(output.Hash(b.edgeWasm.raw))})))
	b.module("inspector-", "inspector", b.inspectorWasm, b.classic("js/inspector/worker.js", nil))
	b.assets.AuditData = b.engineData("audit", b.auditWasm, worker)
	data["build"] = output.Hash([]byte(strings.Join(b.out.Names(), " "))) // hashed names, so far

	b.record(b.out.Add("klog.mjs", b.esm("embed/klog.js",
		b.engineAssets(data["wasm"], data["worker"]))))
	b.embed(worker, client)
	return b.err
}

// runsDir has the guides' recorded runs. A saved course has the engine, and leaves them out.
const runsDir = "assets/runs/"

// module adds a wasm module and its worker, names them in the pages' data attributes, and returns
// their download size in MB.
func (b *builder) module(prefix, name string, wasm wasmModule, worker []byte) string {
	data, own := b.assets.Data, b.engineData(name, wasm, worker)
	data[prefix+"worker"] = b.asset(prefix+"worker", ".js", worker)
	for _, key := range []string{"wasm", "size", "sha256"} {
		data[prefix+key] = own[key]
	}
	return own["download-mb"]
}

// engineData adds a wasm module, and returns the data attributes that make it a page's engine.
func (b *builder) engineData(name string, wasm wasmModule, worker []byte) map[string]string {
	return map[string]string{"wasm": b.asset(name+packedInfix, ".wasm", wasm.packed),
		"size": strconv.Itoa(len(wasm.packed)), "sha256": output.SHA256(wasm.packed),
		"download-mb": megabytes(int64(len(wasm.packed)) + archive.GzipSize(worker))}
}

// engineAssets tells klog.mjs where its files are.
func (b *builder) engineAssets(wasm, worker string) defines {
	return defines{"__KLOG_ASSETS__": map[string]any{"worker": worker, "wasm": wasm,
		"wasmSize": len(b.lessonWasm.packed), "wasmSha256": output.SHA256(b.lessonWasm.packed)}}
}

// The methods below keep their first error in b.err, so that a step can check once.

func (b *builder) record(err error) {
	if b.err == nil {
		b.err = err
	}
}

func (b *builder) must(data []byte, err error) []byte {
	b.record(err)
	return data
}

// with returns the common defines, overridden by extra.
func (b *builder) with(extra defines) defines {
	all := maps.Clone(b.defines)
	maps.Copy(all, extra)
	return all
}

func (b *builder) classic(entry string, extra defines) []byte {
	return b.must(b.bundler.ClassicWith(entry, b.with(extra)))
}

func (b *builder) esm(entry string, extra defines, external ...string) []byte {
	return b.must(b.bundler.Module(entry, b.with(extra), external...))
}

// asset adds a file to assets/ under a name with its hash, and returns its path.
func (b *builder) asset(base, ext string, data []byte) string {
	name, err := b.out.AddHashed("assets/"+base, ext, data)
	b.record(err)
	return name
}
