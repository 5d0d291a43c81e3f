package vfs

import (
	"errors"
	"io"
	"io/fs"
	"sync"

	"github.com/hack-pad/hackpadfs"
)

// file guards its handle: those of mem may not be used from two goroutines at once, panic
// when written to after Close, and answer io.EOF beside a full read.
type file struct {
	fs     *adapter
	name   string
	writer bool
	isDir  bool // set only where the library would read a directory as an empty file

	mu    sync.RWMutex
	under hackpadfs.File // nil after Close
}

func (f *file) ReadAt(p []byte, pos int64) (int, error) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	if f.under == nil {
		return 0, ErrClosed.In(f.name, 0)
	}
	if f.isDir {
		return 0, &fs.PathError{Op: "read", Path: f.name, Err: hackpadfs.ErrIsDir}
	}
	n, err := hackpadfs.ReadAtFile(f.under, p, pos)
	if n == len(p) && err != nil && !errors.Is(err, hackpadfs.ErrIsDir) {
		err = nil
	}
	return n, err
}

// checkWritable needs f.mu. In memory, the library would truncate through a read-only handle.
func (f *file) checkWritable(op string) error {
	switch {
	case f.under == nil:
		return ErrClosed.In(f.name, 0)
	case !f.writer:
		return &fs.PathError{Op: op, Path: f.name, Err: fs.ErrPermission}
	}
	return nil
}

func (f *file) Append(p []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.checkWritable("write"); err != nil {
		return 0, err
	}
	n, err := hackpadfs.WriteFile(f.under, p)
	if err == nil && n < len(p) {
		err = io.ErrShortWrite
	}
	return n, err
}

func (f *file) Truncate(size int64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.checkWritable("truncate"); err != nil {
		return err
	}
	err := hackpadfs.TruncateFile(f.under, size)
	if f.fs.windows && errors.Is(err, fs.ErrPermission) {
		return f.truncateByName(size)
	}
	return err
}

// truncateByName truncates through a second handle: on Windows an append handle lacks the right
// to. The name still refers to this file, because an open file cannot be renamed or removed.
func (f *file) truncateByName(size int64) error {
	second, err := hackpadfs.OpenFile(f.fs.under, f.name, hackpadfs.FlagWriteOnly, 0)
	if err != nil {
		return err
	}
	return errors.Join(hackpadfs.TruncateFile(second, size), second.Close())
}

func (f *file) Size() (int64, error) {
	f.mu.RLock()
	defer f.mu.RUnlock()
	if f.under == nil {
		return 0, ErrClosed.In(f.name, 0)
	}
	info, err := f.under.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

// Sync holds the lock for reading only, so that readers go on beside it; appends wait for
// it nowhere but in mem, where there is nothing to wait for.
func (f *file) Sync() error {
	f.mu.RLock()
	under := f.under
	f.mu.RUnlock()
	if under == nil {
		return ErrClosed.In(f.name, 0)
	}
	if !f.fs.durable {
		return nil
	}
	return f.fs.sync(under)
}

func (f *file) Close() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.under == nil {
		return ErrClosed.In(f.name, 0)
	}
	err := f.under.Close()
	f.under = nil
	f.fs.closed(f)
	return err
}
