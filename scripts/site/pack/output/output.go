// Package output holds a build's files in memory and replaces an earlier build's folder with them.
package output

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"kaenlog/scripts/site/pack/interrupt"
)

// Files is a set of files in memory, keyed by slash-separated path.
type Files map[string][]byte

// Add adds a file under a valid path that is not yet in use.
func (o Files) Add(name string, data []byte) error {
	if !fs.ValidPath(name) || name == "." {
		return fmt.Errorf("invalid output path %q", name)
	}
	if _, ok := o[name]; ok {
		return fmt.Errorf("duplicate output file %s", name)
	}
	o[name] = data
	return nil
}

// AddHashed adds a file as base.HASH.ext, so that it can be cached forever, and returns that name.
func (o Files) AddHashed(base, ext string, data []byte) (string, error) {
	name := base + "." + Hash(data) + ext
	return name, o.Add(name, data)
}

// Hash returns a content hash that is short enough for a file name.
func Hash(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:5])
}

// Names returns the sorted paths.
func (o Files) Names() []string {
	var names []string
	for name := range o {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// AddManifest adds a list of the files so far, with their sizes and checksums.
func (o Files) AddManifest() error {
	list := manifest{Generator: manifestGenerator, Format: manifestFormat}
	for _, name := range o.Names() {
		sum := sha256.Sum256(o[name])
		list.Files = append(list.Files, manifestEntry{Path: name, Size: int64(len(o[name])),
			SHA256: hex.EncodeToString(sum[:])})
	}
	data, err := list.encode()
	if err != nil {
		return err
	}
	return o.Add(ManifestName, data)
}

// Publish replaces the folder out with exactly these files. They are written beside it and renamed
// into place, so readers never see a mixture and a failure leaves the old folder.
//
// Errors: out holds anything but an earlier build's files, or ctx has ended (nothing is touched).
func (o Files) Publish(ctx context.Context, out string) error {
	out, err := filepath.Abs(out)
	if err != nil {
		return err
	}
	if err := CheckReplaceable(out); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(out), 0o755); err != nil {
		return err
	}
	work, err := os.MkdirTemp(filepath.Dir(out), workPattern)
	if err != nil {
		return fmt.Errorf("cannot create %s: cannot write to %s: %w", out,
			filepath.Dir(out), withoutPath(err))
	}
	err = interrupt.Cause(ctx, o.write(filepath.Join(work, workNew)))
	if err != nil {
		return errors.Join(err, os.RemoveAll(work))
	}
	return replace(out, work, os.Rename)
}

// withoutPath is what the system said, without the name of a file that nobody asked for.
func withoutPath(err error) error {
	if p, ok := errors.AsType[*fs.PathError](err); ok {
		return p.Err
	}
	return err
}

func (o Files) write(dir string) error {
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	for _, name := range o.Names() {
		file := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(file, o[name], 0o644); err != nil {
			return err
		}
	}
	return nil
}

// CheckNoPaths returns an error if a file contains one of the folders' paths, which would make the
// build irreproducible. Top-level folders such as /app are skipped: ordinary URLs and Go file names
// contain them.
func (o Files) CheckNoPaths(folders ...string) error {
	for _, name := range o.Names() {
		for _, folder := range folders {
			if strings.Count(filepath.ToSlash(folder), "/") > 1 &&
				bytes.Contains(o[name], []byte(folder)) {
				return fmt.Errorf("dist/%s contains the build machine's path %s", name, folder)
			}
		}
	}
	return nil
}

// SHA256 returns the checksum of data in hex.
func SHA256(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// List returns the relative paths of the files below dir.
func List(dir string) ([]string, error) {
	var files []string
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		rel, err := filepath.Rel(dir, path)
		files = append(files, rel)
		return err
	})
	return files, err
}
