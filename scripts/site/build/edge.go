package build

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/pack/interrupt"
	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
	"kaenlog/scripts/site/server"
	"kaenlog/wasm/httpapi"
)

const (
	edgeProgram  = "./wasm/edge"
	bareProgram  = "./scripts/site/pack/edgeref"
	edgeEntry    = "edge/entry.js"
	edgeSource   = "site/edge"
	edgeSettings = "wrangler.jsonc"
	edgeLicences = "LICENSES" // without an ending, so that it is not sent with the worker
)

// Edge makes what a deployment at the edge is, in two folders below out, and the settings beside
// them: site/, as build makes it, and worker/, the program and the script around it. What
// Cloudflare's own tools keep beside the settings stays. With bare there is bare/ too, a hello that
// is the library's alone.
//
// Errors: those of build; this toolchain's wasm_exec.js is of another shape.
func Edge(ctx context.Context, root, out, at string, bare bool, stdout io.Writer) error {
	for _, name := range []string{"worker", "bare"} {
		if err := output.CheckReplaceable(filepath.Join(out, name)); err != nil {
			return err
		}
	}
	err := build(ctx, root, filepath.Join(out, "site"),
		options{at: at, stdout: stdout, extra: (*builder).headers})
	if err != nil {
		return err
	}
	settings, err := os.ReadFile(filepath.Join(root, edgeSource, edgeSettings))
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(out, edgeSettings), settings, 0o644); err != nil {
		return err
	}
	tools, err := toolchain.New(ctx, root)
	if err != nil {
		return interrupt.Cause(ctx, err)
	}
	glue, err := tools.Glue(toolchain.EdgeRuntime)
	if err != nil {
		return interrupt.Cause(ctx, err)
	}
	err = worker(ctx, tools, edgeProgram, edgeEntry, glue, filepath.Join(out, "worker"))
	if err != nil {
		return interrupt.Cause(ctx, err)
	}
	if bare {
		err := worker(ctx, tools, bareProgram, "edge/bare.js", glue, filepath.Join(out, "bare"))
		if err != nil {
			return interrupt.Cause(ctx, err)
		}
	}
	fmt.Fprintf(stdout, "wrote the worker and the site to %s\n", out)
	fmt.Fprintln(stdout, "note: the API needs a paid Cloudflare plan")
	return nil
}

// headers adds the response headers that the site has at the edge.
func (b *builder) headers() error { return b.out.Add(server.HeadersFile, []byte(server.Headers)) }

// worker makes a worker of a program and of the script around it, in the folder out.
func worker(
	ctx context.Context, t toolchain.Go, pkg, entry string, glue map[string]string, out string,
) error {
	modules, err := t.Compile(pkg)
	if err != nil {
		return err
	}
	wasm, err := limitMemory(modules[0])
	if err != nil {
		return err
	}
	bundles := &bundle.Bundler{Site: filepath.Join(t.Root, "site"), Inputs: map[string]bool{}}
	script, err := workerScript(bundles, entry, glue, wasm)
	if err != nil {
		return err
	}
	terms, err := licences.ForSite(t, bundles.Inputs, pkg)
	if err != nil {
		return err
	}
	files := output.Files{bundle.WorkerWasm: wasm, "worker.js": script,
		edgeLicences: licences.Text(terms)}
	if err := files.CheckNoPaths(t.Root, t.GOROOT); err != nil {
		return err
	}
	if err := files.AddManifest(); err != nil {
		return err
	}
	return files.Publish(ctx, out)
}

// workerScript bundles the script around a worker's wasm module.
func workerScript(
	bundles *bundle.Bundler, entry string, glue map[string]string, wasm []byte,
) ([]byte, error) {
	return bundles.Worker(entry, glue, defines{"__KLOG_EDGE__": edgeTable(output.Hash(wasm))})
}

// edgeTable is what the script knows of the program: Edge in site/edge/ambient.d.ts.
func edgeTable(build string) map[string]any {
	var demos []map[string]any
	for _, spec := range demo.Specs() {
		spec, _ = httpapi.SpecOf(spec.Name)
		var flags []map[string]any
		for _, f := range spec.Flags {
			flags = append(flags, map[string]any{"name": f.Name, "kind": httpapi.KindName(f.Kind),
				"default": f.Default, "min": strconv.FormatInt(f.Min, 10),
				"max": strconv.FormatInt(f.Max, 10), "choices": f.Choices})
		}
		demos = append(demos, map[string]any{"name": spec.Name, "flags": flags})
	}
	return map[string]any{"build": build, "maxQuery": httpapi.MaxQueryBytes,
		"maxBody": httpapi.MaxSegmentBytes, "demos": demos}
}
