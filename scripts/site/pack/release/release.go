// Package release packages a release and checks that builds are reproducible.
package release

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"kaenlog/scripts/site/build"
	"kaenlog/scripts/site/pack/npm"
	"kaenlog/scripts/site/pack/output"
)

// Package writes the npm tarball, the offline zip, klog's source and archives, and their checksums
// to out, replacing an earlier release and nothing else.
func Package(ctx context.Context, root, out string, stdout io.Writer) error {
	if err := output.CheckReplaceable(out); err != nil {
		return err
	}
	files, err := build.ReleaseFiles(ctx, root, stdout)
	if err != nil {
		return err
	}
	if err := files.AddManifest(); err != nil {
		return err
	}
	if err := files.Publish(ctx, out); err != nil {
		return err
	}
	fmt.Fprintf(stdout, "wrote %d files to %s\n", len(files), out)
	return nil
}

// NPMPrepare writes the package's built files beside the root package.json. npm runs it in a
// temporary clone, so a git-URL install has the tarball's layout, which authors' builds copy from.
func NPMPrepare(ctx context.Context, root string, progress io.Writer) error {
	files, err := build.NPMFiles(ctx, root, progress)
	if err != nil {
		return err
	}
	for name, data := range files {
		if name == npm.PackageFile || name == "README.md" || name == "LICENSE" {
			continue // the root has its own
		}
		if err := os.WriteFile(filepath.Join(root, name), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
