package build

import (
	"crypto/sha512"
	"encoding/base64"
	"maps"
	"strings"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
)

// embedDir is where dist/ has the element <klog-demo> and all that it fetches: what the npm package
// holds, and what an author may copy as a folder. It is no part of the course that a browser saves.
const embedDir = "embed/"

const (
	elementScript = "klog-demo.js"  // a classic script
	elementModule = "klog-demo.mjs" // the same as a module

	// Bundlers follow imports of these.
	viewsModule   = "klog-views.mjs"
	clusterModule = "klog-cluster.mjs"
	packedModule  = "klog-packed.mjs"
)

// embedFiles is what the element's scripts know of the files beside them: the define
// __KLOG_FILES__. A text that is "" stands for a file that is not to be fetched, or not to be
// checked.
type embedFiles struct {
	Worker          string `json:"worker"`
	Wasm            string `json:"wasm"`
	WasmSize        int64  `json:"wasmSize"`
	WasmSHA256      string `json:"wasmSha256"`
	Views           string `json:"views"`
	ViewsIntegrity  string `json:"viewsIntegrity"`
	Packed          string `json:"packed"`
	PackedIntegrity string `json:"packedIntegrity"`
	Version         string `json:"version"`

	Cluster          string   `json:"cluster"`
	ClusterIntegrity string   `json:"clusterIntegrity"`
	ClusterPresets   []string `json:"clusterPresets,omitempty"`
}

// embed adds the elements' scripts and the files that they load.
func (b *builder) embed(worker []byte, client page.Client) {
	b.assets.Embed = page.Embed{Version: b.npm.Version, Dir: embedDir}
	wasm := b.lessonWasm.packed
	packed := defines{"__KLOG_PACKED__": b.lessonWasm.text()}
	withoutCluster := defines{"__KLOG_MESSAGES__": client.MessagesWithoutCluster()}
	views, cluster := b.classic("embed/views.js", withoutCluster), b.classic("embed/cluster.js", nil)
	packedScript := b.classic("embed/packed.js", packed)
	files := embedFiles{
		Version: b.npm.Version,
		Worker:  b.addEmbedHashed("klog-worker", ".js", worker),
		Wasm:    b.addEmbedHashed("klog"+packedInfix, ".wasm", wasm),
		Views:   b.addEmbedHashed("klog-views", ".js", views),
		Cluster: b.addEmbedHashed("klog-cluster", ".js", cluster),
		Packed:  b.addEmbedHashed("klog-packed", ".js", packedScript),

		WasmSize: int64(len(wasm)), WasmSHA256: output.SHA256(wasm),
		ViewsIntegrity: integrityOf(views), PackedIntegrity: integrityOf(packedScript),
		ClusterIntegrity: integrityOf(cluster), ClusterPresets: client.ClusterPresets(),
	}
	entry := defines{"__KLOG_FILES__": files, "__KLOG_MESSAGES__": entryMessages(client.Messages)}
	engine := defines{"__KLOG_ASSETS__": b.engineAssets(files.Wasm, files.Worker)}
	script := b.classic("embed/demo-classic.js", entry)
	lazy := []string{"./" + viewsModule, "./" + clusterModule, "./" + packedModule}

	// No script fetches this one: it is the package's export "./wasm", for the author's own use.
	b.record(b.out.Add(embedDir+b.rawWasmName(), b.lessonWasm.raw))
	b.addEmbed(elementScript, script)
	b.addEmbed(elementModule, b.esm("embed/demo-module.mjs", entry))
	b.addEmbed("klog-demo.all.js", b.classic("embed/demo-all.js", packed))
	b.addEmbed("klog.mjs", b.esm("embed/klog.js", engine))
	b.addEmbed("klog-demo.bundler.mjs", b.esm("embed/demo-bundler.mjs", entry, lazy...))
	b.addEmbed("klog.bundler.mjs", b.esm("embed/klog-bundler.js", engine, lazy...))
	b.addEmbed(viewsModule, b.esm("embed/"+viewsModule, withoutCluster))
	b.addEmbed(clusterModule, b.esm("embed/"+clusterModule, nil))
	b.addEmbed(packedModule, b.esm("embed/"+packedModule, packed))
	b.assets.EmbedPage = embedDir +
		b.addEmbedHashed("page", ".js", b.classic("embed/embed-page.js", entry))
	b.assets.Data["embed-integrity"] = integrityOf(script)
}

// rawWasmName is the name of the chapters' module as the compiler wrote it.
func (b *builder) rawWasmName() string { return "klog." + output.Hash(b.lessonWasm.raw) + ".wasm" }

// entryMessages returns the messages that an element needs before its views have loaded.
func entryMessages(all map[string]map[string]string) map[string]map[string]string {
	some := map[string]map[string]string{}
	for lang, messages := range all {
		some[lang] = maps.Clone(messages)
		maps.DeleteFunc(some[lang], func(key, _ string) bool {
			return !strings.HasPrefix(key, "run.") && !strings.HasPrefix(key, "error.")
		})
	}
	return some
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
