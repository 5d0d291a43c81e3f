//go:build !js

package vfs_test

import (
	"errors"
	"io/fs"
	"maps"
	"path"
	"strings"
	"testing"

	"github.com/hack-pad/hackpadfs"

	"kaenlog/engine/batch"
	"kaenlog/engine/demo"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

var invalidPaths = []string{"/a", "/", "..", "../a", "", "a/", "./a", "a/.", "a/../b", "a//b",
	"log/", "./log", "a/\xff"}

// pathCall is a call of an exported function with the path under test.
type pathCall func(fsys vfs.FS, name string) error

var pathCalls = map[string]pathCall{
	"Open":            func(f vfs.FS, n string) error { return errOf(f.Open(n)) },
	"OpenAppend":      func(f vfs.FS, n string) error { return errOf(f.OpenAppend(n)) },
	"Create":          func(f vfs.FS, n string) error { return errOf(f.Create(n)) },
	"CreateLike name": func(f vfs.FS, n string) error { return errOf(f.CreateLike(n, "file")) },
	"CreateLike like": func(f vfs.FS, n string) error { return errOf(f.CreateLike("new", n)) },
	"ReadFile":        func(f vfs.FS, n string) error { return errOf(vfs.ReadFile(f, n)) },
	"Remove":          vfs.FS.Remove,
	"Rename from":     func(f vfs.FS, n string) error { return f.Rename(n, "new") },
	"Rename file to":  func(f vfs.FS, n string) error { return f.Rename("file", n) },
	"Rename dir to":   func(f vfs.FS, n string) error { return f.Rename("log", n) },
	"segment.OpenReadOnly": func(f vfs.FS, n string) error {
		return errOf(segment.OpenReadOnly(f, n, segment.Config{}, nil))
	},
	"partition.OpenReadOnly": func(f vfs.FS, n string) error {
		return errOf(partition.OpenReadOnly(f, n, partition.Config{}))
	},
	// These fail before they call a visitor.
	"inspect.Walk": func(f vfs.FS, n string) error { return inspect.Walk(target(f, n), false, nil) },
	"inspect.Repair": func(f vfs.FS, n string) error {
		return errOf(inspect.Repair(target(f, n), inspect.RepairOptions{}))
	},
	"inspect.Salvage from": func(f vfs.FS, n string) error { return salvage(f, n, "new") },
	"inspect.Salvage to":   func(f vfs.FS, n string) error { return salvage(f, "log", n) },
	"demo.Do": func(f vfs.FS, n string) error {
		return errOf(demo.Do(demo.Specs()[0], f, demo.Options{Dir: n}))
	},
}

// directoryCalls also succeed with an empty directory.
var directoryCalls = map[string]pathCall{
	"Stat":           func(f vfs.FS, n string) error { return errOf(f.Stat(n)) },
	"ReadDir":        func(f vfs.FS, n string) error { return errOf(f.ReadDir(n)) },
	"MkdirAll":       vfs.FS.MkdirAll,
	"SyncDir":        vfs.FS.SyncDir,
	"MkdirAllSync":   vfs.MkdirAllSync,
	"Lock":           lockAndUnlock,
	"Lock a wrapper": func(f vfs.FS, n string) error { return lockAndUnlock(struct{ vfs.FS }{f}, n) },
	"segment.Open": func(f vfs.FS, n string) error {
		return closed(segment.Open(f, n, segment.Config{}, nil))
	},
	"partition.Open": func(f vfs.FS, n string) error {
		return closed(partition.Open(f, n, partition.Config{NowMs: clock}))
	},
	"kafkaapi.Open": func(f vfs.FS, n string) error {
		return closed(kafkaapi.Open(kafkaapi.Config{FS: f, Dir: n, NowMs: clock}))
	},
}

func TestAnInvalidPathIsExplainedAndChangesNothing(t *testing.T) {
	calls := maps.Clone(pathCalls)
	maps.Copy(calls, directoryCalls)
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		before := fill(t, fsys)
		for what, call := range calls {
			for _, name := range invalidPaths {
				emptyIsDefault := what == "kafkaapi.Open" || what == "demo.Do"
				if name == "" && emptyIsDefault || what == "SyncDir" && !fsys.Durable() {
					continue
				}
				err := call(fsys, name)
				if err == nil || !strings.Contains(err.Error(), "relative to the file system's root") {
					t.Errorf("%s %q: got %v, want an error that describes a valid path", what, name, err)
				}
				isInvalid := errors.Is(err, fs.ErrInvalid) && errors.Is(err, hackpadfs.ErrInvalid)
				if !isInvalid && what != "demo.Do" {
					t.Errorf("%s %q: %v is not ErrInvalid", what, name, err)
				}
				if after := contents(t, fsys, "."); !maps.Equal(before, after) {
					t.Fatalf("%s %q changed %q to %q", what, name, before, after)
				}
			}
		}
	})
}

func TestTheRootIsAValidDirectory(t *testing.T) {
	for what, call := range directoryCalls {
		t.Run(what, func(t *testing.T) {
			onEach(t, func(t *testing.T, fsys vfs.FS) {
				if err := call(fsys, "."); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

func TestNothingIsRenamedIntoItself(t *testing.T) {
	onEach(t, func(t *testing.T, fsys vfs.FS) {
		before := fill(t, fsys)
		for from, to := range map[string]string{".": "new", "log": "log/new", "file": "file/new"} {
			want(t, fsys.Rename(from, to), hackpadfs.ErrInvalid)
			if after := contents(t, fsys, "."); !maps.Equal(before, after) {
				t.Fatalf("renaming %s to %s changed %q to %q", from, to, before, after)
			}
		}
	})
}

// lenient is a caller's own FS, which cleans a name and also accepts an absolute one.
type lenient struct{ vfs.FS }

func (l lenient) Stat(name string) (vfs.Entry, error) { return l.FS.Stat(path.Join(".", name)) }
func (l lenient) MkdirAll(name string) error          { return l.FS.MkdirAll(path.Join(".", name)) }

func (l lenient) ReadDir(name string) ([]vfs.Entry, error) {
	return l.FS.ReadDir(path.Join(".", name))
}

func TestAnotherFSMayAcceptAnyRelativePath(t *testing.T) {
	fsys := lenient{memory(t)}
	fill(t, fsys)
	for _, name := range []string{"", "./a", "b/", "c//d"} {
		if err := errors.Join(vfs.MkdirAllSync(fsys, name), errOf(fsys.Stat(name))); err != nil {
			t.Errorf("%q: %v", name, err)
		}
	}
	want(t, vfs.MkdirAllSync(fsys, "/e"), fs.ErrInvalid)
	want(t, salvage(fsys, "log", "/e"), fs.ErrInvalid)
}

// fill creates the file "file" and the partition "log", and returns the contents of fsys.
func fill(t *testing.T, fsys vfs.FS) map[string]string {
	t.Helper()
	records, err := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("tea")}})
	if err := errors.Join(err, fsys.MkdirAll("log")); err != nil {
		t.Fatal(err)
	}
	put(t, fsys, "log/"+segment.FileName(0, segment.LogSuffix), string(records))
	put(t, fsys, "file", "content")
	return contents(t, fsys, ".")
}

// contents returns the bytes of each file below dir, and "" for each directory.
func contents(t *testing.T, fsys vfs.FS, dir string) map[string]string {
	t.Helper()
	entries, err := fsys.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{dir + "/": ""}
	for _, e := range entries {
		name := path.Join(dir, e.Name)
		if e.Dir {
			maps.Copy(all, contents(t, fsys, name))
		} else {
			all[name] = get(t, fsys, name)
		}
	}
	return all
}

func clock() int64 { return 1 }

func closed(opened interface{ Close() error }, err error) error {
	if err != nil {
		return err
	}
	return opened.Close()
}

func lockAndUnlock(fsys vfs.FS, dir string) error {
	unlock, err := vfs.Lock(fsys, dir, vfs.LockOptions{})
	if err == nil {
		unlock()
	}
	return err
}

func target(fsys vfs.FS, name string) *inspect.Target {
	return &inspect.Target{FS: fsys, Name: name, Label: name}
}

func salvage(fsys vfs.FS, from, to string) error {
	return errOf(inspect.Salvage(target(fsys, from), target(fsys, to), inspect.SalvageOptions{}, nil))
}
