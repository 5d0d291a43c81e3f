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

// TooManyFiles reports whether err says that the process may open no more files.
func TooManyFiles(err error) bool { return errors.Is(err, syscall.EMFILE) }
