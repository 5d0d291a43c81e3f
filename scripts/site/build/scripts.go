package build

import (
	"encoding/json"
	"errors"
	"maps"
	"strconv"
	"strings"

	"kaenlog/scripts/site/content/evidence"
	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/pack/npm"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
	"kaenlog/scripts/site/page"
)

// defines maps a global name in the scripts to the value that replaces it.
type defines = map[string]any

// The entry points of the workers that run the wasm modules.
const (
	lessonWorker    = "embed/worker.js"
	inspectorWorker = "pages/inspector/worker.js"
)

// pageAssets adds the pages' scripts and styles, which do not depend on the wasm modules.
func (b *builder) pageAssets() error {
	wasmExec, err1 := b.tools.WasmExec()
	client, err2 := b.sources.ClientData()
	pkg, err3 := npm.ReadPackage(b.tools.Root)
	syllabus, err4 := b.sources.Syllabus()
	if err := errors.Join(err1, err2, err3, err4); err != nil {
		return err
	}
	b.client = client
	b.npm = pkg
	b.bundler = &bundle.Bundler{Site: b.site, WasmExec: wasmExec, Inputs: b.inputs}
	b.defines = defines{
		"__KLOG_MESSAGES__": client.Messages,
		"__KLOG_CONTENT__":  client.Content,
		"__KLOG_DEMOS__":    client.Demos,
		"__KLOG_CONTROLS__": page.ControlTable(),
		"__KLOG_EVIDENCE__": evidence.Catalogue(),
		// As text, it stays in the part that reads it. An object would go into the page's script.
		"__KLOG_SYLLABUS__": string(b.must(json.Marshal(syllabus))),
		"__KLOG_FILES__":    embedFiles{Version: pkg.Version},
	}

	b.assets.ScriptsAllowed = b.asset("scripts-allowed", ".js",
		b.classic("pages/scripts-allowed.js", nil))
	b.assets.CSS = b.asset("page", ".css", b.must(b.bundler.Style("pages/css/page.css")))
	b.assets.HomeCSS = b.asset("home", ".css", b.must(b.bundler.Style("pages/css/home.css")))
	b.assets.ToolsCSS = b.asset("tools", ".css", b.must(b.bundler.Style("pages/css/tools.css")))
	b.assets.RunsDir = runsDir
	b.pageScripts(client)
	b.manualAssets(client)
	return b.err
}

// moduleAssets adds the wasm modules, their workers, and the scripts that carry their hashes.
func (b *builder) moduleAssets() error {
	worker := b.classic(lessonWorker, nil)
	b.assets.Data = map[string]string{}
	data := b.assets.Data
	data["download-mb"] = b.module("", "klog", b.lessonWasm, worker)
	b.assets.HTTPDownloadMB = b.module("http-", "http", b.edgeWasm, b.httpWorker())
	b.module("inspector-", "inspector", b.inspectorWasm, b.classic(inspectorWorker, nil))
	b.assets.AuditData = b.engineData("audit", b.auditWasm, worker)
	data["saved-wasm"] = b.assets.AuditData["wasm"]
	data["saved-size"] = b.assets.AuditData["size"]
	data["build"] = output.Hash([]byte(strings.Join(b.out.Names(), " "))) // hashed names, so far

	assets := b.engineAssets(data["wasm"], data["worker"])
	assets["savedWasm"] = map[string]any{"path": data["saved-wasm"], "size": len(b.auditWasm.file),
		"sha256": b.assets.AuditData["sha256"]}
	b.record(b.out.Add("klog.mjs", b.esm("embed/klog.js", defines{"__KLOG_ASSETS__": assets})))
	b.embed(worker, b.client)
	return b.err
}

// httpWorker returns the script that runs the edge worker's module in a page.
func (b *builder) httpWorker() []byte {
	glue, err := b.tools.Glue(toolchain.PageRuntime)
	if err != nil {
		b.record(err)
		return nil
	}
	table := defines{"__KLOG_EDGE__": edgeTable(output.Hash(b.edgeWasm.raw))}
	return b.must(b.bundler.PageWorker("edge/in-page.js", glue, table))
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
	return map[string]string{"wasm": b.asset(name+packedInfix, ".wasm", wasm.file),
		"size": strconv.Itoa(len(wasm.file)), "sha256": output.SHA256(wasm.file),
		"download-mb": megabytes(int64(len(wasm.file)) + archive.GzipSize(worker))}
}

// engineAssets tells klog.mjs where its files are.
func (b *builder) engineAssets(wasm, worker string) map[string]any {
	return map[string]any{"worker": worker, "wasm": wasm,
		"wasmSize": len(b.lessonWasm.file), "wasmSha256": output.SHA256(b.lessonWasm.file)}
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
