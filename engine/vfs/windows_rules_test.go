//go:build !js

package vfs_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"kaenlog/engine/vfs"
)

// windowsDisk applies Windows' access rules to a real directory: an append handle cannot
// truncate, and a read-only handle cannot sync.
type windowsDisk struct {
	root      string
	syncError error
}

func (d windowsDisk) Open(name string) (fs.File, error) { return d.OpenFile(name, os.O_RDONLY, 0) }

func (d windowsDisk) OpenFile(name string, flags int, perm fs.FileMode) (fs.File, error) {
	f, err := os.OpenFile(filepath.Join(d.root, name), flags, perm)
	return windowsFile{f, flags, d.syncError}, err
}

type windowsFile struct {
	*os.File
	flags     int
	syncError error
}

func (f windowsFile) Truncate(size int64) error {
	if f.flags == os.O_RDONLY || f.flags&os.O_APPEND != 0 {
		return fs.ErrPermission
	}
	return f.File.Truncate(size)
}

func (f windowsFile) Sync() error {
	if f.flags == os.O_RDONLY {
		return f.syncError
	}
	return f.File.Sync()
}

func onWindows(t *testing.T, syncError error) vfs.FS {
	fsys := vfs.FromHackpad(windowsDisk{t.TempDir(), syncError}, vfs.Options{Durable: true})
	vfs.SetWindows(fsys, true)
	return fsys
}

func TestOnWindowsOnlyAWriterTruncates(t *testing.T) {
	fsys := onWindows(t, fs.ErrPermission)
	writer := create(t, fsys, "log", "whole, torn")
	want(t, writer.Truncate(5), nil)
	add(t, writer, ", next")
	shut(t, writer)
	reader, err := fsys.Open("log")
	want(t, err, nil)
	want(t, reader.Truncate(0), fs.ErrPermission)
	shut(t, reader)
	if got := get(t, fsys, "log"); got != "whole, next" {
		t.Errorf("the file holds %q", got)
	}
}

func TestARefusedDirectorySyncIsIgnoredOnlyOnWindows(t *testing.T) {
	fsys := onWindows(t, fs.ErrPermission)
	want(t, fsys.SyncDir("."), nil)
	want(t, fsys.SyncDir("missing"), fs.ErrNotExist)
	vfs.SetWindows(fsys, false)
	want(t, fsys.SyncDir("."), fs.ErrPermission)

	broken := errors.New("I/O error")
	want(t, onWindows(t, broken).SyncDir("."), broken)
}
