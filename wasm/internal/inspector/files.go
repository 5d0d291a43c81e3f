// Package inspector checks a user's own log files for a web page, with the code of klog verify
// and klog recover. Files are read in chunks and results are bounded, so memory does not depend on
// the size of a file. Results are JSON, built from the items of klog dump.
package inspector

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/vfs"
)

const (
	chunkSize = 1 << 20
	maxChunks = 6 // a segment, its indexes and the search after damage are read side by side

	// The search after damage probes a few bytes all over a file. Shorter reads than this do not
	// load a chunk.
	minChunkedRead = 4 << 10
)

// File is one of the user's files.
type File struct {
	Name string
	Size int64
	Read func(b []byte, pos int64) error // fills b, which never reaches past Size
}

// dir is a read-only vfs.FS with one directory, ".", and a cache of chunks.
type dir struct {
	vfs.FS // rejects writes
	files  map[string]*source
	listed []string // the names that ReadDir returns, sorted
	chunks []chunk  // least recently used first
	err    error    // the first read error, which a walk may report as a mere fault

	done, total int64
	progress    func(done, total int64)
}

type chunk struct {
	file *source
	pos  int64
	data []byte
}

// source is a File as an io.ReaderAt.
type source struct {
	File
	dir       *dir
	remaining int64 // bytes that still count as progress; some are read more than once
	isChecked bool  // a walk opens only the files that it checks
}

func newDir(files []File, progress func(done, total int64)) (*dir, error) {
	d := &dir{FS: vfs.SingleFile("", nil, 0), files: map[string]*source{}, progress: progress}
	for _, f := range files {
		if f.Name == "." || strings.Contains(f.Name, "/") || !fs.ValidPath(f.Name) {
			return nil, fmt.Errorf("invalid file name %q", f.Name)
		}
		if d.files[f.Name] != nil {
			return nil, fmt.Errorf("two files are named %s: open one partition at a time", f.Name)
		}
		d.files[f.Name] = &source{File: f, dir: d, remaining: f.Size}
		d.total += f.Size
	}
	d.listed = slices.Sorted(maps.Keys(d.files))
	return d, nil
}

// unchecked returns the names of the files that no walk has checked, sorted.
func (d *dir) unchecked() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(d.files)),
		func(name string) bool { return d.files[name].isChecked })
}

// Open implements vfs.FS.
func (d *dir) Open(name string) (vfs.File, error) {
	if f := d.files[name]; f != nil {
		f.isChecked = true
		return vfs.SingleFile(name, f, f.Size).Open(name)
	}
	return nil, fs.ErrNotExist
}

// Stat implements vfs.FS.
func (d *dir) Stat(name string) (vfs.Entry, error) {
	if f := d.files[name]; f != nil {
		return vfs.Entry{Name: name, Regular: true, Size: f.Size}, nil
	} else if name == "." {
		return vfs.Entry{Name: name, Dir: true}, nil
	}
	return vfs.Entry{}, fs.ErrNotExist
}

// ReadDir implements vfs.FS.
func (d *dir) ReadDir(string) (entries []vfs.Entry, err error) {
	for _, name := range d.listed {
		entries = append(entries, vfs.Entry{Name: name, Regular: true, Size: d.files[name].Size})
	}
	return entries, nil
}

// ReadAt implements io.ReaderAt.
func (f *source) ReadAt(b []byte, pos int64) (n int, err error) {
	d := f.dir
	for n < len(b) && d.err == nil {
		if pos >= f.Size {
			return n, io.EOF
		}
		c := chunk{file: f, pos: pos - pos%chunkSize}
		i := slices.IndexFunc(d.chunks, func(o chunk) bool { return o.file == f && o.pos == c.pos })
		switch {
		case i >= 0:
			c = d.chunks[i]
			d.chunks = slices.Delete(d.chunks, i, i+1)
		case len(b) < minChunkedRead && f.Size > chunkSize && pos+int64(len(b)-n) <= f.Size:
			f.fetch(b[n:], pos)
			n = len(b)
			continue
		default:
			if len(d.chunks) == maxChunks {
				c.data = d.chunks[0].data
				d.chunks = slices.Delete(d.chunks, 0, 1)
			}
			size := int(min(chunkSize, f.Size-c.pos))
			c.data = slices.Grow(c.data[:0], size)[:size]
			f.fetch(c.data, c.pos)
		}
		d.chunks = append(d.chunks, c)
		copied := copy(b[n:], c.data[pos-c.pos:])
		n, pos = n+copied, pos+int64(copied)
	}
	if d.err != nil {
		return 0, d.err
	}
	return n, nil
}

func (f *source) fetch(b []byte, pos int64) {
	d, n := f.dir, min(int64(len(b)), f.remaining)
	if err := f.Read(b, pos); err != nil {
		d.err = fmt.Errorf("reading %s: %w", f.Name, err)
	} else if f.remaining, d.done = f.remaining-n, d.done+n; n > 0 && d.progress != nil {
		d.progress(d.done, d.total)
	}
}
