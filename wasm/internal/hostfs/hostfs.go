//go:build js

// Package hostfs is a JavaScript host's disk as the engine's file system. The host does the system
// calls (see site/cli/disk.js), so every rule about a directory stays in the engine.
package hostfs

import (
	"errors"
	"io/fs"
	"path"
	"syscall/js"

	"github.com/hack-pad/hackpadfs"

	"kaenlog/engine/vfs"
)

// Place returns a cli.Env's Place for a host's disk.
func Place(host js.Value) func(dir string) (vfs.FS, string, error) {
	return func(dir string) (vfs.FS, string, error) {
		found := host.Call("place", dir)
		if err := errorOf(found); err != nil {
			return nil, "", &fs.PathError{Op: found.Get("op").String(),
				Path: found.Get("path").String(), Err: err}
		}
		d := &disk{found.Get("disk")}
		adapted := vfs.FromHackpad(d, vfs.Options{Durable: true})
		return &locker{adapted, d}, found.Get("name").String(), nil
	}
}

// locker adds what the host knows about other processes' locks.
type locker struct {
	vfs.FS
	disk *disk
}

// Lock implements vfs.Locker as far as the host can: it fails if another process has the lock, but
// does not take it.
func (l *locker) Lock(dir string, _ vfs.LockOptions) (func(), error) {
	if l.disk.host.Call("isLocked", dir).Bool() {
		return nil, vfs.LockedError(dir)
	}
	return func() {}, nil
}

// disk implements hackpadfs.FS, and the optional interfaces that vfs.FromHackpad needs.
type disk struct{ host js.Value }

// call calls a method of the host. An error is worded as package os words it, with op and name.
func (d *disk) call(op, name, method string, args ...any) (js.Value, error) {
	result := d.host.Call(method, args...)
	if err := errorOf(result); err != nil {
		return js.Undefined(), &fs.PathError{Op: op, Path: name, Err: err}
	}
	return result, nil
}

func (d *disk) Open(name string) (fs.File, error) {
	return d.OpenFile(name, hackpadfs.FlagReadOnly, 0)
}

// OpenFile opens a file in one of the ways of vfs.FS: to read, to append, or as a new file.
func (d *disk) OpenFile(name string, flag int, perm fs.FileMode) (fs.File, error) {
	how := "r"
	if flag&hackpadfs.FlagCreate != 0 {
		how = "wx+"
	} else if flag != hackpadfs.FlagReadOnly {
		how = "r+"
	}
	fd, err := d.call("open", name, "open", name, how, int(perm))
	if err != nil {
		return nil, err
	}
	return &file{d, name, fd.Int()}, nil
}

func (d *disk) Lstat(name string) (fs.FileInfo, error) {
	entry, err := d.call("lstat", name, "lstat", name)
	if err != nil {
		return nil, err
	}
	return infoOf(entry), nil
}

func (d *disk) ReadDir(name string) ([]fs.DirEntry, error) {
	list, err := d.call("open", name, "readDir", name)
	if err != nil {
		return nil, err
	}
	entries := make([]fs.DirEntry, list.Length())
	for i := range entries {
		entries[i] = infoOf(list.Index(i))
	}
	return entries, nil
}

func (d *disk) MkdirAll(name string, perm fs.FileMode) error {
	if name == "." || d.host.Call("isDirectory", name).Bool() {
		return nil
	}
	if err := d.MkdirAll(path.Dir(name), perm); err != nil {
		return err
	}
	_, err := d.call("mkdir", name, "mkdir", name, int(perm))
	if err != nil && d.host.Call("isDirectory", name).Bool() {
		return nil // another process has just made it
	}
	return err
}

func (d *disk) Remove(name string) error {
	_, err := d.call("remove", name, "remove", name)
	return err
}

func (d *disk) Rename(from, to string) error {
	_, err := d.call("rename", from, "rename", from, to)
	return err
}

// hostError is an error of the host's operating system.
type hostError struct{ code, reason string }

// errorOf returns the error that a result of the host stands for, or nil.
func errorOf(result js.Value) error {
	if result.Type() != js.TypeObject || result.Get("code").IsUndefined() {
		return nil
	}
	return &hostError{result.Get("code").String(), result.Get("reason").String()}
}

// Error implements error.
func (e *hostError) Error() string { return e.reason }

// Is tells the kinds of errors that the engine asks for.
func (e *hostError) Is(target error) bool {
	switch e.code {
	case "ENOENT":
		return target == fs.ErrNotExist
	case "EEXIST":
		return target == fs.ErrExist
	case "EACCES", "EPERM":
		return target == fs.ErrPermission
	case "EINVAL", "ENOTSUP": // as from a sync on a file system that has none
		return target == errors.ErrUnsupported
	}
	return false
}
