package demo

import (
	"cmp"
	"path"
	"slices"

	"kaenlog/engine/vfs"
)

// File is a file that a demo wrote.
type File struct {
	Name string // its path below the demo's directory, with slashes
	Data []byte
}

// ReadFiles returns the files that a finished demo left in dir, sorted by name. An empty dir means
// where DoAlone writes. The marker and lock files are left out: they guard the directory, and are
// no part of a log.
//
// Errors: the file system's.
func ReadFiles(fsys vfs.FS, dir string) ([]File, error) {
	dir = cmp.Or(dir, defaultDir)
	names, _, err := tree(fsys, dir, func(string) error { return nil })
	if err != nil {
		return nil, err
	}
	names = slices.DeleteFunc(names, isMarker)
	slices.Sort(names)
	files := make([]File, len(names))
	for i, name := range names {
		data, err := vfs.ReadFile(fsys, path.Join(dir, name))
		if err != nil {
			return nil, err
		}
		files[i] = File{name, data}
	}
	return files, nil
}
