package build

import (
	"context"
	"io"

	"kaenlog/scripts/site/pack/output"
)

// NPMFiles builds the site in memory. It returns the npm package's files by their names in the
// package.
func NPMFiles(ctx context.Context, root string, stdout io.Writer) (output.Files, error) {
	b, err := assemble(ctx, root, options{stdout: stdout})
	if err != nil {
		return nil, err
	}
	return b.npmFiles(), nil
}

// ReleaseFiles builds the site in memory, and returns the files of a release with their checksums.
func ReleaseFiles(ctx context.Context, root string, stdout io.Writer) (output.Files, error) {
	b, err := assemble(ctx, root, options{stdout: stdout, extra: (*builder).downloads,
		isRelease: true})
	if err != nil {
		return nil, err
	}
	return b.releaseFiles(), nil
}

func (b *builder) npmFiles() output.Files {
	files := output.Files{}
	for _, name := range b.packed() {
		files[name] = b.out[embedDir+name]
	}
	return files
}
