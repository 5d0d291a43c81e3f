//go:build linux || darwin || freebsd || netbsd || openbsd || dragonfly

package vfs

import (
	"os"
	"runtime"
	"syscall"
)

// lockDir locks the directory itself, which leaves no file to be deleted as stale or to end up
// with the wrong owner.
func lockDir(name string) (func(), error) {
	return lockWith(name, syscall.LOCK_EX, syscall.LOCK_UN, func(fd uintptr, mode int16) error {
		return syscall.Flock(int(fd), int(mode)|syscall.LOCK_NB)
	})
}

// lockKafkaFile takes a shared fcntl lock, which conflicts with the broker's exclusive one. On
// Linux, flock would not.
//
// Source: LogManager.lockLogDirs, 4.1.0.
func lockKafkaFile(name string) (func(), error) {
	command := syscall.F_SETLK
	if runtime.GOOS == "linux" {
		command = 37 // F_OFD_SETLK: not released when the process closes another descriptor
	}
	return lockWith(name, syscall.F_RDLCK, syscall.F_UNLCK, func(fd uintptr, mode int16) error {
		return syscall.FcntlFlock(fd, command, &syscall.Flock_t{Type: mode})
	})
}

func lockWith(name string, on, off int16, set func(fd uintptr, mode int16) error) (func(), error) {
	f, err := os.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	if err := set(f.Fd(), on); err != nil {
		f.Close()
		if err == syscall.EAGAIN || err == syscall.EACCES {
			return nil, ErrInUse
		}
		return nil, err
	}
	return func() {
		_ = set(f.Fd(), off) // closing is not enough while a forked child has yet to exec
		f.Close()
	}, nil
}
