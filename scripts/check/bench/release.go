package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

const lastRelease, lastVersion = "826cbc56", "2.0.0"

// release is the commit that this tree is compared with. The flag -against changes it.
var release = lastRelease

// releaseName names that commit for a reader of the manual.
func releaseName() string {
	if release == lastRelease {
		return "release " + lastVersion
	}
	return release
}

// unpackRelease adds the release to the sources, if the clone has it.
func (b *bench) unpackRelease() error {
	at := filepath.Join(b.dir, "release")
	if b.command(b.root, "git", "archive", "-o", at+".tar", release).Run() != nil {
		fmt.Println("this clone does not have commit", release+", so nothing is compared with it")
		return nil
	}
	if err := os.MkdirAll(at, 0o755); err != nil {
		return err
	}
	b.sources = append(b.sources, at)
	return b.command(at, "tar", "-xf", at+".tar").Run()
}

// build runs the go command in each source, and returns the paths of what it wrote. An argument
// OUT stands for that path.
func (b *bench) build(env []string, args ...string) (built []string, err error) {
	for _, source := range b.sources {
		dir, err := os.MkdirTemp(b.dir, "build-")
		if err != nil {
			return nil, err
		}
		out := filepath.Join(dir, "out.exe") // Windows runs nothing without the suffix
		cmd := b.command(source, "go", args...)
		cmd.Args[slices.Index(cmd.Args, "OUT")] = out
		// With -trimpath, Go's cache serves the release in whichever directory it is unpacked.
		cmd.Env = slices.Concat(cmd.Environ(), env, []string{"GOFLAGS=-trimpath"})
		if err := cmd.Run(); err != nil {
			return nil, fmt.Errorf("%s in %s: %w", cmd, source, err)
		}
		built = append(built, out)
	}
	return built, nil
}

func (b *bench) buildKlog() ([]string, error) {
	return b.build(nil, "build", "-o", "OUT", "./scripts/klog")
}

// buildSites builds the site of each source, once in a run.
func (b *bench) buildSites() (_ []string, err error) {
	if b.sites == nil {
		b.sites, err = b.build(nil, "run", "./scripts/site", "build", "-out", "OUT")
	}
	return b.sites, err
}
