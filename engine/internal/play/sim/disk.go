package sim

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// fileWork is the Work that listing or copying one segment's files is worth.
const fileWork = 1 << 10

// snapshotWork is the Work of one producer in a snapshot. It is far more than the entry's size,
// because every snapshot stays in memory and repeats all the producers.
const snapshotWork = 4 << 10

// Segments reads the list of .log files, in order. A directory cannot say what is synced, so each
// counts as that.
func (r *Replica) Segments() (all []event.Segment, _ error) {
	files, err := r.Files()
	for _, f := range files {
		if base, ok := segment.ParseFileName(f.Name, segment.LogSuffix); ok {
			all = append(all, event.Segment{Base: base, Size: f.Size, Synced: f.Size})
		}
	}
	return all, err
}

// Active returns the last segment, which is empty if there is none or it cannot be listed.
func (r *Replica) Active() (active event.Segment) {
	r.cluster.Unmetered(func() { // what needs it lists the directory anyway
		if all, _ := r.Segments(); len(all) > 0 {
			active = all[len(all)-1]
		}
	})
	return active
}

// listSegments reads the directory for the observer, at a moment when the segments are durable.
func (r *Replica) listSegments() error {
	all, err := r.Segments()
	for _, s := range all {
		r.cluster.work += s.Size
	}
	r.exists, r.stored, r.mustList = all != nil, nil, false
	r.opened, r.intact = nil, nil
	r.unreported.segments, r.unreported.allProducers = all, true
	r.markChanged()
	r.reportSwaps(all)
	return err
}

// relist lists the segments again after a running broker has removed or replaced some.
func (r *Replica) relist() error {
	if err := r.listSegments(); err != nil {
		return err
	}
	active := &r.unreported.segments[len(r.unreported.segments)-1]
	name := r.path(active.Name())
	for _, change := range r.disk.Pending() {
		if change.Kind == crashfs.Write && change.Name == name {
			active.Synced = min(active.Synced, change.Pos)
		}
	}
	return nil
}

// reportSwaps says what is in those of the segments that compaction has just swapped in.
func (r *Replica) reportSwaps(all []event.Segment) {
	var rewritten []event.SegmentContents
	for i, s := range all {
		if _, ok := slices.BinarySearch(r.swapped, s.Base); ok {
			contents := r.contents(s, true)
			contents.End = all[i+1].Base // the active segment is never swapped
			rewritten = append(rewritten, contents)
		}
	}
	if r.swapped = nil; rewritten != nil {
		r.cluster.publish(r.Node, r.Partition, event.Rewritten{Segments: rewritten}, nil)
	}
}

// contents scans a segment that has just been listed.
func (r *Replica) contents(s event.Segment, withRecords bool) event.SegmentContents {
	var data []byte
	r.cluster.Unmetered(func() { data, _ = r.ReadFile(s.Name()) })
	found := event.SegmentContents{Segment: s}
	for scan := segment.NewScanner(bytes.NewReader(data), int64(len(data)), s.Base); scan.Next(); {
		b := batch.Batch(data[scan.Pos():])
		found.Batches = append(found.Batches, describe(b[:b.Size()], scan.Pos(), withRecords))
	}
	return found
}

func describe(b batch.Batch, pos int64, withRecords bool) event.StoredBatch {
	stored := event.StoredBatch{Pos: pos, Size: b.Size(), Base: b.BaseOffset(), Last: b.LastOffset(),
		Epoch: b.LeaderEpoch()}
	for it := b.Records(); withRecords && it.Next(); {
		stored.Kept = append(stored.Kept, it.Record().OffsetDelta)
	}
	return stored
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
	intact, opened := r.intact, r.opened
	err = r.listSegments()
	if r.cluster.cfg.Observe == nil {
		return err
	}
	e := event.Damaged{IsShortened: len(data) == 0 && intact != nil}
	if e.IsShortened {
		e.Segment = r.Active()
		r.keepUpTo(pos, intact, opened)
	} else {
		e.SegmentContents = r.contents(r.Active(), false)
		r.intact = e.Batches
	}
	r.Emit(e)
	return err
}

// keepUpTo derives what is left of a segment that has only been shortened, from what it held.
func (r *Replica) keepUpTo(size int64, intact []event.StoredBatch, opened *event.Offsets) {
	n := sort.Search(len(intact), func(i int) bool { return intact[i].Pos+intact[i].Size > size })
	r.intact = intact[:n]
	if n > 0 && opened != nil { // with an empty segment, opening also reads the older ones
		end := intact[n-1].Last + 1
		r.opened = &event.Offsets{Start: opened.Start, End: end,
			HighWatermark: min(opened.HighWatermark, end)}
	}
}

func (r *Replica) openLastSegment() (vfs.File, error) {
	if r.exists {
		return r.fs.OpenAppend(r.path(r.Active().Name()))
	}
	dir := r.dir()
	if err := vfs.MkdirAllSync(r.fs, dir); err != nil {
		return nil, err
	}
	f, err := r.fs.Create(r.path(event.Segment{}.Name()))
	if err != nil {
		return nil, err
	}
	if err := r.fs.SyncDir(dir); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
