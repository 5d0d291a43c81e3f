package vfs

import (
	"errors"
	"fmt"

	"github.com/hack-pad/hackpadfs"
	"github.com/hack-pad/hackpadfs/keyvalue/blob"
	"github.com/hack-pad/hackpadfs/mem"
	"github.com/hack-pad/hackpadfs/mount"
)

var errHidesErrors = fmt.Errorf("%w: hackpadfs/keyvalue does not report a failed write; "+
	"use vfs.NewMemory, or a disk through hackpadfs/os", errors.ErrUnsupported)

// traits are what the adapter has to know about a file system. One that consists of several has
// the traits of them all.
type traits struct {
	hasSync     bool
	isKeyValue  bool // it is built on hackpadfs/keyvalue, which omits some of a disk's checks
	hidesErrors bool // its store may refuse a write, and keyvalue discards that error
}

// examine finds the traits of a file system from the open file of its root.
func examine(under hackpadfs.FS) traits {
	if mounts, ok := under.(hackpadfs.MountFS); ok {
		return examineMounts(mounts)
	}
	root, err := under.Open(".")
	if err != nil { // as for a directory that we may enter but not list
		return traits{hasSync: true}
	}
	defer root.Close()
	_, hasSync := root.(hackpadfs.SyncerFile)
	_, isKeyValue := root.(blob.ReaderAt)
	_, isMem := under.(*mem.FS)
	return traits{hasSync: hasSync, isKeyValue: isKeyValue, hidesErrors: isKeyValue && !isMem}
}

// examineMounts examines the parts of a mount.FS, or what lies below the result of hackpadfs.Sub.
func examineMounts(mounts hackpadfs.MountFS) (all traits) {
	points := []mount.Point{{Path: "."}}
	if listed, ok := mounts.(*mount.FS); ok {
		points = append(points, listed.MountPoints()...)
	}
	for _, point := range points {
		part, _ := mounts.Mount(point.Path)
		t := examine(part)
		all = traits{all.hasSync || t.hasSync, all.isKeyValue || t.isKeyValue,
			all.hidesErrors || t.hidesErrors}
	}
	return all
}
