package vfs

import (
	"errors"

	"kaenlog/engine/kerr"
)

// LockFileName is the lock file in a Kafka data root. Windows cannot lock a directory, so there
// a locked directory also gets an empty file of this name. The file alone locks nothing.
const LockFileName = ".lock"

// LockOptions selects what is locked besides the directory.
type LockOptions struct {
	// KafkaRoot also holds the lock file of the parent directory, if it has one, so that a Kafka
	// broker cannot be running there or start. Several holders of this option can share a root.
	KafkaRoot bool
}

// Locker is an optional interface of an FS that other processes can reach.
type Locker interface {
	// Lock takes an exclusive, advisory lock on an existing directory without waiting. It lasts
	// until unlock is called or the process ends.
	//
	// Errors: ErrInUse, also if this process holds the lock; the file system's.
	Lock(dir string, o LockOptions) (unlock func(), err error)
}

// LockedError returns a Locker's error for a directory that another writer has locked. It is an
// ErrInUse.
func LockedError(dir string) error {
	return ErrInUse.WithMsg("locked by another writer; stop it and retry").In(dir, kerr.NoPos)
}

// Lock locks dir as Locker describes. It does nothing on a file system without OS files.
//
// An FS that wraps the result of FromHackpad must implement Locker, by calling this function,
// only if it also wraps the files that Open returns.
func Lock(fsys FS, dir string, o LockOptions) (unlock func(), err error) {
	if locker, ok := fsys.(Locker); ok {
		return locker.Lock(dir, o)
	}
	// Embedding an FS hides its optional methods, but its files still lead to the adapter.
	opened, err := fsys.Open(dir)
	if errors.Is(err, invalidPath{}) {
		return nil, err
	}
	if err != nil {
		return func() {}, nil // an FS need not be able to open a directory
	}
	defer opened.Close()
	if f, ok := opened.(*file); ok {
		return f.fs.Lock(f.name, o)
	}
	return func() {}, nil
}
