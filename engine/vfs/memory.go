package vfs

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/hack-pad/hackpadfs"
	"github.com/hack-pad/hackpadfs/keyvalue"
	"github.com/hack-pad/hackpadfs/keyvalue/blob"
)

// NewMemory returns an empty file system in memory; it lives as long as it is kept.
func NewMemory() (FS, error) {
	m, err := keyvalue.NewFS(&memoryStore{dirs: map[string]map[string]*memoryRecord{}})
	if err != nil {
		return nil, fmt.Errorf("creating an in-memory file system: %w", err)
	}
	return newAdapter(m, traits{isKeyValue: true}, Options{}), nil // its store refuses nothing
}

// memoryStore holds the files of hackpadfs/keyvalue by directory. hackpadfs/mem is the same file
// system on one flat map, which it scans whole to list or remove any directory.
type memoryStore struct {
	mu   sync.RWMutex
	dirs map[string]map[string]*memoryRecord // by the two results of path.Split
}

// Get implements keyvalue.Store.
func (s *memoryStore) Get(_ context.Context, name string) (keyvalue.FileRecord, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if dir, base := path.Split(name); s.dirs[dir][base] != nil {
		return s.dirs[dir][base], nil
	}
	return nil, hackpadfs.ErrNotExist
}

// Set implements keyvalue.Store. A nil record removes the name.
func (s *memoryStore) Set(_ context.Context, name string, src keyvalue.FileRecord) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	dir, base := path.Split(name)
	if src == nil {
		if delete(s.dirs[dir], base); len(s.dirs[dir]) == 0 {
			delete(s.dirs, dir)
		}
		return nil
	}
	data, err := src.Data()
	if err != nil {
		return err
	}
	if s.dirs[dir] == nil {
		s.dirs[dir] = map[string]*memoryRecord{}
	}
	s.dirs[dir][base] = &memoryRecord{s, name, data, src.Mode(), src.ModTime()}
	return nil
}

// memoryRecord implements keyvalue.FileRecord.
type memoryRecord struct {
	store    *memoryStore
	name     string
	data     blob.Blob
	mode     hackpadfs.FileMode
	modified time.Time
}

func (r *memoryRecord) Data() (blob.Blob, error) { return r.data, nil }
func (r *memoryRecord) Size() int64              { return int64(r.data.Len()) }
func (r *memoryRecord) Mode() hackpadfs.FileMode { return r.mode }
func (r *memoryRecord) ModTime() time.Time       { return r.modified }
func (r *memoryRecord) Sys() any                 { return nil }

func (r *memoryRecord) ReadDirNames() ([]string, error) {
	if !r.mode.IsDir() {
		return nil, hackpadfs.ErrNotDir
	}
	r.store.mu.RLock()
	defer r.store.mu.RUnlock()
	if r.name != "." {
		return slices.Sorted(maps.Keys(r.store.dirs[r.name+"/"])), nil
	}
	isRoot := func(name string) bool { return name == "." }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.store.dirs[""])), isRoot), nil
}
