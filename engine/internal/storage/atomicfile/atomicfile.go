// Package atomicfile replaces small files so that a crash leaves the old content or the new.
package atomicfile

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/vfs"
)

// TempSuffix is added to the name while the file is being written. A crash may leave such a file.
const TempSuffix = ".tmp"

// Write creates or replaces a file.
//
// Durability: the file survives a crash when Write returns nil.
func Write(fsys vfs.FS, name string, data []byte) error {
	if err := write(fsys, name, data); err != nil {
		_ = fsys.Remove(name + TempSuffix) // the next Write tries again
		return fmt.Errorf("writing %s: %w", name, err)
	}
	return nil
}

// Remove removes a file, if it exists.
//
// Durability: it stays removed after a crash when Remove returns nil.
func Remove(fsys vfs.FS, name string) error {
	if err := fsys.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return oserr.FromSync(fsys.SyncDir(path.Dir(name)))
}

func write(fsys vfs.FS, name string, data []byte) error {
	temp := name + TempSuffix
	if err := fsys.Remove(temp); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	f, err := fsys.Create(temp)
	if err != nil {
		return err
	}
	if _, err = f.Append(data); err == nil {
		err = f.Sync()
	}
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := fsys.Rename(temp, name); err != nil {
		return err
	}
	return oserr.FromSync(fsys.SyncDir(path.Dir(name)))
}
