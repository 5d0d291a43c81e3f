package sim

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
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
	return scanAfter(nil, s, data, withRecords)
}

// scanAfter finds the intact batches in a segment's bytes, of which the first ones are known.
func scanAfter(
	known []event.StoredBatch, s event.Segment, data []byte, withRecords bool,
) event.SegmentContents {
	found := event.SegmentContents{Segment: s, Batches: slices.Clip(known)}
	scan := segment.NewScanner(bytes.NewReader(data), int64(len(data)), s.Base)
	if len(known) > 0 {
		last := known[len(known)-1]
		scan.Resume(last.Pos+last.Size, last.Last+1)
	}
	for scan.Next() {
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
