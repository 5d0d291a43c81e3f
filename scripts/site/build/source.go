package build

import (
	"os"
	"path/filepath"
	"slices"

	"kaenlog/scripts/site/pack/archive"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/pack/toolchain"
	"kaenlog/scripts/site/page"
)

const (
	klogProgram  = "./scripts/klog"
	sourceName   = "klog-source.zip"
	sourceFolder = "klog-source/"
)

// sourcePackages match klog and the public Go packages.
var sourcePackages = []string{klogProgram, "./scripts/kafkatest", "./engine/...", "./wasm/api",
	"./wasm/internal/bridge", "./wasm/httpapi"}

const sourceReadme = `This folder has the source code of kaen-log's command-line tool, klog, and
of its Go packages.

To install klog, you need Go, and a network for Go's modules. Run this here:

    go build -o ~/.local/bin/ ./scripts/klog

The manual is in the folder docs/ of the site that this file came from. Its page "Install" says
which version of Go you need, and how to import the packages.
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

// sourceZip packs the files that compile sourcePackages for any system, and their licence.
func sourceZip(tools toolchain.Go) ([]byte, error) {
	names := []string{"go.mod", "go.sum", "LICENSE"}
	for _, pattern := range sourcePackages {
		needed, err := tools.SourceFiles(pattern)
		if err != nil {
			return nil, err
		}
		names = append(names, needed...)
	}
	slices.Sort(names)
	files := output.Files{sourceFolder + "README.txt": []byte(sourceReadme)}
	for _, name := range slices.Compact(names) {
		data, err := os.ReadFile(filepath.Join(tools.Root, filepath.FromSlash(name)))
		if err != nil {
			return nil, err
		}
		files[sourceFolder+name] = data
	}
	return archive.Zip(files)
}
