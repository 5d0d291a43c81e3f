//go:build !(linux || darwin || freebsd || netbsd || openbsd || dragonfly || windows)

package vfs

// Lock implements Locker on platforms without flock, such as wasm: it does nothing.
func (a *adapter) Lock(string, LockOptions) (func(), error) { return func() {}, nil }
