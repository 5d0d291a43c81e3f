package vfs_test

import (
	"fmt"
	"io/fs"
	"runtime"
	"sync"
	"syscall"
	"testing"

	"kaenlog/engine/vfs"
)

// These tests hold each kind of file system to what a disk does, where hackpadfs/mem differs.

func TestAReadOnlyHandleChangesNothing(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		put(t, fsys, "f", "tea")
		f, err := fsys.Open("f")
		if err != nil {
			t.Fatal(err)
		}
		for _, size := range []int64{0, 3, 9} {
			want(t, f.Truncate(size), fs.ErrPermission)
		}
		want(t, errOf(f.Append([]byte("x"))), fs.ErrPermission)
		shut(t, f)
		if got := get(t, fsys, "f"); got != "tea" {
			t.Errorf("the file holds %q", got)
		}
	})
}

func TestNothingIsPutBelowAFile(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		put(t, fsys, "f", "tea")
		put(t, fsys, "g", "rice")
		want(t, fsys.MkdirAll("d"), nil)
		for _, err := range []error{errOf(fsys.Create("f/x")), errOf(fsys.CreateLike("f/x", "g")),
			fsys.MkdirAll("f/x"), fsys.Rename("g", "f/x"), fsys.Rename("d", "f/x")} {
			want(t, err, syscall.ENOTDIR)
		}
		if _, err := fsys.Stat("f/x"); err == nil {
			t.Error("f/x exists")
		}
		want(t, errOf(fsys.Stat("d")), nil)
		if got := get(t, fsys, "f") + get(t, fsys, "g"); got != "tearice" {
			t.Errorf("the files hold %q", got)
		}
	})
}

func TestADirectoryIsNotAFile(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		want(t, fsys.MkdirAll("d"), nil)
		for _, name := range []string{"d", "."} {
			want(t, errOf(fsys.OpenAppend(name)), syscall.EISDIR)
			f, err := fsys.Open(name)
			if err != nil {
				t.Fatal(err)
			}
			want(t, errOf(f.ReadAt(make([]byte, 1), 0)), syscall.EISDIR)
			shut(t, f)
		}
		want(t, fsys.Remove("d"), nil) // no handle is left
	})
}

func TestAnEmptyRootIsNotRemoved(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		want(t, fsys.Remove("."), syscall.EINVAL)
		put(t, fsys, "f", "tea")
	})
}

func TestEmptyAndNegativeArgumentsChangeNothing(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		f := create(t, fsys, "f", "")
		defer shut(t, f)
		add(t, f, "")
		add(t, f, "tea")
		add(t, f, "")
		_, err := f.ReadAt(make([]byte, 1), -1)
		if err == nil || f.Truncate(-1) == nil || whole(t, f) != "tea" {
			t.Errorf("reading at -1 gave %v, and the file holds %q", err, whole(t, f))
		}
	})
}

func TestReadDirSucceedsWhileNamesGo(t *testing.T) {
	for story, takeAway := range map[string]func(fsys vfs.FS, name string) error{
		"removed":   vfs.FS.Remove,
		"renamed":   func(fsys vfs.FS, name string) error { return fsys.Rename(name, name+".old") },
		"moved out": func(fsys vfs.FS, name string) error { return fsys.Rename(name, "out") },
	} {
		t.Run(story, func(t *testing.T) {
			onEach(t, func(t *testing.T, fsys vfs.FS) {
				const files = 200
				want(t, fsys.MkdirAll("d"), nil)
				for i := range files {
					put(t, fsys, fmt.Sprint("d/", i), "")
				}
				var running sync.WaitGroup
				running.Go(func() {
					for i := range files {
						want(t, takeAway(fsys, fmt.Sprint("d/", i)), nil)
						runtime.Gosched()
					}
				})
				for range 20 {
					want(t, errOf(fsys.ReadDir("d")), nil)
				}
				running.Wait()
			})
		})
	}
}
