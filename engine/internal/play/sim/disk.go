package sim

import (
	"errors"
	"io/fs"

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
func (r *Replica) Segments() []Segment { return r.segments }

// Active returns the last segment, which is empty if the broker has not created it yet.
func (r *Replica) Active() Segment {
	if len(r.segments) == 0 {
		return Segment{}
	}
	return r.segments[len(r.segments)-1]
}

// LogBytes returns the size of all segments.
func (r *Replica) LogBytes() int64 { return r.logBytes }

// listSegments reads the list of segments at a moment when they are all durable.
func (r *Replica) listSegments() error {
	files, err := r.Files()
	r.segments, r.logBytes, r.stored, r.stale = nil, 0, nil, false
	r.listings++
	for _, f := range files {
		if base, ok := segment.ParseFileName(f.Name, segment.LogSuffix); ok {
			r.segments = append(r.segments, Segment{base, f.Size, f.Size})
			r.logBytes += f.Size
		}
	}
	r.cluster.work += r.logBytes
	return err
}

// Listings counts the times that any segment but the last may have changed.
func (r *Replica) Listings() int { return r.listings }

// relist lists the segments again after some were removed or replaced.
func (r *Replica) relist() error {
	err := r.listSegments()
	active := &r.segments[len(r.segments)-1]
	name := r.path(active.Name())
	for _, change := range r.disk.Pending() {
		if change.Kind == crashfs.Write && change.Name == name {
			active.Synced = min(active.Synced, change.Pos)
		}
	}
	return err
}

// trackSegments keeps the list current without reading the directory after every request.
func (r *Replica) trackSegments(e trace.Event) {
	if len(r.segments) == 0 { // still opening
		return
	}
	active := &r.segments[len(r.segments)-1]
	before := active.Size
	switch e := e.(type) {
	case trace.Written:
		active.Size = e.Pos + e.Size
	case trace.Truncated:
		active.Size, active.Synced = e.To, min(active.Synced, e.To)
	case trace.Synced:
		active.Synced = max(active.Synced, e.UpTo)
	case trace.Rolled:
		r.segments = append(r.segments, Segment{Base: e.Base})
	case trace.SegmentDeleted, trace.SegmentSwapped, replica.Truncated:
		r.stale = true
	case trace.SnapshotWritten:
		r.cluster.work += snapshotWork * int64(e.Producers)
	}
	r.logBytes += active.Size - before
}

// Files lists the partition's directory.
func (r *Replica) Files() ([]vfs.Entry, error) {
	files, err := r.fs.ReadDir(r.dir())
	if errors.Is(err, fs.ErrNotExist) { // the broker has been down since the partition was created
		return nil, nil
	}
	r.cluster.work += fileWork * int64(len(files))
	return files, err
}

// ReadFile returns a file of the partition as the page cache has it. With Config.FS the broker
// must be down.
func (r *Replica) ReadFile(name string) ([]byte, error) {
	data, err := vfs.ReadFile(r.reader(), r.path(name))
	r.cluster.work += int64(len(data))
	return data, err
}

// Damage replaces the last segment's bytes from pos on, as a faulty disk or a careless writer
// would. It creates the first segment if there is none.
//
// Errors: ErrUp; the file system's.
// Durability: the change is durable.
func (r *Replica) Damage(pos int64, data []byte) error {
	if r.Up() {
		return ErrUp
	}
	f, err := r.openLastSegment()
	if err != nil {
		return err
	}
	if err = f.Truncate(pos); err == nil {
		_, err = f.Append(data)
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	err = r.listSegments()
	r.cluster.emitExtra(r.Node, r.Partition, Damaged{})
	return err
}

func (r *Replica) openLastSegment() (vfs.File, error) {
	if len(r.segments) > 0 {
		return r.fs.OpenAppend(r.path(r.Active().Name()))
	}
	dir := r.dir()
	if err := vfs.MkdirAllSync(r.fs, dir); err != nil {
		return nil, err
	}
	f, err := r.fs.Create(r.path(Segment{}.Name()))
	if err != nil {
		return nil, err
	}
	if err := r.fs.SyncDir(dir); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
