package vfs

import (
	"time"

	"github.com/hack-pad/hackpadfs"
)

// Modification times are not part of FS, which other packages implement. Package segment finds
// these two methods by a type assertion.

// ModifiedMs returns a file's modification time in milliseconds since 1970.
func (a *adapter) ModifiedMs(name string) (int64, error) {
	if err := checkPaths("stat", name); err != nil {
		return 0, err
	}
	info, err := hackpadfs.LstatOrStat(a.under, name)
	if err != nil {
		return 0, err
	}
	return info.ModTime().UnixMilli(), nil
}

// SetModifiedMs sets a file's modification time.
func (a *adapter) SetModifiedMs(name string, ms int64) error {
	if err := a.checkChange("chtimes", name); err != nil {
		return err
	}
	return hackpadfs.Chtimes(a.under, name, time.UnixMilli(ms), time.UnixMilli(ms))
}
