//go:build js

package hostfs

import (
	"errors"
	"io"
	"io/fs"
	"syscall/js"
	"time"

	"kaenlog/wasm/internal/bridge"
)

// file is a file that the host has open.
type file struct {
	disk *disk
	name string
	fd   int
}

// Read completes fs.File. The engine reads only by position.
func (f *file) Read([]byte) (int, error) { return 0, errors.ErrUnsupported }

func (f *file) ReadAt(p []byte, pos int64) (int, error) {
	for n := 0; n < len(p); {
		piece, err := f.disk.call("read", f.name, "read", f.fd, len(p)-n, pos+int64(n))
		if err != nil {
			return n, err
		}
		if piece.Length() == 0 {
			return n, io.EOF
		}
		n += js.CopyBytesToGo(p[n:], piece)
	}
	return len(p), nil
}

// Write appends p to the file.
func (f *file) Write(p []byte) (int, error) {
	for n := 0; n < len(p); {
		written, err := f.disk.call("write", f.name, "append", f.fd, bridge.Bytes(p[n:]))
		if err != nil {
			return n, err
		}
		n += written.Int()
	}
	return len(p), nil
}

func (f *file) Truncate(size int64) error {
	_, err := f.disk.call("truncate", f.name, "truncate", f.fd, size)
	return err
}

func (f *file) Stat() (fs.FileInfo, error) {
	size, err := f.disk.call("stat", f.name, "size", f.fd)
	if err != nil {
		return nil, err
	}
	return &info{size: int64(size.Float())}, nil
}

func (f *file) Sync() error {
	_, err := f.disk.call("sync", f.name, "sync", f.fd)
	return err
}

func (f *file) Close() error {
	_, err := f.disk.call("close", f.name, "close", f.fd)
	return err
}

// info implements fs.FileInfo and fs.DirEntry, without times.
type info struct {
	name string
	size int64
	mode fs.FileMode
}

// infoOf reads one of the host's entries.
func infoOf(entry js.Value) *info {
	mode := fs.FileMode(entry.Get("permissions").Int())
	if entry.Get("isDirectory").Bool() {
		mode |= fs.ModeDir
	} else if !entry.Get("isFile").Bool() {
		mode |= fs.ModeIrregular
	}
	return &info{entry.Get("name").String(), int64(entry.Get("size").Float()), mode}
}

func (i *info) Name() string               { return i.name }
func (i *info) Size() int64                { return i.size }
func (i *info) Mode() fs.FileMode          { return i.mode }
func (i *info) Type() fs.FileMode          { return i.mode.Type() }
func (i *info) IsDir() bool                { return i.mode.IsDir() }
func (i *info) ModTime() time.Time         { return time.Time{} }
func (i *info) Sys() any                   { return nil }
func (i *info) Info() (fs.FileInfo, error) { return i, nil }
