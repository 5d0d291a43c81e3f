package sim

import (
	"errors"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/vfs"
)

func (n *Node) mount(disk *crashfs.FS) {
	n.cluster.operations += operationsOf(n.crashedDisk)
	n.crashedDisk, n.disk = n.disk, disk
	for _, r := range n.replicas {
		r.writeback.Stop()
	}
	n.releaseFiles()
}

// releaseFiles forgets the files that a process had open.
func (n *Node) releaseFiles() {
	n.fs = vfs.FromHackpad(n.disk, vfs.Options{Durable: !n.cluster.cfg.IgnoreSyncs})
}

// reader returns a file system that can read the files that the broker has open.
func (n *Node) reader() vfs.FS {
	if n.disk == nil {
		return n.fs
	}
	return vfs.FromHackpad(n.disk, vfs.Options{})
}

// listSegments reads the directories of all partitions.
func (n *Node) listSegments() (err error) {
	for _, r := range n.replicas {
		err = errors.Join(err, r.listSegments())
	}
	return err
}

// Crash cuts the power. Of the unsynced changes, only the first keep bytes of each partition's
// active segment survive. In Kafka mode, the process need not be running.
//
// Errors: ErrDown; errors.ErrUnsupported with Config.FS.
func (n *Node) Crash(keep int64) error {
	switch {
	case n.powerCut, !n.Up() && n.cluster.controller == nil:
		return ErrDown
	case n.disk == nil:
		return errors.ErrUnsupported
	}
	var choice crashfs.Choice
	if keep > 0 {
		choice = n.survivors(keep)
	}
	n.halt()
	n.powerCut = true
	n.mount(n.disk.Crash(choice))
	err := n.listSegments()
	n.cluster.emit(n, nil, event.PowerCut{Keep: keep})
	return err
}

// survivors chooses the first keep unsynced bytes of each active segment.
func (n *Node) survivors(keep int64) (choice crashfs.Choice) {
	left := map[string]int64{}
	for _, r := range n.replicas {
		left[r.path(r.Active().Name())] = keep
	}
	for _, change := range n.disk.Pending() {
		outcome := crashfs.Lost
		if keep, active := left[change.Name]; active && change.Kind == crashfs.Write {
			if outcome = int(min(keep, change.Size)); keep >= change.Size {
				outcome = crashfs.Whole
			}
			left[change.Name] -= min(keep, change.Size)
		}
		choice = append(choice, outcome)
	}
	return choice
}
