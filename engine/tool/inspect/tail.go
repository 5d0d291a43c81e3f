package inspect

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"path"
	"strconv"

	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/vfs"
)

const (
	cutSuffix = ".cut"  // added to the name of whatever a repair sets aside
	cutPiece  = 1 << 20 // bytes copied at once
)

// cut describes a truncation.
type cut struct {
	f       *File
	pos     int64  // the new size
	dataEnd int64  // only zeros were seen from here on
	save    bool   // copy the tail to a new file first
	markers []byte // restored ABORT markers, to append after the cut
	marks   bool   // the directory gets kafkafmt.ShortenedFile
}

// mark comes before the changes that remove the evidence of the loss.
func (t *Target) mark(c cut) error {
	if !c.marks {
		return nil
	}
	return dataroot.MarkShortened(t.FS, path.Dir(c.f.name))
}

// unchanged detects a writer that holds no lock: the file has grown, or its preallocated space
// has been written to.
func (c cut) unchanged(log vfs.File) error {
	size, err := log.Size()
	if err != nil {
		return err
	}
	zeros := make([]byte, min(c.f.Size-c.dataEnd, 64<<10))
	if size == c.f.Size && len(zeros) > 0 {
		if _, err := log.ReadAt(zeros, c.dataEnd); err != nil {
			return err
		}
	}
	if size != c.f.Size || bytes.Count(zeros, []byte{0}) < len(zeros) {
		return labelled(ErrChanged, c.f.Label)
	}
	return nil
}

// truncate makes a cut durable, and returns the label of the saved tail.
func (t *Target) truncate(c cut, interrupted func() bool) (saved string, err error) {
	f := c.f
	log, err := t.FS.OpenAppend(f.name)
	if err != nil {
		return "", err
	}
	defer log.Close()
	if err := c.unchanged(log); err != nil {
		return "", err
	}
	syncing := "syncing "
	if c.save {
		suffix, err := t.keep(log, f, c.pos, interrupted)
		if err != nil {
			return "", doing("saving the tail of ", f, err)
		}
		// Bytes that were added meanwhile are not in the copy, so they must not be cut.
		if err = c.unchanged(log); err == nil && interrupted() {
			err = ErrInterrupted
		}
		if err != nil {
			t.FS.Remove(f.name + suffix)
			return "", err
		}
		saved = f.Label + suffix
		syncing = "the tail is saved in " + saved + ", syncing "
	}
	if err := t.mark(c); err != nil {
		return "", doing("marking the loss in ", f, err)
	}
	if err := log.Truncate(c.pos); err != nil {
		return "", doing("truncating ", f, err)
	}
	if len(c.markers) > 0 {
		if _, err := log.Append(c.markers); err != nil {
			return "", doing("restoring a marker after truncating ", f, err)
		}
	}
	if err := log.Sync(); err != nil {
		return "", doing(syncing, f, err)
	}
	return saved, nil
}

// freeSuffix returns the first of .cut, .cut.1, .cut.2 and so on that gives an unused name.
func (t *Target) freeSuffix(f *File) (string, error) {
	for suffix, n := cutSuffix, 1; ; suffix, n = cutSuffix+"."+strconv.Itoa(n), n+1 {
		if _, err := t.FS.Stat(f.name + suffix); errors.Is(err, fs.ErrNotExist) {
			return suffix, nil
		} else if err != nil {
			return "", err
		}
	}
}

// setAside renames a file to a name that Kafka ignores.
func (t *Target) setAside(f *File) error {
	suffix, err := t.freeSuffix(f)
	if err != nil {
		return err
	}
	return t.FS.Rename(f.name, f.name+suffix)
}

// keep copies the tail into a new file, makes that durable, and returns the suffix of its name. The
// file gets its name only when it is complete, so that an undo never restores a part of the tail.
func (t *Target) keep(log vfs.File, f *File, from int64,
	interrupted func() bool) (suffix string, err error) {
	if suffix, err = t.freeSuffix(f); err != nil {
		return "", err
	}
	temp := f.name + cutSuffix + atomicfile.TempSuffix
	if err := t.FS.Remove(temp); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	kept, err := t.FS.CreateLike(temp, f.name)
	if err != nil {
		return "", err
	}
	tail := Progress{File: f.Label + suffix, Size: f.Size - from, Number: 1, Files: 1}
	err = copyRange(kept, t.watch(log, from, tail), from, f.Size, interrupted)
	if err == nil {
		err = kept.Sync()
	}
	err = cmp.Or(err, kept.Close())
	if err == nil {
		err = t.FS.Rename(temp, f.name+suffix)
	}
	if err != nil {
		t.FS.Remove(temp) // the log still has it all
		return "", err
	}
	if err := t.FS.SyncDir(path.Dir(f.name)); err != nil {
		t.FS.Remove(f.name + suffix)
		return "", err
	}
	return suffix, nil
}

func copyRange(to vfs.File, log io.ReaderAt, from, end int64, interrupted func() bool) error {
	buf := make([]byte, min(end-from, cutPiece))
	for pos := from; pos < end; pos += int64(len(buf)) {
		if interrupted() {
			return ErrInterrupted
		}
		buf = buf[:min(end-pos, cutPiece)]
		if _, err := log.ReadAt(buf, pos); err != nil {
			return err
		}
		if _, err := to.Append(buf); err != nil {
			return err
		}
	}
	return nil
}
