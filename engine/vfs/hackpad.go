package vfs

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"runtime"
	"strings"
	"sync"

	// hackpadfs is the file system of the engine everywhere: in memory in the browser and
	// by default, the operating system's for --dir. This file is the only place that knows
	// its pitfalls; each of them has a test beside it.
	"github.com/hack-pad/hackpadfs"
)

// Options adjust FromHackpad. With the zero value, syncs reach every file system that has them.
type Options struct {
	// Durable declares that the file system has syncs, so FromHackpad does not examine it. If it
	// has none, each sync then fails.
	Durable bool

	// IgnoreSyncs makes each sync succeed and do nothing, to show what a power cut then loses.
	IgnoreSyncs bool
}

// FromHackpad makes the engine's FS of a hackpadfs file system, which nobody else may
// write to meanwhile through another adapter of this process.
//
// A file system of hackpadfs/keyvalue, other than hackpadfs/mem, can only be read: each change
// fails with errors.ErrUnsupported. That package reports success when its store refuses a write.
func FromHackpad(under hackpadfs.FS, o Options) FS {
	found := traits{hasSync: true}
	if !o.Durable {
		found = examine(under)
	}
	return newAdapter(under, found, o)
}

func newAdapter(under hackpadfs.FS, t traits, o Options) *adapter {
	return &adapter{under: under, traits: t, durable: t.hasSync && !o.IgnoreSyncs,
		mustSync: o.Durable, windows: runtime.GOOS == "windows", open: map[string]handles{}}
}

// adapter keeps count of the open handles of each name: in memory, a write through
// a handle whose file was renamed or removed brings the old name back, and a second handle
// may never see what the first appended.
type adapter struct {
	under hackpadfs.FS
	traits
	durable  bool
	mustSync bool // a file without Sync is an error
	windows  bool

	// mu also keeps each change of a name apart from other changes and from ReadDir. mem does them
	// in several steps, and ignores O_EXCL.
	mu   sync.RWMutex
	open map[string]handles
}

type handles struct {
	readers int
	writer  bool
}

func (h handles) inUse() bool { return h.writer || h.readers > 0 }

func (a *adapter) Durable() bool { return a.durable }

func (a *adapter) Open(name string) (File, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.open[name].writer {
		return nil, ErrInUse.In(name, 0)
	}
	return a.openLocked(name, hackpadfs.FlagReadOnly, 0)
}

func (a *adapter) OpenAppend(name string) (File, error) {
	if err := a.checkChange("open", name); err != nil {
		return nil, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.open[name].inUse() {
		return nil, ErrInUse.In(name, 0)
	}
	return a.openLocked(name, hackpadfs.FlagReadWrite|hackpadfs.FlagAppend, 0)
}

func (a *adapter) Create(name string) (File, error) { return a.create(name, ordinary) }

func (a *adapter) CreateLike(name, like string) (File, error) {
	if err := checkPaths("stat", like); err != nil {
		return nil, err
	}
	info, err := hackpadfs.LstatOrStat(a.under, like)
	if err != nil {
		return nil, err
	}
	f, err := a.create(name, ordinary&info.Mode())
	if err == nil {
		copyOwner(f.(*file).under, info)
	}
	return f, err
}

// ordinary are the permissions of a file that nobody asked to be any other.
const ordinary = hackpadfs.FileMode(0o644)

func (a *adapter) create(name string, perm hackpadfs.FileMode) (File, error) {
	if err := a.checkChange("create", name); err != nil {
		return nil, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, err := hackpadfs.LstatOrStat(a.under, name); err == nil {
		return nil, ErrExist.In(name, 0).WithCause(fs.ErrExist)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("creating %s: %w", name, err)
	}
	if a.isKeyValue { // it would create a file below a file
		if err := a.checkParent(name); err != nil {
			return nil, fmt.Errorf("creating %s: %w", name, err)
		}
	}
	const flags = hackpadfs.FlagReadWrite | hackpadfs.FlagAppend |
		hackpadfs.FlagCreate | hackpadfs.FlagExclusive
	f, err := a.openLocked(name, flags, perm)
	if errors.Is(err, fs.ErrExist) { // another process has created it since the check
		return nil, ErrExist.In(name, 0).WithCause(fs.ErrExist)
	}
	return f, err
}

func (a *adapter) openLocked(name string, flags int, perm hackpadfs.FileMode) (File, error) {
	if err := checkPaths("open", name); err != nil {
		return nil, err
	}
	f, err := hackpadfs.OpenFile(a.under, name, flags, perm)
	if err != nil {
		return nil, err // f may be a non-nil shell beside an error; it is dropped
	}
	writer, isDir := flags&hackpadfs.FlagAppend != 0, false
	if a.isKeyValue { // it would treat a directory as an empty file
		info, err := f.Stat()
		isDir = err == nil && info.IsDir()
	}
	if isDir && writer {
		_ = f.Close() // nothing was written
		return nil, &fs.PathError{Op: "open", Path: name, Err: hackpadfs.ErrIsDir}
	}
	h := a.open[name]
	if writer {
		h.writer = true
	} else {
		h.readers++
	}
	a.open[name] = h
	return &file{fs: a, name: name, under: f, writer: writer, isDir: isDir}, nil
}

// checkChange returns an error if a name is not valid, or if the file system must not be changed.
func (a *adapter) checkChange(op string, names ...string) error {
	if a.hidesErrors {
		return &fs.PathError{Op: op, Path: names[0], Err: errHidesErrors}
	}
	return checkPaths(op, names...)
}

// checkParent returns an error unless name is in a directory that exists.
func (a *adapter) checkParent(name string) error {
	parent := path.Dir(name)
	e, err := a.Stat(parent)
	if err == nil && e.Regular { // anything else may be a link to a directory
		return &fs.PathError{Op: "stat", Path: parent, Err: hackpadfs.ErrNotDir}
	}
	return err
}

func (a *adapter) closed(f *file) {
	a.mu.Lock()
	defer a.mu.Unlock()
	h := a.open[f.name]
	if f.writer {
		h.writer = false
	} else {
		h.readers--
	}
	if h.inUse() {
		a.open[f.name] = h
	} else {
		delete(a.open, f.name)
	}
}

func (a *adapter) ReadDir(name string) ([]Entry, error) {
	if err := checkPaths("readdir", name); err != nil {
		return nil, err
	}
	a.mu.RLock()
	list, err := hackpadfs.ReadDir(a.under, name)
	a.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	entries := make([]Entry, 0, len(list))
	for _, d := range list {
		e := Entry{Name: d.Name(), Dir: d.IsDir(), Regular: d.Type().IsRegular()}
		if e.Regular {
			info, err := d.Info()
			if errors.Is(err, fs.ErrNotExist) {
				continue // removed since it was listed
			}
			if err != nil {
				return nil, err // names the entry; who lists the directory says so
			}
			e.Size = info.Size()
		}
		entries = append(entries, e)
	}
	return entries, nil
}

func (a *adapter) Stat(name string) (Entry, error) {
	if err := checkPaths("stat", name); err != nil {
		return Entry{}, err
	}
	info, err := hackpadfs.LstatOrStat(a.under, name)
	if err != nil {
		return Entry{}, err
	}
	e := Entry{Name: path.Base(name), Dir: info.IsDir(), Regular: info.Mode().IsRegular()}
	if e.Regular {
		e.Size = info.Size()
	}
	return e, nil
}

func (a *adapter) MkdirAll(name string) error {
	if err := a.checkChange("mkdir", name); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	return hackpadfs.MkdirAll(a.under, name, 0o755)
}

func (a *adapter) Remove(name string) error {
	if err := a.checkChange("remove", name); err != nil {
		return err
	}
	if name == "." { // mem would remove its root, and nothing could be created after that
		return &fs.PathError{Op: "remove", Path: name, Err: hackpadfs.ErrInvalid}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.open[name].inUse() {
		return ErrInUse.In(name, 0)
	}
	return hackpadfs.Remove(a.under, name)
}

func (a *adapter) Rename(from, to string) error {
	if err := a.checkChange("rename", from, to); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, top := range [...]string{from, to} {
		if name, found := a.openWithin(top); found {
			return ErrInUse.In(name, 0)
		}
	}
	// mem would put a file in a directory's place.
	if e, err := a.Stat(to); err == nil && e.Dir {
		return ErrExist.In(to, 0).WithCause(fs.ErrExist)
	}
	// mem would move a directory into itself, and so lose everything in it.
	if from == "." || strings.HasPrefix(to, from+"/") {
		return fmt.Errorf("renaming %s to %s, which is inside it: %w", from, to, hackpadfs.ErrInvalid)
	}
	// mem would put a file below a file, or into a missing directory.
	if err := a.checkParent(to); err != nil {
		return fmt.Errorf("renaming %s to %s: %w", from, to, err)
	}
	return hackpadfs.Rename(a.under, from, to)
}

// openWithin returns an open file that is top, or stands below it. Only a directory needs a search.
func (a *adapter) openWithin(top string) (name string, found bool) {
	if e, err := a.Stat(top); err == nil && e.Dir {
		for name := range a.open {
			if strings.HasPrefix(name, top+"/") {
				return name, true
			}
		}
	}
	return top, a.open[top].inUse()
}

func (a *adapter) SyncDir(name string) error {
	if !a.durable {
		return nil
	}
	if err := checkPaths("sync", name); err != nil {
		return err
	}
	d, err := hackpadfs.OpenFile(a.under, name, hackpadfs.FlagReadOnly, 0)
	if err != nil {
		return err
	}
	err = a.sync(d)
	if a.windows && errors.Is(err, fs.ErrPermission) {
		err = nil // Windows flushes only writable handles, and Go opens directories read-only
	}
	if cerr := d.Close(); err == nil {
		err = cerr
	}
	return err
}

// sync skips a file that cannot be synced, as in the part of a mount that is in memory.
func (a *adapter) sync(f hackpadfs.File) error {
	err := error(hackpadfs.ErrNotImplemented)
	if syncer, ok := f.(hackpadfs.SyncerFile); ok {
		err = syncer.Sync()
	}
	if !a.mustSync && errors.Is(err, hackpadfs.ErrNotImplemented) {
		return nil
	}
	return err
}
