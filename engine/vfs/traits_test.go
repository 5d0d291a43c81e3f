package vfs_test

import (
	"context"
	"errors"
	"io/fs"
	"path"
	"syscall"
	"testing"

	"github.com/hack-pad/hackpadfs"
	"github.com/hack-pad/hackpadfs/keyvalue"
	"github.com/hack-pad/hackpadfs/mount"

	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// mounted returns a file system in memory that has part at "d".
func mounted(t *testing.T, part hackpadfs.FS) hackpadfs.FS {
	root := bare(t)
	all, err := mount.NewFS(root)
	if err := errors.Join(err, root.Mkdir("d", 0o755), all.AddMount("d", part)); err != nil {
		t.Fatal(err)
	}
	return all
}

func sub(t *testing.T, under hackpadfs.FS, dir string) hackpadfs.FS {
	below, err := hackpadfs.Sub(under, dir)
	if err != nil {
		t.Fatal(err)
	}
	return below
}

// unlistable cannot open its root, like a directory of mode 0311.
type unlistable struct{ *crashfs.FS }

func (unlistable) Open(string) (hackpadfs.File, error) { return nil, fs.ErrPermission }

func TestByDefaultASyncedFileSurvivesAPowerCut(t *testing.T) {
	for story, c := range map[string]struct {
		reach func(*crashfs.FS) hackpadfs.FS
		dir   string
	}{
		"a disk":            {func(d *crashfs.FS) hackpadfs.FS { return d }, "."},
		"through Sub":       {func(d *crashfs.FS) hackpadfs.FS { return sub(t, d, ".") }, "."},
		"mounted in memory": {func(d *crashfs.FS) hackpadfs.FS { return mounted(t, d) }, "d"},
	} {
		t.Run(story, func(t *testing.T) {
			disk := crashfs.New()
			fsys := vfs.FromHackpad(c.reach(disk), vfs.Options{})
			f := create(t, fsys, path.Join(c.dir, "f"), "tea")
			want(t, errors.Join(f.Sync(), fsys.SyncDir(c.dir), fsys.SyncDir(".")), nil)
			after := vfs.FromHackpad(disk.Crash(nil), vfs.Options{})
			if got := get(t, after, "f"); got != "tea" || !fsys.Durable() {
				t.Errorf("the file holds %q, and Durable is %t", got, fsys.Durable())
			}
		})
	}
}

func TestARootThatCannotBeOpenedCountsAsADisk(t *testing.T) {
	if !vfs.FromHackpad(unlistable{crashfs.New()}, vfs.Options{}).Durable() {
		t.Error("its syncs are skipped")
	}
}

func TestMemIsWritableAndNotDurableHoweverItIsReached(t *testing.T) {
	for _, under := range []hackpadfs.FS{bare(t), sub(t, bare(t), "."), mounted(t, bare(t))} {
		fsys := vfs.FromHackpad(under, vfs.Options{})
		put(t, fsys, "f", "tea")
		if fsys.Durable() {
			t.Errorf("%T claims to be durable", under)
		}
	}
}

func TestDurableMakesAMissingSyncAnError(t *testing.T) {
	for _, under := range []hackpadfs.FS{bare(t), fullStore(t)} {
		fsys := vfs.FromHackpad(under, vfs.Options{Durable: true})
		want(t, fsys.SyncDir("."), hackpadfs.ErrNotImplemented)
	}
}

// store is a keyvalue.Store that can be full. It still deletes then.
type store struct {
	records map[string]keyvalue.FileRecord
	isFull  bool
}

func (s *store) Get(_ context.Context, name string) (keyvalue.FileRecord, error) {
	if s.records[name] == nil {
		return nil, fs.ErrNotExist
	}
	return s.records[name], nil
}

func (s *store) Set(_ context.Context, name string, r keyvalue.FileRecord) error {
	if r != nil && s.isFull {
		return syscall.ENOSPC
	}
	s.records[name] = r
	return nil
}

// fullStore returns a file system that has the file "f", and no room for more.
func fullStore(t *testing.T) *keyvalue.FS {
	s := &store{records: map[string]keyvalue.FileRecord{}}
	kv, err := keyvalue.NewFS(s)
	if err == nil {
		err = hackpadfs.WriteFullFile(kv, "f", []byte("tea"), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	s.isFull = true
	return kv
}

func TestLibraryKeyValueLosesAFileThatItRenamesInAFullStore(t *testing.T) {
	kv := fullStore(t)
	err := kv.Rename("f", "g")
	_, errOld := kv.Stat("f")
	_, errNew := kv.Stat("g")
	if err != nil || errOld == nil || errNew == nil {
		t.Errorf("got %v, %v and %v: %s", err, errOld, errNew, mended)
	}
}

func TestAKeyValueStoreIsReadButNotChanged(t *testing.T) {
	for story, c := range map[string]struct {
		under hackpadfs.FS
		file  string
	}{
		"itself":           {fullStore(t), "f"},
		"in a user's type": {struct{ *keyvalue.FS }{fullStore(t)}, "f"},
		"through Sub":      {sub(t, fullStore(t), "."), "f"},
		"mounted":          {mounted(t, fullStore(t)), "d/f"},
	} {
		t.Run(story, func(t *testing.T) {
			fsys, other := vfs.FromHackpad(c.under, vfs.Options{}), c.file+"2"
			for _, err := range []error{errOf(fsys.OpenAppend(c.file)), fsys.Rename(c.file, other),
				errOf(fsys.Create(other)), errOf(fsys.CreateLike(other, c.file)),
				fsys.MkdirAll(other), fsys.Remove(c.file)} {
				want(t, err, errors.ErrUnsupported)
			}
			if got := get(t, fsys, c.file); got != "tea" {
				t.Errorf("the file holds %q", got)
			}
		})
	}
}
