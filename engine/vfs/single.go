package vfs

import (
	"errors"
	"io"
	"io/fs"
)

// SingleFile returns a read-only FS with one file: the first size bytes of r. It cannot be listed.
func SingleFile(name string, r io.ReaderAt, size int64) FS {
	return oneFile{name, io.NewSectionReader(r, 0, size)}
}

type oneFile struct {
	name string
	data *io.SectionReader
}

// Open implements FS.
func (f oneFile) Open(name string) (File, error) {
	if name != f.name {
		return nil, fs.ErrNotExist
	}
	return openBytes{f.data}, nil
}

// Stat implements FS.
func (f oneFile) Stat(name string) (Entry, error) {
	if name != f.name {
		return Entry{}, fs.ErrNotExist
	}
	return Entry{Name: name, Regular: true, Size: f.data.Size()}, nil
}

// Durable implements FS.
func (oneFile) Durable() bool { return false }

// OpenAppend implements FS; like all that write, it refuses.
func (oneFile) OpenAppend(string) (File, error) { return nil, errors.ErrUnsupported }

// Create implements FS.
func (oneFile) Create(string) (File, error) { return nil, errors.ErrUnsupported }

// CreateLike implements FS.
func (oneFile) CreateLike(_, _ string) (File, error) { return nil, errors.ErrUnsupported }

// ReadDir implements FS.
func (oneFile) ReadDir(string) ([]Entry, error) { return nil, errors.ErrUnsupported }

// MkdirAll implements FS.
func (oneFile) MkdirAll(string) error { return errors.ErrUnsupported }

// Remove implements FS.
func (oneFile) Remove(string) error { return errors.ErrUnsupported }

// Rename implements FS.
func (oneFile) Rename(string, string) error { return errors.ErrUnsupported }

// SyncDir implements FS.
func (oneFile) SyncDir(string) error { return errors.ErrUnsupported }

// openBytes is an open oneFile.
type openBytes struct{ data *io.SectionReader }

// ReadAt implements File.
func (f openBytes) ReadAt(b []byte, pos int64) (int, error) {
	n, err := f.data.ReadAt(b, pos)
	if n == len(b) {
		err = nil
	}
	return n, err
}

// Size implements File.
func (f openBytes) Size() (int64, error) { return f.data.Size(), nil }

// Append implements File.
func (openBytes) Append([]byte) (int, error) { return 0, errors.ErrUnsupported }

// Truncate implements File.
func (openBytes) Truncate(int64) error { return errors.ErrUnsupported }

// Sync implements File.
func (openBytes) Sync() error { return errors.ErrUnsupported }

// Close implements File.
func (openBytes) Close() error { return nil }
