package demo

import (
	"errors"
	"fmt"

	"kaenlog/engine/vfs"
)

// Do runs a demo. If o.Dir is empty, the demo runs in memory and fsys may be nil. Otherwise o.Dir
// is a directory in fsys, which must be missing, empty, or hold only an earlier demo's files.
//
// Errors: *FlagError, ErrForeign and ErrRunning, which leave the directory unchanged; ErrClaim; the
// engine's.
func Do(spec Spec, fsys vfs.FS, o Options) (*Run, error) {
	if err := spec.validate(o); err != nil {
		return nil, err
	}
	e := newEnv(o, narratorFor(o))
	if o.Dir == "" {
		return e.runInMemory(spec)
	}
	dir, err := acquire(fsys, o.Dir)
	if err != nil {
		return nil, err
	}
	run, err := e.run(spec, dir, o.Dir)
	if err == nil {
		err = dir.complete()
	}
	if err != nil {
		return nil, errors.Join(err, dir.abandon())
	}
	return run, nil
}

// DoAlone runs a demo as Do does in memory, but on the caller's file system, which must be empty
// and unshared. o.Dir must be empty.
//
// Errors: as for Do. The file system's contents are then undefined.
func DoAlone(spec Spec, fsys vfs.FS, o Options) (*Run, error) {
	if err := spec.validate(o); err != nil {
		return nil, err
	}
	return newEnv(o, narratorFor(o)).run(spec, fsys, defaultDir)
}

// DoInMemory runs a demo on a new in-memory hackpadfs, whatever o.Dir says, and builds no story. A
// program that calls only this function links about half as much code as one that calls Do.
//
// Errors: *FlagError; ErrClaim; the engine's.
func DoInMemory(spec Spec, o Options) (*Run, error) {
	if err := spec.validate(o); err != nil {
		return nil, err
	}
	return newEnv(o, noNarrator{}).runInMemory(spec)
}

// defaultDir is where a demo writes on a file system of its own.
const defaultDir = "data"

func (e *env) runInMemory(spec Spec) (*Run, error) {
	memory, err := vfs.NewMemory()
	if err != nil {
		return nil, err
	}
	return e.run(spec, memory, defaultDir)
}

// run runs a demo in a directory, and then stops its brokers.
func (e *env) run(spec Spec, fsys vfs.FS, dir string) (*Run, error) {
	d, ok := definitionOf(spec.Name)
	if !ok {
		return nil, fmt.Errorf("unknown demo %q", spec.Name)
	}
	e.fs, e.root = fsys, dir
	given := e.o // a demo may change its own copy
	var sections []*Section
	err := catchAbort(func() { sections = d.run(e) })
	stopErr := e.stopBrokers()
	if err == nil {
		err = stopErr
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", spec.Name, err)
	}
	run := &Run{Demo: spec.Name, Flags: spec.values(given), Golden: spec.golden(given),
		Events: e.rec.Entries(), Bytes: e.bytes, Story: e.story.json()}
	for _, s := range sections {
		if e.o.English {
			s.translate(d.english)
		}
		run.Sections = append(run.Sections, *s)
	}
	return run, nil
}
