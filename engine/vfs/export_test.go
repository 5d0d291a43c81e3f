package vfs

// SetWindows makes an adapter behave as it does on Windows, or elsewhere.
func SetWindows(fsys FS, windows bool) { fsys.(*adapter).windows = windows }
