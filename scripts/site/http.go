package main

import (
	"path/filepath"

	"kaenlog/scripts/site/page"
)

// httpAPI makes what a page needs to ask the demos' API without a server: the program of the edge,
// and the script of a worker that runs it. Nothing else on the site needs either.
func (b *builder) httpAPI() error {
	wasm := b.edgeWasm.raw
	glue, err := b.tools.glue(pageRuntime)
	if err != nil {
		return err
	}
	bundles := &bundler{site: filepath.Join(b.tools.root, "site"), inputs: b.inputs}
	script, err := bundles.pageWorker("edge/in-page.js", glue, map[string]any{
		"__KLOG_EDGE__": edgeTable(hashOf(wasm)),
	})
	if err != nil {
		return err
	}
	api := page.HTTP{WasmRawSize: int64(len(wasm)), WasmSHA256: sumOf(wasm)}
	if api.Wasm, err = b.out.addHashed("assets/http", ".wasm", wasm); err != nil {
		return err
	}
	if api.WorkerJS, err = b.out.addHashed("assets/http-worker", ".js", script); err != nil {
		return err
	}
	api.PriceMB = megabytes(int64(len(b.edgeWasm.gzip)) + gzipSize(script))
	b.assets.HTTP = api
	return nil
}
