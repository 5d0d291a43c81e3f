package sim

import (
	"errors"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// fileWork is the Work that listing or copying one segment's files is worth.
const fileWork = 1 << 10

// snapshotWork is the Work of one producer in a snapshot. It is far more than the entry's size,
// because every snapshot stays in memory and repeats all the producers.
const snapshotWork = 4 << 10

// Segment is a .log file.
type Segment struct {
	Base   int64
	Size   int64
	Synced int64 // the bytes after these are only in the page cache
}

// Name returns the file name.
func (s Segment) Name() string { return segment.FileName(s.Base, segment.LogSuffix) }

// Unsynced returns the number of bytes that are only in the page cache.
func (s Segment) Unsynced() int64 { return s.Size - s.Synced }

// Segments returns the .log files in order. The slice is valid until the node is next used.
func (n *Node) Segments() []Segment { return n.segments }

// Active returns the last segment. The broker must have been started once.
func (n *Node) Active() Segment { return n.segments[len(n.segments)-1] }

// LogBytes returns the size of all segments.
func (n *Node) LogBytes() int64 { return n.logBytes }

func (n *Node) mount(disk *crashfs.FS) {
	n.disk = disk
	n.fs = vfs.FromHackpad(disk, vfs.Options{Durable: !n.cluster.cfg.IgnoreSyncs})
}

// listSegments reads the list of segments at a moment when they are all durable.
func (n *Node) listSegments() error {
	files, err := n.Files()
	n.segments, n.logBytes, n.stored, n.stale = nil, 0, nil, false
	n.listings++
	for _, f := range files {
		if base, ok := segment.ParseFileName(f.Name, segment.LogSuffix); ok {
			n.segments = append(n.segments, Segment{base, f.Size, f.Size})
			n.logBytes += f.Size
		}
	}
	n.cluster.work += n.logBytes
	return err
}

// Listings counts the times that any segment but the last may have changed.
func (n *Node) Listings() int { return n.listings }

// restructure runs an operation that may remove or replace segments, and then lists them again.
func (n *Node) restructure(operation func() error) error {
	err := operation()
	if !n.stale {
		return err
	}
	err = errors.Join(err, n.listSegments())
	active := &n.segments[len(n.segments)-1]
	name := n.path(active.Name())
	for _, change := range n.disk.Pending() {
		if change.Kind == crashfs.Write && change.Name == name {
			active.Synced = min(active.Synced, change.Pos)
		}
	}
	return err
}

// trackSegments keeps the list current without reading the directory after every request.
func (n *Node) trackSegments(e trace.Event) {
	if len(n.segments) == 0 { // still opening
		return
	}
	active := &n.segments[len(n.segments)-1]
	before := active.Size
	switch e := e.(type) {
	case trace.Written:
		active.Size = e.Pos + e.Size
	case trace.Truncated:
		active.Size, active.Synced = e.To, min(active.Synced, e.To)
	case trace.Synced:
		active.Synced = max(active.Synced, e.UpTo)
	case trace.Rolled:
		n.segments = append(n.segments, Segment{Base: e.Base})
	case trace.SegmentDeleted, trace.SegmentSwapped, replica.Truncated:
		n.stale = true
	case trace.SnapshotWritten:
		n.cluster.work += snapshotWork * int64(e.Producers)
	}
	n.logBytes += active.Size - before
}

// Files lists the partition's directory.
func (n *Node) Files() ([]vfs.Entry, error) {
	files, err := n.fs.ReadDir(n.cluster.cfg.Dir)
	n.cluster.work += fileWork * int64(len(files))
	return files, err
}

// reader returns a file system that can read the files that the broker has open.
func (n *Node) reader() vfs.FS {
	if n.disk == nil {
		return n.fs
	}
	return vfs.FromHackpad(n.disk, vfs.Options{})
}

// ReadFile returns a file of the partition as the page cache has it. With Config.FS the broker
// must be down.
func (n *Node) ReadFile(name string) ([]byte, error) {
	data, err := vfs.ReadFile(n.reader(), n.path(name))
	n.cluster.work += int64(len(data))
	return data, err
}

// Crash cuts the power. Of the unsynced changes, only the first keep bytes of the active segment
// survive.
//
// Errors: ErrDown; errors.ErrUnsupported with Config.FS.
func (n *Node) Crash(keep int64) error {
	switch {
	case !n.Up():
		return ErrDown
	case n.disk == nil:
		return errors.ErrUnsupported
	}
	var choice crashfs.Choice
	if keep > 0 {
		active := n.path(n.Active().Name())
		for _, change := range n.disk.Pending() {
			outcome := crashfs.Lost
			if change.Kind == crashfs.Write && change.Name == active {
				if outcome = int(min(keep, change.Size)); keep >= change.Size {
					outcome = crashfs.Whole
				}
				keep -= min(keep, change.Size)
			}
			choice = append(choice, outcome)
		}
	}
	n.halt()
	n.mount(n.disk.Crash(choice))
	return n.listSegments()
}

// Damage replaces the last segment's bytes from pos on, as a faulty disk or a careless writer
// would. It creates the first segment if there is none.
//
// Errors: ErrUp; the file system's.
// Durability: the change is durable.
func (n *Node) Damage(pos int64, data []byte) error {
	if n.Up() {
		return ErrUp
	}
	f, err := n.openLastSegment()
	if err != nil {
		return err
	}
	if err = f.Truncate(pos); err == nil {
		_, err = f.Append(data)
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return n.listSegments()
}

func (n *Node) openLastSegment() (vfs.File, error) {
	if len(n.segments) > 0 {
		return n.fs.OpenAppend(n.path(n.Active().Name()))
	}
	dir := n.cluster.cfg.Dir
	if err := vfs.MkdirAllSync(n.fs, dir); err != nil {
		return nil, err
	}
	f, err := n.fs.Create(n.path(Segment{}.Name()))
	if err != nil {
		return nil, err
	}
	if err := n.fs.SyncDir(dir); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
