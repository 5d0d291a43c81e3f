// Package oserr recognizes the operating system's errors that say a resource has run out.
package oserr

import (
	"errors"
	"syscall"
)

// DiskFull reports whether err says that the disk, or the user's quota on it, is full.
func DiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// TooManyFiles reports whether err says that the process or the system may open no more files.
func TooManyFiles(err error) bool {
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
}

// Transient reports whether a call lacked only space or a file descriptor, so that it may be tried
// again. That never holds for an error that FromSync has marked.
func Transient(err error) bool {
	_, final := errors.AsType[syncError](err)
	return !final && (DiskFull(err) || TooManyFiles(err))
}

// FromSync marks the error of a sync as final: a second sync would succeed without writing what the
// first has lost. The exception is a directory that could not be opened, so that no sync began.
func FromSync(err error) error {
	if err == nil || TooManyFiles(err) {
		return err
	}
	return syncError{err}
}

type syncError struct{ error }

func (e syncError) Unwrap() error { return e.error }
