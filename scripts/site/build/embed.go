package build

import (
	"crypto/sha512"
	"encoding/base64"
	"slices"

	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// embedDir is where dist/ has the element <klog-demo> and all that it fetches: what the npm package
// holds, and what an author may copy as a folder. It is no part of the course that a browser saves.
const embedDir = "embed/"

const (
	elementScript = "klog-demo.js"  // a classic script
	elementModule = "klog-demo.mjs" // the same as a module

	// plainWasm is the chapters' module as the compiler wrote it. Its name has no hash, because the
	// committed package.json exports it.
	plainWasm = "klog.wasm"

	// Bundlers follow imports of these.
	viewsModule       = "klog-views.mjs"
	clusterModule     = "klog-cluster.mjs"
	packedModule      = "klog-packed.mjs"
	quoteModule       = "klog-quote.mjs"
	packedDemosModule = "klog-demos-packed.mjs"
)

// entryMessages are the prefixes of the messages that an element needs before it has an engine: its
// buttons, and the errors of loading a script or a lesson. The engine's client brings the others.
var entryMessages = []string{
	"run.run", "run.stop", "run.reset", "run.reload", "run.flags", "run.loading", "run.failed",
	"run.poster", "run.unprinted", "tab.", "quote.hint",
	"error.old-browser", "error.usage", "error.failed", "error.missing", "error.http", "error.html",
	"error.network", "error.disk", "error.sandbox", "error.empty", "error.not-wasm",
	"error.integrity", "error.stalled", "error.policy", "error.set-base", "error.try-reload",
}

// frameMessages are those that embed.html adds.
var frameMessages = []string{"progress.save", "progress.load", "progress.file.loaded",
	"progress.file.error."}

// embedFiles is what the element's scripts know of the files beside them: the define
// __KLOG_FILES__. A text that is "" stands for a file that is not to be fetched, or not to be
// checked.
type embedFiles struct {
	moduleFiles           // of the whole engine
	Worker         string `json:"worker"`
	Views          string `json:"views"`
	ViewsIntegrity string `json:"viewsIntegrity"`
	Version        string `json:"version"`

	Cluster          string   `json:"cluster"`
	ClusterIntegrity string   `json:"clusterIntegrity"`
	ClusterPresets   []string `json:"clusterPresets,omitempty"`

	Quote          string       `json:"quote"`
	QuoteIntegrity string       `json:"quoteIntegrity"`
	Demos          *moduleFiles `json:"demos,omitempty"`
}

// moduleFiles names a wasm module, and the script that holds it for pages that cannot fetch.
type moduleFiles struct {
	Wasm            string `json:"wasm"`
	WasmSize        int64  `json:"wasmSize"`
	WasmSHA256      string `json:"wasmSha256"`
	Packed          string `json:"packed"`
	PackedIntegrity string `json:"packedIntegrity"`
}

// embed adds the elements' scripts and the files that they load.
func (b *builder) embed(worker []byte, client page.Client) {
	b.assets.Embed = page.Embed{Version: b.npm.Version, Dir: embedDir}
	withoutCluster := defines{"__KLOG_MESSAGES__": client.MessagesWithoutCluster()}
	ofQuote := defines{"__KLOG_MESSAGES__": client.MessagesWith("run.", "error.", "diff.", "quote.",
		"tab.")}
	views, cluster := b.classic("embed/views.js", withoutCluster), b.classic("embed/cluster.js", nil)
	quote := b.classic("embed/quote.js", ofQuote)
	demos := b.addEmbedModule("klog-demos", b.demosWasm)
	files := embedFiles{
		moduleFiles: b.addEmbedModule("klog", b.lessonWasm),
		Demos:       &demos,
		Version:     b.npm.Version,
		Worker:      b.addEmbedHashed("klog-worker", ".js", worker),
		Views:       b.addEmbedHashed("klog-views", ".js", views),
		Cluster:     b.addEmbedHashed("klog-cluster", ".js", cluster),
		Quote:       b.addEmbedHashed("klog-quote", ".js", quote),

		ViewsIntegrity:   integrityWithAnyLineEnds(views),
		QuoteIntegrity:   integrityWithAnyLineEnds(quote),
		ClusterIntegrity: integrityWithAnyLineEnds(cluster),
		ClusterPresets:   client.ClusterPresets(),
	}
	entry := defines{"__KLOG_FILES__": files,
		"__KLOG_MESSAGES__": client.MessagesWith(entryMessages...)}
	engine := defines{"__KLOG_ASSETS__": b.engineAssets(files.Wasm, files.Worker)}
	script := b.classic("embed/demo-classic.js", entry)
	lazy := []string{"./" + viewsModule, "./" + clusterModule, "./" + packedModule,
		"./" + quoteModule, "./" + packedDemosModule}

	// No script fetches this one: it is the package's export "./wasm", for the author's own use.
	b.record(b.out.Add(embedDir+plainWasm, b.lessonWasm.raw))
	b.addEmbed(elementScript, script)
	b.addEmbed(elementModule, b.esm("embed/demo-module.mjs", entry))
	b.addEmbed("klog-demo.all.js", b.classic("embed/demo-all.js", b.lessonWasm.asDefine()))
	b.addEmbed("klog.mjs", b.esm("embed/klog.js", engine))
	b.addEmbed("klog-demo.bundler.mjs", b.esm("embed/demo-bundler.mjs", entry, lazy...))
	b.addEmbed("klog.bundler.mjs", b.esm("embed/klog-bundler.js", engine, lazy...))
	b.addEmbed(viewsModule, b.esm("embed/"+viewsModule, withoutCluster))
	b.addEmbed(clusterModule, b.esm("embed/"+clusterModule, nil))
	b.addEmbed(quoteModule, b.esm("embed/"+quoteModule, ofQuote))
	b.addEmbed(packedModule, b.esm("embed/"+packedModule, b.lessonWasm.asDefine()))
	b.addEmbed(packedDemosModule, b.esm("embed/"+packedDemosModule, b.demosWasm.asDefine()))
	ofFrame := defines{"__KLOG_FILES__": files,
		"__KLOG_MESSAGES__": client.MessagesWith(slices.Concat(entryMessages, frameMessages)...)}
	b.assets.EmbedPage = embedDir +
		b.addEmbedHashed("page", ".js", b.classic("embed/embed-page.js", ofFrame))
	b.assets.Data["embed-integrity"] = integrityOf(script)
}

// addEmbedModule adds a wasm module as NAME.lzma.HASH.wasm, and again as NAME-packed.HASH.js.
func (b *builder) addEmbedModule(name string, module wasmModule) moduleFiles {
	script := b.classic("embed/packed.js", module.asDefine())
	return moduleFiles{
		Wasm:            b.addEmbedHashed(name+packedInfix, ".wasm", module.file),
		WasmSize:        int64(len(module.file)),
		WasmSHA256:      output.SHA256(module.file),
		Packed:          b.addEmbedHashed(name+"-packed", ".js", script),
		PackedIntegrity: integrityWithAnyLineEnds(script),
	}
}

// addEmbed adds a file to embed/, and records its integrity and size for the pages.
func (b *builder) addEmbed(name string, data []byte) {
	b.assets.Embed.Files = append(b.assets.Embed.Files,
		page.EmbedFile{Name: name, Integrity: integrityOf(data), Gzip: archive.GzipSize(data)})
	b.record(b.out.Add(embedDir+name, data))
}

// addEmbedHashed is addEmbed under a name with the data's hash, which it returns.
func (b *builder) addEmbedHashed(base, ext string, data []byte) string {
	name := base + "." + output.Hash(data) + ext
	b.addEmbed(name, data)
	return name
}

// integrityOf is how a page says which bytes a script must have (Subresource Integrity).
func integrityOf(data []byte) string {
	sum := sha512.Sum384(data)
	return "sha384-" + base64.StdEncoding.EncodeToString(sum[:])
}
