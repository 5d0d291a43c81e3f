package vfs

import (
	"errors"
	"io/fs"

	"github.com/hack-pad/hackpadfs"
)

// Modes and owners are not part of FS, which other packages implement. So these functions act only
// on the results of FromHackpad and NewMemory, and not on Windows, where files inherit their access
// from their directory.

// MakePrivate closes a directory to everybody but its owner.
func MakePrivate(fsys FS, dir string) error {
	a, ok := fsys.(*adapter)
	if !ok || a.windows {
		return nil
	}
	return a.chmod(dir, 0o700)
}

// CopyAccess gives a file or a directory the mode of like, which may be in another file system. It
// also gives it the same owner and group, where that is permitted. If the group must differ, that
// group gets no access.
//
// Durability: durable when it returns.
func CopyAccess(fsys FS, name string, from FS, like string) error {
	a, ok := fsys.(*adapter)
	source, sourceOK := from.(*adapter)
	if !ok || !sourceOK || a.windows {
		return nil
	}
	info, err := hackpadfs.Stat(source.under, like)
	if err != nil {
		return err
	}
	f, err := a.Open(name)
	if err != nil {
		return err
	}
	mode := info.Mode() & (fs.ModePerm | fs.ModeSetgid)
	if sameGroup := copyOwner(f.(*file).under, info); !sameGroup {
		mode &^= 0o070 | fs.ModeSetgid
	}
	return errors.Join(a.chmod(name, mode), f.Sync(), f.Close())
}

func (a *adapter) chmod(name string, mode fs.FileMode) error {
	err := hackpadfs.Chmod(a.under, name, mode)
	if errors.Is(err, errors.ErrUnsupported) { // this file system has no modes
		return nil
	}
	return err
}
