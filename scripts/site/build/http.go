package build

import (
	"path/filepath"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/bundle"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/toolchain"
)

// httpAPI makes what a page needs to ask the demos' API without a server: the program of the edge,
// and the script of a worker that runs it. Nothing else on the site needs either.
func (b *builder) httpAPI() error {
	wasm := b.edgeWasm.raw
	glue, err := b.tools.Glue(toolchain.PageRuntime)
	if err != nil {
		return err
	}
	bundles := &bundle.Bundler{Site: filepath.Join(b.tools.Root, "site"), Inputs: b.inputs}
	script, err := bundles.PageWorker("edge/in-page.js", glue, map[string]any{
		"__KLOG_EDGE__": edgeTable(output.Hash(wasm)),
	})
	if err != nil {
		return err
	}
	api := page.HTTP{WasmRawSize: int64(len(wasm)), WasmSHA256: output.SHA256(wasm)}
	if api.Wasm, err = b.out.AddHashed("assets/http", ".wasm", wasm); err != nil {
		return err
	}
	if api.WorkerJS, err = b.out.AddHashed("assets/http-worker", ".js", script); err != nil {
		return err
	}
	api.PriceMB = megabytes(int64(len(b.edgeWasm.gzip)) + archive.GzipSize(script))
	b.assets.HTTP = api
	return nil
}
