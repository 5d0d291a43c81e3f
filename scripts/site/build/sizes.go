package build

import (
	"context"
	"fmt"
	"io"

	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/toolchain"
)

// Sizes prints a line for each size and its target, which scripts/check/bench reads. What a chapter
// downloads is decided in the browser, so site/tests/bench/weight.js measures that.
func Sizes(ctx context.Context, root string, stdout io.Writer) error {
	b, err := assemble(ctx, root, options{stdout: io.Discard, extra: (*builder).downloads})
	if err != nil {
		return err
	}
	edge, err := b.edgeSize()
	if err != nil {
		return err
	}
	engine := len(b.out[b.assets.Data["wasm"]]) + len(b.out[b.assets.Data["worker"]])
	copied := 0
	for _, name := range b.copiedNames() {
		copied += len(b.out[embedDir+name])
	}
	for _, row := range []struct {
		what           string
		size, targetKB int64 // 0 for no target
	}{
		{"the chapters' engine, without HTTP compression", int64(engine), 2200},
		{"an element's entry script, gzip", archive.GzipSize(b.out[embedDir+elementScript]), 23},
		{"what an author publishes", int64(copied), 10_000},
		{"the saved course", max(courseBytes(b.out, "th"), courseBytes(b.out, "en")), 9200},
		{"the single-file course, gzip", archive.GzipSize(b.out[downloadsDir+singleName]), 4400},
		{"the edge worker, gzip", edge, 0},
	} {
		fmt.Fprintf(stdout, "%s: %.1f kB", row.what, float64(row.size)/1000)
		if row.targetKB > 0 {
			fmt.Fprintf(stdout, " (target %d)", row.targetKB)
		}
		fmt.Fprintln(stdout)
	}
	return nil
}

// edgeSize returns the gzip size of what is uploaded to Cloudflare: the module and its script.
func (b *builder) edgeSize() (int64, error) {
	glue, err := b.tools.Glue(toolchain.EdgeRuntime)
	if err != nil {
		return 0, err
	}
	script, err := workerScript(b.bundler, edgeEntry, glue, b.edgeWasm.raw)
	return archive.GzipSize(b.edgeWasm.raw) + archive.GzipSize(script), err
}
