//go:build unix

package vfs

import (
	"io/fs"
	"syscall"

	"github.com/hack-pad/hackpadfs"
)

// copyOwner gives f the owner of like where the process may. Otherwise a repair under sudo would
// leave files that the broker cannot open.
func copyOwner(f hackpadfs.File, like fs.FileInfo) {
	if stat, ok := like.Sys().(*syscall.Stat_t); ok {
		_ = hackpadfs.ChownFile(f, int(stat.Uid), int(stat.Gid))
	}
}
