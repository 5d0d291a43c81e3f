// Package build runs the steps that turn the sources into the site, its offline downloads and its
// edge deployment.
package build

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"sync"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/bundle"
	"kaenlog/scripts/site/interrupt"
	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/npm"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/toolchain"
)

const (
	lessonProgram = "./wasm/lesson"
	iconFiles     = "site/icons/*.png"
	goldenFiles   = "engine/demo/golden/*.txt"
	moduleTypes   = "klog.d.mts" // TypeScript finds it beside klog.mjs
	favicon       = "favicon.svg"
)

// Site builds the site into the folder out; site is its address with a final slash, or "".
func Site(ctx context.Context, root, out, site string, stdout io.Writer) error {
	return build(ctx, root, out, site, stdout)
}

// Dist is Site with the offline downloads.
func Dist(ctx context.Context, root, out, site string, stdout io.Writer) error {
	return build(ctx, root, out, site, stdout, (*builder).downloads)
}

// build makes the whole site from the sources at root and puts it in the folder out, in place
// of an earlier build's and of nothing else.
//
// Errors: whatever is wrong in the sources, interrupt.Err when ctx ends before the site is in
// its place (out stays as it was).
//
// site is the address that the site will have, with a final slash, or "".
//
// Steps of more add to it what is no part of it, and what its pages can lead to.
func build(
	ctx context.Context, root, out, site string, stdout io.Writer, more ...func(*builder) error,
) error {
	if err := output.CheckReplaceable(out); err != nil {
		return err // before the work, not after
	}
	left, err := output.Leftovers(out)
	if err != nil {
		return err
	}
	for _, line := range left {
		fmt.Fprintln(stdout, line)
	}
	b, err := assemble(ctx, root, site, stdout, more...)
	if err != nil {
		return err
	}
	if err := b.out.Publish(ctx, out); err != nil {
		return err
	}
	fmt.Fprintf(stdout, "wrote %d files to %s\n", len(b.out), out)
	return nil
}

// assemble builds the site in memory and prints a line for each stage.
func assemble(
	ctx context.Context, root, site string, stdout io.Writer, more ...func(*builder) error,
) (*builder, error) {
	tools, err := toolchain.New(ctx, root)
	if err != nil {
		return nil, interrupt.Cause(ctx, err)
	}
	b := &builder{tools: tools, site: filepath.Join(root, "site"), out: output.Files{},
		inputs: map[string]bool{}, assets: page.Assets{Site: site}}
	inMemory := func(step func() error) func() error {
		return func() error { return interrupt.Do(ctx, step) }
	}
	var extras []func() error
	for _, step := range more {
		extras = append(extras, inMemory(func() error { return step(b) }))
	}
	for _, stage := range []struct {
		name  string
		steps []func() error
	}{
		{"compiling the engine to WebAssembly", []func() error{b.compile, b.program, b.httpAPI}},
		{"bundling scripts and styles", []func() error{inMemory(b.scripts), inMemory(b.embed),
			b.copies, inMemory(b.packageFiles)}},
		{"rendering pages", append(extras, inMemory(b.pages), inMemory(b.offline))},
	} {
		fmt.Fprintln(stdout, stage.name)
		for _, step := range stage.steps {
			if err := interrupt.Cause(ctx, step()); err != nil {
				return nil, err
			}
		}
	}
	if err := b.out.CheckNoPaths(root, tools.GOROOT); err != nil {
		return nil, err
	}
	return b, b.out.AddManifest()
}

// builder is one build under way: each step adds to out and leaves names for the next.
type builder struct {
	tools  toolchain.Go
	site   string
	out    output.Files
	inputs map[string]bool // what went into the bundles

	assets      page.Assets
	npm         npm.Package
	lessonTerms []byte // of what is shipped without the API

	lessonWasm, edgeWasm wasmModule
}

// wasmModule is a compiled module and its gzip form.
type wasmModule struct{ raw, gzip []byte }

// compile builds both wasm modules at once: linking and compressing them dominates a warm build.
func (b *builder) compile() error {
	modules, err := b.tools.Compile(lessonProgram, edgeProgram)
	if err != nil {
		return err
	}
	var both sync.WaitGroup
	both.Go(func() { b.lessonWasm = wasmModule{modules[0], archive.Gzip(modules[0])} })
	both.Go(func() { b.edgeWasm = wasmModule{modules[1], archive.Gzip(modules[1])} })
	both.Wait()
	return nil
}

// program adds the chapters' wasm module.
func (b *builder) program() error {
	name, err := b.out.AddHashed("assets/klog", ".wasm", b.lessonWasm.raw)
	b.assets.EngineManifest.Wasm = name
	b.assets.EngineManifest.WasmRawSize = int64(len(b.lessonWasm.raw))
	b.assets.EngineManifest.WasmGzipSize = int64(len(b.lessonWasm.gzip))
	return err
}

// scripts bundles scripts and styles. Those of the pages are named by their contents; klog.mjs,
// which others import, keeps its name.
func (b *builder) scripts() error {
	wasmExec, err := b.tools.WasmExec()
	if err != nil {
		return err
	}
	bundles := &bundle.Bundler{Site: b.site, WasmExec: wasmExec, Inputs: b.inputs}
	engine := &b.assets.EngineManifest
	for _, one := range []struct {
		entry, base string
		name        *string
	}{
		{"embed/worker.js", "assets/worker", &engine.WorkerJS},
		{"js/engine.js", "assets/engine", &engine.EngineJS},
	} {
		if *one.name, err = b.bundle(bundles.Classic, one.entry, one.base, ".js"); err != nil {
			return err
		}
	}
	engine.PriceMB = megabytes(engine.WasmGzipSize + archive.GzipSize(b.out[engine.WorkerJS]) +
		archive.GzipSize(b.out[engine.EngineJS]))
	if err := b.pageAssets(bundles); err != nil {
		return err
	}
	b.assets.Build = b.version()
	module, err := bundles.Module("embed/klog.js", map[string]any{
		"__KLOG_ASSETS__": map[string]any{
			"worker":     b.assets.EngineManifest.WorkerJS,
			"wasm":       b.assets.EngineManifest.Wasm,
			"wasmSize":   b.assets.EngineManifest.WasmRawSize,
			"wasmSha256": output.SHA256(b.out[b.assets.EngineManifest.Wasm]),
			"version":    b.assets.Build,
		},
	})
	if err != nil {
		return err
	}
	return b.out.Add("klog.mjs", module)
}

// pageAssets bundles the scripts and styles of the pages themselves.
func (b *builder) pageAssets(bundles *bundle.Bundler) (err error) {
	b.assets.ScriptsAllowed, err = b.bundle(bundles.Classic, "js/scripts-allowed.js",
		"assets/scripts-allowed", ".js")
	if err != nil {
		return err
	}
	b.assets.Offline = map[string]string{}
	for _, lang := range page.Languages() {
		forLang := func(entry string) ([]byte, error) { return bundles.ClassicLang(entry, lang) }
		b.assets.Offline[lang], err = b.bundle(forLang, "js/offline.js", "assets/offline-"+lang, ".js")
		if err != nil {
			return err
		}
	}
	b.assets.Kinds = map[string]page.KindAssets{}
	for _, kind := range page.Kinds() {
		var own page.KindAssets
		base := "page"
		if kind != "" {
			base += "-" + kind
		}
		own.JS = map[string]string{}
		for _, lang := range page.Languages() {
			forLang := func(entry string) ([]byte, error) { return bundles.ClassicLang(entry, lang) }
			own.JS[lang], err = b.bundle(forLang, "js/"+base+".js", "assets/"+base+"-"+lang, ".js")
			if err != nil {
				return err
			}
		}
		own.CSS, err = b.bundle(bundles.Style, "css/"+base+".css", "assets/"+base, ".css")
		if err != nil {
			return err
		}
		b.assets.Kinds[kind] = own
	}
	return nil
}

// bundle makes one bundle of its entry, named by its contents, and gives its name.
func (b *builder) bundle(
	bundled func(entry string) ([]byte, error), entry, base, ext string,
) (string, error) {
	data, err := bundled(entry)
	if err != nil {
		return "", err
	}
	return b.out.AddHashed(base, ext, data)
}

// version tells this build from others by the contents of its program, scripts and styles.
func (b *builder) version() string {
	e := b.assets.EngineManifest
	api := b.assets.HTTP
	all := e.Wasm + " " + e.WorkerJS + " " + e.EngineJS + " " + api.Wasm + " " + api.WorkerJS
	all += " " + b.assets.ScriptsAllowed
	for _, kind := range page.Kinds() {
		for _, lang := range page.Languages() {
			all += " " + b.assets.Kinds[kind].JS[lang]
		}
		all += " " + b.assets.Kinds[kind].CSS
	}
	return output.Hash([]byte(all))
}

// pages renders the pages.
func (b *builder) pages() error {
	files, err := page.Render(os.DirFS(b.tools.Root), b.assets)
	if err != nil {
		return err
	}
	for name, data := range files {
		if err := b.out.Add(name, data); err != nil {
			return err
		}
	}
	return nil
}

// Check renders the pages and writes nothing: what a writer asks after each change.
func Check(root string, stdout io.Writer) error {
	files, err := page.Render(os.DirFS(root), page.Assets{})
	if err != nil {
		return err
	}
	fmt.Fprintf(stdout, "pages and sources agree: %d files\n", len(files))
	return nil
}

// copies adds the golden files, the icons and the module's types as they are, and the terms of
// all that is shipped.
func (b *builder) copies() error {
	err := errors.Join(b.copy("site/embed/"+moduleTypes, ""), b.copy(goldenFiles, "golden/"),
		b.copy(iconFiles, ""))
	if err != nil {
		return err
	}
	all, err := licences.ForSite(b.tools, b.inputs, lessonProgram, edgeProgram)
	if err != nil {
		return err
	}
	lesson, err := licences.ForSite(b.tools, b.inputs, lessonProgram)
	if err != nil {
		return err
	}
	b.lessonTerms = licences.Text(lesson)
	return b.out.Add(licences.FileName, licences.Text(all))
}

// copy adds the source files that match pattern to the folder dir of the site.
func (b *builder) copy(pattern, dir string) error {
	sources := os.DirFS(b.tools.Root)
	names, err := fs.Glob(sources, pattern)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return fmt.Errorf("no file matches %s", pattern)
	}
	for _, name := range names {
		data, err := fs.ReadFile(sources, name)
		if err != nil {
			return err
		}
		if err := b.out.Add(dir+path.Base(name), data); err != nil {
			return err
		}
	}
	return nil
}
