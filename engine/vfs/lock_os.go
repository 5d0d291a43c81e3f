//go:build linux || darwin || freebsd || netbsd || openbsd || dragonfly || windows

package vfs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"kaenlog/engine/kerr"
)

// Lock implements Locker.
func (a *adapter) Lock(dir string, o LockOptions) (func(), error) {
	if err := checkPaths("lock", dir); err != nil {
		return nil, err
	}
	osDir, err := a.osPath(dir)
	if err != nil {
		return nil, err
	}
	if osDir == "" {
		return func() {}, nil
	}
	own, err := lockDir(osDir)
	if errors.Is(err, ErrInUse) {
		return nil, LockedError(dir)
	} else if err != nil {
		return nil, fmt.Errorf("locking %s: %w", dir, err)
	}
	held := []func(){own}
	unlock := sync.OnceFunc(func() {
		for _, release := range held {
			release()
		}
	})
	if !o.KafkaRoot {
		return unlock, nil
	}
	for _, root := range parents(osDir) {
		name := filepath.Join(root, LockFileName)
		release, err := lockKafkaFile(name)
		switch {
		case err == nil:
			held = append(held, release)
		case errors.Is(err, ErrInUse):
			unlock()
			return nil, ErrInUse.WithMsg("locked by a running Kafka broker; stop it and retry").
				In(name, kerr.NoPos)
		case !errors.Is(err, fs.ErrNotExist):
			unlock()
			return nil, fmt.Errorf("checking for a running Kafka broker: %w", err)
		}
	}
	return unlock, nil
}

// osPath returns the absolute OS path of name, or "" if it is not an OS file. It asks the open
// file, because hackpadfs mounts and wrappers hide the file system that has it.
func (a *adapter) osPath(name string) (string, error) {
	f, err := a.under.Open(name)
	if err != nil {
		return "", err
	}
	named, ok := f.(interface{ Name() string })
	if !ok {
		return "", f.Close()
	}
	defer f.Close()
	opened, err := f.Stat()
	if err != nil {
		return "", err
	}
	if found, err := os.Stat(named.Name()); err != nil || !os.SameFile(opened, found) {
		return "", nil
	}
	return filepath.Abs(named.Name())
}

// parents returns the parent of dir and, if symbolic links lead elsewhere, that of its target.
// Either can be the data root: operators link both into it and out of it.
func parents(dir string) []string {
	found := []string{filepath.Dir(dir)}
	if target, err := filepath.EvalSymlinks(dir); err == nil {
		found = append(found, filepath.Dir(target))
	}
	return slices.Compact(found)
}
