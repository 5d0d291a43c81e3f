package build

import (
	"os"
	"path/filepath"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/output"
	"kaenlog/scripts/site/page"
	"kaenlog/scripts/site/toolchain"
)

const (
	klogProgram  = "./scripts/klog"
	sourceName   = "klog-source.zip"
	sourceFolder = "klog-source/"
)

const sourceReadme = `This folder has the source code of klog, the command-line tool of kaen-log.

To install klog, you need Go 1.26 or 1.27, and a network for Go's modules. Run this here:

    go build -o ~/.local/bin/ ./scripts/klog

The manual is in the folder docs/ of the site that this file came from.
`

// sourceDownload describes the zip of klog's source. Its size is 0 until it is built.
func (b *builder) sourceDownload() page.Download {
	const path = downloadsDir + sourceName
	return page.Download{Kind: page.SourceCode, ID: "source", Path: path, Name: sourceName,
		Size: int64(len(b.out[path]))}
}

// source adds the download that every build has.
func (b *builder) source() error {
	data, err := sourceZip(b.tools)
	if err != nil {
		return err
	}
	b.offer(page.SourceCode, "source", sourceName, data)
	return b.err
}

// sourceZip packs the files that compile klog for any system, and its licence.
func sourceZip(tools toolchain.Go) ([]byte, error) {
	names, err := tools.SourceFiles(klogProgram)
	if err != nil {
		return nil, err
	}
	files := output.Files{sourceFolder + "README.txt": []byte(sourceReadme)}
	for _, name := range append(names, "go.mod", "go.sum", "LICENSE") {
		data, err := os.ReadFile(filepath.Join(tools.Root, filepath.FromSlash(name)))
		if err != nil {
			return nil, err
		}
		files[sourceFolder+name] = data
	}
	return archive.Zip(files)
}
