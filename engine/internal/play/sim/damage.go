package sim

import (
	"errors"
	"sort"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/vfs"
)

// Damage replaces the last segment's bytes from pos on, as a faulty disk or a careless writer
// would. It creates the first segment if there is none.
//
// Errors: ErrUp; the file system's.
// Durability: the change is durable.
func (r *Replica) Damage(pos int64, data []byte) error {
	if err := r.replaceFrom(pos, data); err != nil {
		return err
	}
	intact, opened := r.intact, r.opened
	err := r.listSegments()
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

// DamageByte is Damage for one byte. data is the whole last segment, with that byte changed. The
// batches before it are not checked again.
func (r *Replica) DamageByte(data []byte, pos int64) error {
	// One write keeps the simulated file in one piece, however many bytes a script damages.
	if err := r.replaceFrom(0, data); err != nil {
		return err
	}
	intact, opened := r.intact, r.opened
	err := r.listSegments()
	r.keepUpTo(pos, intact, opened)
	contents := scanAfter(r.intact, r.Active(), data, false)
	if len(contents.Batches) > len(r.intact) { // the log does not end at the damage
		r.intact, r.opened = contents.Batches, nil
	}
	r.Emit(event.Damaged{SegmentContents: contents})
	return err
}

func (r *Replica) replaceFrom(pos int64, data []byte) error {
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
	return errors.Join(err, f.Sync(), f.Close())
}

// keepUpTo derives what is left of a segment that now ends at a position, from what it held.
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
