// Package txnindex is a partition's list of aborted transactions. All of it is in memory, at 32
// bytes each, so a fetch opens no file. On disk, an entry is in the .txnindex file of the segment
// that holds its ABORT marker.
//
// Load takes the entries of all such files, whichever segments they are named after, and Save moves
// each to where it belongs. So the files need not change in the same step as their segments.
//
// Source: TransactionIndex, 4.1.0.
package txnindex

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math"
	"path"
	"slices"
	"sort"
	"strings"
	"sync"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// Suffix ends the name of a segment's transaction index.
const Suffix = ".txnindex"

// swapSuffix marks the index of a segment that Kafka's cleaner was about to swap in.
const swapSuffix = ".swap"

// Entry is an aborted transaction.
type Entry = kafkafmt.AbortedTxn

// Index holds the aborted transactions of one partition.
//
// Concurrency: Overlapping may be called beside any method. The others belong to one writer.
type Index struct {
	fs    vfs.FS
	dir   string
	files map[string]content // by name

	namesUnsynced bool // a file was created or removed since the directory was last synced

	mu      sync.RWMutex
	entries []Entry // by LastOffset
}

// content identifies what a file holds. With the zero value, it must be rewritten or removed.
type content struct {
	count    int
	last     int64 // the LastOffset of its last entry
	unsynced bool
}

// New returns an empty index for a partition's directory.
func New(fsys vfs.FS, dir string) *Index {
	return &Index{fs: fsys, dir: dir, files: map[string]content{}}
}

// Load reads the index files in a listing of the directory. It returns the base offset of the first
// one that is damaged, or math.MaxInt64.
func (x *Index) Load(listing []vfs.Entry) (damagedFrom int64, _ error) {
	damagedFrom = math.MaxInt64
	for _, f := range listing {
		name, isTemp := strings.CutSuffix(f.Name, atomicfile.TempSuffix)
		base, ok := segment.ParseFileName(strings.TrimSuffix(name, swapSuffix), Suffix)
		if !ok {
			continue
		} else if !f.Regular {
			return 0, segment.ErrNotAFile.In(path.Join(x.dir, f.Name), 0)
		}
		if x.files[f.Name] = (content{}); isTemp {
			continue
		}
		if err := x.read(f, base); errors.Is(err, kafkafmt.ErrDamaged) {
			damagedFrom = min(damagedFrom, base)
		} else if err != nil {
			return 0, err
		}
	}
	slices.SortStableFunc(x.entries, func(a, b Entry) int {
		return cmp.Compare(a.LastOffset, b.LastOffset)
	})
	x.entries = slices.CompactFunc(x.entries, func(a, b Entry) bool {
		return a.LastOffset == b.LastOffset
	})
	return damagedFrom, nil
}

func (x *Index) read(e vfs.Entry, base int64) error {
	f, err := x.fs.Open(path.Join(x.dir, e.Name))
	if err != nil {
		return err
	}
	defer f.Close()
	var c content
	err = kafkafmt.ReadTxnIndex(io.NewSectionReader(f, 0, e.Size), base, func(txn Entry) {
		x.entries = append(x.entries, txn)
		c.count, c.last = c.count+1, txn.LastOffset
	})
	if err == nil {
		x.files[e.Name] = c
	}
	return err
}

// Empty reports whether the index has neither an entry nor a file, even after a crash.
func (x *Index) Empty() bool { return len(x.entries)+len(x.files) == 0 && !x.namesUnsynced }

// search returns the position of the first entry whose marker is at or above offset.
func (x *Index) search(offset int64) int {
	return sort.Search(len(x.entries), func(i int) bool { return x.entries[i].LastOffset >= offset })
}

// Overlapping returns the transactions that have a part between two offsets, in the order of their
// markers. It reads only the entries that were added while that range was not stable.
//
// Source: TransactionIndex.collectAbortedTxns, 4.1.0.
func (x *Index) Overlapping(from, to int64) (found []Entry) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, e := range x.entries[x.search(from):] {
		if e.FirstOffset < to {
			found = append(found, e)
		}
		if e.LastStableOffset >= to {
			break
		}
	}
	return found
}

// Add adds an entry after all others, in memory.
func (x *Index) Add(e Entry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.entries = append(x.entries, e)
}

// WriteLast appends the newest entry to the file of the segment with this base offset. If that
// fails, the file stays as it is until Save replaces it.
//
// Durability: none before Save.
func (x *Index) WriteLast(base int64) error {
	name, e := segment.FileName(base, Suffix), x.entries[len(x.entries)-1]
	c, exists := x.files[name]
	if c.count != len(x.entries)-1-x.search(base) || exists && c.count == 0 {
		return nil // an earlier write has failed
	}
	open := x.fs.OpenAppend
	if !exists {
		open, x.namesUnsynced = x.fs.Create, true
	}
	x.files[name] = content{}
	f, err := open(path.Join(x.dir, name))
	if err != nil {
		return err
	}
	_, err = f.Append(e.Append(nil))
	if err = errors.Join(err, f.Close()); err == nil {
		x.files[name] = content{c.count + 1, e.LastOffset, true}
	}
	return err
}

// Cut removes the entries whose markers are at or above offset, in memory. Save replaces their
// files even if the same entries are added again: a file that was never synced may read well, and
// yet not be on the disk.
func (x *Index) Cut(offset int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.entries = x.entries[:x.search(offset)]
	for name, c := range x.files {
		if c.last >= offset {
			x.files[name] = content{}
		}
	}
}

// Keep removes the entries whose markers lie between two offsets, in memory, except those at the
// given offsets, which ascend.
func (x *Index) Keep(from, to int64, markers []int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	i, j := x.search(from), x.search(to)
	kept := slices.DeleteFunc(x.entries[i:j], func(e Entry) bool {
		_, found := slices.BinarySearch(markers, e.LastOffset)
		return !found
	})
	x.entries = slices.Delete(x.entries, i+len(kept), j)
}

// Save makes the files match the entries and the segments with these base offsets. A segment
// without entries has no file. Entries below the first segment are dropped.
//
// Durability: all files are durable when it returns nil. A crash may leave an entry in two files.
func (x *Index) Save(bases []int64) error {
	if x.Empty() {
		return nil
	}
	x.Keep(0, bases[0], nil)
	wanted := map[string]bool{}
	for i, base := range bases {
		entries := x.entries[x.search(base):]
		if i+1 < len(bases) {
			entries = x.entries[x.search(base):x.search(bases[i+1])]
		}
		if len(entries) > 0 {
			name := segment.FileName(base, Suffix)
			wanted[name] = true
			if err := x.save(name, entries); err != nil {
				return err
			}
		}
	}
	var obsolete []string
	for name := range x.files {
		if !wanted[name] {
			obsolete, x.namesUnsynced = append(obsolete, name), true
		}
	}
	slices.Sort(obsolete)
	for _, name := range obsolete {
		if err := x.fs.Remove(path.Join(x.dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		delete(x.files, name)
	}
	if !x.namesUnsynced {
		return nil
	}
	err := oserr.FromSync(x.fs.SyncDir(x.dir))
	x.namesUnsynced = err != nil
	return err
}

// save makes a file hold the entries durably, apart from its name if WriteLast created it.
func (x *Index) save(name string, entries []Entry) (err error) {
	have, want := x.files[name], content{count: len(entries), last: entries[len(entries)-1].LastOffset}
	if have == want {
		return nil
	}
	x.files[name] = content{}
	if have.count == want.count && have.last == want.last {
		err = x.sync(name)
	} else {
		data := make([]byte, 0, len(entries)*kafkafmt.AbortedTxnSize)
		for _, e := range entries {
			data = e.Append(data)
		}
		err = atomicfile.Write(x.fs, path.Join(x.dir, name), data)
	}
	if err == nil {
		x.files[name] = want
	}
	return err
}

func (x *Index) sync(name string) error {
	f, err := x.fs.OpenAppend(path.Join(x.dir, name))
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
