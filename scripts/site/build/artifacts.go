package build

import (
	"context"
	"io"

	"kaenlog/scripts/site/npm"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/toolchain"
)

// Artifacts are the parts of a build that a release ships.
type Artifacts struct {
	Tools    toolchain.Go
	Package  npm.Package
	NPMFiles output.Files // the npm package's files, by their names in it
	Wasm     []byte       // the chapters' wasm module
	Zip      []byte       // the offline zip; nil without downloads
}

// InMemory builds the site, with or without the offline downloads, and writes no file.
func InMemory(
	ctx context.Context, root string, downloads bool, stdout io.Writer,
) (Artifacts, error) {
	o := options{stdout: stdout}
	if downloads {
		o.extra = (*builder).downloads
	}
	b, err := assemble(ctx, root, o)
	if err != nil {
		return Artifacts{}, err
	}
	a := Artifacts{Tools: b.tools, Package: b.npm, NPMFiles: output.Files{},
		Wasm: b.lessonWasm.raw, Zip: b.out[downloadsDir+ZipName]}
	for _, name := range b.packed() {
		a.NPMFiles[name] = b.out[embedDir+name]
	}
	return a, nil
}
