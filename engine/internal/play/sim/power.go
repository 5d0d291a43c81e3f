package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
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
	n.fs = vfs.FromHackpad(n.disk, vfs.Options{Durable: true, IgnoreSyncs: n.cluster.cfg.IgnoreSyncs})
}

// reader returns a file system that can read the files that the broker has open.
func (n *Node) reader() vfs.FS {
	if n.disk == nil {
		return n.fs
	}
	return vfs.FromHackpad(n.disk, vfs.Options{Durable: true, IgnoreSyncs: true})
}

// listSegments reads the directories of all partitions.
func (n *Node) listSegments() (err error) {
	for _, r := range n.replicas {
		err = errors.Join(err, r.listSegments())
	}
	return err
}

// Wipe replaces the disk by an empty one. The broker must be down.
func (n *Node) Wipe() error {
	n.mount(crashfs.New())
	if err := n.listSegments(); err != nil {
		return err
	}
	n.Emit(event.Wiped{})
	return nil
}

// Powered reports whether the machine is on. It may be, even though its broker is down.
func (n *Node) Powered() bool { return !n.powerCut }

// CanCrash reports whether the node has a simulated disk, which Crash needs.
func (n *Node) CanCrash() bool { return n.disk != nil }

// Crash cuts the power. Of the unsynced changes, only the first keep bytes of each partition's
// active segment survive. The broker need not be running.
//
// Errors: ErrDown if the power is off already; errors.ErrUnsupported with Config.FS.
func (n *Node) Crash(keep int64) error {
	switch {
	case n.powerCut:
		return ErrDown
	case !n.CanCrash():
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
	n.Emit(event.PowerCut{Keep: keep})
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
