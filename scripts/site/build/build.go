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

	"kaenlog/scripts/site/archive/lzma"
	"kaenlog/scripts/site/bundle"
	"kaenlog/scripts/site/interrupt"
	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/npm"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/toolchain"
)

const (
	lessonProgram    = "./wasm/lesson"
	auditProgram     = "./wasm/audit"
	inspectorProgram = "./wasm/inspector"
	iconFiles        = "site/icons/*.png"
	goldenFiles      = "engine/demo/golden/*.txt"
	moduleTypes      = "klog.d.mts" // TypeScript finds it beside klog.mjs
	favicon          = "favicon.svg"
)

// Site builds the site into the folder out; site is its address with a final slash, or "".
func Site(ctx context.Context, root, out, site string, stdout io.Writer) error {
	return build(ctx, root, out, site, lzma.Best, stdout)
}

// Preview is Site for this machine: it compresses quickly, so its engine is a larger download.
func Preview(ctx context.Context, root, out, site string, stdout io.Writer) error {
	if err := build(ctx, root, out, site, lzma.Fastest, stdout); err != nil {
		return err
	}
	fmt.Fprintln(stdout, "this build is lightly compressed: run `make build` before you deploy it")
	return nil
}

// Dist is Site with the offline downloads.
func Dist(ctx context.Context, root, out, site string, stdout io.Writer) error {
	return build(ctx, root, out, site, lzma.Best, stdout, (*builder).downloads)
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
	ctx context.Context, root, out, site string, effort lzma.Effort, stdout io.Writer,
	more ...func(*builder) error,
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
	b, err := assemble(ctx, root, site, effort, stdout, more...)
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
	ctx context.Context, root, site string, effort lzma.Effort, stdout io.Writer,
	more ...func(*builder) error,
) (*builder, error) {
	tools, err := toolchain.New(ctx, root)
	if err != nil {
		return nil, interrupt.Cause(ctx, err)
	}
	b := &builder{tools: tools, site: filepath.Join(root, "site"), out: output.Files{},
		inputs: map[string]bool{}, assets: page.Assets{Site: site, Installable: true}, effort: effort}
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
		{"compiling the engine to WebAssembly", []func() error{b.compile, inMemory(b.compress)}},
		{"bundling scripts and styles", []func() error{inMemory(b.load), inMemory(b.scripts),
			b.copies, inMemory(b.packageFiles), inMemory(b.search)}},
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
	effort lzma.Effort     // for what every reader downloads

	sources     *page.Sources
	assets      page.Assets
	pageFiles   []string // the pages' script, its messages and its parts
	npm         npm.Package
	lessonTerms []byte // of what is shipped without the API

	lessonWasm, auditWasm, edgeWasm, inspectorWasm wasmModule

	bundler *bundle.Bundler
	defines defines // common to all bundles
	err     error   // the first from bundling or adding a file
}

// load plays and checks the course's scripts.
func (b *builder) load() (err error) {
	b.sources, err = loadSources(b.tools.Root)
	return err
}

func loadSources(root string) (*page.Sources, error) {
	sources, err := page.Load(os.DirFS(root))
	if err != nil {
		return nil, err
	}
	return sources, sources.CheckIncidents()
}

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
	sources, err := loadSources(root)
	if err != nil {
		return err
	}
	files, err := sources.Render(page.Assets{})
	if err != nil {
		return err
	}
	fmt.Fprintf(stdout, "all pages are valid: %d files\n", len(files))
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
	all, err := licences.ForSite(b.tools, b.inputs,
		lessonProgram, auditProgram, edgeProgram, inspectorProgram)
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
