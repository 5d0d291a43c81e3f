package build

import (
	"encoding/base64"
	"fmt"
	"os"
	"strings"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/bundle"
	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
)

// downloadsDir is where dist/ has what a reader takes along: it is no part of the site that a
// browser may save. The first page leads there.
const downloadsDir = "downloads/"

// diskMaker makes the downloads, whose pages run from a disk. There a browser lets a page load
// styles and classic scripts by their names and nothing else: the engine's files come in a script.
type diskMaker struct {
	*builder
	bundles *bundle.Bundler
	engine  []byte // the script with the program and the worker's script in it
}

// downloads puts the two downloads in, and beside each the list of what is in it. It needs the
// program, the scripts and the terms; the site's pages say what it has made.
func (b *builder) downloads() error {
	wasmExec, err := b.tools.WasmExec()
	if err != nil {
		return err
	}
	d := &diskMaker{builder: b,
		bundles: &bundle.Bundler{Site: b.site, WasmExec: wasmExec, Inputs: map[string]bool{}}}
	if d.engine, err = d.engineScript(); err != nil {
		return err
	}
	for _, step := range []func() (download, error){d.zip, d.single} {
		made, err := step()
		if err != nil {
			return err
		}
		if err := b.out.Add(downloadsDir+made.name, made.data); err != nil {
			return err
		}
		if err := b.out.Add(downloadsDir+made.name+".txt", made.list()); err != nil {
			return err
		}
		b.assets.Downloads = append(b.assets.Downloads, page.Download{
			Path: downloadsDir + made.name, Name: made.name, MB: megabytes(int64(len(made.data)))})
	}
	return d.checkLicences()
}

// engineScript makes the engine's script for pages of a disk.
func (d *diskMaker) engineScript() ([]byte, error) {
	names := d.assets.EngineManifest
	return d.bundles.ClassicWith("js/engine-disk.js", map[string]any{"__KLOG_DISK__": map[string]any{
		"program": d.packedProgram(),
		"size":    names.WasmRawSize,
		"worker":  string(d.out[names.WorkerJS]),
	}})
}

// packedProgram gives the program as a text that a script can hold, as pack does.
func (b *builder) packedProgram() string {
	return base64.StdEncoding.EncodeToString(b.lessonWasm.gzip)
}

// pack gives data as a text that a script can hold and unpack: gzip, in base64.
func pack(data []byte) string { return base64.StdEncoding.EncodeToString(archive.Gzip(data)) }

// render makes the pages for a medium of a disk. They have no service worker and are never
// installed; each kind's style sheet is called as css says, the script of all of them as js does.
func (d *diskMaker) render(
	medium page.Medium, css func(kind string) string, js func(lang string) string, engine string,
) (output.Files, error) {
	assets := page.Assets{Medium: medium, Build: d.assets.Build, Embed: d.assets.Embed,
		Kinds: map[string]page.KindAssets{},
		EngineManifest: page.Manifest{EngineJS: engine, WorkerJS: engine, Wasm: engine,
			WasmRawSize: d.assets.EngineManifest.WasmRawSize}}
	for _, kind := range page.Kinds() {
		own := page.KindAssets{CSS: css(kind), JS: map[string]string{}}
		for _, lang := range page.Languages() {
			own.JS[lang] = js(lang)
		}
		assets.Kinds[kind] = own
	}
	files, err := page.Render(os.DirFS(d.tools.Root), assets)
	return output.Files(files), err
}

// checkLicences refuses downloads with parts whose terms are not among those that they carry.
func (d *diskMaker) checkLicences() error {
	for input := range d.bundles.Inputs {
		if strings.Contains(input, "node_modules/") && !d.inputs[input] {
			return fmt.Errorf("site/%s is in a download, and its terms are not in %s", input,
				licences.FileName)
		}
	}
	return nil
}
