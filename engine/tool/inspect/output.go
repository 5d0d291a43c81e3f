package inspect

import (
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// output is the directory that Salvage fills, one file at a time.
type output struct {
	*Target
	source      *Target
	ofDir       bool // the source is a directory
	dry         bool
	interrupted func() bool

	file    vfs.File // the one being written
	created []string
	copies  []copied
}

// copied is a file of the output, and the file of the source whose mode and owner it gets.
type copied struct{ name, like string }

// write runs fill in a locked, empty directory. On an error it removes what was created. The
// directory is private until its files have their modes, and stays so if the source is one file.
func (o *output) write(fill func() error) (err error) {
	if err := o.checkEmpty(); err != nil {
		return err
	} else if o.dry {
		return fill()
	}
	for dir := o.Name; dir != path.Dir(dir); dir = path.Dir(dir) {
		if _, err := o.FS.Stat(dir); errors.Is(err, fs.ErrNotExist) {
			o.created = slices.Insert(o.created, 0, dir)
		}
	}
	if err := vfs.MkdirAllSync(o.FS, o.Name); err != nil {
		return err
	}
	unlock, err := vfs.Lock(o.FS, o.Name, vfs.LockOptions{})
	if err != nil {
		return err
	}
	defer unlock()
	marker := path.Join(o.Name, incompleteName)
	syncDir := func() error { return o.FS.SyncDir(o.Name) }
	mark := func() error {
		_, err := o.create(incompleteName, nil)
		return err
	}
	hide := func() error { return vfs.MakePrivate(o.FS, o.Name) }
	for _, step := range []func() error{o.checkEmpty, hide, mark, syncDir, fill, o.closeFile,
		o.copyAccess, syncDir} {
		if err := step(); err != nil {
			o.discard(marker)
			return err
		}
	}
	if err := o.FS.Remove(marker); err != nil {
		return err
	}
	if o.ofDir {
		if err := vfs.CopyAccess(o.FS, o.Name, o.source.FS, o.source.Name); err != nil {
			return err
		}
	}
	return syncDir()
}

func (o *output) copyAccess() error {
	for _, c := range o.copies {
		if err := vfs.CopyAccess(o.FS, c.name, o.source.FS, c.like); err != nil {
			return err
		}
	}
	return nil
}

// track records a new file. It gets the mode and the owner of like, unless that is nil.
func (o *output) track(f, like *File) {
	o.created = append(o.created, f.name)
	if like != nil {
		o.copies = append(o.copies, copied{f.name, like.name})
	}
}

// discard removes what was created. The marker stays for as long as any data does.
func (o *output) discard(marker string) {
	if o.file != nil {
		o.file.Close()
	}
	for _, name := range slices.Backward(o.created) {
		if name == marker && o.FS.SyncDir(o.Name) != nil {
			return
		}
		if err := o.FS.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return
		}
	}
}

func (o *output) checkEmpty() error {
	e, err := o.FS.Stat(o.Name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	entries, err := o.FS.ReadDir(o.Name)
	if e.Regular || len(entries) > 1 || len(entries) == 1 && entries[0].Name != vfs.LockFileName {
		return labelled(vfs.ErrExist.WithMsg("already exists: choose a new or empty directory"), o.Label)
	}
	return err
}

// create finishes the current file and starts another: see track.
func (o *output) create(name string, like *File) (*File, error) {
	f := newFile(path.Join(o.Name, name), join(o.Label, name), vfs.Entry{Regular: true})
	if err := o.closeFile(); err != nil || o.dry {
		return f, err
	}
	file, err := o.FS.Create(f.name)
	if err == nil {
		o.file = file
		o.track(f, like)
	}
	return f, err
}

func (o *output) copy(r io.ReaderAt, from, to int64) error {
	if o.dry {
		return nil
	}
	return copyRange(o.file, r, from, to, o.interrupted)
}

func (o *output) closeFile() error {
	file := o.file
	if o.file = nil; file == nil {
		return nil
	}
	return errors.Join(file.Sync(), file.Close())
}

func (o *output) index(log, like *File) error {
	if err := o.closeFile(); err != nil || o.dry {
		return err
	}
	if o.interrupted() {
		return ErrInterrupted
	}
	for _, suffix := range []string{segment.IndexSuffix, segment.TimeIndexSuffix} {
		o.track(log.beside(segment.FileName(log.Base, suffix)), like)
	}
	return o.rebuildIndexes(log)
}
