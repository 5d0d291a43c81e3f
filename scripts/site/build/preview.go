package build

import (
	"maps"
	"path"

	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/server"
)

// previewModule returns the path at which a preview's pages find a program's wasm module.
func previewModule(program string) string {
	return server.PreviewDir + path.Base(program) + ".wasm"
}

// openPreview renders pages that name no hash or size of a module, so that they can be served while
// the modules compile. They have no embed code and cannot be saved, because both need the hashes.
func (b *builder) openPreview() error {
	// A builder of its own keeps the preview's files out of the site.
	draft := &builder{options: b.options, tools: b.tools, site: b.site, sources: b.sources,
		bundler: b.bundler, defines: maps.Clone(b.defines), out: maps.Clone(b.out), assets: b.assets}
	assets := &draft.assets
	assets.Installable = false
	assets.Downloads = []page.Download{b.sourceDownload()}
	assets.Embed = page.Embed{Version: b.npm.Version}
	assets.PreviewJS = draft.asset("preview", ".js", draft.classic("pages/preview.js", nil))
	assets.PreviewCSS = draft.asset("preview", ".css",
		draft.must(b.bundler.Style("pages/css/preview.css")))
	assets.AuditData = map[string]string{"wasm": previewModule(auditProgram)}
	assets.Data = map[string]string{
		"build":            "preview",
		"wasm":             previewModule(lessonProgram),
		"worker":           draft.asset("worker", ".js", draft.classic(lessonWorker, nil)),
		"http-wasm":        previewModule(edgeProgram),
		"http-worker":      draft.asset("http-worker", ".js", draft.httpWorker()),
		"inspector-wasm":   previewModule(inspectorProgram),
		"inspector-worker": draft.asset("inspector-worker", ".js", draft.classic(inspectorWorker, nil)),
	}
	for _, step := range []func() error{draft.search, draft.copies, draft.pages} {
		if err := step(); err != nil {
			return err
		}
	}
	delete(draft.out, page.EmbedName) // its script needs the hashes too
	for program := range b.modules() {
		b.preview.Expect(previewModule(program))
	}
	b.preview.Add(draft.out)
	b.preview.Open()
	return nil
}
