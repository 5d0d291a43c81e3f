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
	"slices"

	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/pack/interrupt"
	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/npm"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/server"
)

const (
	lessonProgram    = "./wasm/lesson"
	demosProgram     = "./wasm/demos"
	auditProgram     = "./wasm/audit"
	inspectorProgram = "./wasm/inspector"
	iconFiles        = "site/pages/icons/*.png"
	goldenFiles      = "engine/demo/golden/*.txt"
	goldenDir        = "golden/"
	moduleTypes      = "klog.d.mts" // TypeScript finds it beside klog.mjs
	favicon          = "favicon.svg"
)

// purpose is who a build is for. It decides how the wasm modules are compressed.
type purpose int

const (
	forReaders purpose = iota
	forServe
	forTests
)

// options say how one build differs from another.
type options struct {
	purpose     purpose
	skipsChecks bool // skip the slow checks, on which no page depends

	at      string          // the site's address with a final slash, or ""
	preview *server.Preview // if not nil, it gets the pages and each module as early as possible
	stdout  io.Writer       // gets a line for each stage

	// extra, if not nil, adds files that are no part of the site but that its pages can link to.
	extra func(*builder) error

	isRelease bool // also offer klog's binaries, the npm tarball and their checksums
}

// Site builds the site into the folder out; site is its address with a final slash, or "".
func Site(ctx context.Context, root, out, site string, stdout io.Writer) error {
	return build(ctx, root, out, options{at: site, stdout: stdout})
}

// Local is Site for `make serve`. It skips the slow checks and compresses quickly, so its engine is
// a larger download. It fills and opens preview along the way.
func Local(ctx context.Context, root, out string, preview *server.Preview, stdout io.Writer) error {
	return build(ctx, root, out,
		options{purpose: forServe, skipsChecks: true, preview: preview, stdout: stdout})
}

// ForTests is Dist with an engine that starts quickly, because it is not compressed. With isFast,
// it leaves out the slow checks and the offline downloads.
func ForTests(ctx context.Context, root, out string, isFast bool, stdout io.Writer) error {
	o := options{purpose: forTests, skipsChecks: isFast, stdout: stdout}
	if !isFast {
		o.extra = (*builder).downloads
	}
	return build(ctx, root, out, o)
}

// Dist is Site with the offline downloads, and optionally with the other files of a release.
func Dist(ctx context.Context, root, out, site string, isRelease bool, stdout io.Writer) error {
	return build(ctx, root, out,
		options{at: site, stdout: stdout, extra: (*builder).downloads, isRelease: isRelease})
}

// build makes the whole site from the sources at root and puts it in the folder out, in place
// of an earlier build's and of nothing else.
//
// Errors: whatever is wrong in the sources, interrupt.Err when ctx ends before the site is in
// its place (out stays as it was).
func build(ctx context.Context, root, out string, o options) error {
	if err := output.CheckReplaceable(out); err != nil {
		return err // before the work, not after
	}
	left, err := output.Leftovers(out)
	if err != nil {
		return err
	}
	for _, line := range left {
		fmt.Fprintln(o.stdout, line)
	}
	b, err := assemble(ctx, root, o)
	if err != nil {
		return err
	}
	if err := b.out.Publish(ctx, out); err != nil {
		return err
	}
	fmt.Fprintf(o.stdout, "wrote %d files to %s\n", len(b.out), out)
	return nil
}

// assemble builds the site in memory.
func assemble(ctx context.Context, root string, o options) (*builder, error) {
	tools, err := toolchain.New(ctx, root)
	if err != nil {
		return nil, interrupt.Cause(ctx, err)
	}
	b := &builder{options: o, tools: tools, site: filepath.Join(root, "site"), out: output.Files{},
		inputs: map[string]bool{}, assets: page.Assets{Site: o.at, Installable: true}}
	for _, stage := range b.stages(ctx) {
		if stage.isSkipped {
			continue
		}
		if stage.announcement != "" {
			fmt.Fprintln(o.stdout, stage.announcement)
		}
		if err := interrupt.Cause(ctx, stage.run()); err != nil {
			return nil, err
		}
	}
	if err := b.out.CheckNoPaths(root, tools.GOROOT); err != nil {
		return nil, err
	}
	return b, b.out.AddManifest()
}

// stage is one step of a build.
type stage struct {
	run          func() error
	announcement string
	isSkipped    bool
}

// stages lists the steps in their order.
func (b *builder) stages(ctx context.Context) []stage {
	inMemory := func(step func() error) func() error {
		return func() error { return interrupt.Do(ctx, step) }
	}
	compile := []stage{{run: b.compile, announcement: "compiling the engine to WebAssembly"}}
	withoutModules := []stage{
		{run: inMemory(b.load), announcement: "playing the lessons' scripts"},
		{run: inMemory(b.check), announcement: "checking exercises, sliders and incidents",
			isSkipped: b.skipsChecks},
		{run: inMemory(b.pageAssets), announcement: "bundling scripts and styles"},
	}
	withModules := []stage{
		{run: inMemory(b.compress), announcement: "compressing the engine"},
		{run: inMemory(b.moduleAssets)},
		{run: b.copies},
		{run: b.protectFromGit},
		{run: b.terms},
		{run: inMemory(b.packageFiles)},
		{run: b.source},
		{run: inMemory(b.search), announcement: "rendering pages"},
		{run: inMemory(func() error { return b.extra(b) }), isSkipped: b.extra == nil},
		{run: b.releaseDownloads, isSkipped: !b.isRelease},
		{run: inMemory(b.pages)},
		{run: inMemory(b.offline)},
	}
	if b.preview == nil {
		return slices.Concat(compile, withoutModules, withModules)
	}
	// The compiler waits for the preview, because it would compete with it for the cores.
	preview := []stage{{run: inMemory(b.openPreview), announcement: "rendering a preview"}}
	return slices.Concat(withoutModules, preview, compile, withModules)
}

// builder is one build under way: each step adds to out and leaves names for the next.
type builder struct {
	options
	tools  toolchain.Go
	site   string
	out    output.Files
	inputs map[string]bool // what went into the bundles

	sources     *page.Sources
	client      page.Client
	assets      page.Assets
	pageFiles   []string // the pages' script, its messages and its parts
	npm         npm.Package
	lessonTerms []byte // of what is shipped without the API

	lessonWasm, demosWasm, auditWasm, edgeWasm, inspectorWasm wasmModule

	bundler *bundle.Bundler
	defines defines // common to all bundles
	err     error   // the first from bundling or adding a file
}

// load reads the course, and plays the scripts that its pages show.
func (b *builder) load() (err error) {
	b.sources, err = page.Load(os.DirFS(b.tools.Root))
	return err
}

func (b *builder) check() error { return b.sources.Check() }

// pages renders the pages.
func (b *builder) pages() error {
	files, err := b.sources.Render(b.assets)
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
	sources, err := page.Load(os.DirFS(root))
	if err != nil {
		return err
	}
	if err := sources.Check(); err != nil {
		return err
	}
	files, err := sources.Render(page.Assets{})
	if err != nil {
		return err
	}
	fmt.Fprintf(stdout, "all pages are valid: %d files\n", len(files))
	return nil
}

// copies adds the golden files, the icons and the module's types as they are.
func (b *builder) copies() error {
	return errors.Join(b.copy("site/embed/"+moduleTypes, ""), b.copy(goldenFiles, goldenDir),
		b.copy(iconFiles, ""))
}

// terms adds the licences of all that is shipped.
func (b *builder) terms() error {
	all, err := licences.ForSite(b.tools, b.inputs,
		lessonProgram, demosProgram, auditProgram, edgeProgram, inspectorProgram)
	if err != nil {
		return err
	}
	lesson, err := licences.ForSite(b.tools, b.inputs, lessonProgram, demosProgram)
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
