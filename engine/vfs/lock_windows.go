package vfs

import (
	"path/filepath"
	"syscall"
)

// lockDir keeps the directory's lock file open and shares it with nobody.
func lockDir(name string) (func(), error) {
	return holdOpen(filepath.Join(name, LockFileName), 0, syscall.OPEN_ALWAYS)
}

// lockKafkaFile shares the file only with readers. A broker keeps it open for writing.
func lockKafkaFile(name string) (func(), error) {
	return holdOpen(name, syscall.FILE_SHARE_READ, syscall.OPEN_EXISTING)
}

func holdOpen(name string, share, disposition uint32) (func(), error) {
	const sharingViolation = syscall.Errno(32)
	wide, err := syscall.UTF16PtrFromString(name)
	if err != nil {
		return nil, err
	}
	handle, err := syscall.CreateFile(wide, syscall.GENERIC_READ, share, nil, disposition,
		syscall.FILE_ATTRIBUTE_NORMAL, 0)
	if err == sharingViolation {
		return nil, ErrInUse
	} else if err != nil {
		return nil, err
	}
	return func() { _ = syscall.CloseHandle(handle) }, nil
}
