package vfs

import (
	"io/fs"
	"syscall"
)

// invalidPath is the cause of the error for a name that is not valid under fs.ValidPath.
type invalidPath struct{}

func (invalidPath) Error() string {
	return `invalid path: use a UTF-8 path relative to the file system's root, ` +
		`such as "data/orders-0", without "." or ".." elements or extra slashes`
}

// Is also matches EINVAL, which is hackpadfs's error for such a name.
func (invalidPath) Is(target error) bool {
	return target == fs.ErrInvalid || target == syscall.EINVAL
}

// checkPaths returns an error for the first name that is not valid.
func checkPaths(op string, names ...string) error {
	for _, name := range names {
		if !fs.ValidPath(name) {
			return &fs.PathError{Op: op, Path: name, Err: invalidPath{}}
		}
	}
	return nil
}
