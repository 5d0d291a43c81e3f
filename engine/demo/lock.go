package demo

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"kaenlog/engine/vfs"
)

// Lock implements vfs.Locker.
func (c *claimed) Lock(dir string, o vfs.LockOptions) (func(), error) {
	return vfs.Lock(c.FS, dir, o)
}

func isLockFile(e vfs.Entry) bool { return e.Regular && e.Size == 0 && e.Name == vfs.LockFileName }

// removeFiles removes an earlier demo's files, unless a writer has one of its partitions open.
// Paths are relative to the demo's directory.
func (c *claimed) removeFiles(files, dirs []string) error {
	for _, dir := range append([]string{"."}, dirs...) {
		unlock, err := c.Lock(path.Join(c.dir, dir), vfs.LockOptions{})
		if err != nil {
			return err
		}
		defer unlock()
	}
	for _, name := range files {
		if err := c.Remove(path.Join(c.dir, name)); err != nil {
			return fmt.Errorf("removing an earlier demo's file: %w", err)
		}
	}
	return nil
}

// removeDir removes a directory that holds at most a lock file.
func (c *claimed) removeDir(dir string) error {
	err := c.Remove(path.Join(dir, vfs.LockFileName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return c.Remove(dir)
}
