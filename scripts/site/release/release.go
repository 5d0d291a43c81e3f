// Package release packages a release and checks that builds are reproducible.
package release

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/build"
	"kaenlog/scripts/site/interrupt"
	"kaenlog/scripts/site/licences"
	"kaenlog/scripts/site/npm"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/toolchain"
)

const (
	nativeProgram = "./scripts/klog"
	checksumsFile = "SHA256SUMS"
)

// platforms are those that get a klog archive.
var platforms = []struct{ goos, goarch string }{
	{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "amd64"}, {"darwin", "arm64"},
	{"windows", "amd64"},
}

// Package writes the npm tarball, the offline zip, the klog archives and their checksums to out,
// replacing an earlier release and nothing else.
func Package(ctx context.Context, root, out string, stdout io.Writer) error {
	if err := output.CheckReplaceable(out); err != nil {
		return err
	}
	b, err := build.InMemory(ctx, root, true, stdout)
	if err != nil {
		return err
	}
	contents := output.Files{}
	for name, data := range b.NPMFiles {
		contents["package/"+name] = data
	}
	files := output.Files{build.ZipName: b.Zip}
	if files[b.Package.Name+"-"+b.Package.Version+".tgz"], err = archive.TarGz(contents); err != nil {
		return err
	}
	for _, p := range platforms {
		fmt.Fprintf(stdout, "compiling klog for %s/%s\n", p.goos, p.goarch)
		if err := addKlogArchive(b, files, p.goos, p.goarch); err != nil {
			return interrupt.Cause(ctx, err)
		}
	}
	for _, name := range files.Names() {
		sum := output.SHA256(files[name])
		files[checksumsFile] = fmt.Appendf(files[checksumsFile], "%s  %s\n", sum, name)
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

// addKlogArchive adds one platform's binary, packed with its licences, to files.
func addKlogArchive(b build.Artifacts, files output.Files, goos, goarch string) error {
	env := toolchain.TargetEnv(goos, goarch)
	built, err := b.Tools.Binaries(env, []string{nativeProgram})
	if err != nil {
		return err
	}
	terms, err := licences.ForPrograms(b.Tools, env, nativeProgram)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("klog-%s-%s-%s", b.Package.Version, goos, goarch)
	contents := output.Files{name + "/" + licences.FileName: licences.Text(terms)}
	if goos == "windows" {
		contents[name+"/klog.exe"] = built[0]
		files[name+".zip"], err = archive.Zip(contents)
	} else {
		contents[name+"/klog"] = built[0]
		files[name+".tar.gz"], err = archive.TarGz(contents, name+"/klog")
	}
	return err
}

// NPMPrepare writes the package's built files beside the root package.json. npm runs it in a
// temporary clone, so a git-URL install has the tarball's layout, which authors' builds copy from.
func NPMPrepare(ctx context.Context, root string, progress io.Writer) error {
	b, err := build.InMemory(ctx, root, false, progress)
	if err != nil {
		return err
	}
	// The committed package.json cannot know the hash in the module's name.
	files := output.Files{"klog.wasm": b.Wasm}
	for name, data := range b.NPMFiles {
		if name != npm.PackageFile && name != "README.md" && name != "LICENSE" { // the root has its own
			files[name] = data
		}
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(root, name), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
