package build

import (
	"fmt"

	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/licences"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
	"kaenlog/scripts/site/page"
)

const checksumsName = "SHA256SUMS"

// platforms are those that get a klog archive.
var platforms = []struct{ goos, goarch string }{
	{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "arm64"}, {"darwin", "amd64"},
	{"windows", "amd64"},
}

// releaseDownloads adds the npm tarball, klog for each platform, and the checksums of the release.
func (b *builder) releaseDownloads() error {
	contents := output.Files{}
	for name, data := range b.npmFiles() {
		contents["package/"+name] = data
	}
	tarball := b.npm.Name + "-" + b.npm.Version + ".tgz"
	b.offer(page.NPMPackage, "npm", tarball, b.must(archive.TarGz(contents)))
	for _, p := range platforms {
		fmt.Fprintf(b.stdout, "compiling klog for %s/%s\n", p.goos, p.goarch)
		if err := b.klogArchive(p.goos, p.goarch); err != nil {
			return err
		}
	}
	var sums []byte
	files := b.releaseFiles()
	for _, name := range files.Names() {
		sums = fmt.Appendf(sums, "%s  %s\n", output.SHA256(files[name]), name)
	}
	b.offer(page.Checksums, "checksums", checksumsName, sums)
	return b.err
}

// klogArchive adds one platform's binary, packed with its licences.
func (b *builder) klogArchive(goos, goarch string) error {
	env := toolchain.TargetEnv(goos, goarch)
	built, err := b.tools.Binaries(env, []string{klogProgram})
	if err != nil {
		return err
	}
	terms, err := licences.ForPrograms(b.tools, env, klogProgram)
	if err != nil {
		return err
	}
	platform := goos + "-" + goarch
	name := "klog-" + b.npm.Version + "-" + platform
	contents := output.Files{name + "/" + licences.FileName: licences.Text(terms)}
	if goos == "windows" {
		contents[name+"/klog.exe"] = built[0]
		b.offer(page.Binary, platform, name+".zip", b.must(archive.Zip(contents)))
	} else {
		contents[name+"/klog"] = built[0]
		b.offer(page.Binary, platform, name+".tar.gz", b.must(archive.TarGz(contents, name+"/klog")))
	}
	return b.err
}

// releaseFiles returns the downloads that make up a release, by name: all but the single file.
func (b *builder) releaseFiles() output.Files {
	files := output.Files{}
	for _, d := range b.assets.Downloads {
		if d.Name != singleName {
			files[d.Name] = b.out[d.Path]
		}
	}
	return files
}
