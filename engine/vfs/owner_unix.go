//go:build unix

package vfs

import (
	"io/fs"
	"syscall"

	"github.com/hack-pad/hackpadfs"
)

// copyOwner gives f the owner of like where the process may. Otherwise a repair under sudo would
// leave files that the broker cannot open. It returns false if f is left with another group.
func copyOwner(f hackpadfs.File, like fs.FileInfo) (sameGroup bool) {
	stat, ok := like.Sys().(*syscall.Stat_t)
	if !ok {
		return true
	}
	const keepUser = -1
	return hackpadfs.ChownFile(f, int(stat.Uid), int(stat.Gid)) == nil ||
		hackpadfs.ChownFile(f, keepUser, int(stat.Gid)) == nil
}
