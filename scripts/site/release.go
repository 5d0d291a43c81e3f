package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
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

// release writes the npm tarball, the offline zip, the klog archives and their checksums to out,
// replacing an earlier release and nothing else.
func release(ctx context.Context, root, out string, stdout io.Writer) error {
	if err := checkReplaceable(out); err != nil {
		return err
	}
	b, err := assemble(ctx, root, "", stdout, (*builder).downloads)
	if err != nil {
		return err
	}
	contents := output{}
	for _, name := range b.packed() {
		contents["package/"+name] = b.out[embedDir+name]
	}
	files := output{zipName: b.out[downloadsDir+zipName]}
	if files[b.npm.Name+"-"+b.npm.Version+".tgz"], err = tarball(contents); err != nil {
		return err
	}
	for _, p := range platforms {
		fmt.Fprintf(stdout, "compiling klog for %s/%s\n", p.goos, p.goarch)
		if err := b.addKlogArchive(files, p.goos, p.goarch); err != nil {
			return interrupted(ctx, err)
		}
	}
	for _, name := range files.names() {
		files[checksumsFile] = fmt.Appendf(files[checksumsFile], "%s  %s\n", sumOf(files[name]), name)
	}
	if err := files.addManifest(); err != nil {
		return err
	}
	if err := files.publish(ctx, out); err != nil {
		return err
	}
	fmt.Fprintf(stdout, "wrote %d files to %s\n", len(files), out)
	return nil
}

// addKlogArchive adds one platform's binary, packed with its licences, to files.
func (b *builder) addKlogArchive(files output, goos, goarch string) error {
	env := targetEnv(goos, goarch)
	built, err := b.tools.binaries(env, []string{nativeProgram})
	if err != nil {
		return err
	}
	licences, err := b.tools.programLicences(env, nativeProgram)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("klog-%s-%s-%s", b.npm.Version, goos, goarch)
	contents := output{name + "/" + licencesFile: licencesText(licences)}
	if goos == "windows" {
		contents[name+"/klog.exe"] = built[0]
		files[name+".zip"], err = zipArchive(contents)
	} else {
		contents[name+"/klog"] = built[0]
		files[name+".tar.gz"], err = tarball(contents, name+"/klog")
	}
	return err
}

// npmPrepare writes the package's built files beside the root package.json. npm runs it in a
// temporary clone, so a git-URL install has the tarball's layout, which authors' builds copy from.
func npmPrepare(ctx context.Context, root string, progress io.Writer) error {
	b, err := assemble(ctx, root, "", progress)
	if err != nil {
		return err
	}
	// The committed package.json cannot know the hash in the module's name.
	files := output{"klog.wasm": b.out[b.assets.EngineManifest.Wasm]}
	for _, name := range b.packed() {
		if name != npmFile && name != readmeFile && name != "LICENSE" { // the root has its own
			files[name] = b.out[embedDir+name]
		}
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(root, name), data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
