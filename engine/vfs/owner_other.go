//go:build !unix

package vfs

import "io/fs"

func copyOwner(fs.File, fs.FileInfo) (sameGroup bool) { return true }
